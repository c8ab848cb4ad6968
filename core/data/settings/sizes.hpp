#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace signet {

/// Limit of the classes of a job. It is also DataSpec::classes while their number is open.
inline constexpr std::size_t kClassesMax = 65536;

/// Limit of a class's name in a job, in a table of periods and for `signet-agent label`.
inline constexpr std::size_t kClassNameBytesMax = 1000;

/// True if there are so many different labels or words that they may be the notes of single
/// samples.
constexpr bool is_free_text(std::size_t different, std::uint64_t samples) {
  return different > 10 && 2 * different > samples;
}

/// The properties of one board's data that determine the sizes of a model.
struct DataSizes {
  /// Shape of a sample, without the inputs for `words`; {columns, 1, rows} for windows.
  std::vector<std::size_t> shape = {};
  std::vector<std::string> classes = {};  ///< names of the labels, if the job gathers them
  std::uint32_t labels = 0;               ///< the largest label + 1, if labels are numbers
  /// The words of each column of data.categories for which the job lists none.
  std::map<std::string, std::vector<std::string>> words = {};
  /// The log has no fault, but a period without rows, or a table of periods that is not read.
  bool has_unused_marks = false;
  /// Changes with the marked periods and with the eras of the log; 0 without marks.
  std::uint64_t marks_digest = 0;

  bool operator==(const DataSizes&) const = default;
};

}  // namespace signet

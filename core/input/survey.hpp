#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/input/reading.hpp"

namespace signet {

/// The contents of one data file, without its samples.
struct FileSurvey {
  std::vector<std::string> columns;  ///< names of the features
  std::uint64_t rows = 0, unreadable = 0, answered = 0, samples = 0;
  /// Of the rows with a date, in UTC. An ambiguous date counts as the later one.
  std::optional<std::int64_t> oldest_ms, newest_ms;
  WrittenTime oldest, newest;  ///< the same rows' times as they are written
  bool ambiguous_dates = false;
  bool times_are_guessed = false;  ///< another column may have the times
  std::string first_problem;
};

/// Reads a file like load_dataset(). Of the selection, only the offset counts. Fails like
/// read_rows().
Result<FileSurvey> survey_file(const DataSpec& spec, const Source& source, const DataFiles& files,
                               ReadOptions options = ReadOptions());

}  // namespace signet

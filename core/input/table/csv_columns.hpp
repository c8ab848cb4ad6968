#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/load.hpp"

namespace signet {

enum class CsvRole {
  Feature,
  Label,
  Target,
  Unused,    ///< ignored by the job, row numbers, or times
  Nameless,  ///< remains of a spreadsheet beside the table; must be empty
};

struct CsvColumn {
  std::string name;
  CsvRole role = CsvRole::Feature;
  std::size_t slot = 0;  ///< index among the features, or in spec.target_columns
};

/// The role of each column of a table.
struct CsvColumns {
  std::size_t header_line = 0;
  std::vector<std::string> header;    ///< as in the file, to detect repetitions
  std::vector<CsvColumn> roles;       ///< one per column, in the order of the file
  std::vector<std::string> features;  ///< names by slot, unique and never empty
  std::vector<std::string> remarks;   ///< reports about columns that were ignored automatically
  const CodePage* page = nullptr;     ///< encoding of names and labels
  // Only if spec.series needs them:
  std::vector<std::size_t> times;    ///< columns of date and time of day, or a single one with both
  std::optional<std::size_t> group;  ///< column whose value separates series
  std::vector<std::size_t> time_slots;  ///< indices of time_feature_names() among the features
};

/// Finds the header line among the first lines of `text`, and gives the columns their roles.
///
/// The header is the first line that has the names of the job's columns; where it names none or
/// they are not there, the first one with more than a title. Without a name are the numbering that
/// pandas and R put first, whose header may even lack that column, and the empty columns of
/// spreadsheets. Columns of dates and times are left out unless spec.feature_columns names them,
/// and columns of words where the model takes just the others.
///
/// Fails with Malformed (empty, a header that is data) or Mismatch (label, target or named feature
/// column not there or there twice, no feature column), naming the columns there are.
Result<CsvColumns> find_columns(const DataSpec& spec, std::string_view text,
                                const std::string& file);

}  // namespace signet

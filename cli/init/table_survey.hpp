#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/sources.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {

/// A column with more different numbers is no label.
inline constexpr std::size_t kLabelNumbersMax = 100;

struct SurveyedColumn {
  std::string name;
  /// One for each row; "" if it is missing. Those that are too long for a word are shortened.
  std::vector<std::string> cells = {};
  ColumnContent content = {};
  /// For each row its number or, in a column of words, that of its word; NaN if it is missing.
  std::vector<double> values = {};
  /// The rows with each word. In a column of numbers, these are the cells that are no numbers.
  std::map<std::string, std::size_t> words = {};
  /// A file without this column; "" if there is none. The sensors of a long table need only be in
  /// one file of each board.
  std::string lacking_file = {};
  std::optional<Error> invalid_cell = {};  ///< the first one that is not valid in the encoding

  bool is_partial() const { return !lacking_file.empty(); }
  bool has_numbers() const { return content.kind == CellKind::Numbers; }
  /// The values that are not missing.
  std::vector<double> known_values() const;
  /// The same in ascending order.
  std::vector<double> sorted_values() const;
  std::size_t different_values() const;
  /// The number of rows with the most frequent value.
  std::size_t most_equal_values() const;
};

/// The first rows of each board's tables: together about a million cells, and at most 64 MB.
struct TableSurvey {
  /// In the order of the first file. Only a first column of dates may lack a name.
  std::vector<SurveyedColumn> columns;
  /// The numbers, from 1, of the further columns that have values but no name.
  std::set<std::size_t> nameless_columns;
  std::size_t rows = 0;
  std::vector<std::size_t> board_starts, file_starts;  ///< their first rows
  bool is_whole = true;                                ///< there are no more rows
  bool has_later_columns = false;            ///< files beyond these rows have further columns
  bool is_long = false, has_states = false;  ///< see ReadingTimes
  /// The `header` of files without one, and the `interval_ms` of single readings.
  TableSpec table;
  SeriesSpec series;  ///< with an interval: the group, times and order of dates of the readings
  /// Numbers and texts that stand for missing values in columns of numbers, where they are NaN.
  std::vector<std::string> missing_codes;
  std::vector<std::string> kept_classes;  ///< those of these codes that are labels, too
  std::vector<std::string> notes, warnings;

  std::vector<std::string> names() const;
  std::size_t rows_per_board() const { return rows / board_starts.size(); }
};

/// The names that end with `text` after a dot or a slash, in any letter case.
std::vector<std::string> names_ending_with(const std::vector<std::string>& names,
                                           const std::string& text);

/// The place of the name that is `text`, in any letter case, or else of the only one that ends with
/// `text`.
std::optional<std::size_t> find_name(const std::vector<std::string>& names,
                                     const std::string& text);

/// Reads the tables with `spec`. All cells of the column `label` are classes, and `named` are those
/// of the command line. Fails like Table, and with Mismatch without rows.
Result<TableSurvey> survey_tables(std::span<const Sources> boards, const DataSpec& spec,
                                  const std::string& label, const std::vector<std::string>& named,
                                  const DataFiles& files);

}  // namespace signet

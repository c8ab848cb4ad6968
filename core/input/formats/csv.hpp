#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/input/load.hpp"
#include "core/input/table/table_text.hpp"

namespace signet {

/// End of the error about a value that is not a number: the job can ignore its column.
inline constexpr std::string_view kIgnoreIt = "ignore the column in the job";

/// Parses a table with a header line (see CsvReader) into floats.
///
/// spec.label_column contains the labels, spec.target_columns the targets in this order. Columns in
/// spec.ignored_columns are ignored if they exist. All others are features, in the order of the
/// file. An empty feature, or one with the text NA, NaN, null or ? in any case, is missing and
/// becomes NaN. Numbers do not depend on the machine's locale.
///
/// Fails with Malformed (not a table, a record of another length, not a number: names file, line
/// and column) or Mismatch (a missing column, no features or samples, a label outside the classes,
/// a shape that differs from spec.input). `file` is only used in errors.
Result<Dataset> parse_csv(const DataSpec& spec, ByteView bytes, const std::string& file);

/// Rows of a table that arrives in pieces, from which spec.series makes samples.
struct CsvRows {
  Dataset rows;
  std::vector<RowPlace> places;           ///< one per row; empty without windows
  std::vector<std::string> time_columns;  ///< columns of times that were detected
};

/// Like parse_csv(), without making windows. `series` continues with the rows of the previous
/// piece.
Result<CsvRows> parse_csv_rows(const DataSpec& spec, ByteView bytes, const std::string& file,
                               SeriesReader& series);
Result<CsvRows> parse_csv_rows(const DataSpec& spec, const OpenTable& open, const std::string& file,
                               const DataStorage& storage, SeriesReader& series);

/// The same for a table that is read in pieces. `storage` selects memory or a file for its
/// features.
Result<Dataset> parse_csv(const DataSpec& spec, const OpenTable& open, const std::string& file,
                          const DataStorage& storage);

}  // namespace signet

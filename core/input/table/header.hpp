#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/bytes/file_text.hpp"
#include "core/input/reading.hpp"

namespace signet {

using Cells = std::vector<std::string>;

struct TableLine {
  std::size_t number = 0;
  Cells cells;
  bool quoted = false;  ///< the first cell has quotes
};

/// The beginning of a table, which determines its structure.
struct TableStart {
  std::string file;
  char separator = ',';
  Cells header = {};            ///< as written; empty if the file has none, and no rows
  std::size_t header_line = 0;  ///< 0 if the header is that of another file
  std::vector<TableLine> above = {}, below = {};
  std::uint64_t rows_expected = 0;
  bool is_whole = false;  ///< there are no more lines than these
  bool is_json = false;
  bool is_combined = false;  ///< its lines are made from readings, and begin with their time

  /// The place of the header, for errors.
  FilePlace place() const;
};

/// The columns that a table must have.
Cells wanted_columns(const Reading& reading);

/// Replaces the names that files.renamed has, in any letter case.
void rename_columns(const DataFiles& files, Cells& header);

/// The cells of a header, with the spelling of `wanted`. A second "a" becomes "a.1", or has the
/// next number that no column has, so only empty names remain repeated.
Cells column_names(const Cells& header, const Cells& wanted);

bool is_nameless(std::string_view name);

/// True if invalid bytes may be the reason why a table seems to lack the job's column `name`.
bool may_be_garbled(const std::string& name, const DataFiles& files);

/// The error for a `name` in the header that is not valid in the log's encoding.
Error invalid_name(const Reading& reading, const TableStart& start, std::string_view name);

/// Fails with Mismatch if the header has an invalid name, which may be that of an absent column of
/// the job or of `wanted`.
Status check_encoding(const Reading& reading, const TableStart& start, Cells wanted);

/// The first line that has all `wanted` names, if there are any. A row with a time does not count,
/// because the rows of a long table have such names too.
std::optional<std::size_t> line_with(const Cells& wanted, std::span<const TableLine> lines);

/// The likely header: the line with most names above the first row of values, or that row if there
/// is none. `lines` must not be empty.
std::size_t likely_header(std::span<const TableLine> lines);

/// True for a number or a time.
bool is_value(std::string_view cell);

/// True if the first of these lines is a row like the next one, not a header.
bool begins_with_row(std::span<const TableLine> lines);

/// The number of cells in most of the lines; 0 without lines.
std::size_t usual_width(std::span<const TableLine> lines);

/// True for a column that the log may lack, because data.known_file has it.
bool is_in_known_file(const DataSpec& spec, const std::string& column);

}  // namespace signet

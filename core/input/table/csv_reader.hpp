#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// A record of a table. `line` is its first line (from 1); quoted fields may contain line breaks.
/// The fields are valid until the next record is read.
struct CsvRecord {
  std::size_t line = 0;
  std::vector<std::string_view> fields;
};

/// Splits text into records as specified by RFC 4180: quoted fields may contain separators, line
/// breaks and doubled quotes. Also accepts common deviations: \n or \r as line breaks, blank lines,
/// spaces around unquoted fields, and a first line "sep=;".
class CsvReader {
 public:
  /// Selects the separator among comma, semicolon and tab: the one that occurs equally often in
  /// most of the first lines, outside quotes. `text` must outlive the reader; `file` is only used
  /// in errors.
  CsvReader(std::string_view text, std::string file);

  /// Reads the next record into `record`, whose memory is reused; false at the end. Fails with
  /// Malformed at a quote that is not closed or inside an unquoted field, naming the line. Parsing
  /// can continue with the next line.
  Result<bool> next(CsvRecord& record);

  char separator() const { return separator_; }
  /// Number of bytes that were read, without a byte order mark.
  std::size_t position() const { return at_; }

  /// Position after the last record. If it reached the end of the text, it may be incomplete:
  /// continue_with() then takes the text again, from the beginning of that record, which is in
  /// `line`.
  std::size_t at() const { return at_; }
  std::size_t line() const { return line_; }
  bool reached_end() const { return reached_end_; }
  void continue_with(std::string_view text, std::size_t line);

 private:
  bool at_line_end() const { return text_[at_] == '\n' || text_[at_] == '\r'; }
  void take_line_end();
  void skip_line(std::size_t start, std::size_t line);
  Status read_field(std::size_t start_line, std::string_view& field);
  Status read_quoted(std::size_t start_line, std::string_view& field);

  std::string_view text_;
  std::string file_;
  char separator_ = ',';
  std::size_t at_ = 0, line_ = 1;
  std::size_t unclosed_ = 0;         // number of unclosed quotes so far
  std::size_t unclosed_before_ = 0;  // the same before this record
  bool reached_end_ = false;
  std::deque<std::string> unescaped_;  // fields of this record that contained doubled quotes
};

}  // namespace signet

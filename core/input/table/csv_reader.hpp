#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// Limits of one record.
inline constexpr std::size_t kRecordBytesMax = std::size_t{16} << 20,
                             kColumnsMax = std::size_t{1} << 18, kRecordLinesMax = 256;
/// The structure of a table follows from this number of lines, or of bytes if lines are long.
inline constexpr std::size_t kFirstLines = 200, kFirstBytes = std::size_t{1} << 20;

/// A record of a table. The fields are valid until the reader is used again.
struct CsvRecord {
  std::size_t line = 0;  ///< its first line, from 1; quoted fields may contain line breaks
  std::vector<std::string_view> fields;
  std::optional<Error> problem;  ///< why it cannot be split, without a place; it then has no fields
  bool quoted = false;           ///< it begins with a quote
  bool unfinished = false;       ///< the text ends without a line break
  bool is_retained = false;      ///< a message that the broker or the recorder has repeated
};

/// The separator of a table that begins with `text`: that of a line "sep=;", or the one that occurs
/// equally often in most lines, outside quotes.
char find_separator(std::string_view text);

/// Splits text that arrives in pieces into records.
class RecordSplitter {
 public:
  virtual ~RecordSplitter() = default;
  virtual void feed(std::string_view text) = 0;
  /// Ends the text, so that a last line without a line break is a record.
  virtual void finish() = 0;
  /// Reads the next record; false if none is complete yet.
  virtual Result<bool> next(CsvRecord& record) = 0;
  /// Bytes of all records so far.
  virtual std::uint64_t position() const = 0;

  /// See with_independent_rows(). A line past the limits is then a record with a problem.
  bool has_independent_lines = false;
};

/// A place between two records, from which a reader of the same text can continue.
struct CsvBookmark {
  std::uint64_t position = 0;
  std::size_t line = 0, width = 0;
};

/// Splits CSV (RFC 4180). Also accepts \n or \r as line
/// breaks, blank lines, spaces around fields, and quotes inside unquoted fields. A quote that is
/// not closed costs one line.
class CsvReader final : public RecordSplitter {
 public:
  /// `file` is only used in errors. The separator ' ' stands for any number of spaces and tabs;
  /// with `joins_times`, those between a date and a time of day are no separator.
  CsvReader(char separator, std::string file, bool joins_times = false)
      : file_(std::move(file)), separator_(separator), joins_times_(joins_times) {}

  void feed(std::string_view text) override;
  void finish() override;
  /// Fails with Malformed past the limits of bytes or columns.
  Result<bool> next(CsvRecord& record) override;
  std::uint64_t position() const override { return dropped_ + at_; }

  CsvBookmark bookmark() const { return {position(), line_, width_}; }
  /// Drops the text up to there without splitting it. Ignores a bookmark that has been passed.
  void skip_to(const CsvBookmark& mark);

 private:
  enum class Split { Done, Incomplete, Broken };
  Split split(CsvRecord& record, std::size_t& at, std::size_t& breaks);
  Split split_at_spaces(CsvRecord& record, std::size_t& at, std::size_t& breaks);
  Split split_quoted(CsvRecord& record, std::size_t& at, std::size_t& breaks);
  bool begins_line_break(std::size_t at) const;
  bool is_space(char c) const { return (c == ' ' || c == '\t') && c != separator_; }
  Error too_large(const CsvRecord& record) const;

  std::string file_, text_;
  char separator_;
  bool joins_times_;
  std::size_t at_ = 0, line_ = 1;
  std::size_t complete_ = 0;  // end of the last complete line; a line break precedes it
  std::size_t width_ = 0;     // fields of the previous record
  std::uint64_t dropped_ = 0;
  std::optional<CsvBookmark> skips_to_;
  bool finished_ = false, unfinished_ = false;
  std::deque<std::string> unescaped_;  // fields of this record that contained doubled quotes
};

}  // namespace signet

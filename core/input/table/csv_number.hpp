#pragma once

#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// Parses a number as programs and spreadsheets of any country write it: with a decimal point or
/// comma, thousands separators (1,234.5 or 1.234,5 or 1 234,5), a plus sign or a typographic minus.
/// True and false are 1 and 0. Infinity and NaN are numbers here, and too large numbers are
/// infinite. None for any other text.
std::optional<double> parse_number(std::string_view text);

/// The value of "1", "1.0", "1,0" or "+1"; none for other numbers and texts.
std::optional<std::int64_t> whole_number(std::string_view text);

/// A label or word with whole numbers in their shortest form, without a terminal's colour codes,
/// and with a space for other control characters inside it.
std::string plain_word(const std::string& text);

/// A number and its unit, as views of a cell.
struct Quantity {
  std::string_view number, unit;
};

/// Splits a text such as "21.5 °C", "45%" or "3,2 m/s2"; none for other texts.
std::optional<Quantity> split_unit(std::string_view text);

/// The unit without its SI prefix, if it is a usual one: "W" for "kW". Else `unit` itself.
std::string_view base_unit(std::string_view unit);

/// The factor that converts numbers from the unit `from` to `to`: 1000 for kW and W. None unless
/// the units are equal, or differ only in their prefixes.
std::optional<double> unit_factor(std::string_view from, std::string_view to);

/// True for texts that mean a missing value: empty, NA, NaN, null, None, n/a, #N/A, ?, - and others
/// that pandas, R, databases and spreadsheets write, in any case.
bool is_missing(std::string_view text);

/// The job's codes for missing values, such as -200. Numbers are compared by value.
class MissingCodes {
 public:
  explicit MissingCodes(const std::vector<std::string>& codes);

  bool has(std::string_view text) const;
  bool has(double value) const;

 private:
  std::vector<std::string> texts_;
  std::vector<double> numbers_;
};

struct TableStart;

/// Reads the numbers of a table. One such as 1,234 has thousands if its column has one such as
/// 1,006.9. Otherwise it has decimals, or is ambiguous if the table has one such as 5.5.
///
/// While no number such as 5.5 or 5,5 shows the decimal separator, whole numbers in the same column
/// make it ambiguous too: a fixed format would not write them, and another one would soon drop a
/// final zero. One or two whole values among many others are codes for errors, and decide nothing.
class NumberForms {
 public:
  NumberForms() = default;
  /// With `independent_rows`, no row decides how another one is read.
  explicit NumberForms(const TableStart& start, bool independent_rows = false);

  /// Notes whether a cell, which parse() may get later, shows its column's thousands separator.
  void preview(std::string_view field, std::size_t column);
  /// parse_number(), which also notes the form of the number.
  std::optional<double> parse(std::string_view field, std::size_t line, std::size_t column);
  /// True if add_to_column() has something to learn from this number, which parse() has read. The
  /// test is quick.
  bool is_new_in_column(std::string_view field, double value, std::size_t column) const {
    return !point_ && !comma_ && !is_json_ &&
           (column >= columns_.size() || std::abs(value) > columns_[column].wholes.back() ||
            ends_like_thousands(field));
  }
  /// Compares the number with the others of its column, or of its sensor in a long table. It must
  /// be no code for a missing value, and have the column's unit.
  void add_to_column(std::string_view field, double value, std::size_t line, std::size_t column);
  /// The error for an ambiguous number, such as "FILE, line 7: '1,234' ...", if there is one.
  std::optional<Error> ambiguity(const std::string& file) const;
  /// Call it after each line instead. Fails without a place if that line has made numbers
  /// ambiguous, and forgets the line.
  Status judge_line();

 private:
  double add(std::string_view field, std::size_t line, std::size_t column, double value);

  struct Seen {
    std::string text;
    std::size_t line = 0;
  };
  /// The numbers of a column while the decimal separator is unknown.
  struct Column {
    /// The largest magnitudes that differ, in descending order; -1: there are no such numbers.
    std::array<double, 3> wholes{-1, -1, -1};
    double either_max = -1;
    std::uint64_t eithers = 0;  ///< the count of numbers such as 2.450
    Seen whole, either;         ///< the largest, and the first
  };

  static bool ends_like_thousands(std::string_view field) {
    return field.size() > 4 && (field[field.size() - 4] == ',' || field[field.size() - 4] == '.');
  }
  bool may_have_thousands(const Column& column) const;
  std::optional<Error> contradiction(const std::string& file) const;

  char separator_ = ',';
  bool independent_rows_ = false, is_json_ = false;
  bool judges_lines_ = false;  // judge_line() reports the doubts of columns, not ambiguity()
  std::vector<Column> columns_;
  std::string doubted_;  // the last 1,234 of a column that may have thousands, until judge_line()
  std::map<std::size_t, char> thousands_;  // the separator that each column has shown
  std::map<std::size_t, Seen> assumed_;    // each column's first 1,234 that was read as 1234
  // The first number of each kind: 5.5, 5,5, and those that can mean 1234 or 1.234.
  std::optional<Seen> point_, comma_, either_point_, either_comma_;
  std::size_t judged_line_ = 0;  // the last one that has added a kind, until judge_line()
};

/// True for a date, a time of day, or both, such as 2024-05-31 12:00:00, 31.5.2024 or 12:30.
bool looks_like_time(std::string_view text);

}  // namespace signet

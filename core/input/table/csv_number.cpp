#include "core/input/table/csv_number.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/table/header.hpp"

namespace signet {
namespace {

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_separator(char c) {
  return c == ',' || c == '.';
}

/// The end of the last character that passes `test`; 0 if there is none. find_last_of() would call
/// a function for each character.
template <typename Test>
std::size_t end_of_last(std::string_view text, Test test) {
  return static_cast<std::size_t>(text.rend() - std::find_if(text.rbegin(), text.rend(), test));
}

/// A quick test for most dates and times, which are expensive to refuse as numbers.
bool has_mark_of_time(std::string_view text) {
  return std::ranges::adjacent_find(text, [](char c, char next) {
           return is_digit(c) && (next == '-' || next == ':' || next == '/');
         }) != text.end();
}

char lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool equals_any_case(std::string_view text, std::string_view lower_case) {
  return std::ranges::equal(text, lower_case, {}, lower);
}

std::optional<double> parse_plain(std::string_view text) {
  double value = 0;
  const char* end = text.data() + text.size();
  // Unlike from_text(), this takes a value that is too small or too large for a double. It becomes
  // 0 or infinite, as in other parsers.
  const auto [stop, code] = std::from_chars(text.data(), end, value);
  if (stop != end || code == std::errc::invalid_argument) return std::nullopt;
  return code == std::errc() ? value : std::strtod(std::string(text).c_str(), nullptr);
}

/// True for the digits before a decimal separator: "1", "12", "1234", or "1,234,567" with `sign` as
/// the thousands separator.
bool is_grouped(std::string_view whole, char sign) {
  std::size_t digits = whole.find(sign);
  if (digits == std::string_view::npos || digits == 0 || digits > 3) return false;
  for (std::size_t i = 0; i < whole.size(); ++i) {
    const bool at_sign = i >= digits && (i - digits) % 4 == 0;
    if (at_sign ? whole[i] != sign : !is_digit(whole[i])) return false;
  }
  return (whole.size() - digits) % 4 == 0;
}

std::string_view without_sign(std::string_view text) {
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  return text;
}

/// Removes thousands separators and converts the decimal separator to a point. None if both
/// separators contradict each other.
std::optional<std::string> with_point(const std::string& text) {
  const std::size_t sign = text.size() - without_sign(text).size();
  const auto count = [&](char c) { return std::ranges::count(text, c); };
  const auto commas = count(','), points = count('.');
  char decimal = '\0';  // '\0': there are only thousands separators
  if (commas == 1 && points == 0) decimal = ',';
  if (points == 1 && commas == 0) decimal = '.';
  if (commas > 0 && points > 0) decimal = text.rfind(',') > text.rfind('.') ? ',' : '.';
  if (decimal != '\0' && count(decimal) > 1) return std::nullopt;
  const std::size_t end = decimal == '\0' ? text.size() : text.find(decimal);
  std::string whole = text.substr(sign, end - sign);
  for (const char group : {',', '.', ' ', '\''}) {
    if (!whole.contains(group)) continue;
    if (!is_grouped(whole, group)) return std::nullopt;
    std::erase(whole, group);
  }
  std::string result = text.substr(0, sign) + whole;
  if (decimal != '\0') result += '.' + text.substr(end + 1);
  return result;
}

std::optional<double> parse_written(std::string_view field) {
  if (equals_any_case(field, "true")) return 1;
  if (equals_any_case(field, "false")) return 0;
  constexpr std::size_t length_max = 64;
  if (field.size() > length_max || std::ranges::none_of(field, is_digit) || has_mark_of_time(field))
    return std::nullopt;
  std::string text(field);
  replace_all(text, "\xE2\x88\x92", "-");  // minus sign U+2212
  for (const char* space : {"\xC2\xA0", "\xE2\x80\xAF", "\xE2\x80\x89"})
    replace_all(text, space, " ");  // non-breaking spaces
  auto plain = with_point(text);
  if (!plain) return std::nullopt;
  if (plain->starts_with('+') && !plain->starts_with("+-")) plain->erase(0, 1);
  return parse_plain(*plain);
}

/// True for 1234 or 1.234, where the separator can have both meanings: one to three digits that do
/// not start with 0, the separator, and three digits.
bool is_either(std::string_view text, char sign) {
  text = without_sign(text);
  return is_grouped(text, sign) && std::ranges::count(text, sign) == 1 && text[0] != '0';
}

/// The lengths of the leading groups of digits, and the characters between them.
struct DigitGroups {
  std::array<std::size_t, 3> lengths{};
  std::array<char, 3> ends{};
  std::string_view rest;
};

DigitGroups groups_of(std::string_view text) {
  DigitGroups groups;
  for (std::size_t i = 0; i < groups.lengths.size(); ++i) {
    groups.lengths[i] =
        static_cast<std::size_t>(std::ranges::find_if_not(text, is_digit) - text.begin());
    text.remove_prefix(groups.lengths[i]);
    groups.rest = text;
    if (groups.lengths[i] == 0 || text.empty()) break;
    groups.ends[i] = text[0];
    text.remove_prefix(1);
  }
  return groups;
}

std::string without_controls(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text.substr(at).starts_with("\x1B[")) {
      at = std::min(text.find_first_not_of("0123456789;", at + 2), text.size());
    } else if (!is_control(text[at])) {
      plain += text[at];
    } else if (!plain.ends_with(' ')) {
      plain += ' ';
    }
  }
  return std::string(trimmed(plain));
}

/// The unit without its prefix, and the power of ten for which that stands.
std::pair<std::string_view, int> split_prefix(std::string_view unit) {
  constexpr auto bases = std::to_array<std::string_view>(
      {"W",   "Wh", "VA", "VAr", "var", "V", "A",  "Ah", "J", "Hz",  "Pa",
       "bar", "g",  "m",  "s",   "L",   "l", "lx", "B",  "Ω", "Sv/h"});
  constexpr std::pair<std::string_view, int> prefixes[] = {
      {"n", -9}, {"u", -6}, {"\xC2\xB5", -6}, {"\xCE\xBC", -6}, {"m", -3},
      {"c", -2}, {"h", 2},  {"k", 3},         {"M", 6},         {"G", 9}};
  for (const auto& [prefix, power] : prefixes)
    if (unit.starts_with(prefix) && std::ranges::count(bases, unit.substr(prefix.size())) > 0)
      return {unit.substr(prefix.size()), power};
  return {unit, 0};
}

Error ambiguous_number(const std::string& file, std::size_t line, const std::string& text,
                       const std::string& why, const std::string& remedy) {
  std::string whole = text, part = text;
  std::erase_if(whole, is_separator);
  std::ranges::replace(part, ',', '.');
  return make_error(ErrorKind::Malformed,
                    file + ", line " + std::to_string(line) + ": " + quoted_text(text) +
                        " can be " + whole + " or " + part + ", " + why,
                    remedy);
}

std::string because_of(const std::string& text, std::size_t line) {
  return "because of " + quoted_text(text) + " in line " + std::to_string(line);
}

}  // namespace

std::optional<double> parse_number(std::string_view text) {
  if (const auto plain = parse_plain(text)) return plain;
  return parse_written(trimmed(text));
}

std::optional<std::int64_t> whole_number(std::string_view text) {
  const auto number = parse_number(text);
  if (!number || !(std::abs(*number) < 1e15) || std::trunc(*number) != *number) return std::nullopt;
  return static_cast<std::int64_t>(*number);
}

std::string plain_word(const std::string& text) {
  if (std::ranges::any_of(text, is_control)) return plain_word(without_controls(text));
  const auto number = whole_number(text);
  return number ? std::to_string(*number) : text;
}

std::optional<Quantity> split_unit(std::string_view text) {
  constexpr std::size_t unit_bytes_max = 12;
  // The name in Temp=17.1 stands for the unit, so that a column cannot mix two quantities.
  if (const std::size_t equals = text.rfind('=');
      equals < unit_bytes_max && lower(text[0]) >= 'a' && lower(text[0]) <= 'z') {
    const std::string_view rest = trimmed(text.substr(equals + 1));
    return parse_number(rest) ? Quantity{rest, text.substr(0, equals + 1)} : split_unit(rest);
  }
  // Only the end of a unit may be a digit, as in m3.
  const std::size_t letters_end = end_of_last(text, [](char c) { return c != '2' && c != '3'; });
  if (letters_end == 0 || text.starts_with("0x")) return std::nullopt;
  const std::size_t end = end_of_last(text.substr(0, letters_end), is_digit);
  const Quantity quantity{text.substr(0, end), trimmed(text.substr(end))};
  const std::string_view unit = quantity.unit;
  if (end == 0 || unit.empty() || unit.size() > unit_bytes_max) return std::nullopt;
  // Loggers without a degree sign write *C.
  const char first = lower(unit[unit.size() > 1 && unit[0] == '*' ? 1 : 0]);
  const bool begins =
      (first >= 'a' && first <= 'z') || first == '%' || static_cast<unsigned char>(first) > 127;
  const bool is_exponent = equals_any_case(unit, "e") || (first == 'e' && parse_plain(text));
  if (!begins || is_exponent || (first != '%' && unit.contains(' ')) ||
      !parse_number(quantity.number))
    return std::nullopt;
  return quantity;
}

std::string_view base_unit(std::string_view unit) {
  return split_prefix(unit).first;
}

std::optional<double> unit_factor(std::string_view from, std::string_view to) {
  if (from == to) return 1;
  const auto [own, power] = split_prefix(from);
  const auto [other, other_power] = split_prefix(to);
  if (own != other) return std::nullopt;
  double factor = 1;
  for (int i = 0; i < std::abs(power - other_power); ++i) factor *= 10;
  return power > other_power ? factor : 1 / factor;
}

bool is_missing(std::string_view text) {
  static constexpr auto words = std::to_array<std::string_view>(
      {"na",     "nan",    "null",     "none",    "n/a",     "#n/a",    "#na",
       "?",      "-",      "--",       "<na>",    "nat",     "-nan",    "nil",
       "(null)", "\\n",    "missing",  "#value!", "#div/0!", "#ref!",   "#num!",
       "#name?", "#null!", "#n/a n/a", "1.#ind",  "-1.#ind", "1.#qnan", "-1.#qnan"});
  if (text.empty()) return true;
  return text.size() <= 8 && !is_digit(text.back()) &&
         std::ranges::any_of(words, [&](auto word) { return equals_any_case(text, word); });
}

MissingCodes::MissingCodes(const std::vector<std::string>& codes) {
  for (const std::string& code : codes)
    if (const auto number = parse_number(code)) {
      numbers_.push_back(*number);
    } else {
      texts_.push_back(code);
    }
}

bool MissingCodes::has(std::string_view text) const {
  return !texts_.empty() &&
         (std::ranges::count(texts_, text) > 0 || std::ranges::count(texts_, trimmed(text)) > 0);
}

bool MissingCodes::has(double value) const {
  return std::ranges::count(numbers_, value) > 0;
}

NumberForms::NumberForms(const TableStart& start, bool independent_rows)
    : separator_(start.separator), independent_rows_(independent_rows), is_json_(start.is_json) {
  for (const TableLine& line : start.below)
    for (std::size_t i = 0; i < line.cells.size(); ++i) preview(line.cells[i], i);
}

void NumberForms::preview(std::string_view field, std::size_t column) {
  if (std::ranges::count_if(field, is_separator) > 1 && (parse_number(field) || split_unit(field)))
    thousands_.emplace(column, *std::ranges::find_if(field, is_separator));
}

std::optional<double> NumberForms::parse(std::string_view field, std::size_t line,
                                         std::size_t column) {
  // Up to 15 digits and their power of ten are exact, so one division rounds correctly (Clinger,
  // 1990).
  static constexpr std::array powers{1e0, 1e1, 1e2,  1e3,  1e4,  1e5,  1e6, 1e7,
                                     1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14};
  const char* const end = field.data() + field.size();
  const bool negative = field.starts_with('-');
  const char* at = field.data() + (negative ? 1 : 0);
  std::int64_t digits = 0;
  const auto take_digits = [&] {
    const char* first = at;
    for (; at != end && is_digit(*at); ++at) digits = digits * 10 + (*at - '0');
    return static_cast<std::size_t>(at - first);
  };
  if (field.size() <= powers.size() && take_digits() > 0) {
    const bool has_comma = at != end && *at == ',';
    if (at != end && is_separator(*at)) ++at;
    const std::size_t decimals = take_digits();
    if (at == end) {
      const double value = static_cast<double>(digits) / powers[decimals] * (negative ? -1 : 1);
      const bool is_new = has_comma
                              ? !comma_ || decimals == 3
                              : decimals > 0 && (!point_ || (decimals == 3 && !either_point_));
      return is_new ? add(field, line, column, value) : value;
    }
  }
  const auto plain = parse_plain(field), number = plain ? plain : parse_number(field);
  return number && !(plain && point_) ? add(field, line, column, *number) : number;
}

double NumberForms::add(std::string_view field, std::size_t line, std::size_t column,
                        double value) {
  const auto note = [&](std::optional<Seen>& first) {
    if (!first) first = {std::string(field), judged_line_ = line};
    return value;
  };
  const std::size_t last = end_of_last(field, is_separator) - 1;
  if (last == std::string_view::npos) return value;
  const bool is_comma = field[last] == ',';
  if (!is_either(field, field[last])) {
    if (!thousands_.contains(column)) preview(field, column);
    // The last separator marks the decimals, unless it occurs twice.
    return note(is_comma == (field.find(field[last]) == last) ? comma_ : point_);
  }
  // After 999.9, a 1,000 is read as 1000. ambiguity() checks that its column confirms this later.
  const bool has_thousands = thousands_.contains(column) ? thousands_[column] == field[last]
                                                         : (is_comma ? point_ : comma_).has_value();
  if (independent_rows_ || !has_thousands) return note(is_comma ? either_comma_ : either_point_);
  if (assumed_.try_emplace(column, Seen{std::string(field), line}).second) judged_line_ = line;
  return std::round(1000 * value);
}

void NumberForms::add_to_column(std::string_view field, double value, std::size_t line,
                                std::size_t column) {
  if (column >= columns_.size()) columns_.resize(column + 1);
  Column& own = columns_[column];
  if (ends_like_thousands(field)) {
    if (own.either_max < 0) own.either = {std::string(field), line};
    own.either_max = std::max(own.either_max, std::abs(value));
    ++own.eithers;
    if (may_have_thousands(own)) doubted_ = field;
  } else if (std::abs(value) > own.wholes.back() &&
             std::ranges::count(own.wholes, std::abs(value)) == 0) {
    if (std::abs(value) > own.wholes.front()) own.whole = {std::string(field), line};
    own.wholes.back() = std::abs(value);
    std::ranges::sort(own.wholes, std::greater());
  }
}

/// Programs of all countries write decimal points, and some a plain 0 or 4 among them. Except
/// between semicolons, a point is therefore doubted only if a whole number is far out of range.
bool NumberForms::may_have_thousands(const Column& column) const {
  if (point_ || comma_ || column.eithers == 0) return false;
  const bool any_counts = column.either.text.contains(',') || separator_ == ';';
  const auto doubts =
      static_cast<std::uint64_t>(std::ranges::count_if(column.wholes, [&](double whole) {
        return any_counts ? whole >= 0 : whole > 2 * column.either_max;
      }));
  return doubts == column.wholes.size() || 9 * doubts > column.eithers;
}

std::optional<Error> NumberForms::ambiguity(const std::string& file) const {
  if (auto error = contradiction(file)) return error;
  for (const Column& column : columns_)
    if (!judges_lines_ && may_have_thousands(column))
      return ambiguous_number(file, column.either.line, column.either.text,
                              because_of(column.whole.text, column.whole.line),
                              "save the numbers without thousands separators; if the separator "
                              "marks decimals, write the whole numbers with decimals too");
  return std::nullopt;
}

std::optional<Error> NumberForms::contradiction(const std::string& file) const {
  const auto error = [&](const Seen& either, const std::string& why) {
    return ambiguous_number(file, either.line, either.text, why,
                            "save the numbers without thousands separators");
  };
  const auto beside = [](const Seen& other) { return because_of(other.text, other.line); };
  for (const auto& [column, seen] : assumed_) {
    const auto& other = seen.text.contains(',') ? point_ : comma_;
    if (other && (!thousands_.contains(column) || (point_ && comma_)))
      return error(seen, beside(*other));
  }
  if (either_comma_ && point_) return error(*either_comma_, beside(*point_));
  if (either_point_ && comma_) return error(*either_point_, beside(*comma_));
  if (either_comma_ && either_point_) return error(*either_comma_, beside(*either_point_));
  if (either_comma_ && separator_ == ',' && !comma_)
    return error(*either_comma_, "because commas separate the columns");
  return std::nullopt;
}

Status NumberForms::judge_line() {
  judges_lines_ = true;
  const std::size_t line = std::exchange(judged_line_, 0);
  std::string text = std::exchange(doubted_, "");
  const bool is_doubted = !text.empty() && !point_ && !comma_;
  if (!is_doubted && (line == 0 || !contradiction(""))) return {};
  for (std::optional<Seen>* kind : {&point_, &comma_, &either_point_, &either_comma_})
    if (*kind && (*kind)->line == line) text = std::exchange(*kind, std::nullopt)->text;
  for (const auto& [column, seen] : assumed_) text = seen.line == line ? seen.text : text;
  std::erase_if(assumed_, [&](const auto& entry) { return entry.second.line == line; });
  return make_error(
      ErrorKind::Malformed,
      quoted_text(text) + " is ambiguous: its separator may mark decimals or thousands",
      "write all numbers with the same decimal separator, and without thousands separators");
}

bool looks_like_time(std::string_view text) {
  const DigitGroups groups = groups_of(text);
  const auto& [first, second, third] = groups.lengths;
  if (groups.ends[0] == ':') return first <= 2 && second == 2;
  const bool date =
      groups.ends[0] == groups.ends[1] && std::string_view("-/.").contains(groups.ends[0]);
  const bool year_first = first == 4 && second <= 2 && third >= 1 && third <= 2;
  const bool year_last = first <= 2 && second <= 2 && (third == 2 || third == 4);
  const bool ends = groups.rest.empty() || std::string_view("T ,_").contains(groups.rest[0]);
  return date && second > 0 && ends && (year_first || year_last);
}

}  // namespace signet

#include "agent/label/new_line.hpp"

#include <algorithm>
#include <map>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/periods/period_times.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

Status check_word(const std::string& what, const std::string& word) {
  constexpr std::size_t kBytesMax = 256;
  const auto wrong = [&](const std::string& problem) {
    return make_error(ErrorKind::Malformed, what + ": " + quoted_text(word) + " " + problem,
                      "choose a plain name, such as clog");
  };
  if (!is_utf8(word) || std::ranges::any_of(word, is_control) || word.size() > kBytesMax)
    return wrong("is not a text of at most 256 bytes without control characters");
  if (word.find_first_of("=+-@") == 0 && !parse_number(word))
    return wrong("would be a formula in a spreadsheet");
  return {};
}

std::string cell_text(std::string text, char separator) {
  if (text.find_first_of(std::string{separator, '"'}) == std::string::npos) return text;
  replace_all(text, "\"", "\"\"");
  return '"' + text + '"';
}

std::string with_year_first(const std::string& typed, const WrittenTime& time) {
  constexpr std::size_t kYearDigits = 4;
  const bool is_so =
      typed.find_first_not_of("0123456789") == kYearDigits && typed[kYearDigits] == '-';
  return is_so ? typed : period_time_text(time);
}

}  // namespace

Result<NewLine> checked_line(NewLine line) {
  for (std::string* text : {&line.from, &line.to, &line.label, &line.group})
    *text = std::string(trimmed(*text));
  const auto period = parse_period(line.from, line.to, DateOrder::Unknown);
  if (!period) return period.error();
  line.from = with_year_first(line.from, period->from);
  if (period->to) line.to = with_year_first(line.to, *period->to);
  if (auto plain = check_word("CLASS", line.label); !plain) return plain.error();
  for (const std::string& word : {line.group_column, line.group})
    if (auto plain = check_word("--group", word); !plain) return plain.error();
  line.label = plain_word(composed(line.label));
  if (!line.label.empty() && is_missing(line.label))
    return make_error(ErrorKind::Malformed,
                      "CLASS: " + quoted_text(line.label) + " means a missing value in tables",
                      "choose another name, or give '' to leave the rows out");
  return line;
}

PeriodTable empty_table(const std::string& path, const NewLine& line) {
  PeriodTable table{.path = path, .text = "from,to,label", .columns = {"from", "to", "label"}};
  if (!line.group.empty()) {
    table.text += "," + cell_text(line.group_column, table.separator);
    table.columns.push_back(lower_case(composed(line.group_column)));
  }
  return table;
}

Result<std::string> with_line(const PeriodTable& table, const NewLine& line) {
  std::map<std::string, std::string> cells{
      {"from", line.from}, {"to", line.to}, {"label", line.label}};
  if (!line.group.empty()) {
    const std::string column = lower_case(composed(line.group_column));
    if (std::ranges::count(table.columns, column) == 0)
      return error_in(
          {table.path}, ErrorKind::Mismatch,
          "has no column " + quoted_text(line.group_column) + " for the group",
          "add it to the header, and a cell to each line; an empty one means all groups");
    cells.emplace(column, line.group);
  }
  std::string text = table.text;
  const char* end = text.find("\r\n") != std::string::npos ? "\r\n" : "\n";
  if (!text.ends_with('\n')) text += end;
  for (const std::string& column : table.columns) {
    if (&column != table.columns.data()) text += table.separator;
    text += cell_text(cells[column], table.separator);
  }
  return text + end;
}

}  // namespace signet

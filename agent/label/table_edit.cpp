#include "agent/label/table_edit.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"

namespace signet {
namespace table_edit_detail {

std::string cell_text(std::string text, char separator) {
  if (text.find_first_of(std::string{separator, '"'}) == std::string::npos) return text;
  replace_all(text, "\"", "\"\"");
  return '"' + text + '"';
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

/// Lines count from 1, and end as CsvReader sees it.
std::size_t start_of_line(const std::string& text, std::uint64_t line) {
  std::size_t at = 0;
  for (; line > 1 && at < text.size(); --line) {
    at = std::min(text.find_first_of("\r\n", at), text.size() - 1);
    at += text.compare(at, 2, "\r\n") == 0 ? 2 : 1;
  }
  return at;
}

/// The place of the separator or line end after the cell that begins at `at`.
std::size_t end_of_cell(const std::string& text, std::size_t at, char separator) {
  at = text.find_first_not_of(separator == '\t' ? " " : " \t", at);
  // A doubled quote closes the cell and opens it again.
  while (at < text.size() && text[at] == '"')
    at = std::min(text.find('"', at + 1), text.size() - 1) + 1;
  return std::min(text.find_first_of(std::string{separator, '\r', '\n'}, at), text.size());
}

void replace_end(const PeriodTable& table, std::uint64_t line, const std::string& to,
                 std::string& text) {
  std::size_t at = start_of_line(text, line);
  for (auto column = table.columns.begin(); *column != "to"; ++column)
    at = std::min(end_of_cell(text, at, table.separator) + 1, text.size());
  text.replace(at, end_of_cell(text, at, table.separator) - at, cell_text(to, table.separator));
}

bool have_same_end(const Period& one, const Period& other) {
  return one.to && other.to ? ms_between(*one.to, *other.to) == 0 : !one.to && !other.to;
}

bool is_same(const Period& one, const Period& other) {
  return have_same_start(one, other) && have_same_end(one, other) && one.label == other.label;
}

}  // namespace table_edit_detail

PeriodTable empty_table(const std::string& path, const NewLine& line) {
  PeriodTable table{.path = path, .text = "from,to,label", .columns = {"from", "to", "label"}};
  if (!line.group.empty()) {
    table.text += "," + table_edit_detail::cell_text(line.group_column, table.separator);
    table.columns.push_back(lower_case(composed(line.group_column)));
  }
  return table;
}

bool have_same_start(const Period& one, const Period& other) {
  return one.group == other.group && one.from.has_offset == other.from.has_offset &&
         ms_between(one.from, other.from) == 0;
}

Result<TableEdit> edit_table(const PeriodTable& table, const NewLine& line, const DataSpec& spec) {
  using namespace table_edit_detail;
  const Period typed = line.period();
  const auto is_meant = [&](const Period& period) {
    return have_same_start(period, typed) && period.label == typed.label;
  };
  std::vector<Period> expected = table.periods;
  const auto first = std::ranges::find_if(expected, is_meant);
  TableEdit edit{.text = table.text, .index = static_cast<std::size_t>(first - expected.begin())};
  if (first == expected.end()) {
    auto longer = with_line(table, line);
    if (!longer) return longer.error();
    edit.change = TableEdit::Change::NewLine;
    edit.text = *std::move(longer);
    expected.push_back(typed);
  }
  for (Period& period : expected) {
    if (!is_meant(period) || have_same_end(period, typed)) continue;
    replace_end(table, period.place.line, line.to, edit.text);
    edit.change = TableEdit::Change::NewEnd;
    period.to = typed.to;
  }
  const auto edited = parse_period_table(view_bytes(edit.text), table.path, spec);
  if (!edited) return edited.error();
  if (std::ranges::equal(edited->periods, expected, is_same)) return edit;
  return error_in({table.path}, ErrorKind::Malformed, "the changed table would be misread",
                  "check its quotes and its header, and write its dates with the year first");
}

}  // namespace signet

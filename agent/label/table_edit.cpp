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
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace table_edit_detail {

/// A space in front keeps a spreadsheet from taking a name for a formula; the parser ignores it.
std::string cell_text(std::string text, char separator) {
  if (text.find_first_of("=+-@") == 0 && !parse_number(text)) text.insert(0, " ");
  if (text.find_first_of(std::string{separator, '"'}) == std::string::npos) return text;
  replace_all(text, "\"", "\"\"");
  return '"' + text + '"';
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

std::size_t place_of(const PeriodTable& table, const std::string& column) {
  return static_cast<std::size_t>(std::ranges::find(table.columns, column) - table.columns.begin());
}

std::size_t start_of_cell(const PeriodTable& table, std::uint64_t line, std::size_t place) {
  std::size_t at = start_of_line(table.text, line);
  for (; place > 0; --place)
    at = std::min(end_of_cell(table.text, at, table.separator) + 1, table.text.size());
  return at;
}

void replace_cell(PeriodTable& table, std::uint64_t line, const std::string& column,
                  const std::string& text) {
  const std::size_t at = start_of_cell(table, line, place_of(table, column));
  table.text.replace(at, end_of_cell(table.text, at, table.separator) - at,
                     cell_text(text, table.separator));
}

/// The column follows the last one that every period has, because a last column of notes may be
/// missing in a line, or hold the separator. Its empty cells mean all groups, as before.
void add_group_column(PeriodTable& table, const std::string& name) {
  const std::size_t last =
      std::max({place_of(table, "from"), place_of(table, "to"), place_of(table, "label")});
  const auto add_cell = [&](std::uint64_t line, const std::string& text) {
    const std::size_t at =
        end_of_cell(table.text, start_of_cell(table, line, last), table.separator);
    table.text.insert(at, table.separator + cell_text(text, table.separator));
  };
  for (const std::size_t line : table.header_lines) add_cell(line, name);
  for (const Period& period : table.periods) add_cell(period.place.line, "");
  table.columns.insert(table.columns.begin() + static_cast<std::ptrdiff_t>(last + 1),
                       lower_case(composed(name)));
}

void add_line(PeriodTable& table, const NewLine& line) {
  std::map<std::string, std::string> cells{
      {"from", line.from}, {"to", line.to}, {"label", line.label}};
  if (!line.group.empty()) {
    const std::string column = lower_case(composed(line.group_column));
    if (std::ranges::count(table.columns, column) == 0) add_group_column(table, line.group_column);
    cells.emplace(column, line.group);
  }
  std::string& text = table.text;
  const char* end = text.contains("\r\n") ? "\r\n" : "\n";
  if (!text.ends_with('\n')) text += end;
  for (const std::string& column : table.columns) {
    if (&column != table.columns.data()) text += table.separator;
    text += cell_text(cells[column], table.separator);
  }
  text += end;
}

bool have_same_end(const Period& one, const Period& other) {
  return one.to && other.to ? ms_between(*one.to, *other.to) == 0 : !one.to && !other.to;
}

bool is_same(const Period& one, const Period& other) {
  return have_same_start(one, other) && have_same_end(one, other) && one.label == other.label;
}

}  // namespace table_edit_detail

PeriodTable empty_table(const std::string& path) {
  return {.path = path,
          .text = "from,to,label",
          .columns = {"from", "to", "label"},
          .header_lines = {1}};
}

std::string table_text(const std::vector<NewLine>& lines) {
  using namespace table_edit_detail;
  PeriodTable table = empty_table("");
  for (const NewLine& line : lines)
    if (!line.group.empty() &&
        std::ranges::count(table.columns, lower_case(composed(line.group_column))) == 0)
      add_group_column(table, line.group_column);
  for (const NewLine& line : lines) add_line(table, line);
  return table.text;
}

bool have_same_start(const Period& one, const Period& other) {
  return one.group == other.group && one.from.has_offset == other.from.has_offset &&
         ms_between(one.from, other.from) == 0;
}

Result<TableEdit> edit_table(PeriodTable table, const NewLine& line, const DataSpec& spec) {
  using namespace table_edit_detail;
  const Period typed = line.period();
  const auto is_meant = [&](const Period& period) { return have_same_start(period, typed); };
  const auto first = std::ranges::find_if(table.periods, is_meant);
  TableEdit edit{.text = {}, .index = static_cast<std::size_t>(first - table.periods.begin())};
  if (first == table.periods.end()) {
    add_line(table, line);
    table.periods.push_back(typed);
  }
  for (Period& period : table.periods) {
    if (!is_meant(period) || is_same(period, typed)) continue;
    if (!edit.replaced) edit.replaced = period;
    if (!have_same_end(period, typed)) replace_cell(table, period.place.line, "to", line.to);
    if (period.label != typed.label) replace_cell(table, period.place.line, "label", line.label);
    period = typed;
  }
  const auto edited = parse_period_table(view_bytes(table.text), table.path, spec);
  if (!edited) return edited.error();
  edit.text = std::move(table.text);
  if (std::ranges::equal(edited->periods, table.periods, is_same)) return edit;
  return error_in({table.path}, ErrorKind::Malformed, "the changed table would be misread",
                  "check its quotes and its header, and write its dates with the year first");
}

}  // namespace signet

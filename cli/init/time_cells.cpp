#include "cli/init/time_cells.hpp"

#include <algorithm>
#include <map>

#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/numbered_columns.hpp"

namespace signet {
namespace time_cells_detail {

constexpr std::size_t kRowsMax = 20'000, kCellsMax = 100'000, kCellBytesMax = 100;

void choose_columns(const TableStart& start, const Cells& taken, TimeCells& found) {
  found.header = column_names(start.header, taken);
  for (std::size_t i = 0; i < found.header.size(); ++i) {
    const std::string& name = found.header[i];
    if (std::ranges::count(taken, name) > 0) continue;
    std::vector<std::string_view> cells;
    for (const TableLine& line : start.below)
      if (line.cells.size() >= found.header.size()) cells.emplace_back(line.cells[i]);
    const ColumnContent content = column_content(name, cells, DateOrder::Unknown);
    if (content.kind == CellKind::Empty) continue;
    found.columns.push_back({name, content});
  }
}

/// Alone, only some cells of a clock such as 9:5:0 or 10-05-00 are read, and some as dates.
bool needs_date(const TimeCells& table, const TimeCells::Column& column) {
  if (column.content.kind != CellKind::Times) return false;
  const auto clocks = std::ssize(table.times("2000-01-01 " + column.part()));
  if (clocks == 0) return false;
  const std::vector<WrittenTime> alone = table.times(column.part());
  const auto dates = std::ranges::count(alone, true, &WrittenTime::has_date);
  return clocks > std::max(dates, std::ssize(alone) - dates);
}

void choose_times(TimeCells& found) {
  std::vector<TimeCandidate> candidates;
  for (TimeCells::Column& column : found.columns) {
    if (needs_date(found, column)) column.content.has_date = column.content.has_clock = false;
    candidates.push_back({candidates.size(), column.content});
  }
  found.chosen = choose_time_columns(candidates).columns;
}

/// Returns true if more rows are wanted.
Result<bool> add_rows(CsvTable& table, TimeCells& found) {
  std::map<std::string_view, std::size_t> places;
  for (std::size_t i = 0; i < found.header.size(); ++i) places.emplace(found.header[i], i);
  const auto wants_more = [&] {
    return !found.columns.empty() &&
           found.columns[0].cells.size() <= std::min(kRowsMax, kCellsMax / found.columns.size());
  };
  const auto add = [&](const CsvRecord& record) {
    if (wants_more() && record.fields.size() >= found.header.size() &&
        std::ranges::any_of(record.fields, is_value))
      for (TimeCells::Column& column : found.columns)
        column.cells.emplace_back(
            first_characters(record.fields[places[column.name]], kCellBytesMax));
    return Status();
  };
  Result<bool> more = true;
  while (more && *more && wants_more()) more = table.read_some(add);
  return more ? wants_more() : more;
}

}  // namespace time_cells_detail

bool TimeCells::Column::is_named(std::string_view letters) const {
  std::string own = lower_case(name.substr(0, name.find_first_of("([")));
  std::erase_if(own, [](char c) { return c < 'a' || c > 'z'; });
  return own == letters;
}

std::string TimeCells::Column::subject() const {
  return "the times of " + quoted_text(name) + ", such as " + quoted_text(cells.back()) + ", ";
}

std::string TimeCells::plain_pattern() const {
  std::string pattern;
  for (const std::size_t i : chosen) pattern += (pattern.empty() ? "" : " ") + columns[i].part();
  return pattern;
}

std::vector<WrittenTime> TimeCells::times(const std::string& pattern) const {
  const TimePattern parsed = TimePattern::parse(pattern).value_or(TimePattern());
  std::vector<const Column*> used;
  for (const TimePattern::Part& part : parsed.parts) {
    const auto column = std::ranges::find(columns, part.column, &Column::name);
    if (column == columns.end()) return {};
    used.push_back(&*column);
  }
  std::vector<WrittenTime> valid;
  std::vector<std::string_view> cells(used.size());
  for (std::size_t row = 0; !used.empty() && row < used[0]->cells.size(); ++row) {
    for (std::size_t i = 0; i < used.size(); ++i) cells[i] = used[i]->cells[row];
    if (const auto time = parse_time(parsed.fill(cells))) valid.push_back(*time);
  }
  return valid;
}

const TimeCells::Column* TimeCells::named(std::initializer_list<std::string_view> names) const {
  for (const std::string_view name : names)
    for (const Column& column : columns)
      if (column.is_named(name)) return &column;
  return nullptr;
}

Result<TimeCells> read_time_cells(const InitCommand& command, const Sources& sources,
                                  const DataFiles& files) {
  using namespace time_cells_detail;
  Cells taken = command.answers();
  DataSpec spec;
  if (auto read = find_header(sources.files.at(0), files, taken, spec); !read) return read.error();
  Reading reading{spec, files, {.several = true, .named_columns = taken}};
  if (command.group) taken.push_back(*command.group);
  taken.insert(taken.end(), command.known.begin(), command.known.end());
  taken.insert(taken.end(), command.sensor_columns.begin(), command.sensor_columns.end());
  if (command.value_column) taken.push_back(*command.value_column);
  TimeCells found;
  for (const Source& source : sources.files) {
    auto bytes = ByteStream::open(source.path, files);
    if (!bytes) return bytes.error();
    CsvTable table(reading, *bytes);
    const auto start = table.read_start();
    if (!start) return start.error();
    if (found.columns.empty()) choose_columns(*start, taken, found);
    if (found.columns.empty() || column_names(start->header, taken) != found.header) continue;
    const auto more = add_rows(table, found);
    if (!more) return more.error();
    if (!*more) break;
  }
  if (found.columns.empty() || found.columns[0].cells.empty()) return TimeCells();
  choose_times(found);
  return found;
}

}  // namespace signet

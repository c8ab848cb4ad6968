#include "core/input/table/row_parser.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <set>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

bool convert_unit(std::string_view unit, TableColumn& column, float& value) {
  if (!is_utf8(unit)) return false;
  if (!column.unit) column.unit = unit;
  const auto factor = unit_factor(unit, *column.unit);
  const double converted = double{value} * factor.value_or(1);
  if (!factor || std::abs(converted) > double{std::numeric_limits<float>::max()}) return false;
  value = static_cast<float>(converted);
  return true;
}

bool is_answer(const TableColumn& column) {
  return column.role == ColumnRole::Target || column.role == ColumnRole::Label;
}

/// True if a cell beyond the first `columns` is not empty.
bool has_more_cells(const CsvRecord& record, std::size_t columns) {
  for (std::size_t i = columns; i < record.fields.size(); ++i)
    if (!record.fields[i].empty()) return true;
  return false;
}

}  // namespace

std::string SensorValue::shown() const {
  if (!number) return text;
  std::array<char, 32> digits{};
  char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), *number).ptr;
  return std::string(digits.data(), end) + (text.empty() ? "" : " ") + text;
}

RowParser::RowParser(Reading& reading, const TableStart& start, TableColumns columns, RowSink& sink)
    : reading_(reading),
      start_(start),
      columns_(std::move(columns)),
      sink_(sink),
      header_(start.header),
      missing_(reading.spec.missing_codes),
      forms_(start, has_independent_rows(reading.spec)),
      features_(columns_.features.size(), NAN),
      targets_(reading.options.answers && !reading.spec.series.forecasts()
                   ? reading.spec.target_columns.size()
                   : 0),
      words_(reading.spec.table.categories.size()) {}

FilePlace RowParser::place(const CsvRecord& record) const {
  return {start_.file, record.line};
}

std::string RowParser::column_text(std::size_t column) const {
  return "column " + std::to_string(column + 1) + " (" + quoted_text(columns_.all[column].name) +
         ")";
}

Status RowParser::begin() {
  if (!columns_.has_rows) return sink_.begin({start_.file});
  RowLayout layout{start_.file, {features_.size()}, columns_.features, start_.rows_expected};
  for (std::size_t i = 0; i < columns_.all.size(); ++i) {
    if (columns_.all[i].role != ColumnRole::Label) continue;
    layout.label_column = i + 1;
    layout.label_column_text = column_text(i);
  }
  layout.has_times = !columns_.times.empty();
  layout.has_readings = start_.is_combined;
  layout.has_words = !words_.empty();
  return sink_.begin(layout);
}

/// True for the lines that are no rows, even if their cells can be read.
bool RowParser::is_skipped(const CsvRecord& record) {
  const bool empty = !record.problem &&
                     std::ranges::all_of(record.fields, [](auto field) { return field.empty(); });
  // Predictions keep the places of their rows.
  if (empty && (reading_.options.answers || reading_.spec.series.windows() || !fits(record)))
    return true;
  if (std::ranges::equal(record.fields, header_) && !std::ranges::all_of(header_, is_value)) {
    below_header_ = true;
    return true;
  }
  if (is_total(record)) return true;
  // Campbell's loggers write a line of units and one of methods, such as Avg.
  return below_header_ && !start_.above.empty() && start_.above[0].cells[0] == "TOA5" &&
         !record.problem && std::ranges::none_of(record.fields, is_value);
}

Result<RowParser::Line> RowParser::kind_of(const CsvRecord& record) {
  if (is_skipped(record)) return Line::Other;
  const auto header = take_header(record);
  if (!header) return header.error();
  if (*header) return Line::Header;
  if (is_decoration(record)) return Line::Other;
  below_header_ = false;
  return !record.problem && fits(record) ? Line::Row : Line::Other;
}

Status RowParser::add(const CsvRecord& record) {
  if (is_skipped(record)) return {};
  InputRow row{.line = record.line, .unfinished = record.unfinished};
  Status parsed = parse(record, row);
  if (const Status plain = reading_.options.is_followed ? forms_.judge_line() : Status(); !plain) {
    parsed = with_place(place(record), plain.error());
    row.features = {};
  }
  if (!parsed) {
    const auto header = take_header(record);
    if (!header) return header.error();
    if (*header || is_decoration(record)) return {};
    row.problem = parsed.error();
  }
  below_header_ = false;
  ++rows_;
  return pass_on(row);
}

Status RowParser::pass_on(InputRow& row) {
  return encoding_ ? sink_.add(row) : encoding_;
}

/// Lines may omit empty columns at the end, or have additional ones.
bool RowParser::fits(const CsvRecord& record) const {
  if (has_more_cells(record, columns_.all.size())) return false;
  for (std::size_t i = record.fields.size(); i < columns_.all.size(); ++i)
    if (columns_.all[i].role != ColumnRole::Nameless) return false;
  return columns_.has_rows;
}

Status RowParser::parse(const CsvRecord& record, InputRow& row) {
  if (record.problem) return with_place(place(record), *record.problem);
  const std::size_t count = record.fields.size();
  if (!fits(record))
    return error_in(place(record), ErrorKind::Malformed,
                    "the line has " + counted(count, "column") + ", but the header has " +
                        std::to_string(columns_.all.size()),
                    "correct the line, and quote fields that hold the separator");
  Status answer;  // A row with an unreadable answer still has its features in a window.
  for (std::size_t i = 0; i < std::min(count, columns_.all.size()); ++i) {
    if (parse_cell(record.fields[i], i, row)) continue;
    answer = unreadable(record.fields[i], record.line, i);
    if (!is_answer(columns_.all[i])) return answer;
  }
  if (!columns_.times.empty())
    if (auto timed = parse_time_of(record, row); !timed) return timed;
  if (columns_.group) row.group = record.fields[*columns_.group];
  complete(row);
  return answer;
}

Status RowParser::add(const SensorRow& readings, std::size_t sensors_count) {
  if (!reading_.spec.table.resamples())
    if (auto counted = reading_.count_interval(readings.is_held); !counted) return counted;
  InputRow row{.line = readings.line};
  std::ranges::fill(features_, NAN);
  std::ranges::fill(targets_, NAN);
  std::ranges::fill(words_, "");
  ++rows_;
  for (const auto& [sensor, given] : readings.values) {
    const std::size_t place = columns_.all.size() - sensors_count + sensor;
    TableColumn& column = columns_.all[place];
    float* const value = value_of(column);
    bool is_valid = true;
    if (value != nullptr && given.number) {
      is_valid = take_number(*given.number, *value) &&
                 (given.text.empty() || convert_unit(given.text, column, *value));
    } else if (value != nullptr && given.text.empty() && reading_.spec.table.resamples()) {
      *value = kUnavailable;
    } else {
      is_valid = parse_cell(given.text, place, row);
    }
    if (!is_valid) row.problem = unreadable(given.shown(), readings.line, place);
    if (!is_valid && !is_answer(column)) return pass_on(row);
  }
  if (columns_.group && !parse_cell(readings.group, *columns_.group, row)) {
    row.problem = unreadable(readings.group, readings.line, *columns_.group);
    if (!is_utf8(readings.group)) return pass_on(row);
  }
  row.time = readings.time;
  row.group = readings.group;
  complete(row);
  return pass_on(row);
}

void RowParser::complete(InputRow& row) const {
  row.features = std::span<const float>(features_);
  row.targets = targets_;
  row.words = words_;
}

float* RowParser::value_of(const TableColumn& column) {
  if (column.role == ColumnRole::Feature) return &features_[column.slot];
  return column.role == ColumnRole::Target ? &targets_[column.slot] : nullptr;
}

/// Invalid bytes do no harm in a column that is not used, or whose words are all ASCII.
bool RowParser::is_valid_word(std::string_view cell, std::size_t place) const {
  const TableColumn& column = columns_.all[place];
  if (column.role == ColumnRole::Label || place == columns_.group) return is_utf8(cell);
  if (column.role != ColumnRole::Category || is_utf8(cell)) return true;
  const Cells& words = reading_.spec.table.categories[column.slot].words;
  return !words.empty() && std::ranges::all_of(words, is_ascii);
}

/// Returns false if the cell must be a number or a valid word, but is none.
bool RowParser::parse_cell(std::string_view cell, std::size_t place, InputRow& row) {
  TableColumn& column = columns_.all[place];
  const auto line = static_cast<std::size_t>(row.line);
  if (float* const value = value_of(column)) {
    if (parse_value(cell, "", line, place, *value)) return true;
    const auto quantity = split_unit(cell);
    if (quantity && parse_value(quantity->number, quantity->unit, line, place, *value) &&
        convert_unit(quantity->unit, column, *value))
      return true;
    *value = NAN;
    return false;
  }
  if (!is_valid_word(cell, place)) return false;
  if (column.role == ColumnRole::Label) row.label_text = cell;
  if (column.role == ColumnRole::Category) words_[column.slot] = cell;
  if (column.role == ColumnRole::Nameless && !cell.empty() && ++strays_ == 1) first_stray_ = place;
  return true;
}

bool RowParser::parse_value(std::string_view text, std::string_view unit, std::size_t line,
                            std::size_t place, float& value) {
  value = NAN;
  const auto number = forms_.parse(text, line, place);
  if (number && forms_.is_new_in_column(text, *number, place) && !missing_.has(*number) &&
      (unit.empty() || unit == columns_.all[place].unit))
    forms_.add_to_column(text, *number, line, place);
  if (!number && reading_.spec.table.resamples() && (text == "unavailable" || text == "unknown")) {
    value = kUnavailable;
    return true;
  }
  return number ? take_number(*number, value) : is_missing(trimmed(text)) || missing_.has(text);
}

bool RowParser::take_number(double number, float& value) const {
  if (std::abs(number) > double{std::numeric_limits<float>::max()}) return missing_.has(number);
  if (!std::isnan(number)) value = static_cast<float>(number);
  return true;
}

Status RowParser::parse_time_of(const CsvRecord& record, InputRow& row) {
  const auto time = time_in(record.fields, columns_.times, reading_.spec.series.dates);
  if (!time && timeless_++ == 0) first_timeless_ = reading_.origin_of(place(record));
  if (!time || (time->against_order && !columns_.needs_times)) return {};
  row.time_text = record.fields[columns_.times[0]];
  if (time->against_order) return with_place(place(record), date_against_order(row.time_text));
  if (time->is_ambiguous() && reading_.spec.series.ahead_ms > 0)
    return with_place(place(record), ambiguous_date(row.time_text));
  row.time = time;
  return {};
}

/// A single invalid word may be noise on a serial line. One that recurs shows a wrong encoding, and
/// leaving out its rows could remove a whole class.
Error RowParser::unreadable(std::string_view text, std::size_t line, std::size_t column) {
  constexpr std::size_t rows_min = 3, words_max = 4096;
  if (is_utf8(text)) return not_a_number(text, line, column);
  Error error = with_place({start_.file, line, column + 1},
                           invalid_text(column_text(column) + ":", text, reading_.encoding()));
  const bool may_fail = reading_.options.answers && !has_independent_rows(reading_.spec);
  if (may_fail && value_of(columns_.all[column]) == nullptr && invalid_words_.size() < words_max) {
    auto& [first, rows] = invalid_words_.try_emplace(std::string(text), error, 0).first->second;
    if (++rows == rows_min) encoding_ = first;
  }
  return error;
}

Error RowParser::not_a_number(std::string_view text, std::size_t line, std::size_t column) const {
  const FilePlace cell{start_.file, line, column + 1};
  const std::string start = column_text(column) + ": " + quoted_text(text);
  if (parse_number(text))
    return error_in(cell, ErrorKind::Malformed, start + " is not finite as a 32-bit float",
                    "correct it, or add it to data.missing", Cause::NotFinite);
  const std::string remedy =
      split_unit(text)
          ? "write all numbers of the column with the same unit, or add the column to data.ignore"
          : "correct the value or add it to data.missing; if the column "
            "holds words, add the column to data.categories or data.ignore";
  return error_in(cell, ErrorKind::Malformed,
                  start + (split_unit(text)
                               ? " is not a number, or its unit differs from the rest of the column"
                               : " is not a number"),
                  remedy, Cause::NotANumber);
}

/// True for a line of a spreadsheet with a word such as "Total" in place of a time or row number.
bool RowParser::is_total(const CsvRecord& record) {
  constexpr auto words = std::to_array<std::string_view>(
      {"total", "totals", "grand total", "sum", "summe", "gesamt", "average", "mean"});
  if (columns_.all[0].role != ColumnRole::Unused || record.fields.empty() ||
      record.fields[0] < "A" || start_.below.empty())
    return false;
  if (std::ranges::count(words, lower_case(std::string(record.fields[0]))) == 0 ||
      !is_value(start_.below[0].cells[0]))
    return false;
  reading_.remark("the line that begins with " + quoted_text(record.fields[0]) +
                  " is treated as a summary and ignored");
  return true;
}

/// True for a comment, a repeated title, and the units below a header.
bool RowParser::is_decoration(const CsvRecord& record) {
  const auto& cells = record.fields;
  if (cells.empty()) return false;
  const auto has_values = [&cells] { return std::ranges::any_of(cells, is_value); };
  if (cells[0].starts_with('#') && !is_missing(cells[0]) && !(has_values() && fits(record)))
    return true;
  if (std::ranges::any_of(start_.above, [&](const TableLine& line) {
        return std::ranges::equal(line.cells, cells);
      }))
    return true;
  // A line of units may omit its last columns, which have none.
  if (!below_header_ || has_values() || has_more_cells(record, columns_.all.size())) return false;
  std::set<std::string_view> units;
  bool marked = false;
  for (std::size_t i = 0; i < std::min(cells.size(), columns_.all.size()); ++i) {
    if (columns_.all[i].role != ColumnRole::Feature || cells[i].empty()) continue;
    if (cells[i].size() > 16 || cells[i].substr(0, 2).find_first_of("0123456789") == 0)
      return false;
    units.insert(cells[i]);
    marked = marked || cells[i].find_first_of("%[(/\xB0") != std::string_view::npos;
  }
  if (units.size() < 2 && !marked) return false;
  reading_.remark(
      "the line below the header is ignored, because it seems to hold units instead of values");
  return true;
}

/// Returns true if the record is a header, as loggers write when they start.
Result<bool> RowParser::take_header(const CsvRecord& record) {
  if (2 * record.fields.size() < header_.size() || record.fields.empty() || record.unfinished ||
      std::ranges::any_of(record.fields, is_value))
    return false;
  Cells cells(record.fields.begin(), record.fields.end());
  rename_columns(reading_.files, cells);
  Cells known;
  for (const TableColumn& column : columns_.all) known.push_back(column.name);
  const Cells names = column_names(cells, known);
  if (names == known) return below_header_ = true;
  // A header that was cut off, or appended to a cut row, is only an unreadable line.
  const bool cut = names.size() <= known.size() &&
                   std::equal(names.begin(), names.end() - 1, known.begin()) &&
                   known[names.size() - 1].starts_with(names.back());
  if (cut || (names[0].ends_with(known[0]) &&
              std::equal(names.begin() + 1, names.end(), known.begin() + 1, known.end())))
    return false;
  TableColumns moved = columns_;
  moved.all.clear();
  std::multimap<std::string, std::size_t> places;
  for (const std::string& name : names) {
    places.emplace(name, moved.all.size());
    moved.all.push_back(
        {name, name.empty() && !moved.all.empty() ? ColumnRole::Nameless : ColumnRole::Unused});
  }
  std::size_t shared = 0;
  Cells lacking;
  for (std::size_t i = 0; i < known.size(); ++i) {
    const ColumnRole role = columns_.all[i].role;
    const auto time = std::ranges::find(columns_.times, i);
    const auto found = places.lower_bound(known[i]);
    if (found == places.end() || found->first != known[i]) {
      if ((role != ColumnRole::Unused && role != ColumnRole::Nameless) || i == columns_.group ||
          time != columns_.times.end())
        lacking.push_back(known[i]);
      continue;
    }
    shared += known[i].empty() ? 0 : 1;
    moved.all[found->second] = columns_.all[i];
    if (i == columns_.group) moved.group = found->second;
    if (time != columns_.times.end())
      moved.times[static_cast<std::size_t>(time - columns_.times.begin())] = found->second;
    places.erase(found);
  }
  if (shared == 0 || (!lacking.empty() && 3 * shared < known.size())) return false;
  if (!lacking.empty()) {
    const std::string what = "a second header lacks the columns " + names_text(lacking);
    if (!has_independent_rows(reading_.spec))
      return error_in(place(record), ErrorKind::Mismatch, what,
                      "correct that header, split the file there, or set data.features to the "
                      "columns that are in both headers");
    reading_.remark(place(record), what + ", so this line is ignored; correct its column names");
    return false;
  }
  reading_.remark(place(record),
                  "a second header changes the columns; columns are matched by name, and new "
                  "columns are ignored");
  columns_ = std::move(moved);
  header_ = cells;
  return below_header_ = true;
}

Status RowParser::check_numbers() const {
  if (auto ambiguity = forms_.ambiguity(start_.file)) {
    if (!has_independent_rows(reading_.spec)) return *std::move(ambiguity);
    reading_.remark("ambiguous numbers are read as decimal fractions: " + ambiguity->message);
  }
  // Notes beside a table need no name, nor do columns that the job does not ask for.
  if (!reading_.spec.feature_columns.empty() ||
      static_cast<double>(strays_) <= reading_.spec.unreadable_max * static_cast<double>(rows_))
    return {};
  FilePlace cell = start_.place();
  cell.column = first_stray_ + 1;
  if (reading_.options.skips_nameless) {
    reading_.found.nameless_column = static_cast<std::size_t>(cell.column);
    return {};
  }
  return error_in(cell, ErrorKind::Malformed,
                  "column " + std::to_string(cell.column) + " has no name",
                  "name it in the header, or remove the column");
}

Status RowParser::idle() {
  auto checked = check_numbers();
  return checked ? sink_.idle() : checked;
}

Status RowParser::end() {
  if (timeless_ > 0)
    reading_.remark(std::to_string(timeless_) + " of " + std::to_string(rows_) +
                    " rows have no valid time in " + column_text(columns_.times[0]) +
                    ", first at " + place_text(first_timeless_) +
                    "; correct them, or set data.time_column if another column has the times");
  return check_numbers();
}

}  // namespace signet

#include "core/input/table/header.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/time_pattern.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {
namespace {

std::size_t texts_in(const TableLine& line) {
  return line.cells.size() - static_cast<std::size_t>(std::ranges::count(line.cells, ""));
}

bool is_comment(const TableLine& line) {
  return line.cells[0].starts_with('#') && !is_missing(line.cells[0]);
}

/// True if the numbers are 0 1 2 ... or 1 2 3 ..., with which some tools name columns.
bool is_numbering(const Cells& cells) {
  std::size_t count = 0, first = 0;
  for (const std::string& cell : cells) {
    if (!is_value(cell)) continue;
    if (count == 0 && cell == "1") first = 1;
    if (cell != std::to_string(first + count++)) return false;
  }
  return count > 1 || count == cells.size();
}

bool is_moment(const std::string& cell) {
  if (const auto number = parse_number(cell)) return unix_time(*number).has_value();
  return parse_time(cell).has_value();
}

/// True if the line has a time in a column where a neighbour has one too, as no header does.
bool is_timed_row(std::span<const TableLine> lines, std::size_t line) {
  if (lines.size() < 2) return false;
  const Cells &own = lines[line].cells,
              &other = lines[line + 1 < lines.size() ? line + 1 : line - 1].cells;
  for (std::size_t i = 0; own.size() == other.size() && i < own.size(); ++i)
    if (is_moment(own[i]) && is_moment(other[i])) return true;
  return false;
}

void number_repetitions(Cells& names) {
  std::map<std::string, std::size_t> numbers;  // the last one that each name has given out
  std::vector<std::string*> repeated;
  for (std::string& name : names)
    if (!numbers.try_emplace(name, 0).second && !name.empty()) repeated.push_back(&name);
  for (std::string* const name : repeated) {
    const std::string stem = *name + ".";
    for (std::size_t& number = numbers[*name]; !numbers.try_emplace(*name, 0).second;)
      *name = stem + std::to_string(++number);
  }
}

}  // namespace

FilePlace TableStart::place() const {
  return {file, std::max<std::size_t>(1, header_line)};
}

bool is_value(std::string_view cell) {
  return !is_missing(cell) && (parse_number(cell) || looks_like_time(cell) || parse_time(cell));
}

bool is_in_known_file(const DataSpec& spec, const std::string& column) {
  return !spec.series.known_file.empty() &&
         std::ranges::count(spec.series.known_columns, column) > 0;
}

Cells wanted_columns(const Reading& reading) {
  const DataSpec& spec = reading.spec;
  Cells wanted = spec.series.time_columns;
  wanted.insert(wanted.end(), spec.series.known_columns.begin(), spec.series.known_columns.end());
  if (reading.options.answers || spec.series.forecasts())
    wanted.insert(wanted.end(), spec.target_columns.begin(), spec.target_columns.end());
  if (reading.has_labels() && spec.table.label_from == LabelSource::Column &&
      !takes_labels_from_periods(spec))
    wanted.push_back(spec.label_column);
  if (!spec.series.group_column.empty()) wanted.push_back(spec.series.group_column);
  for (const Category& category : spec.table.categories) wanted.push_back(category.column);
  for (std::string& name : numeric_features(spec)) wanted.push_back(std::move(name));
  std::set<std::string> seen;
  std::erase_if(wanted, [&](const std::string& name) {
    return !seen.insert(name).second || is_in_known_file(spec, name);
  });
  return wanted;
}

void rename_columns(const DataFiles& files, Cells& header) {
  if (files.renamed.empty()) return;
  Cells own;
  for (const auto& [name, other] : files.renamed) own.push_back(name);
  const Cells names = column_names(header, own);
  const Cells written = header;
  for (std::size_t i = 0; i < names.size(); ++i) {
    auto found = files.renamed.find(names[i]);
    // A repeated name changes with the first one, unless its numbered name has an entry.
    if (found == files.renamed.end() && names[i] != written[i])
      found = files.renamed.find(written[i]);
    if (found != files.renamed.end()) header[i] = found->second;
  }
}

Cells column_names(const Cells& header, const Cells& wanted) {
  const std::set<std::string> known(wanted.begin(), wanted.end());
  Cells names;
  for (const std::string& cell : header) {
    std::string name = known.contains(cell) ? cell : composed(trimmed(cell));
    // NumPy writes the header as a comment.
    if (names.empty() && name.starts_with('#') && !known.contains(name))
      if (std::string rest(trimmed(name.substr(1))); known.contains(rest)) name = std::move(rest);
    names.push_back(std::move(name));
  }
  number_repetitions(names);
  spell_as(wanted, names);
  return names;
}

bool is_nameless(std::string_view name) {
  // pandas writes "Unnamed: 0" when it saves a column without a name again.
  return name.empty() || name.starts_with("Unnamed: ");
}

bool may_be_garbled(const std::string& name, const DataFiles& files) {
  return !is_ascii(name) || std::ranges::any_of(files.renamed, [&](const auto& entry) {
    const auto& [own, other] = entry;
    return !is_ascii(own) && (name == other || name.starts_with(other + "."));
  });
}

Error invalid_name(const Reading& reading, const TableStart& start, std::string_view name) {
  return with_place(start.place(), invalid_text("the column name", name, reading.encoding()));
}

Status check_encoding(const Reading& reading, const TableStart& start, Cells wanted) {
  const auto invalid = std::ranges::find_if_not(start.header, is_utf8);
  if (invalid == start.header.end()) return {};
  std::ranges::copy(wanted_columns(reading), std::back_inserter(wanted));
  if (const auto pattern = TimePattern::parse(reading.spec.table.time_from))
    for (const TimePattern::Part& part : pattern->parts) wanted.push_back(part.column);
  const Cells names = column_names(start.header, wanted);
  const auto absent = std::ranges::find_if(wanted, [&](const std::string& name) {
    return may_be_garbled(name, reading.files) && std::ranges::count(names, name) == 0;
  });
  if (absent == wanted.end()) return {};
  Error error = invalid_name(reading, start, *invalid);
  error.kind = ErrorKind::Mismatch;
  // Only this cause may leave a board in a private job.
  if (has_independent_rows(reading.spec)) error.cause = Cause::ColumnNotInHeader;
  return error;
}

std::optional<std::size_t> line_with(const Cells& wanted, std::span<const TableLine> lines) {
  const std::set<std::string> distinct(wanted.begin(), wanted.end());
  std::optional<std::size_t> found;
  for (std::size_t i = 0; !wanted.empty() && i < lines.size(); ++i) {
    if (found && std::ranges::any_of(lines[i].cells, is_value)) break;
    // A title may equal the name of a column.
    if (texts_in(lines[i]) < (found ? texts_in(lines[*found]) + 1 : distinct.size())) continue;
    Cells names = column_names(lines[i].cells, wanted);
    std::ranges::sort(names);
    if (std::ranges::includes(names, distinct) && !is_timed_row(lines, i)) found = i;
  }
  return found;
}

std::size_t usual_width(std::span<const TableLine> lines) {
  std::map<std::size_t, std::size_t> counts;
  std::pair<std::size_t, std::size_t> best{0, 0};
  for (const TableLine& line : lines)
    if (!is_comment(line) && texts_in(line) > 0)
      best = std::max(best, {++counts[line.cells.size()], line.cells.size()});
  return best.second;
}

std::size_t likely_header(std::span<const TableLine> lines) {
  const std::size_t width = usual_width(lines);
  std::size_t most_texts = 0, best = 0;
  for (const TableLine& line : lines)
    if (line.cells.size() == width) most_texts = std::max(most_texts, texts_in(line));
  std::tuple<bool, bool, std::size_t> best_rank{false, false, 0};
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const TableLine& line = lines[i];
    const bool full = 2 * texts_in(line) > most_texts;
    if (!is_comment(line) && std::ranges::any_of(line.cells, is_value)) {
      const bool has_header = std::get<0>(best_rank);
      // Rows may end with a separator that their header lacks.
      if (i == 0 && line.cells.size() + 1 == width && texts_in(line) == most_texts) return 0;
      if (line.cells.size() == width && (has_header || texts_in(line) == most_texts))
        return has_header ? best : i;
      // Those names were the header of a small table above the data.
      if (i == best + 1 && line.cells.size() == lines[best].cells.size() && i + 1 < lines.size() &&
          lines[i + 1].number > line.number + 1 &&
          std::ranges::none_of(lines[i + 1].cells, is_value))
        best_rank = {};
      continue;
    }
    // The header of an index and one column has one name.
    const bool enough = full || (texts_in(line) > 0 && line.cells.size() == width &&
                                 line.cells[0].empty() && most_texts == 2);
    const std::tuple rank{enough, !is_comment(line), texts_in(line)};
    if (rank <= best_rank) continue;
    best_rank = rank;
    best = i;
  }
  return best;
}

bool begins_with_row(std::span<const TableLine> lines) {
  const Cells& first = lines[0].cells;
  if (std::ranges::none_of(first, is_value) || is_numbering(first)) return false;
  for (std::size_t i = 0; lines.size() > 1 && i < std::min(first.size(), lines[1].cells.size());
       ++i)
    if (!is_value(first[i]) && !is_missing(first[i]) && is_value(lines[1].cells[i])) return false;
  return true;
}

}  // namespace signet

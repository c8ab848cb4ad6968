#include "core/input/table/csv_columns.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>

#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

using Names = std::vector<std::string>;

bool contains_name(const Names& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// The first lines of a table, which determine its structure.
struct FirstLines {
  struct Line {
    std::size_t number = 0;
    std::vector<std::string> fields;  // copies, because the reader's views end with the next line
  };
  std::vector<Line> lines;

  FirstLines(std::string_view text, const std::string& file) {
    constexpr std::size_t lines_max = 40;
    CsvReader reader(text, file);
    CsvRecord record;
    for (std::size_t tries = 0; tries < lines_max; ++tries) {
      const auto more = reader.next(record);
      if (more && !*more) break;
      if (more) lines.push_back({record.line, {record.fields.begin(), record.fields.end()}});
    }
  }
};

std::size_t texts_in(const FirstLines::Line& line) {
  return line.fields.size() - static_cast<std::size_t>(std::ranges::count(line.fields, ""));
}

Names wanted_names(const DataSpec& spec) {
  Names wanted = spec.target_columns;
  if (spec.classes > 0) wanted.push_back(spec.label_column);
  if (!spec.series.group_column.empty()) wanted.push_back(spec.series.group_column);
  const Names made = time_feature_names(spec.series);
  for (const std::string& name : spec.feature_columns)
    if (!contains_name(made, name)) wanted.push_back(name);
  return wanted;
}

const CodePage* page_of(const FirstLines::Line& line, const Names& wanted) {
  return find_code_page({line.fields.begin(), line.fields.end()}, wanted);
}

bool has_names(const FirstLines::Line& line, const Names& wanted) {
  const CodePage* page = page_of(line, wanted);
  Names names;
  for (const std::string& field : line.fields) names.push_back(to_utf8(field, page));
  spell_as(wanted, names);
  return std::ranges::all_of(wanted, [&](const auto& name) { return contains_name(names, name); });
}

/// Index of the header among the first lines; there must be at least one.
std::size_t find_header(const std::vector<FirstLines::Line>& lines, const Names& wanted) {
  for (std::size_t i = 0; !wanted.empty() && i < lines.size(); ++i)
    if (has_names(lines[i], wanted)) return i;
  // A title is alone in its line, above lines with several columns.
  std::size_t header = 0;
  while (header + 1 < lines.size() && texts_in(lines[header]) <= 1 &&
         texts_in(lines[header + 1]) > 1)
    ++header;
  return header;
}

/// True if the first line is a sample: all names are numbers, and not the sequence with which some
/// tools name columns (0 1 2 ... or 1 2 3 ...).
bool looks_like_data(const Names& names) {
  std::optional<double> first;
  bool numbering = true;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const char* end = names[i].data() + names[i].size();
    double value = 0;
    const auto parsed = std::from_chars(names[i].data(), end, value);
    if (parsed.ec != std::errc() || parsed.ptr != end) return false;
    if (!first) first = value;
    numbering =
        numbering && (*first == 0 || *first == 1) && value == *first + static_cast<double>(i);
  }
  return !numbering;
}

/// "" or "Unnamed: 0", the name that pandas gives such a column when it saves the table again.
bool is_nameless(const std::string& name) {
  return name.empty() || name.starts_with("Unnamed: ");
}

/// The number of fields in most lines below the header, and whether the last field is ever filled.
struct Below {
  std::size_t lines = 0, width = 0;
  bool last_filled = false;
};

Below look_below(const std::vector<FirstLines::Line>& lines, std::size_t header) {
  std::vector<std::size_t> widths;
  for (std::size_t i = header + 1; i < lines.size(); ++i) widths.push_back(lines[i].fields.size());
  if (widths.empty()) return {};
  std::ranges::sort(widths);
  Below below{widths.size(), widths[widths.size() / 2], false};
  for (std::size_t i = header + 1; i < lines.size(); ++i)
    below.last_filled = below.last_filled ||
                        (lines[i].fields.size() == below.width && !lines[i].fields.back().empty());
  return below;
}

std::vector<std::string_view> values_below(const std::vector<FirstLines::Line>& lines,
                                           std::size_t header, std::size_t column) {
  std::vector<std::string_view> values;
  for (std::size_t i = header + 1; i < lines.size(); ++i)
    if (column < lines[i].fields.size()) values.emplace_back(lines[i].fields[column]);
  return values;
}

/// True if the column contains times in the first lines.
bool holds_times(const std::vector<FirstLines::Line>& lines, std::size_t header,
                 std::size_t column) {
  std::size_t times = 0, others = 0;
  for (std::size_t i = header + 1; i < lines.size(); ++i) {
    if (column >= lines[i].fields.size()) continue;
    const std::string& text = lines[i].fields[column];
    if (looks_like_time(text)) {
      ++times;
    } else if (parse_number(text)) {
      return false;
    } else if (!is_missing(text)) {
      ++others;
    }
  }
  return times > others;
}

/// Words alone, as far as the first lines tell: remarks, or the names of things.
bool holds_words(const std::vector<FirstLines::Line>& lines, std::size_t header,
                 std::size_t column) {
  bool words = false;
  for (std::size_t i = header + 1; i < lines.size(); ++i) {
    if (column >= lines[i].fields.size()) continue;
    const std::string& text = lines[i].fields[column];
    if (parse_number(text)) return false;
    words = words || !is_missing(text);
  }
  return words;
}

/// Values that the model takes of one row; 0: not known.
std::size_t inputs_of(const DataSpec& spec) {
  const std::size_t inputs = spec.input.empty() ? 0 : element_count(spec.input).value_or(0);
  return spec.series.windows() ? inputs / spec.series.rows : inputs;
}

class ColumnFinder {
 public:
  ColumnFinder(const DataSpec& spec, std::string at, Names names)
      : spec_(spec), at_(std::move(at)), names_(std::move(names)) {
    for (const std::string& name : names_) columns.roles.push_back({name, CsvRole::Feature, 0});
  }

  CsvColumns columns;

  Status assign() {
    for (CsvColumn& column : columns.roles) {
      if (is_nameless(column.name)) column.role = CsvRole::Nameless;
      if (contains_name(spec_.ignored_columns, column.name)) column.role = CsvRole::Unused;
    }
    // Row numbers or row names, as pandas and R write them.
    if (columns.roles[0].role == CsvRole::Nameless) columns.roles[0].role = CsvRole::Unused;
    if (spec_.classes > 0)
      if (auto done = take(spec_.label_column, CsvRole::Label, 0); !done) return done;
    for (std::size_t slot = 0; slot < spec_.target_columns.size(); ++slot)
      if (auto done = take(spec_.target_columns[slot], CsvRole::Target, slot); !done) return done;
    if (spec_.series.group_column.empty()) return {};
    if (auto done = take(spec_.series.group_column, CsvRole::Unused, 0); !done) return done;
    columns.group = place_of(spec_.series.group_column);
    return {};
  }

  /// Finds the columns of times: those for the series, and numbers that are not features.
  Status find_times(const std::vector<FirstLines::Line>& lines, std::size_t header) {
    std::vector<TimeColumn> found;
    for (std::size_t i = 0; i < columns.roles.size(); ++i) {
      const CsvRole role = columns.roles[i].role;
      const bool taken = role == CsvRole::Label || role == CsvRole::Target || i == columns.group;
      const auto values = taken ? std::vector<std::string_view>() : values_below(lines, header, i);
      found.push_back(time_column(columns.roles[i].name, values, spec_.series.dates));
    }
    leave_out_unix_times(found);
    if (!spec_.series.windows() && spec_.series.time_features.empty()) return {};
    columns.times = moments_among(found);
    if (!spec_.series.time_columns.empty()) {
      columns.times.clear();
      for (const std::string& name : spec_.series.time_columns)
        if (contains_name(names_, name)) columns.times.push_back(place_of(name));
    }
    if (!columns.times.empty() || spec_.series.time_features.empty()) return {};
    return Error{ErrorKind::Mismatch,
                 at_ +
                     "data.time makes features of the time, but no column holds times; the "
                     "columns are " +
                     names_text(names_)};
  }

  Status choose_features(const std::vector<FirstLines::Line>& lines, std::size_t header) {
    if (!spec_.feature_columns.empty()) return take_named_features();
    leave_out_words(lines, header);
    const Names made = time_feature_names(spec_.series);
    std::set<std::string> taken(made.begin(), made.end());
    for (std::size_t i = 0; i < columns.roles.size(); ++i) {
      CsvColumn& column = columns.roles[i];
      if (column.role != CsvRole::Feature) continue;
      if (holds_times(lines, header, i)) {
        column.role = CsvRole::Unused;
        if (std::ranges::count(columns.times, i) == 0)
          columns.remarks.push_back("column " + quoted_text(column.name) +
                                    " holds times and is left out");
        continue;
      }
      // Repeated names get numbers, as in pandas.
      std::string name = column.name;
      for (std::size_t again = 1; !taken.insert(name).second; ++again)
        name = column.name + "." + std::to_string(again);
      column.slot = columns.features.size();
      columns.features.push_back(std::move(name));
    }
    add_time_features(made);
    if (columns.features.empty())
      return Error{ErrorKind::Mismatch,
                   at_ + "no column is left for the features; the columns are " +
                       names_text(names_) + ": check the separator and the ignored columns"};
    return {};
  }

 private:
  std::size_t place_of(const std::string& name) const {
    return static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
  }

  /// If rows are not a series, numbers of this size may be features. Ignores them only if the model
  /// has no input for them.
  void leave_out_unix_times(const std::vector<TimeColumn>& found) {
    if (!spec_.feature_columns.empty()) return;
    std::vector<std::size_t> unix_times;
    std::size_t features = 0;
    for (std::size_t i = 0; i < found.size(); ++i) {
      if (columns.roles[i].role != CsvRole::Feature) continue;
      if (found[i].is_number) unix_times.push_back(i);
      features += found[i].is_number || found[i].form == TimeForm::None ? 1 : 0;
    }
    const bool series = spec_.series.windows() || !spec_.series.time_features.empty();
    const auto inputs = element_count(spec_.input);
    const bool too_many = !spec_.input.empty() && inputs && features == *inputs + unix_times.size();
    if (!series && !too_many) return;
    for (const std::size_t i : unix_times) {
      columns.roles[i].role = CsvRole::Unused;
      if (!series)
        columns.remarks.push_back("column " + quoted_text(columns.roles[i].name) +
                                  " holds times as numbers and is left out");
    }
  }

  void add_time_features(const Names& made) {
    for (const std::string& name : made) {
      columns.time_slots.push_back(columns.features.size());
      columns.features.push_back(name);
    }
  }

  /// Only where the model takes just the other columns: a column of broken numbers is an error.
  void leave_out_words(const std::vector<FirstLines::Line>& lines, std::size_t header) {
    std::vector<CsvColumn*> words;
    std::size_t features = time_feature_names(spec_.series).size();
    for (std::size_t i = 0; i < columns.roles.size(); ++i) {
      if (columns.roles[i].role != CsvRole::Feature || holds_times(lines, header, i)) continue;
      ++features;
      if (holds_words(lines, header, i)) words.push_back(&columns.roles[i]);
    }
    if (words.empty() || features - words.size() != inputs_of(spec_)) return;
    for (CsvColumn* column : words) {
      column->role = CsvRole::Unused;
      columns.remarks.push_back("column " + quoted_text(column->name) +
                                " holds words and is left out");
    }
  }

  /// Assigns a role to the column with this name, which must be unique.
  Status take(const std::string& name, CsvRole role, std::size_t slot) {
    const char* what = role == CsvRole::Label    ? "label"
                       : role == CsvRole::Target ? "target"
                                                 : "feature";
    const auto count = std::ranges::count(names_, name);
    if (count == 0)
      return Error{ErrorKind::Mismatch, at_ + "the " + what + " column " + quoted_text(name) +
                                            " is not in the header; the columns are " +
                                            names_text(names_) + ": correct the job or the header"};
    if (count > 1)
      return Error{ErrorKind::Mismatch, at_ + "the " + what + " column " + quoted_text(name) +
                                            " is " + std::to_string(count) +
                                            " times in the header; rename the others"};
    const auto at = std::ranges::find(names_, name) - names_.begin();
    columns.roles[static_cast<std::size_t>(at)] = {name, role, slot};
    return {};
  }

  Status take_named_features() {
    for (CsvColumn& column : columns.roles)
      if (column.role == CsvRole::Feature) column.role = CsvRole::Unused;
    columns.features = spec_.feature_columns;
    Names made = time_feature_names(spec_.series);
    // The model's features include them at their positions.
    const bool named = !made.empty() && contains_name(spec_.feature_columns, made[0]);
    for (std::size_t slot = 0; slot < spec_.feature_columns.size(); ++slot) {
      if (contains_name(made, spec_.feature_columns[slot])) continue;
      if (auto done = take(spec_.feature_columns[slot], CsvRole::Feature, slot); !done) return done;
    }
    if (!named) add_time_features(made);
    for (std::size_t i = 0; named && i < made.size(); ++i)
      columns.time_slots.push_back(static_cast<std::size_t>(
          std::ranges::find(spec_.feature_columns, made[i]) - spec_.feature_columns.begin()));
    return {};
  }

  const DataSpec& spec_;
  std::string at_;
  Names names_;
};

/// Adds columns that the header lacks: row names at the beginning (R's write.table), or separators
/// at the end.
void complete_names(const Below& below, Names& names) {
  // With only one line, an additional field may be an error of this line.
  if (below.width == names.size() + 1 && below.last_filled && below.lines > 1) {
    names.insert(names.begin(), "");
  } else if (!below.last_filled) {
    while (names.size() < below.width) names.emplace_back();
  }
  while (names.size() > below.width && below.width > 0 && names.back().empty()) names.pop_back();
}

}  // namespace

Result<CsvColumns> find_columns(const DataSpec& spec, std::string_view text,
                                const std::string& file) {
  const FirstLines first(text, file);
  if (first.lines.empty())
    return Error{ErrorKind::Malformed,
                 file +
                     ": empty; a header line with the names of the columns is required, and a "
                     "line for each sample"};
  const Names wanted = wanted_names(spec);
  const std::size_t index = find_header(first.lines, wanted);
  const FirstLines::Line& header = first.lines[index];
  const std::string at = file + ":" + std::to_string(header.number) + ": ";
  const CodePage* page = page_of(header, wanted);
  Names names;
  for (const std::string& field : header.fields) names.push_back(to_utf8(field, page));
  if (looks_like_data(names))
    return Error{ErrorKind::Malformed, at + "the first line holds only numbers (" +
                                           names_text(names) +
                                           "); a header line with the names of the columns is "
                                           "required above it"};
  complete_names(look_below(first.lines, index), names);
  spell_as(wanted, names);
  spell_as(spec.ignored_columns, names);

  ColumnFinder finder(spec, at, std::move(names));
  if (auto done = finder.assign(); !done) return done.error();
  if (auto done = finder.find_times(first.lines, index); !done) return done.error();
  if (auto done = finder.choose_features(first.lines, index); !done) return done.error();
  CsvColumns columns = std::move(finder.columns);
  columns.header_line = header.number;
  columns.header = header.fields;
  columns.page = page;
  if (index > 0)
    columns.remarks.push_back("the header is in line " + std::to_string(header.number) +
                              "; what stands above it is left out");
  if (page != nullptr)
    columns.remarks.push_back("names are read as " + std::string(name_of(*page)) +
                              "; save the file as UTF-8 if they are wrong");
  return columns;
}

}  // namespace signet

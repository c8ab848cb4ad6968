#include "core/input/periods/period_table.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/periods/period_times.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/other_files.hpp"

namespace signet {
namespace period_table_detail {

constexpr std::size_t kTableBytesMax = std::size_t{4} << 20;

struct Line {
  std::size_t number = 0;
  std::vector<std::string> cells = {};
  std::optional<Error> problem = {};
};

/// Leaves out lines without any text.
std::vector<Line> split_lines(const std::string& text, char separator) {
  CsvReader reader(separator, "");
  reader.feed(text);
  reader.finish();
  std::vector<Line> lines;
  CsvRecord record;
  auto more = reader.next(record);
  for (; more && *more; more = reader.next(record)) {
    Line line{record.line, {}, record.problem};
    for (const std::string_view field : record.fields) line.cells.emplace_back(trimmed(field));
    if (line.problem || !std::ranges::all_of(line.cells, &std::string::empty))
      lines.push_back(std::move(line));
  }
  if (!more)
    lines.push_back({record.line, {}, Error{ErrorKind::Malformed, "the line is too long"}});
  return lines;
}

std::vector<std::string> names_in(const Line& line) {
  std::vector<std::string> names;
  names.reserve(line.cells.size());
  for (const std::string& cell : line.cells) names.push_back(lower_case(composed(cell)));
  return names;
}

bool is_header(const Line& line) {
  const std::vector<std::string> names = names_in(line);
  return std::ranges::all_of(std::array{"from", "to", "label"},
                             [&](const char* name) { return std::ranges::count(names, name) > 0; });
}

/// The first period that overlaps another one with a different label. Periods with and without
/// offsets can only be compared by the rows of a log.
Status check_overlaps(const std::vector<Period>& periods) {
  std::vector<const Period*> sorted;
  sorted.reserve(periods.size());
  for (const Period& period : periods) sorted.push_back(&period);
  std::ranges::stable_sort(sorted, {}, [](const Period* period) {
    return std::pair(period->from.has_offset, period->from.latest_utc_ms(0));
  });
  for (auto first = sorted.begin(); first != sorted.end(); ++first)
    for (auto later = first + 1; later != sorted.end(); ++later) {
      const Period &one = **first, &other = **later;
      if (one.from.has_offset != other.from.has_offset || !one.contains(other.from)) break;
      const bool share_group = one.applies_to(other.group) || other.applies_to(one.group);
      if (!share_group || !one.excludes(other)) continue;
      return one.place.line > other.place.line ? conflict_of(one, other) : conflict_of(other, one);
    }
  return {};
}

class Parser {
 public:
  Parser(PeriodTable table, const DataSpec& spec, PeriodOrigin origin)
      : table_(std::move(table)), spec_(spec), origin_(origin) {}

  Result<PeriodTable> parse(std::span<const Line> above, const Line& header,
                            std::span<const Line> below) && {
    if (auto found = find_columns(header); !found) return in_line(header, found.error());
    for (const Line& line : above)
      if (has_period(line))
        return in_line(line, make_error(ErrorKind::Malformed, "a period stands above the header",
                                        "move it below the line with the column names"));
    find_order(below);
    table_.header_lines = {header.number};
    for (const Line& line : below) {
      const bool repeats_header = names_in(line) == table_.columns;
      if (repeats_header) table_.header_lines.push_back(line.number);
      if (repeats_header || is_comment(line)) continue;
      if (auto added = add(line); !added) return in_line(line, added.error());
    }
    for (Period& period : table_.periods)
      period.yields = origin_ == PeriodOrigin::Marks && period.label.empty();
    if (auto apart = check_overlaps(table_.periods); !apart) return apart.error();
    return std::move(table_);
  }

 private:
  Error in_line(const Line& line, Error error) const {
    error.cause = Cause::UnreadablePeriods;
    return with_place({table_.path, line.number}, std::move(error));
  }

  Status find_columns(const Line& header) {
    table_.columns = names_in(header);
    const std::string group = lower_case(composed(spec_.series.group_column));
    for (const auto& [name, place] : {std::pair<std::string, std::size_t*>("from", &from_),
                                      {"to", &to_},
                                      {"label", &label_},
                                      {group, &group_}}) {
      const auto count = name.empty() ? 0 : std::ranges::count(table_.columns, name);
      if (count > 1)
        return make_error(ErrorKind::Malformed,
                          "the header has the column " + quoted_text(name) + " more than once",
                          "give each column its own name");
      if (count == 1)
        *place = static_cast<std::size_t>(std::ranges::find(table_.columns, name) -
                                          table_.columns.begin());
    }
    // Without its column of groups, each period would hold for all groups.
    if (const auto invalid = std::ranges::find_if_not(header.cells, is_utf8);
        invalid != header.cells.end() && group_ == kNone && !is_ascii(group))
      return needing_utf8(invalid_text("the column name", *invalid, ""));
    width_ = 1 + std::max({from_, to_, label_, group_ == kNone ? 0 : group_});
    return {};
  }

  bool has_period(const Line& line) const {
    if (line.cells.size() < width_) return false;
    const auto time = parse_time(line.cells[from_]);
    return time && time->has_date;
  }

  /// A note in the first column may begin with "#", too.
  bool is_comment(const Line& line) const {
    return !line.cells.empty() && line.cells[0].starts_with('#') && !has_period(line) &&
           !line.cells[0].starts_with("###");  // A spreadsheet shows this in a narrow column.
  }

  /// A spreadsheet may write dates in another order than the logger.
  void find_order(std::span<const Line> lines) {
    for (const Line& line : lines)
      for (const std::size_t column : {from_, to_})
        if (order_ == DateOrder::Unknown && column < line.cells.size() &&
            spec_.series.dates != DateOrder::YearFirst)
          order_ = order_shown_by(line.cells[column]);
    takes_order_of_job_ = order_ == DateOrder::Unknown;
    if (takes_order_of_job_) order_ = spec_.series.dates;
  }

  Status check_cells(const Line& line) const {
    if (line.problem) return *line.problem;
    const std::size_t count = line.cells.size(), columns = table_.columns.size();
    // A last column of notes may hold the separator.
    const bool has_strays =
        count > columns && width_ == columns &&
        !std::ranges::all_of(std::span(line.cells).subspan(columns), &std::string::empty);
    if (count < width_ || has_strays)
      return make_error(ErrorKind::Malformed,
                        "the line has " + counted(count, "column") + ", but the header has " +
                            std::to_string(columns),
                        "write a cell for each column, even an empty one, and quote those that "
                        "hold the separator");
    if (std::ranges::any_of(line.cells, [this](const auto& cell) { return hides_line(cell); }))
      return make_error(ErrorKind::Malformed, "a quote in this line also encloses the next period",
                        "close the quote, or remove it");
    for (const auto& [what, column] : {std::pair("the label", label_), {"the group", group_}})
      if (column != kNone && !is_utf8(line.cells[column]))
        return needing_utf8(invalid_text(what, line.cells[column], ""));
    return {};
  }

  bool hides_line(const std::string& cell) const {
    const std::size_t end = cell.find_first_of("\r\n");
    if (end == std::string::npos) return false;
    std::string rest = cell.substr(end);
    std::erase(rest, '"');
    return std::ranges::any_of(split_lines(rest, table_.separator),
                               [this](const Line& line) { return has_period(line); });
  }

  Status add(const Line& line) {
    if (auto fits = check_cells(line); !fits) return fits;
    auto period = parse_period(line.cells[from_], line.cells[to_], order_);
    if (!period) return period.error();
    period->place = {table_.path, line.number};
    period->label = label_of(line.cells[label_]);
    if (group_ != kNone) period->group = line.cells[group_];
    const auto unordered = parse_time(line.cells[from_]);
    if (takes_order_of_job_ && unordered && unordered->is_ambiguous() && table_.remarks.empty())
      table_.remarks.push_back(place_text(period->place) + ": " + quoted_text(line.cells[from_]) +
                               " is read as " + period_time_text(period->from) +
                               ", as data.dates says; if that is wrong, write the year first");
    table_.periods.push_back(*std::move(period));
    return {};
  }

  /// The same words mean "no label" as in a column of labels.
  std::string label_of(const std::string& cell) const {
    std::string name = plain_word(composed(cell));
    const bool is_class =
        name == spec_.normal_class || std::ranges::count(spec_.class_names, name) > 0;
    if (!is_class && is_missing(name)) name.clear();
    return name;
  }

  static constexpr std::size_t kNone = SIZE_MAX;

  PeriodTable table_;
  const DataSpec& spec_;
  PeriodOrigin origin_;
  std::size_t from_ = 0, to_ = 0, label_ = 0, group_ = kNone;
  std::size_t width_ = 0;  // up to the last of these columns
  DateOrder order_ = DateOrder::Unknown;
  bool takes_order_of_job_ = false;
};

Error other_file(const std::string& path, const std::string& problem, std::string_view remedy) {
  return error_in({path}, ErrorKind::Mismatch, problem, remedy, Cause::UnreadablePeriods);
}

Result<PeriodTable> before_end(Result<PeriodTable> table, const std::optional<LogTime>& end) {
  if (!table || !end) return table;
  std::erase_if(table->periods, [&end](const Period& one) { return is_from(*end, one.from); });
  for (Period& period : table->periods)
    if (!period.to || is_from(*end, *period.to))
      period.to = time_after(period.from, ms_between(log_time(period.from), *end));
  return table;
}

}  // namespace period_table_detail

Result<PeriodTable> parse_period_table(ByteView bytes, const std::string& path,
                                       const DataSpec& spec, PeriodOrigin origin) {
  using namespace period_table_detail;
  if (const auto kind = other_kind_of_file(to_text(bytes)))
    return other_file(path, "is " + std::string(kind->name),
                      "save it as CSV with the columns from, to and label");
  auto text = decoded_text(bytes);
  if (!text) {
    Error error = with_place({path, 1}, text.error());
    error.cause = Cause::UnreadablePeriods;
    return error;
  }
  PeriodTable table{.path = path, .text = *std::move(text)};
  for (const char separator : {',', ';', '\t', '|'}) {
    const std::vector<Line> lines = split_lines(table.text, separator);
    const auto header = std::ranges::find_if(lines, is_header);
    if (header == lines.end()) continue;
    table.separator = separator;
    return Parser(std::move(table), spec, origin)
        .parse({lines.begin(), header}, *header, {header + 1, lines.end()});
  }
  return other_file(path, trimmed(table.text).empty() ? "is empty" : "has no header of periods",
                    "begin it with the line from,to,label");
}

Result<PeriodTable> read_period_table(const std::string& path, const DataSpec& spec,
                                      const DataFiles& files) {
  using namespace period_table_detail;
  const auto of_table = [](Error error) {
    error.cause = Cause::UnreadablePeriods;
    return error;
  };
  auto stream = ByteStream::open(path, files);
  if (!stream) return of_table(stream.error());
  const bool has_marks = std::ranges::count(std::views::values(files.further_periods), path) > 0;
  const PeriodOrigin origin = has_marks ? PeriodOrigin::Marks : PeriodOrigin::Owner;
  Bytes bytes;
  while (bytes.size() <= kTableBytesMax) {
    const auto piece = stream->next();
    if (!piece) return of_table(piece.error());
    if (piece->empty()) return before_end(parse_period_table(bytes, path, spec, origin), files.end);
    bytes.insert(bytes.end(), piece->begin(), piece->end());
  }
  return other_file(path, "has more than 4 MiB, which is the limit of a table of periods",
                    "join periods that follow each other");
}

bool names_period_table(const std::string& text, const DataSpec& spec, const DataFiles& files) {
  if (text == "-") return false;  // It would take the standard input.
  const auto table = read_period_table(text, spec, files);
  return table || table.error().kind == ErrorKind::Malformed || is_period_file(text);
}

}  // namespace signet

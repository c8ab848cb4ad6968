#include "core/input/table/csv_table.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/interval_table.hpp"
#include "core/input/table/other_files.hpp"
#include "core/input/table/reading_columns.hpp"

namespace signet {
namespace {

/// True for a single column with cells such as "20.5 47.1" or "2024-05-31 12:00 20.5".
bool has_spaces_as_separators(std::span<const TableLine> lines) {
  const auto count = std::ranges::count_if(lines, [](const TableLine& line) {
    const std::string_view cell = line.cells[0];
    const std::size_t space = cell.find(' '), last = cell.rfind(' ');
    if (line.cells.size() > 1 || space == std::string_view::npos || parse_number(cell))
      return false;
    return is_value(cell.substr(last + 1)) || (space != last && is_value(cell.substr(0, space)));
  });
  // A pipe may have sent just the header and one row.
  return count > 0 && 2 * static_cast<std::size_t>(count) >= lines.size();
}

}  // namespace

CsvTable::CsvTable(Reading& reading, ByteStream& bytes)
    : CsvTable(reading, bytes, wanted_columns(reading)) {}

CsvTable::CsvTable(Reading& reading, ByteStream& bytes, Cells wanted)
    : reading_(reading),
      bytes_(bytes),
      wanted_(wanted.empty() ? Cells(reading.options.named_columns) : std::move(wanted)),
      decoder_(reading.encoding()),
      growing_(reading.options.selection.is_growing && !bytes.is_compressed() &&
               reading.options.selection.is_growing(bytes.name())) {}

Status CsvTable::read_piece() {
  const auto piece = bytes_.next();
  if (!piece) return piece.error();
  ended_ = piece->empty();
  const Status decoded = decoder_.append(*piece, text_);
  return decoded ? decoded : with_place({bytes_.name(), 1}, decoded.error());
}

/// Returns true if there are enough lines.
Result<bool> CsvTable::split_first_lines(RecordSplitter& splitter) {
  constexpr std::size_t lines_min = 4;
  splitter.has_independent_lines = has_independent_rows(reading_.spec);
  splitter.feed(text_);
  if (ended_ && !growing_) splitter.finish();
  lines_.clear();
  first_problem_.reset();
  CsvRecord record;
  for (std::size_t count = 0;
       count < kFirstLines && (count < lines_min || splitter.position() < kFirstBytes); ++count) {
    auto more = splitter.next(record);
    if (!more || !*more) return more;
    if (!first_problem_ && record.problem &&
        (!record.unfinished || (is_json_ && text_.size() > kJsonColumnsMax)))
      first_problem_ = with_place({bytes_.name(), record.line}, *record.problem);
    if (record.fields.empty() || (count == 0 && text_.starts_with("sep="))) continue;
    lines_.push_back({record.line, {record.fields.begin(), record.fields.end()}, record.quoted});
    // Any of these lines may be the header.
    if (!is_json_) rename_columns(reading_.files, lines_.back().cells);
  }
  return true;
}

Result<bool> CsvTable::split_first_csv_lines(char separator, bool joins_times) {
  separator_ = separator;
  joins_times_ = joins_times;
  CsvReader reader(separator, bytes_.name(), joins_times);
  return split_first_lines(reader);
}

bool CsvTable::has_names_for(std::size_t width) const {
  return width == reading_.spec.table.header.size() ||
         std::ranges::any_of(lines_, [&](const TableLine& line) {
           return line.cells.size() == width && std::ranges::none_of(line.cells, is_value);
         });
}

/// Splits a table of one column at spaces if its cells, or the job's names, show that it has more.
Result<bool> CsvTable::try_spaces(bool enough) {
  const bool certain =
      has_spaces_as_separators(lines_) || (reading_.spec.table.header.size() > 1 && lacks_header());
  if (!certain && (wanted_.empty() || line_with(wanted_, lines_))) return enough;
  const char separator = separator_;
  auto split = split_first_csv_lines(' ', false);
  if (!split) return split;
  if (!certain && !line_with(wanted_, lines_)) return split_first_csv_lines(separator, false);
  if (has_names_for(usual_width(lines_))) return split;
  split = split_first_csv_lines(' ', true);
  return !split || has_names_for(usual_width(lines_)) ? split : split_first_csv_lines(' ', false);
}

Result<bool> CsvTable::split_first_lines() {
  if (is_json_) {
    JsonLines json(bytes_.name(), {}, takes_messages(reading_.spec));
    separator_ = ',';
    auto enough = split_first_lines(json);
    json_columns_ = json.columns();
    return enough;
  }
  const auto enough = split_first_csv_lines(find_separator(text_), false);
  return enough && usual_width(lines_) == 1 ? try_spaces(*enough) : enough;
}

/// Open-Meteo describes the place in a table of one row. Tables of current, hourly and daily values
/// follow.
std::string CsvTable::stated(std::string_view name) const {
  if (lines_.size() < 3 || lines_[0].cells.size() != lines_[1].cells.size() ||
      lines_[2].cells[0] != "time")
    return "";
  const auto at = std::ranges::find(lines_[0].cells, name);
  return at == lines_[0].cells.end() ? "" : lines_[1].cells.begin()[at - lines_[0].cells.begin()];
}

std::optional<std::int32_t> CsvTable::stated_offset_ms() const {
  const double seconds = parse_number(stated("utc_offset_seconds")).value_or(NAN);
  return std::abs(seconds) < 86'400 ? std::optional(static_cast<std::int32_t>(1000 * seconds))
                                    : std::nullopt;
}

std::size_t CsvTable::header_index() const {
  if (stated_offset_ms()) return lines_.size() > 4 && lines_[4].cells[0] == "time" ? 4 : 2;
  const auto named = line_with(wanted_, lines_);
  const std::size_t likely = likely_header(lines_);
  if (!named || *named <= likely) return named.value_or(likely);
  const auto has_values = [this](std::size_t line) {
    return std::ranges::any_of(lines_[line].cells, is_value);
  };
  // A header may have numbers among its names. But a private job could then find out whether a row
  // exists, by naming its cells as columns.
  const bool may_be_row =
      has_independent_rows(reading_.spec) || begins_with_row(std::span(lines_).subspan(*named));
  if (may_be_row && has_values(*named) && !has_values(likely)) return likely;
  // The rows of a long table have the names of the job.
  return names_long_table(lines_[likely].cells, reading_.spec) ? likely : *named;
}

bool CsvTable::lacks_header() const {
  const std::size_t likely = likely_header(lines_);
  return std::ranges::any_of(lines_[likely].cells, is_value) &&
         line_with(wanted_, lines_).value_or(lines_.size()) > likely;
}

/// The columns of the job that the first JSON lines lack; none for a long table.
Cells CsvTable::absent_keys() const {
  const TableSpec& table = reading_.spec.table;
  Cells names = json_columns_, absent = wanted_columns(reading_);
  rename_columns(reading_.files, names);
  names = column_names(names, absent);
  if (!table.sensor_columns.empty() || !table.value_column.empty() ||
      names_long_table(names, reading_.spec))
    return {};
  std::erase_if(absent,
                [&](const std::string& name) { return std::ranges::count(names, name) > 0; });
  return absent;
}

/// A pipe gets an answer to its first row, unless more lines are needed to tell the structure.
bool CsvTable::has_header_and_row() const {
  if (lines_.empty()) return false;
  if (is_json_)
    return lines_.size() > 8 ||
           absent_keys().size() < std::max<std::size_t>(1, wanted_columns(reading_).size());
  if (!reading_.spec.table.header.empty() && lacks_header()) return true;
  const std::size_t header = header_index();
  const auto below = std::span(lines_).subspan(header + 1);
  const auto rows = std::ranges::count_if(below, [](const TableLine& line) {
    return std::ranges::any_of(
        line.cells, [](const std::string& cell) { return is_value(cell) || split_unit(cell); });
  });
  const bool certain = wanted_.empty() || line_with(wanted_, lines_);
  if (!certain) return rows > 8;
  if (rows > 1) return true;
  // The columns of times are found by their values.
  const bool needs_values = wanted_.empty() || reading_.spec.series.windows() ||
                            reading_.wants_times() || reading_.spec.table.interval_ms > 0 ||
                            !reading_.spec.series.time_features.empty();
  return !below.empty() && (rows == 1 || !needs_values) &&
         below.back().cells.size() == lines_[header].cells.size();
}

Status CsvTable::find_kind() {
  const DataSpec& spec = reading_.spec;
  auto kind = other_kind_of_file(text_);
  is_json_ = begins_json_line(text_) || (!kind && has_json_lines(text_));
  if (is_json_) kind.reset();
  // A job may pick its own columns from such lines.
  const bool picks = (is_json_ || !spec.table.header.empty()) &&
                     !(spec.feature_columns.empty() && spec.ignored_columns.empty());
  if (const auto other = picks ? std::nullopt : other_kind_of_export(text_)) kind = other;
  if (!kind) return {};
  return error_in({bytes_.name()}, ErrorKind::Malformed, "is " + std::string(kind->name),
                  kind->remedy);
}

/// Fails if the first lines are notes, and a table follows them.
Status CsvTable::check_notes_above() const {
  const auto is_note = [](const TableLine& line) { return !is_value(line.cells[0]); };
  if (is_whole_ || is_json_ || lines_.size() < kFirstLines / 2 ||
      has_independent_rows(reading_.spec) || !std::ranges::all_of(lines_, is_note) ||
      line_with(wanted_, lines_))
    return {};
  const char separator = find_separator(std::string_view(text_).substr(text_.size() * 9 / 10));
  const std::size_t width = separator == separator_ ? usual_width(lines_) : 1;
  CsvReader reader(separator, bytes_.name());
  reader.feed(text_);
  CsvRecord record;
  for (auto more = reader.next(record); more && *more; more = reader.next(record)) {
    if (record.line <= lines_.back().number || std::ranges::any_of(record.fields, is_value))
      continue;
    const TableLine line{record.line, {record.fields.begin(), record.fields.end()}};
    if (wanted_.empty()
            ? width <= 1 && line.cells.size() > 1
            : line_with(wanted_, {&line, 1}) && line.cells != reading_.spec.table.header)
      return error_in({bytes_.name(), record.line}, ErrorKind::Malformed,
                      "the header must be among the first 200 lines, which is the limit",
                      "remove the lines above it, as with tail -n +" + std::to_string(record.line));
  }
  return {};
}

Status CsvTable::read_first_lines() {
  for (std::size_t tried = 0; !ended_;) {
    if (auto read = read_piece(); !read) return read;
    const bool idle = bytes_.idle();
    const bool grown = text_.size() > std::min(2 * tried, tried + kRecordBytesMax / 2);
    if (!ended_ && !grown && !(idle && text_.find_first_of("\r\n", tried) != std::string::npos))
      continue;
    tried = text_.size();
    if (auto known = find_kind(); !known) return known;
    const auto enough = split_first_lines();
    if (!enough) return enough.error();
    // A few columns, such as labels and times, may turn out to be no inputs.
    if (const DataSpec& spec = reading_.spec;
        spec.feature_columns.empty() && spec.input.empty() &&
        usual_width(lines_) > 65'536 + 16 + spec.ignored_columns.size() + wanted_.size())
      return error_in({bytes_.name()}, ErrorKind::Mismatch,
                      "has more than 65536 columns, which is the limit of a model's inputs",
                      "remove columns, or choose some in data.features", Cause::WrongInputShape);
    is_whole_ = ended_ && !*enough;
    if (*enough || tried > 2 * kRecordBytesMax || (idle && has_header_and_row())) break;
  }
  // A row has a line break, and at least one byte for each column.
  const auto breaks = static_cast<std::uint64_t>(
      std::max(std::ranges::count(text_, '\n'), std::ranges::count(text_, '\r')));
  const std::uint64_t size = bytes_.expected() / decoder_.unit_bytes();
  rows_expected_ =
      std::min(size * breaks / (text_.size() + 1) * 51 / 50, size / (usual_width(lines_) + 1)) + 1;
  return {};
}

bool CsvTable::borrow_header(TableStart& start) {
  const std::string folder = folder_part(start.file), own = name_part(start.file);
  auto names = reading_.files.list(folder.empty() ? "." : folder);
  if (!names) return false;
  // Without "log.csv", the number in "log.1.csv" may count the parts of a table.
  const bool inner = std::ranges::binary_search(*names, unrotated(with_rotation_last(own)));
  const auto log_of = [inner](const std::string& name) {
    return unrotated(inner ? with_rotation_last(name) : name);
  };
  std::erase_if(*names, [&](const std::string& name) { return log_of(name) != log_of(own); });
  sort_oldest_first(*names, inner);
  for (auto name = std::ranges::find(*names, own);
       name != names->end() && name != names->begin();) {
    std::string path = folder + *--name;
    if (reading_.found.header_files.contains(path)) path = reading_.found.header_files[path];
    auto bytes = ByteStream::open(path, reading_.files);
    if (!bytes) continue;
    CsvTable older(reading_, *bytes, wanted_);
    if (!older.read_first_lines() || older.lines_.empty() || older.is_json_ || older.lacks_header())
      continue;
    start.header = older.lines_[older.header_index()].cells;
    // The logger may have changed its columns further down.
    const auto later = [&](const CsvRecord& record) {
      if (record.fields.size() < start.header.size() ||
          std::ranges::any_of(record.fields, is_value))
        return Status();
      TableLine line{record.line, {record.fields.begin(), record.fields.end()}};
      rename_columns(reading_.files, line.cells);
      if (line_with(start.header, {&line, 1})) start.header = line.cells;
      return Status();
    };
    if (reading_.found.borrowed_header.first == path) {
      start.header = reading_.found.borrowed_header.second;
    } else if (!older.read_records(later, [] { return Status(); })) {
      return false;
    }
    reading_.found.borrowed_header = {path, start.header};
    reading_.found.header_files[start.file] = path;
    reading_.remark("files without a header use the header of " + path);
    return true;
  }
  return false;
}

Status CsvTable::take_given_header(TableStart& start) {
  const DataSpec& spec = reading_.spec;
  const std::size_t width = usual_width(lines_);
  start.header = spec.table.header;
  // Data for predictions need not have the answers.
  if (!reading_.options.answers && !spec.series.forecasts() && width < start.header.size())
    std::erase_if(start.header, [&](const std::string& name) {
      return name == spec.label_column || std::ranges::count(spec.target_columns, name) > 0;
    });
  const bool fits = std::ranges::any_of(lines_, [&](const TableLine& line) {
    return line.cells.size() == start.header.size() ||
           (line.cells.size() == start.header.size() + 1 && line.cells.back().empty());
  });
  // A pipe may begin inside a line.
  if (!fits && (lines_.size() > 1 || (ended_ && !reading_.several())))
    return error_in(start.place(), ErrorKind::Mismatch,
                    "the rows have " + counted(width, "column") + ", but data.header names " +
                        counted(spec.table.header.size(), "column"),
                    "correct data.header in the job, or add a header line to the file");
  start.below = std::move(lines_);
  return {};
}

Status CsvTable::take_json_header(TableStart& start) {
  if (lines_.empty()) return *first_problem_;
  if (first_problem_ && first_problem_->place.line < lines_[0].number && !begins_json_line(text_)) {
    header_line_ = lines_[0].number - 1;
    reading_.remark("the lines above the first JSON object are ignored");
  }
  start.header = json_columns_;
  rename_columns(reading_.files, start.header);
  // Keys of the job may come later, as in a log with the lines of several devices.
  const Cells later = absent_keys();
  if (!later.empty() && (has_independent_rows(reading_.spec) ||
                         (!is_whole_ && later.size() < wanted_columns(reading_).size()))) {
    reading_.remark("the keys " + names_text(later) + " are not in the first lines of " +
                    start.file +
                    ", and count as missing values until they appear; check their names");
    for (const std::string& name : later) {
      start.header.push_back(name);
      json_columns_.push_back(name);
      for (const auto& [own, other] : reading_.files.renamed)
        if (other == name) json_columns_.back() = own;
    }
  }
  for (TableLine& line : lines_) line.cells.resize(start.header.size());
  start.below = std::move(lines_);
  return {};
}

Result<TableStart> CsvTable::read_start() {
  auto start = find_start();
  if (!start) return start;
  if (auto valid = check_encoding(reading_, *start, wanted_); !valid) return valid.error();
  if (auto begun = times_.begin(reading_, *start); !begun) return begun.error();
  return start;
}

Result<TableStart> CsvTable::find_start() {
  if (auto read = read_first_lines(); !read) return read.error();
  if (auto checked = check_notes_above(); !checked) return checked.error();
  TableStart start{.file = bytes_.name(),
                   .separator = separator_,
                   .rows_expected = rows_expected_,
                   .is_whole = is_whole_,
                   .is_json = is_json_};
  if (const auto end = reading_.files.end_lines.find(bytes_.name());
      end != reading_.files.end_lines.end())
    end_line_ = end->second;
  repeated_ = reading_.source.repeated;
  if (!repeated_.file.empty())
    reading_.remark({start.file}, repeated_.file + " has " +
                                      std::to_string(std::ranges::count(repeated_.lines, true)) +
                                      " of its rows, too; they count once");
  if (repeated_.are_all) return start;
  const bool json = is_json_ && (!lines_.empty() || first_problem_);
  if (json || (!lines_.empty() && !reading_.spec.table.header.empty() && lacks_header())) {
    const Status taken = json ? take_json_header(start) : take_given_header(start);
    if (!taken) return taken.error();
    return start;
  }
  if (lines_.empty() && first_problem_ && text_.contains("{\""))
    return with_remedy(without_remedy(*first_problem_),
                       "if the file holds one JSON object per line, remove the text before each "
                       "object (an MQTT topic may stay)");
  if (lines_.empty() && reading_.several()) return start;
  if (lines_.empty() && first_problem_) return *first_problem_;
  if (lines_.empty())
    return error_in(
        {start.file}, ErrorKind::Malformed, "empty",
        "the file needs a header line with the column names, followed by one line per sample",
        Cause::EmptyTable);
  if (lacks_header() && borrow_header(start)) {
    start.below = std::move(lines_);
    return start;
  }
  if (ended_ && reading_.several() && lines_.size() == 1 && !lacks_header()) return start;
  const auto header = lines_.begin() + static_cast<std::ptrdiff_t>(header_index());
  start.header_line = header_line_ = header->number;
  const bool is_named = line_with(wanted_, {header, lines_.end()}) == std::size_t{0};
  if (!is_named && begins_with_row({header, lines_.end()}))
    return error_in(
        start.place(), ErrorKind::Malformed,
        "the line holds values (" + names_text(header->cells) + ") instead of column names",
        "add a header line above it, or list the names in data.header", Cause::NoHeader);
  reading_.found.stated_offset_ms = stated_offset_ms();
  reading_.found.stated_zone = stated("timezone");
  has_sections_ = reading_.found.stated_offset_ms.has_value();
  start.header = std::move(header->cells);
  start.above.assign(lines_.begin(), header);
  lines_.erase(lines_.begin(), header + 1);
  start.below = std::move(lines_);
  if (!start.above.empty())
    reading_.remark("the header is in line " + std::to_string(header_line_) +
                    "; the lines above it are ignored");
  return start;
}

Result<bool> CsvTable::read_some(const VisitRecord& visit) {
  if (csv_ || json_) {
    if (auto read = read_piece(); !read) return read.error();
  } else if (is_json_) {
    json_ =
        std::make_unique<JsonLines>(bytes_.name(), json_columns_, takes_messages(reading_.spec));
  } else {
    csv_ = std::make_unique<CsvReader>(separator_, bytes_.name(), joins_times_);
  }
  RecordSplitter& splitter = json_ ? static_cast<RecordSplitter&>(*json_) : *csv_;
  splitter.has_independent_lines = has_independent_rows(reading_.spec);
  splitter.feed(text_);
  text_.clear();
  if (ended_) splitter.finish();
  CsvRecord record;
  auto more = splitter.next(record);
  for (; more && *more; more = splitter.next(record)) {
    if (record.line >= end_line_) return false;
    if (record.line <= header_line_ || repeated_.has(record.line) ||
        (growing_ && record.unfinished))
      continue;
    if (has_sections_ && !reading_.options.is_followed && !record.fields.empty() &&
        record.fields[0] == "time") {
      reading_.remark({bytes_.name(), record.line}, "another table begins here, and is ignored");
      return false;
    }
    times_.join(record.fields);
    if (auto visited = visit(record); !visited) return visited.error();
  }
  if (!more) return more;
  if (json_ && !json_->other_key().empty() && reading_.spec.feature_columns.empty())
    reading_.remark("keys such as " + quoted_text(json_->other_key()) +
                    " are ignored, because they are not in the first lines of the file; to use "
                    "them, list them in data.features");
  return !ended_;
}

Status CsvTable::read_records(const VisitRecord& visit, const std::function<Status()>& idle) {
  while (true) {
    const auto more = read_some(visit);
    if (!more) return more.error();
    if (!*more) return {};
    if (bytes_.idle())
      if (auto told = idle(); !told) return told;
  }
}

std::unique_ptr<Table> open_table(Reading& reading, ByteStream& bytes) {
  if (reading.spec.table.interval_ms > 0) return open_interval_table(reading, bytes);
  return std::make_unique<CsvTable>(reading, bytes);
}

}  // namespace signet

#include "core/input/table/csv_table.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"

namespace signet {
namespace {

/// Names other kinds of files, with a remedy; "" for all else.
std::string_view other_kind_of_file(std::string_view text) {
  constexpr std::string_view sheet = "a spreadsheet or an archive; save the table as CSV",
                             packed = "not compressed with gzip, but in another way; expand it";
  constexpr std::pair<std::string_view, std::string_view> kinds[] = {
      {"PK\x03\x04", sheet},
      {"\xD0\xCF\x11\xE0", sheet},
      {"\3757zXZ", packed},
      {"\x28\xB5\x2F\xFD", packed},
      {"BZh91AY", packed},
      {"SQLite format", "a database; export the table as CSV"},
      {"PAR1\x15", "a Parquet file; export it as CSV"}};
  for (const auto& [start, kind] : kinds)
    if (text.starts_with(start)) return kind;
  const std::size_t brace = text.find_first_not_of("[ \t\r\n");
  if (brace == std::string_view::npos || text[brace] != '{') return "";
  const std::size_t quote = text.find_first_not_of(" \t\r\n", brace + 1);
  return quote != std::string_view::npos && text[quote] == '"'
             ? "JSON; convert it to CSV with a header line"
             : "";
}

/// True for a single column with cells such as "20.5 47.1".
bool has_spaces_as_separators(std::span<const TableLine> lines) {
  const auto count = std::ranges::count_if(lines, [](const TableLine& line) {
    const std::string_view cell = line.cells[0];
    const std::size_t space = cell.find(' '), last = cell.rfind(' ');
    if (line.cells.size() > 1 || space == std::string_view::npos || is_value(cell)) return false;
    return is_value(cell.substr(last + 1)) || (space != last && is_value(cell.substr(0, space)));
  });
  return usual_width(lines) == 1 && 2 * static_cast<std::size_t>(count) > lines.size();
}

}  // namespace

CsvTable::CsvTable(Reading& reading, ByteStream& bytes)
    : reading_(reading),
      bytes_(bytes),
      wanted_(wanted_columns(reading)),
      growing_(reading.selection.is_growing && !bytes.is_compressed() &&
               reading.selection.is_growing(bytes.name())) {}

Status CsvTable::read_piece() {
  const auto piece = bytes_.next();
  if (!piece) return piece.error();
  ended_ = piece->empty();
  decoder_.append(*piece, text_);
  return {};
}

/// Returns true if there are enough lines.
Result<bool> CsvTable::split_first_lines() {
  constexpr std::size_t lines_min = 4;
  separator_ = find_separator(text_);
  CsvReader reader(separator_, bytes_.name());
  reader.feed(text_);
  if (ended_ && !growing_) reader.finish();
  lines_.clear();
  CsvRecord record;
  for (std::size_t count = 0;
       count < kFirstLines && (count < lines_min || reader.position() < kFirstBytes); ++count) {
    auto more = reader.next(record);
    if (!more || !*more) return more;
    if (record.fields.empty() || (count == 0 && text_.starts_with("sep="))) continue;
    lines_.push_back({record.line, {record.fields.begin(), record.fields.end()}, record.quoted});
  }
  return true;
}

std::size_t CsvTable::header_index() const {
  const auto named = line_with(wanted_, lines_);
  return named ? *named : likely_header(lines_);
}

bool CsvTable::lacks_header() const {
  const std::size_t likely = likely_header(lines_);
  return std::ranges::any_of(lines_[likely].cells, is_value) &&
         line_with(wanted_, lines_).value_or(lines_.size()) > likely;
}

/// A pipe gets an answer to its first row, unless more lines are needed to tell the structure.
bool CsvTable::has_header_and_row() const {
  if (lines_.empty()) return false;
  const std::size_t header = header_index();
  const auto below = std::span(lines_).subspan(header + 1);
  const auto rows = std::ranges::count_if(
      below, [](const TableLine& line) { return std::ranges::any_of(line.cells, is_value); });
  const bool certain = wanted_.empty() || line_with(wanted_, lines_);
  if (!certain) return rows > 8;
  if (rows > 1) return true;
  // The columns of times are found by their values.
  const bool needs_values = wanted_.empty() || reading_.spec.series.windows() ||
                            !reading_.spec.series.time_features.empty();
  return !below.empty() && (rows == 1 || !needs_values) &&
         below.back().cells.size() == lines_[header].cells.size();
}

Status CsvTable::read_first_lines() {
  for (std::size_t tried = 0; !ended_;) {
    if (auto read = read_piece(); !read) return read;
    const bool idle = bytes_.idle();
    const bool grown = text_.size() > std::min(2 * tried, tried + kRecordBytesMax / 2);
    if (!ended_ && !grown && !(idle && text_.find_first_of("\r\n", tried) != std::string::npos))
      continue;
    tried = text_.size();
    if (const std::string_view kind = other_kind_of_file(text_); !kind.empty())
      return Error{ErrorKind::Malformed, bytes_.name() + ": is " + std::string(kind)};
    const auto enough = split_first_lines();
    if (!enough) return enough.error();
    is_whole_ = ended_ && !*enough;
    if (*enough || tried > 2 * kRecordBytesMax || (idle && has_header_and_row())) break;
  }
  // A row has a line break, and at least one byte for each column.
  const auto breaks = static_cast<std::uint64_t>(
      std::max(std::ranges::count(text_, '\n'), std::ranges::count(text_, '\r')));
  const std::uint64_t size = bytes_.expected() / (decoder_.is_utf16() ? 2 : 1);
  rows_expected_ =
      std::min(size * breaks / (text_.size() + 1) * 51 / 50, size / (usual_width(lines_) + 1)) + 1;
  return {};
}

bool CsvTable::borrow_header(TableStart& start) {
  const std::string folder = folder_part(start.file), own = name_part(start.file);
  auto names = reading_.files.list(folder.empty() ? "." : folder);
  if (!names) return false;
  std::erase_if(*names, [&](const std::string& name) { return unrotated(name) != unrotated(own); });
  sort_oldest_first(*names);
  for (auto name = std::ranges::find(*names, own);
       name != names->end() && name != names->begin();) {
    std::string path = folder + *--name;
    if (reading_.header_files.contains(path)) path = reading_.header_files[path];
    auto bytes = ByteStream::open(path, reading_.files);
    if (!bytes) continue;
    CsvTable older(reading_, *bytes);
    if (!older.read_first_lines() || older.lines_.empty() || older.lacks_header()) continue;
    start.header = older.lines_[older.header_index()].cells;
    // The logger may have changed its columns further down.
    const auto later = [&](const CsvRecord& record) {
      if (record.fields.size() < start.header.size() ||
          std::ranges::any_of(record.fields, is_value))
        return Status();
      const TableLine line{record.line, {record.fields.begin(), record.fields.end()}};
      if (line_with(start.header, {&line, 1})) start.header = line.cells;
      return Status();
    };
    if (reading_.borrowed_header.first == path) {
      start.header = reading_.borrowed_header.second;
    } else if (!older.read_records(later, [] { return Status(); })) {
      return false;
    }
    reading_.borrowed_header = {path, start.header};
    reading_.header_files[start.file] = path;
    reading_.remark("files without a header are read with that of " + path);
    return true;
  }
  return false;
}

Result<TableStart> CsvTable::read_start() {
  if (auto read = read_first_lines(); !read) return read.error();
  TableStart start{.file = bytes_.name(),
                   .separator = separator_,
                   .rows_expected = rows_expected_,
                   .is_whole = is_whole_};
  if (lines_.empty() && reading_.several) return start;
  if (lines_.empty())
    return Error{ErrorKind::Malformed, start.file +
                                           ": empty; a header line with the names of the columns "
                                           "is required, and a line for each sample"};
  if (lacks_header() && borrow_header(start)) {
    start.below = std::move(lines_);
    return start;
  }
  if (ended_ && reading_.several && lines_.size() == 1 && !lacks_header()) return start;
  if (has_spaces_as_separators(lines_))
    return Error{
        ErrorKind::Malformed,
        start.file +
            ": spaces separate its columns; use commas, semicolons or tabs as the separator"};
  const auto header = lines_.begin() + static_cast<std::ptrdiff_t>(header_index());
  start.header_line = header_line_ = header->number;
  if (!line_with(wanted_, {header, 1}) && begins_with_row({header, lines_.end()}))
    return Error{ErrorKind::Malformed,
                 start.place() + "the line holds values (" + names_text(header->cells) +
                     "); a header line with the names of the columns is required above it"};
  start.header = std::move(header->cells);
  start.above.assign(lines_.begin(), header);
  lines_.erase(lines_.begin(), header + 1);
  start.below = std::move(lines_);
  if (!start.above.empty())
    reading_.remark("the header is in line " + std::to_string(header_line_) +
                    "; the lines above it are ignored");
  return start;
}

Status CsvTable::read_records(const std::function<Status(const CsvRecord&)>& visit,
                              const std::function<Status()>& idle) {
  CsvReader reader(separator_, bytes_.name());
  CsvRecord record;
  while (true) {
    reader.feed(text_);
    text_.clear();
    if (ended_) reader.finish();
    auto more = reader.next(record);
    for (; more && *more; more = reader.next(record))
      if (record.line > header_line_ && !(growing_ && record.unfinished))
        if (auto visited = visit(record); !visited) return visited;
    if (!more) return more.error();
    if (ended_) return {};
    if (bytes_.idle())
      if (auto told = idle(); !told) return told;
    if (auto read = read_piece(); !read) return read;
  }
}

}  // namespace signet

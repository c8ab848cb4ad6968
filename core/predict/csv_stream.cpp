#include "core/predict/csv_stream.hpp"

#include <algorithm>
#include <charconv>
#include <span>
#include <string_view>
#include <utility>

#include "core/data/array.hpp"
#include "core/input/formats/csv.hpp"
#include "core/input/table/csv_reader.hpp"

namespace signet {
namespace csv_stream_detail {

constexpr std::size_t kRecordMax = std::size_t{64} << 20;
constexpr std::size_t kPieceBytes = std::size_t{1} << 20;

bool contains(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// "'age', 'height' and 11 others".
std::string names_text(const std::vector<std::string>& names) {
  constexpr std::size_t kShown = 8;
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i)
    text += (i == 0 ? "" : ", ") + quoted_text(names[i]);
  if (names.size() > kShown) text += " and " + std::to_string(names.size() - kShown) + " others";
  return text;
}

std::size_t count_lines(std::string_view text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

}  // namespace csv_stream_detail

void CsvStream::feed(ByteView bytes) {
  if (read_ > 0) {
    text_.erase(0, read_);
    for (std::size_t& end : ends_) end -= std::min(end, read_);
    ends_.erase(ends_.begin(), ends_.begin() + static_cast<std::ptrdiff_t>(next_end_));
    scanned_ -= read_;
    next_end_ = read_ = 0;
  }
  text_.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  scan();
}

void CsvStream::finish() {
  finished_ = true;
  if (ends_.empty() ? !text_.empty() : ends_.back() < text_.size()) ends_.push_back(text_.size());
}

/// Line breaks inside quotes do not end a record. A quote is special only at the beginning of a
/// field or inside quotes.
void CsvStream::scan() {
  for (; scanned_ < text_.size(); ++scanned_) {
    const char c = text_[scanned_];
    if (in_quotes_) {
      in_quotes_ = c != '"';
    } else if (c == '"') {
      // Two quotes inside a quoted field close and reopen it, which gives the right result.
      in_quotes_ = field_begins_ || (scanned_ > 0 && text_[scanned_ - 1] == '"');
    } else if (c == '\n') {
      ends_.push_back(scanned_ + 1);
    }
    const bool separates = separator_ == 0 ? c == ',' || c == ';' || c == '\t' : c == separator_;
    field_begins_ =
        !in_quotes_ && (separates || c == '\n' || c == '\r' || (field_begins_ && c == ' '));
  }
}

Status CsvStream::match_columns(const std::vector<std::string>& names) {
  using namespace csv_stream_detail;
  spec_ = DataSpec{};
  spec_.format = "csv";
  std::vector<std::string> features;
  for (const std::string& name : names) {
    const bool unused = card_.feature_names.empty()
                            ? name.empty() || name == card_.data.label_column ||
                                  contains(card_.data.target_columns, name) ||
                                  contains(card_.data.ignored_columns, name)
                            : !contains(card_.feature_names, name);
    (unused ? spec_.ignored_columns : features).push_back(name);
  }
  const std::vector<std::string> made = time_feature_names(card_.data.series);
  std::vector<std::string> missing;
  for (const std::string& name : card_.feature_names)
    if (!contains(features, name) && !contains(made, name)) missing.push_back(name);
  const std::string& group = card_.data.series.group_column;
  if (!group.empty() && !contains(names, group)) missing.push_back(group);
  const std::string place = file_ + ": ";
  if (!missing.empty())
    return Error{ErrorKind::Mismatch,
                 place + "the model needs the columns " + names_text(missing) +
                     ", which are not there" +
                     (spec_.ignored_columns.empty()
                          ? std::string()
                          : "; it does not know " + names_text(spec_.ignored_columns)) +
                     ": correct the header, or use the data that belong to the model"};
  if (features.size() + made.size() != card_.columns_count())
    return Error{ErrorKind::Mismatch, place + std::to_string(features.size()) +
                                          " columns are features (" + names_text(features) +
                                          "), but the model has " +
                                          std::to_string(card_.columns_count() - made.size()) +
                                          " inputs: use the data that belong to the model"};
  // Columns in the order of the inputs. No rows are skipped: each gets a prediction or an error.
  spec_.feature_columns = card_.feature_names.empty() ? features : card_.feature_names;
  spec_.missing_codes = card_.data.missing_codes;
  spec_.unreadable_max = 0;
  spec_.series = card_.data.series;
  return {};
}

Status CsvStream::read_header() {
  const std::size_t end = ends_[next_end_++];
  header_ = text_.substr(read_, end - read_);
  read_ = end;
  if (header_.starts_with("\xFF\xFE") || header_.starts_with("\xFE\xFF"))
    return Error{ErrorKind::Malformed, file_ + ": the text is UTF-16; save it as CSV in UTF-8"};
  CsvReader reader(header_, file_);
  CsvRecord record;
  const auto found = reader.next(record);
  if (!found) return found.error();
  line_ += csv_stream_detail::count_lines(header_);
  if (!*found) {
    header_.clear();  // a blank line
    return {};
  }
  if (!header_.ends_with('\n')) header_ += '\n';
  separator_ = reader.separator();
  return match_columns({record.fields.begin(), record.fields.end()});
}

Result<CsvRows> CsvStream::parse(std::string_view records) {
  std::string table = header_;
  table += records;
  if (!card_.data.series.windows()) return parse_csv_rows(spec_, view_bytes(table), file_, series_);
  // A copy, because unreadable records are parsed again one by one.
  SeriesReader series = series_;
  auto rows = parse_csv_rows(spec_, view_bytes(table), file_, series);
  if (rows) series_ = std::move(series);
  // The first rows determine the columns of times.
  if (rows && spec_.series.time_columns.empty()) spec_.series.time_columns = rows->time_columns;
  return rows;
}

CsvPiece CsvStream::samples_of(CsvRows rows) {
  if (!card_.data.series.windows()) return {std::move(rows.rows), {}, {}};
  const std::size_t of_header = csv_stream_detail::count_lines(header_);
  auto samples = windows_.add(rows, series_, line_ - of_header - 1);
  return {Dataset({card_.inputs_count()}, std::move(samples.features), {}, {}),
          std::move(samples.ends),
          {}};
}

/// An unreadable row may be the last one of a window.
void CsvStream::add_gap(CsvPiece& piece) {
  auto samples = windows_.add_gap(line_);
  if (samples.ends.empty()) return;
  piece.data = Dataset({card_.inputs_count()}, std::move(samples.features), {}, {});
  piece.ends = std::move(samples.ends);
}

/// parse_csv() counts lines from the header. Replaces its number by the line in the whole table.
std::string CsvStream::at_own_line(const std::string& message) const {
  const std::string start = file_ + ":";
  if (!message.starts_with(start)) return message;
  std::size_t line = 0;
  const char* first = message.data() + start.size();
  const auto [end, code] = std::from_chars(first, message.data() + message.size(), line);
  const std::size_t of_header = csv_stream_detail::count_lines(header_);
  if (code != std::errc() || line <= of_header) return message;
  return start + std::to_string(line - of_header - 1 + line_) +
         message.substr(static_cast<std::size_t>(end - message.data()));
}

/// Number of complete records in the next piece.
std::size_t CsvStream::take_records() {
  if (singly_ > 0) return 1;
  std::size_t count = 0;
  while (next_end_ + count < ends_.size() &&
         (count == 0 || ends_[next_end_ + count] - read_ <= csv_stream_detail::kPieceBytes))
    ++count;
  return count;
}

Result<std::optional<CsvPiece>> CsvStream::next() {
  using Next = std::optional<CsvPiece>;
  while (header_.empty() && next_end_ < ends_.size())
    if (const auto read = read_header(); !read) return read.error();
  while (next_end_ < ends_.size()) {
    const std::size_t count = take_records();
    const std::size_t end = ends_[next_end_ + count - 1];
    const std::string_view records = std::string_view(text_).substr(read_, end - read_);
    const bool blank = records.find_first_not_of("\r\n") == std::string_view::npos;
    auto rows = blank ? Result<CsvRows>(Error{}) : parse(records);
    if (!rows && !blank && count > 1) {
      singly_ = count;
      continue;
    }
    CsvPiece piece;
    if (rows) piece = samples_of(std::move(*rows));
    if (!rows && !blank) piece.problem = at_own_line(rows.error().message);
    if (!piece.problem.empty() && card_.data.series.windows()) add_gap(piece);
    line_ += csv_stream_detail::count_lines(records);
    read_ = end;
    next_end_ += count;
    singly_ -= std::min(singly_, count);
    if (blank || (piece.data && piece.data->size() == 0)) continue;
    return Next(std::move(piece));
  }
  if (rest().size() > csv_stream_detail::kRecordMax)
    return Error{ErrorKind::Malformed,
                 file_ + ":" + std::to_string(line_) +
                     ": a record of more than 64 MiB; a quote that is opened there is never "
                     "closed, or the file is no table"};
  if (finished_ && header_.empty())
    return Error{ErrorKind::Malformed,
                 file_ + ": empty; a header line with the names of the columns is required"};
  return Next();
}

}  // namespace signet

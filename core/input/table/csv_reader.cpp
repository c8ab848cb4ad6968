#include "core/input/table/csv_reader.hpp"

#include <algorithm>
#include <map>

#include <fnmatch.h>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

bool is_line_end(char c) {
  return c == '\n' || c == '\r';
}

/// True for the comma in "12:00:00,123 21.5", as Python's logging writes it.
bool begins_milliseconds(std::string_view text, std::size_t at) {
  return text[at] == ',' && at > 6 && text[at - 3] == ':' && text[at - 6] == ':' &&
         ::fnmatch(",[0-9][0-9][0-9][] ][- 0-9]", std::string(text.substr(at, 6)).c_str(), 0) == 0;
}

/// The largest number of lines with the same count of `separator`. This excludes decimal commas,
/// which do not occur in the header, and titles, which have no columns.
std::size_t lines_separated_by(char separator, std::string_view text) {
  std::map<std::size_t, std::size_t> lines_with;
  std::size_t best = 0, lines = 0;
  for (std::size_t at = 0; at < text.size() && lines < kFirstLines && at < kFirstBytes; ++at) {
    if (is_line_end(text[at])) continue;
    const bool comment = text[at] == '#';
    std::size_t count = 0;
    bool quoted = false;
    for (char before = 0; at < text.size() && !is_line_end(text[at]); before = text[at++]) {
      quoted = quoted != (text[at] == '"');
      const bool padding = separator == '\t' && (before == ',' || before == ';');
      count +=
          text[at] == separator && !quoted && !padding && !begins_milliseconds(text, at) ? 1 : 0;
    }
    ++lines;
    if (count > 0 && !comment) best = std::max(best, ++lines_with[count]);
  }
  return best;
}

}  // namespace

char find_separator(std::string_view text) {
  if (text.starts_with("sep=") && text.size() > 5 && is_line_end(text[5]) && !is_line_end(text[4]))
    return text[4];
  text = text.substr(0, 2 * kFirstBytes);
  const std::size_t comma = text.find(',');
  char found = comma != std::string_view::npos && begins_milliseconds(text, comma) ? '\t' : ',';
  std::size_t best = 0;
  for (const char separator : {'\t', ';', ',', '|'})
    if (const std::size_t lines =
            !text.contains(separator) ? 0 : lines_separated_by(separator, text);
        lines > best) {
      best = lines;
      found = separator;
    }
  return found;
}

void CsvReader::feed(std::string_view text) {
  // One byte stays, because \r and \n may arrive separately.
  const std::size_t used = at_ > 0 ? at_ - 1 : 0;
  text_.erase(0, used);
  dropped_ += used;
  at_ -= used;
  complete_ -= used;
  if (has_independent_lines) text_.resize(std::min(text_.size(), complete_ + kRecordBytesMax + 1));
  const auto after =
      static_cast<std::size_t>(text.rend() - std::find_if(text.rbegin(), text.rend(), is_line_end));
  if (after > 0) complete_ = text_.size() + after;
  text_ += text;
}

void CsvReader::finish() {
  finished_ = true;
  unfinished_ = complete_ < text_.size();
  if (unfinished_) feed("\n");
}

bool CsvReader::begins_line_break(std::size_t at) const {
  return text_[at] == '\r' || (text_[at] == '\n' && (at == 0 || text_[at - 1] != '\r'));
}

Error CsvReader::too_large(const CsvRecord& record) const {
  const std::string what =
      record.fields.size() > kColumnsMax ? std::to_string(kColumnsMax) + " columns" : "16 MiB";
  return make_error(ErrorKind::Malformed, "the line has more than " + what + ", which is the limit",
                    "remove the line, or check that the file is a table");
}

void CsvReader::skip_to(const CsvBookmark& mark) {
  if (mark.position > position()) skips_to_ = mark;
}

Result<bool> CsvReader::next(CsvRecord& record) {
  if (skips_to_) {
    at_ = static_cast<std::size_t>(
        std::min<std::uint64_t>(skips_to_->position - dropped_, complete_));
    if (position() < skips_to_->position) return false;
    line_ = skips_to_->line;
    width_ = skips_to_->width;
    skips_to_.reset();
  }
  for (; at_ < complete_ && is_line_end(text_[at_]); ++at_) line_ += begins_line_break(at_) ? 1 : 0;
  record.line = line_;
  record.fields.clear();
  record.problem.reset();
  if (!unescaped_.empty()) unescaped_.clear();
  std::size_t end = at_, breaks = 0;
  Split result = at_ < complete_ ? split(record, end, breaks) : Split::Incomplete;
  if (record.fields.size() > kColumnsMax ||
      (result == Split::Incomplete ? text_.size() : end) - at_ > kRecordBytesMax) {
    if (!has_independent_lines) return with_place({file_, line_}, too_large(record));
    if (at_ >= complete_) return false;
    record.problem = too_large(record);
    result = Split::Broken;
  }
  if (result == Split::Incomplete) return false;
  if (result == Split::Broken) {
    record.fields.clear();
    end = text_.find_first_of("\r\n", at_);
  } else {
    line_ += breaks;
    width_ = record.fields.size();
  }
  record.quoted = text_[at_] == '"';
  record.unfinished = unfinished_ && end + 1 == text_.size();
  at_ = end;
  return true;
}

CsvReader::Split CsvReader::split(CsvRecord& record, std::size_t& at, std::size_t& breaks) {
  if (separator_ == ' ') return split_at_spaces(record, at, breaks);
  const char* const text = text_.data();
  for (;; ++at) {
    while (is_space(text[at])) ++at;
    if (text[at] == '"') {
      if (const Split result = split_quoted(record, at, breaks); result != Split::Done)
        return result;
    } else {
      std::size_t end = at;
      while (text[end] != separator_ && !is_line_end(text[end])) ++end;
      const std::size_t first = std::exchange(at, end);
      while (end > first && is_space(text[end - 1])) --end;
      record.fields.emplace_back(text + first, end - first);
    }
    if (is_line_end(text[at]) || record.fields.size() > kColumnsMax) return Split::Done;
  }
}

CsvReader::Split CsvReader::split_at_spaces(CsvRecord& record, std::size_t& at,
                                            std::size_t& breaks) {
  const std::string_view text = text_;
  std::size_t joined = std::string::npos;  // start of a field that the next one may continue
  while (true) {
    at = text.find_first_not_of(" \t", at);
    if (is_line_end(text[at]) || record.fields.size() > kColumnsMax) break;
    const std::size_t before = std::exchange(joined, std::string::npos);
    if (text[at] == '"') {
      if (const Split result = split_quoted(record, at, breaks); result != Split::Done)
        return result;
      continue;
    }
    const std::size_t first = std::exchange(at, text.find_first_of(" \t\r\n", at));
    const std::string_view field = text.substr(first, at - first);
    const bool is_time = joins_times_ && looks_like_time(field.substr(field[0] == '[' ? 1 : 0));
    const bool has_clock = is_time && field.contains(':');
    if (before != std::string::npos && (has_clock || text[before] == '#')) {
      record.fields.back() = text.substr(before, at - before);
      continue;
    }
    // NumPy writes "# " before the header.
    if ((is_time && !has_clock) || (field == "#" && record.fields.empty())) joined = first;
    record.fields.push_back(field);
  }
  if (record.fields.empty()) record.fields.emplace_back();
  return Split::Done;
}

CsvReader::Split CsvReader::split_quoted(CsvRecord& record, std::size_t& at, std::size_t& breaks) {
  const std::size_t first = ++at;
  // Lines that look like records show that the quote was cut off, without a wait for the end.
  std::size_t separators = 0, records = 0;
  bool doubled = false;
  // Most fields end in their line, and have no doubled quotes. Separators matter only in later
  // lines.
  const char* plain = &text_[at];
  while (*plain != '"' && !is_line_end(*plain)) ++plain;
  at = static_cast<std::size_t>(plain - text_.data());
  for (; at == complete_ || text_[at] != '"' || text_[at + 1] == '"'; ++at) {
    if (at == complete_ && !finished_) return Split::Incomplete;
    if (at < complete_ && begins_line_break(at)) {
      records += ++breaks > 1 && width_ > 1 && separators + 1 == width_ ? 1 : 0;
      separators = 0;
    }
    if (at == complete_ || records == 2 || breaks == kRecordLinesMax) {
      record.problem = make_error(ErrorKind::Malformed, "a quote in this line is never closed",
                                  "close it, or remove the line");
      return Split::Broken;
    }
    separators += text_[at] == separator_ ? 1 : 0;
    if (text_[at] != '"') continue;
    doubled = true;
    ++at;
  }
  std::string_view field(&text_[first], at++ - first);
  if (doubled) {
    std::string& own = unescaped_.emplace_back();
    for (std::size_t i = 0; i < field.size(); i += field[i] == '"' ? 2 : 1) own += field[i];
    field = own;
  }
  record.fields.push_back(field);
  while (is_space(text_[at])) ++at;
  if (text_[at] == separator_ || is_line_end(text_[at])) return Split::Done;
  std::size_t end = at + 1;
  while (continues_character(text_[end])) ++end;
  record.problem =
      make_error(ErrorKind::Malformed,
                 "unexpected " + quoted_text(text_.substr(at, end - at)) + " after a closing quote",
                 "expected a separator or the end of the line");
  return Split::Broken;
}

}  // namespace signet

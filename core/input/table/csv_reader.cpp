#include "core/input/table/csv_reader.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "core/data/array.hpp"

namespace signet {
namespace {

/// Limit of unclosed quotes, because the remaining text is searched for each.
constexpr std::size_t kUnclosedMax = 100;

bool is_line_end(char c) {
  return c == '\n' || c == '\r';
}

/// Counts how often a character occurs in the first lines of a table, outside quotes.
class SeparatorCounts {
 public:
  explicit SeparatorCounts(char separator) : separator_(separator) {}

  void add(char c) { count_ += c == separator_ ? 1 : 0; }
  void end_line() {
    if (count_ > 0) ++lines_[count_];
    count_ = 0;
  }
  /// The number of lines with the same count, and the count. This excludes decimal commas, which do
  /// not occur in the header, and titles, which have no columns.
  std::pair<std::size_t, std::size_t> score() const {
    std::pair<std::size_t, std::size_t> best{0, 0};
    for (const auto& [count, lines] : lines_) best = std::max(best, {lines, count});
    return best;
  }
  char separator() const { return separator_; }

 private:
  char separator_;
  std::size_t count_ = 0;
  std::map<std::size_t, std::size_t> lines_;  // count -> lines that have it
};

char find_separator(std::string_view text) {
  constexpr std::size_t lines_max = 20;
  std::array candidates = {SeparatorCounts(','), SeparatorCounts(';'), SeparatorCounts('\t')};
  bool quoted = false, started = false;
  std::size_t lines = 0;
  for (const char c : text) {
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    if (is_line_end(c) && started) {
      for (auto& candidate : candidates) candidate.end_line();
      started = false;
      if (++lines == lines_max) break;
    }
    started = started || !is_line_end(c);
    for (auto& candidate : candidates) candidate.add(c);
  }
  for (auto& candidate : candidates) candidate.end_line();
  return std::ranges::max_element(candidates, {}, &SeparatorCounts::score)->separator();
}

std::string_view trim_field(std::string_view text) {
  const auto is_space = [](char c) { return c == ' ' || c == '\t'; };
  while (!text.empty() && is_space(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_space(text.back())) text.remove_suffix(1);
  return text;
}

}  // namespace

CsvReader::CsvReader(std::string_view text, std::string file)
    : text_(text), file_(std::move(file)) {
  constexpr std::string_view mark = "\xEF\xBB\xBF", told = "sep=";
  if (text_.starts_with(mark)) text_.remove_prefix(mark.size());
  // Excel's declaration of the separator.
  if (text_.starts_with(told) && text_.size() > told.size() + 1 && is_line_end(text_[5])) {
    separator_ = text_[4];
    at_ = 5;
    take_line_end();
  } else {
    separator_ = find_separator(text_);
  }
}

void CsvReader::continue_with(std::string_view text, std::size_t line) {
  text_ = text;
  at_ = 0;
  line_ = line;
  unclosed_ = unclosed_before_;
}

void CsvReader::take_line_end() {
  if (at_ >= text_.size()) return;
  at_ += text_.substr(at_).starts_with("\r\n") ? 2 : 1;
  ++line_;
}

void CsvReader::skip_line(std::size_t start, std::size_t line) {
  at_ = std::min(text_.find_first_of("\r\n", start), text_.size());
  line_ = line;
  take_line_end();
}

Result<bool> CsvReader::next(CsvRecord& record) {
  while (at_ < text_.size() && at_line_end()) take_line_end();
  reached_end_ = at_ >= text_.size();
  if (reached_end_) return false;
  if (!unescaped_.empty()) unescaped_.clear();
  unclosed_before_ = unclosed_;
  record.line = line_;
  record.fields.clear();
  const std::size_t start = at_;
  while (true) {
    std::string_view field;
    if (auto read = read_field(record.line, field); !read) {
      skip_line(start, record.line);
      return read.error();
    }
    record.fields.push_back(field);
    if (at_ >= text_.size() || at_line_end()) break;
    ++at_;  // skip the separator
  }
  take_line_end();
  reached_end_ = at_ >= text_.size();
  return true;
}

Status CsvReader::read_field(std::size_t start_line, std::string_view& field) {
  if (at_ < text_.size() && text_[at_] == '"') return read_quoted(start_line, field);
  const std::size_t first = at_;
  while (at_ < text_.size()) {
    const char c = text_[at_];
    if (c == separator_ || is_line_end(c)) break;
    if (c == '"')
      return Error{ErrorKind::Malformed, file_ + ":" + std::to_string(line_) +
                                             ": a quote inside a field that does not start with "
                                             "one; quote the whole field and double the quote"};
    ++at_;
  }
  field = trim_field(text_.substr(first, at_ - first));
  return {};
}

Status CsvReader::read_quoted(std::size_t start_line, std::string_view& field) {
  const std::size_t first = ++at_;
  bool doubled = false;
  while (at_ < text_.size() && unclosed_ < kUnclosedMax) {
    const char c = text_[at_++];
    if (c == '"') {
      if (at_ < text_.size() && text_[at_] == '"') {
        doubled = true;
        ++at_;
        continue;
      }
      field = text_.substr(first, at_ - 1 - first);
      if (doubled) {
        std::string& own = unescaped_.emplace_back();
        for (std::size_t i = 0; i < field.size(); ++i) {
          own += field[i];
          if (field[i] == '"') ++i;
        }
        field = own;
      }
      if (at_ >= text_.size() || text_[at_] == separator_ || at_line_end()) return {};
      return Error{ErrorKind::Malformed, file_ + ":" + std::to_string(line_) + ": " +
                                             quoted_text(text_.substr(at_, 1)) +
                                             " after a closing quote; a separator or the line's "
                                             "end must follow it"};
    }
    const bool ends_line = c == '\n' || (c == '\r' && !text_.substr(at_).starts_with('\n'));
    if (ends_line) ++line_;
  }
  ++unclosed_;
  reached_end_ = true;
  return Error{ErrorKind::Malformed, file_ + ":" + std::to_string(start_line) +
                                         ": a quote opened in this record is never closed; close "
                                         "it, or copy the file again if it is truncated"};
}

}  // namespace signet

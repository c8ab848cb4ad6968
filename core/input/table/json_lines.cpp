#include "core/input/table/json_lines.hpp"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "core/base/error.hpp"

namespace signet {
namespace {

constexpr std::string_view kJsonSpaces = " \t\r\n";

/// Python writes NaN and Infinity, which JSON does not have. They become null.
std::string without_python_numbers(std::string_view line) {
  std::string plain;
  bool quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    std::size_t length = 0;
    for (const std::string_view word : {"NaN", "Infinity", "-Infinity"})
      if (!quoted && line.substr(at).starts_with(word)) length = word.size();
    if (length > 0) {
      plain += "null";
      at += length - 1;
      continue;
    }
    plain += line[at];
    if (line[at] == '"') quoted = !quoted;
    if (line[at] == '\\' && at + 1 < line.size()) plain += line[++at];
  }
  return plain;
}

}  // namespace

/// Receives the events of nlohmann's parser, which stops when one returns false.
class JsonLines::Flattener {
 public:
  explicit Flattener(JsonLines& lines) : lines_(lines) {}

  std::optional<Error> problem;  ///< none if the syntax is wrong

  bool null() { return value(""); }
  bool boolean(bool yes) { return value(yes ? "true" : "false"); }
  bool number_integer(std::int64_t number) { return value(std::to_string(number)); }
  bool number_unsigned(std::uint64_t number) { return value(std::to_string(number)); }
  bool number_float(double /*number*/, const std::string& text) { return value(text); }
  bool string(const std::string& text) { return value(text); }
  static bool binary(const nlohmann::json::binary_t& /*bytes*/) { return false; }
  bool start_object(std::size_t /*size*/) { return open(false); }
  bool start_array(std::size_t /*size*/) { return !levels_.empty() && open(true); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool key(const std::string& text) {
    name_.resize(levels_.back().name_size);
    name_ += (levels_.size() > 1 ? "." : "") + text;
    return name_.size() <= kJsonNameBytesMax ||
           refuse("a nested key's full name has more than " + std::to_string(kJsonNameBytesMax) +
                  " bytes");
  }
  static bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                          const nlohmann::json::exception& /*error*/) {
    return false;
  }

 private:
  struct Level {
    std::size_t name_size;
    bool is_array;
    std::size_t items = 0;
  };

  bool refuse(const std::string& what) {
    problem = make_error(ErrorKind::Malformed, what + ", which is the limit",
                         "write only the values that are needed, as with jq -c");
    return false;
  }
  bool name_item() {
    return levels_.empty() || !levels_.back().is_array ||
           key(std::to_string(levels_.back().items++));
  }
  bool value(std::string_view text) {
    if (levels_.empty() || !name_item()) return false;
    return lines_.store(name_, text) ||
           refuse("there are more than " + std::to_string(kJsonColumnsMax) + " different keys");
  }
  bool open(bool is_array) {
    if (levels_.size() == kJsonDepthMax)
      return refuse("the JSON is nested more than " + std::to_string(kJsonDepthMax) +
                    " levels deep");
    if (!name_item()) return false;
    levels_.push_back({name_.size(), is_array});
    return true;
  }
  bool close() {
    levels_.pop_back();
    return true;
  }

  JsonLines& lines_;
  std::string name_;
  std::vector<Level> levels_;
};

bool begins_json_line(std::string_view text) {
  const std::size_t brace = text.find_first_not_of(kJsonSpaces);
  if (brace == std::string_view::npos || text[brace] != '{') return false;
  const std::size_t quote = text.find_first_not_of(" \t", brace + 1);
  return quote != std::string_view::npos && text[quote] == '"';
}

JsonLines::JsonLines(std::string file, const std::vector<std::string>& columns)
    : file_(std::move(file)), columns_(columns), cells_(columns.size()), learns_(columns.empty()) {
  for (std::size_t i = 0; i < columns.size(); ++i) places_.emplace(columns[i], i);
}

void JsonLines::feed(std::string_view text) {
  text_.erase(0, at_);
  dropped_ += at_;
  searched_ -= std::exchange(at_, 0);
  text_ += text;
}

bool JsonLines::store(const std::string& column, std::string_view value) {
  if (const auto found = places_.find(column); found != places_.end()) {
    cells_[found->second] = value;
  } else if (learns_) {
    if (columns_.size() == kJsonColumnsMax) return false;
    places_.emplace(column, columns_.size());
    columns_.push_back(column);
    cells_.emplace_back(value);
  } else if (other_key_.empty()) {
    other_key_ = column;
  }
  return true;
}

std::optional<Error> JsonLines::split(std::string_view line) {
  const std::size_t known = columns_.size();
  const std::string other_key = other_key_;
  const auto attempt = [&](std::string_view text) -> std::optional<Error> {
    for (std::string& cell : cells_) cell.clear();
    Flattener flattener(*this);
    if (nlohmann::json::sax_parse(text, &flattener)) return std::nullopt;
    // A damaged line must not add columns.
    for (std::size_t i = known; i < columns_.size(); ++i) places_.erase(columns_[i]);
    columns_.resize(known);
    cells_.resize(known);
    other_key_ = other_key;
    return flattener.problem.value_or(make_error(
        ErrorKind::Malformed, "the line is not one JSON object", "correct it, or remove it"));
  };
  return attempt(line) ? attempt(without_python_numbers(line)) : std::nullopt;
}

Result<bool> JsonLines::next(CsvRecord& record) {
  while (at_ < text_.size()) {
    searched_ = std::min(text_.find('\n', searched_), text_.size());
    const std::string_view line = std::string_view(text_).substr(at_, searched_ - at_);
    if (line.size() > kRecordBytesMax)
      return error_in({file_, line_ + 1}, ErrorKind::Malformed,
                      "the line has more than 16 MiB, which is the limit",
                      "write one JSON object per line");
    record.unfinished = searched_ == text_.size();
    if (record.unfinished && !finished_) return false;
    at_ = searched_ += record.unfinished ? 0 : 1;
    record.line = ++line_;
    if (line.find_first_not_of(kJsonSpaces) == std::string_view::npos) continue;
    record.problem = split(line);
    record.fields.assign(cells_.begin(), record.problem ? cells_.begin() : cells_.end());
    return true;
  }
  return false;
}

}  // namespace signet

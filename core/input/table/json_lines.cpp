#include "core/input/table/json_lines.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/json.hpp"
#include "core/base/text.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

constexpr std::string_view kJsonSpaces = " \t\r\n", kPayload = "payload";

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

Error past_json_limit(const std::string& what) {
  return make_error(ErrorKind::Malformed, what + ", which is the limit",
                    "remove the values that you do not need, for example with jq -c");
}

Error too_many_keys() {
  return past_json_limit("there are more than " + std::to_string(kJsonColumnsMax) +
                         " different keys");
}

/// Returns false if there is no room for the value.
using StoreJsonValue = std::function<bool(const std::string& key, std::string_view value)>;

/// Receives the events of nlohmann's parser, which stops when one returns false.
class Flattener final : public Json::json_sax_t {
 public:
  Flattener(std::string_view root, const StoreJsonValue& store)
      : store_(store), name_(root), is_named_(!root.empty()) {}

  std::optional<Error> problem;  ///< none if the syntax is wrong

  bool null() override { return value(""); }
  bool boolean(bool yes) override { return value(yes ? "true" : "false"); }
  bool number_integer(std::int64_t number) override { return value(std::to_string(number)); }
  bool number_unsigned(std::uint64_t number) override { return value(std::to_string(number)); }
  bool number_float(double /*number*/, const std::string& text) override { return value(text); }
  bool string(std::string& text) override { return value(text); }
  bool binary(Json::binary_t& /*bytes*/) override { return false; }
  bool start_object(std::size_t /*size*/) override { return open(false); }
  bool start_array(std::size_t /*size*/) override { return is_inside() && open(true); }
  bool end_object() override { return close(); }
  bool end_array() override { return close(); }
  bool key(std::string& text) override { return name(text); }
  bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                   const Json::exception& /*error*/) override {
    return false;
  }

 private:
  struct Level {
    std::size_t name_size;
    bool is_array;
    std::size_t items = 0;
  };

  bool refuse(const std::string& what) {
    problem = past_json_limit(what);
    return false;
  }
  bool is_inside() const { return is_named_ || depth_ > 0; }
  Level& level() { return levels_[depth_ - 1]; }
  bool name(const std::string& text) {
    name_.resize(level().name_size);
    if (depth_ > 1 || is_named_) name_ += '.';
    name_ += text;
    return name_.size() <= kJsonNameBytesMax ||
           refuse("a nested key's full name has more than " + std::to_string(kJsonNameBytesMax) +
                  " bytes");
  }
  bool name_item() {
    return depth_ == 0 || !level().is_array || name(std::to_string(level().items++));
  }
  bool value(std::string_view text) {
    if (!is_inside() || !name_item()) return false;
    if (!store_(name_, text)) problem = too_many_keys();
    return !problem;
  }
  bool open(bool is_array) {
    if (depth_ == kJsonDepthMax)
      return refuse("the JSON is nested more than " + std::to_string(kJsonDepthMax) +
                    " levels deep");
    if (!name_item()) return false;
    levels_.at(depth_++) = {name_.size(), is_array};
    return true;
  }
  bool close() {
    --depth_;
    return true;
  }

  const StoreJsonValue& store_;
  std::string name_;
  bool is_named_;
  std::array<Level, kJsonDepthMax> levels_{};
  std::size_t depth_ = 0;
};

/// Stores the values of `json`, with `root` before their keys. Without a root, it must be an
/// object.
std::optional<Error> flatten_json(std::string_view json, std::string_view root,
                                  const StoreJsonValue& store) {
  if (!is_utf8(json)) {
    // The parser would refuse the line even if no job uses the invalid bytes. U+FFFF, which is no
    // character, takes them past it.
    const auto restored = [](std::string text) {
      replace_all(text, "\uFFFF", "\xFF");
      return text;
    };
    return flatten_json(as_utf8(json, "\uFFFF"), root,
                        [&](const std::string& name, std::string_view value) {
                          return store(restored(name), restored(std::string(value)));
                        });
  }
  Flattener flattener(root, store);
  if (walk_json(json, flattener)) return std::nullopt;
  return flattener.problem.value_or(make_error(
      ErrorKind::Malformed, "the line is not one JSON object", "correct it, or remove it"));
}

/// The topic of a line as mosquitto_sub -v writes it; "" for other lines.
std::string_view topic_before_object(std::string_view line) {
  const std::size_t brace = line.find('{');
  if (brace == std::string_view::npos || brace < 2 || line[brace - 1] != ' ') return "";
  const std::string_view topic = line.substr(0, brace - 1);
  const bool plain = topic.find_first_of("\",;#") == std::string_view::npos &&
                     std::ranges::none_of(topic, is_control) && topic[0] != ' ' &&
                     !looks_like_time(topic) && !parse_number(topic.substr(0, topic.find(' ')));
  return plain && begins_json_line(line.substr(brace)) ? topic : "";
}

/// Searches in pieces, because a file may have only one of the two kinds of line break.
std::size_t line_length(std::string_view text) {
  constexpr std::size_t piece_bytes = 512;
  for (std::size_t at = 0; at < text.size(); at += piece_bytes) {
    const std::string_view piece = text.substr(at, piece_bytes);
    const std::size_t feed = piece.find('\n');
    if (const std::size_t end = std::min(feed, piece.substr(0, feed).find('\r'));
        end < piece.size())
      return at + end;
  }
  return text.size();
}

Error too_long_line() {
  return make_error(ErrorKind::Malformed, "the line has more than 16 MiB, which is the limit",
                    "write one JSON object per line");
}

bool is_time_of_message(std::string_view key, std::string_view value) {
  if (const auto number = parse_number(value))
    return unix_time(*number) &&
           (names_time(std::string(key)) || key == "tst" || key == "last_seen");
  const auto time = parse_time(value);
  return time && time->has_date && time->has_clock;
}

}  // namespace

bool begins_json_line(std::string_view text) {
  const std::size_t brace = text.find_first_not_of(kJsonSpaces);
  if (brace == std::string_view::npos || text[brace] != '{') return false;
  const std::size_t quote = text.find_first_not_of(" \t", brace + 1);
  return quote != std::string_view::npos && text[quote] == '"';
}

bool has_json_lines(std::string_view text) {
  constexpr std::size_t lines_max = 32;
  std::size_t lines = 0, objects = 0;
  while (lines < lines_max) {
    text.remove_prefix(std::min(text.find_first_not_of(kJsonSpaces), text.size()));
    if (text.empty()) break;
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    ++lines;
    objects += begins_json_line(line) || !topic_before_object(line).empty() ? 1 : 0;
    text.remove_prefix(line.size());
  }
  return objects > 0 && 2 * objects >= lines;
}

JsonLines::JsonLines(std::string file, const std::vector<std::string>& columns,
                     bool splits_messages)
    : file_(std::move(file)),
      columns_(columns),
      cells_(columns.size()),
      learns_(columns.empty()),
      splits_messages_(splits_messages) {
  for (std::size_t i = 0; i < columns.size(); ++i) places_.emplace(columns[i], i);
}

void JsonLines::feed(std::string_view text) {
  text_.erase(0, at_);
  dropped_ += at_;
  searched_ -= std::exchange(at_, 0);
  if (has_independent_lines && searched_ == text_.size() && searched_ > kRecordBytesMax) {
    searched_ = kRecordBytesMax + 1;
    text_.resize(searched_);
  }
  text_ += text;
}

bool JsonLines::store(std::string_view column, std::string_view value) {
  if (column == "retain") is_retained_ = value == "1" || value == "true";
  if (const auto found = places_.find(column); found != places_.end()) {
    cells_[found->second] = value;
  } else if (learns_) {
    if (columns_.size() == kJsonColumnsMax) return false;
    places_.emplace(column, columns_.size());
    columns_.emplace_back(column);
    cells_.emplace_back(value);
  } else if (other_key_.empty()) {
    other_key_ = column;
  }
  return true;
}

bool JsonLines::add(std::string_view key, std::string_view value) {
  if (!splits_messages_) return store(key, value);
  if (key == kPayload || key.starts_with("payload.")) {
    if (message_.values.size() <= kJsonColumnsMax) message_.values.emplace_back(key, value);
    return true;
  }
  if (key == "topic") message_.topic = value;
  message_.has_time = message_.has_time || is_time_of_message(key, value);
  return store(key, value);
}

/// Replaces a string that holds JSON by its values.
void JsonLines::open_payload() {
  auto& values = message_.values;
  if (values.size() != 1 || values[0].first != kPayload ||
      values[0].second.find_first_of("{[\"") != 0)
    return;
  const auto text = std::exchange(values, {});
  const auto keep = [this](const std::string& key, std::string_view value) {
    return add(key, value);
  };
  if (flatten_json(without_python_numbers(text[0].second), kPayload, keep)) values = text;
}

std::optional<Error> JsonLines::take_message() {
  auto& values = message_.values;
  bool stored = true;
  if (!message_.topic.empty()) open_payload();
  for (const auto& [key, value] : values) {
    if (message_.has_time || message_.topic.empty()) break;
    const std::string name = key.substr(std::min(key.size(), kPayload.size() + 1));
    if (name.contains('.') || !is_time_of_message(name, value)) continue;
    message_.has_time = true;
    stored = store("time", value);
  }
  // A payload may be an empty object.
  is_message_ = message_.has_time && !message_.topic.empty() && (!values.empty() || has_messages_);
  if (is_message_) {
    has_messages_ = true;
    stored = stored && store(kPayload, "");
    // Devices describe themselves to Home Assistant in such topics.
    if (values.size() > kMessageValuesMax || message_.topic.ends_with("/config")) values.clear();
  } else {
    for (const auto& [key, value] : values) stored = stored && store(key, value);
  }
  return stored ? std::nullopt : std::optional(too_many_keys());
}

std::optional<Error> JsonLines::split(std::string_view topic, std::string_view object) {
  const std::size_t known = columns_.size();
  const std::string other_key = other_key_;
  for (std::string& cell : cells_) cell.clear();
  // The memory of the message is kept for the next one.
  message_.topic.clear();
  message_.values.clear();
  message_.has_time = false;
  message_.next = 0;
  is_message_ = false;
  const auto keep = [this](const std::string& key, std::string_view value) {
    return add(key, value);
  };
  auto problem = topic.empty() || add("topic", topic)
                     ? flatten_json(object, topic.empty() ? "" : kPayload, keep)
                     : too_many_keys();
  if (!problem && splits_messages_) problem = take_message();
  if (!problem) return std::nullopt;
  // A damaged line must not add columns.
  for (std::size_t i = known; i < columns_.size(); ++i) places_.erase(columns_[i]);
  columns_.resize(known);
  cells_.resize(known);
  other_key_ = other_key;
  is_message_ = false;
  return problem;
}

std::optional<Error> JsonLines::split(std::string_view line) {
  if (line.size() > kRecordBytesMax) return too_long_line();
  is_retained_ = false;
  const std::string_view topic =
      has_plain_ && !has_independent_lines ? "" : topic_before_object(line);
  line.remove_prefix(topic.size());
  auto problem = split(topic, line) ? split(topic, without_python_numbers(line)) : std::nullopt;
  has_plain_ = has_plain_ || (!problem && topic.empty());
  return problem;
}

bool JsonLines::next_reading(CsvRecord& record) {
  if (!is_message_ || message_.next == message_.values.size()) return false;
  const auto& [key, value] = message_.values[message_.next++];
  const std::size_t topic_bytes = message_.topic.size();
  store("topic", message_.topic.append(key, kPayload.size()));
  message_.topic.resize(topic_bytes);
  store(kPayload, value);
  record.line = line_;
  record.fields.assign(cells_.begin(), cells_.end());
  record.problem.reset();
  record.quoted = record.unfinished = false;
  record.is_retained = is_retained_;
  return true;
}

Result<bool> JsonLines::next(CsvRecord& record) {
  while (!next_reading(record)) {
    if (at_ == text_.size()) return false;
    if (std::exchange(after_return_, false) && text_[at_] == '\n') {
      searched_ = ++at_;
      continue;
    }
    const std::string_view rest = std::string_view(text_).substr(searched_);
    searched_ += line_length(rest);
    const std::string_view line = std::string_view(text_).substr(at_, searched_ - at_);
    if (line.size() > kRecordBytesMax && !has_independent_lines)
      return with_place({file_, line_ + 1}, too_long_line());
    record.unfinished = searched_ == text_.size();
    if (record.unfinished && !finished_) return false;
    after_return_ = !record.unfinished && text_[searched_] == '\r';
    at_ = searched_ += record.unfinished ? 0 : 1;
    record.line = ++line_;
    if (line.find_first_not_of(kJsonSpaces) == std::string_view::npos) continue;
    record.problem = split(line);
    if (is_message_ && !record.problem) continue;
    record.fields.assign(cells_.begin(), record.problem ? cells_.begin() : cells_.end());
    return true;
  }
  return true;
}

}  // namespace signet

#include "core/model/file/past_errors_text.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <limits>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/base/json.hpp"

namespace signet {
namespace past_errors_text_detail {

void append_row(const ErrorRow& row, std::string& text) {
  text += row.ms ? "[" + std::to_string(*row.ms) : "[null";
  std::array<char, 32> digits;
  for (const float error : row.errors) {
    const auto [end, code] = std::to_chars(digits.data(), digits.data() + digits.size(), error);
    text += "," + (std::isfinite(error) ? std::string(digits.data(), end) : "null");
  }
  text += "]";
}

std::optional<ErrorRow> row_of(const Json& json, std::size_t width) {
  constexpr double kMsMax = 1e15, kErrorMax = std::numeric_limits<float>::max();
  const auto is_within = [](const Json& value, double limit) {
    return value.is_null() || (value.is_number() && std::abs(value.get<double>()) <= limit);
  };
  if (!json.is_array() || json.size() != width + 1 || !is_within(json[0], kMsMax))
    return std::nullopt;
  ErrorRow row;
  if (!json[0].is_null()) row.ms = json[0].get<std::int64_t>();
  for (std::size_t i = 1; i <= width; ++i) {
    if (!is_within(json[i], kErrorMax)) return std::nullopt;
    row.errors.push_back(json[i].is_null() ? NAN : json[i].get<float>());
  }
  return row;
}

}  // namespace past_errors_text_detail

std::string past_errors_text(const PastErrors& errors) {
  std::string text = "{";
  for (const auto& [group, rows] : errors) {
    text += (text.size() > 1 ? ",\"" : "\"") + std::to_string(group) + "\":[";
    for (const ErrorRow& row : rows) {
      if (text.ends_with(']')) text += ",";
      past_errors_text_detail::append_row(row, text);
    }
    text += "]";
  }
  return text + "}";
}

std::optional<PastErrors> parse_past_errors(std::string_view text, std::size_t width) {
  const auto json = parse_json(text);
  if (!json.is_object()) return std::nullopt;
  PastErrors errors;
  for (const auto& [name, rows] : json.items()) {
    const auto group = from_text<std::uint32_t>(name);
    if (!group || !rows.is_array()) return std::nullopt;
    for (const Json& each : rows) {
      auto row = past_errors_text_detail::row_of(each, width);
      if (!row) return std::nullopt;
      errors[*group].push_back(*std::move(row));
    }
  }
  return errors;
}

}  // namespace signet

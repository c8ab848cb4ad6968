#pragma once

// nlohmann's parser and printer are slow to compile and large, for each type of JSON. Signet
// therefore has one type, which only json.cpp parses and prints.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace signet {

/// Objects keep the order of their keys, and find a key in linear time.
using Json = nlohmann::ordered_json;

/// Values are copied by recursion, so that deeper ones could overflow the stack.
inline constexpr std::size_t kJsonNestingMax = 64;

/// The result has none of the JSON types if `text` is invalid or nested beyond kJsonNestingMax.
Json parse_json(std::string_view text);

/// True if `text` is valid JSON of any depth.
bool is_json(std::string_view text);

/// Passes the parts of `text` to `reader` without storing them. Returns false if the text is
/// invalid, or as soon as the reader does.
bool walk_json(std::string_view text, Json::json_sax_t& reader);

/// One line, or with `indent` one value per line. Replaces invalid UTF-8 instead of failing.
std::string print_json(const Json& json, int indent = -1);

/// A figure of a report: null if it is unknown.
template <typename T>
Json or_null(const std::optional<T>& value) {
  return value ? Json(*value) : Json(nullptr);
}

}  // namespace signet

#include "core/base/json.hpp"

namespace signet {

namespace {

bool is_nested_too_deeply(std::string_view text) {
  std::size_t depth = 0;
  bool quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\') ++at;
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    if (c == '[' || c == '{') ++depth;
    if ((c == ']' || c == '}') && depth > 0) --depth;
    if (depth > kJsonNestingMax) return true;
  }
  return false;
}

}  // namespace

Json parse_json(std::string_view text) {
  if (is_nested_too_deeply(text)) return Json::value_t::discarded;
  return Json::parse(text, nullptr, false);
}

bool is_json(std::string_view text) {
  return Json::accept(text);
}

bool walk_json(std::string_view text, Json::json_sax_t& reader) {
  return Json::sax_parse(text, &reader);
}

std::string print_json(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace signet

// toml++ drops comments, so the text is edited directly. Each possible edit is tried until the
// parser reads the wanted configuration.
#include "agent/join/config_edit.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error.hpp"
#include "core/config/document_text.hpp"
#include "core/config/text.hpp"

namespace signet {
namespace config_edit_detail {

constexpr std::size_t kNowhere = std::string::npos;

struct Edit {
  std::size_t at, length;
  std::string text;
};

/// The length of the string at the beginning of `text`, with its quotes; 0 if there is none.
std::size_t string_length(std::string_view text) {
  if (!text.starts_with('"') && !text.starts_with('\'')) return 0;
  const std::string quotes(text.starts_with(std::string(3, text[0])) ? 3 : 1, text[0]);
  for (std::size_t at = quotes.size(); at < text.size(); ++at) {
    if (text.substr(at).starts_with(quotes)) return at + quotes.size();
    if (text[0] == '"' && text[at] == '\\') ++at;
  }
  return 0;
}

void add_replacements(std::string_view text, const std::string& key, const std::string& value,
                      std::vector<Edit>& edits) {
  for (std::size_t at = text.find(key); at != kNowhere; at = text.find(key, at + 1)) {
    const std::size_t sign = text.find_first_not_of("\"' \t", at + key.size());
    if (sign == kNowhere || text[sign] != '=') continue;
    const std::size_t first = std::min(text.find_first_of("\"'", sign), text.size());
    edits.push_back({first, string_length(text.substr(first)), value});
  }
}

/// Below a line with a key or a table's name, at the top, or in an inline table.
void add_insertions(std::string_view text, const std::string& entry, std::vector<Edit>& edits) {
  const std::string line_break = text.find("\r\n") == kNowhere ? "\n" : "\r\n";
  const std::size_t top = text.starts_with("\xEF\xBB\xBF") ? 3 : 0;
  for (std::size_t at = text.find_first_not_of(" \t\r\n", top), end = 0; at != kNowhere;
       at = text.find_first_not_of(" \t\r\n", end)) {
    end = std::min(text.find_first_of("\r\n", at), text.size());
    if (text[at] != '#') edits.push_back({end, 0, line_break + entry});
  }
  edits.push_back({top, 0, entry + line_break});
  for (std::size_t at = text.find('{'); at != kNowhere; at = text.find('{', at + 1))
    for (const char* comma : {",", ""}) edits.push_back({at + 1, 0, " " + entry + comma});
}

/// Returns false, without a change, if no edit of the key at `path` gives `wanted`.
bool set_value(std::string& text, const std::string& path, const std::string& value,
               const AgentConfig& wanted) {
  const std::string key = path.substr(path.rfind('.') + 1), quoted = config::toml_text(value);
  std::vector<Edit> edits;
  add_replacements(text, key, quoted, edits);
  add_insertions(text, key + " = " + quoted, edits);
  if (key != path) add_insertions(text, path + " = " + quoted, edits);
  for (const Edit& edit : edits) {
    std::string edited = text;
    edited.replace(edit.at, edit.length, edit.text);
    if (const auto read = parse_agent_config(edited, ""); read && *read == wanted) {
      text = std::move(edited);
      return true;
    }
  }
  return false;
}

std::optional<std::string> with_values(std::string text, AgentConfig config,
                                       const AgentConfig& joined) {
  const auto change = [&](auto field, const std::string& path, const std::string& value) {
    return std::exchange(config.*field, joined.*field) == joined.*field ||
           set_value(text, path, value, config);
  };
  const bool done = change(&AgentConfig::name, "name", joined.name) &&
                    change(&AgentConfig::coordinator, "coordinator", joined.coordinator) &&
                    change(&AgentConfig::server_key, "server_key", joined.server_key) &&
                    change(&AgentConfig::key_file, "key_file", joined.key_file) &&
                    change(&AgentConfig::encryption, "encryption", "auto") &&
                    change(&AgentConfig::data_path, "data.path", joined.data_path) &&
                    change(&AgentConfig::shares_readings, "share_readings", "yes");
  return done ? std::optional(std::move(text)) : std::nullopt;
}

}  // namespace config_edit_detail

Result<std::string> joined_config_text(std::string text, const std::string& file,
                                       const AgentConfig& joined) {
  using config_edit_detail::with_values;
  const auto before = parse_agent_config(text, file);
  if (!before) return before.error();
  const auto plain = config::document_text(text);
  auto edited = with_values(std::move(text), *before, joined);
  if (!edited && plain) edited = with_values(*plain, *before, joined);
  if (edited) return *std::move(edited);
  return error_in({file}, ErrorKind::Malformed,
                  "has an unusual layout, so its settings cannot be changed automatically",
                  "lay out the file like the output of `signet-agent sample-config`, and join "
                  "again with the same token");
}

}  // namespace signet

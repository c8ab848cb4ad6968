// The keys whose values are tables of texts.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "agent/config/config_keys.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace agent_table_keys {

using config::Place;
using config::Value;
using Texts = std::map<std::string, std::string>;

/// `example` is a table, and `dotted` one with a dot in a name.
Texts read_texts(const Value& value, const config::TextRule& rule, const std::string& example,
                 const std::string& dotted, const Place& place) {
  Texts texts;
  const auto* table = std::get_if<config::Table>(&value.data);
  if (table == nullptr) {
    place.refuse("is " + std::string(config::kind_name(value)) + "; expected a table such as " +
                 example);
    return texts;
  }
  for (const config::Entry& entry : *table) {
    const Place inside{place.problems, place.path + "." + printable(entry.key), entry.line};
    if (std::holds_alternative<config::Table>(entry.value.data)) {
      inside.refuse("is a table; quote names that contain dots: " + dotted);
    } else if (const auto text = config::read_text(entry.value, rule, inside)) {
      texts[entry.key] = *text;
    }
  }
  return texts;
}

std::string table_text(const Texts& texts) {
  std::vector<std::string> entries;
  entries.reserve(texts.size());
  for (const auto& [key, text] : texts)
    entries.push_back(config::toml_text(key) + " = " + config::toml_text(text));
  return entries.empty() ? "" : "{ " + config::join(entries) + " }";
}

constexpr const char* kRenamedExample = R"({ CO2_ppm = "co2" })";
constexpr const char* kPathsExample = R"({ sounds = "/srv/recordings" })";

void read_renamed(AgentConfig& config, const Value& value, const Place& place) {
  const config::TextRule rule{"a name of 1 to 256 bytes", [](std::string_view text) {
                                return !text.empty() && text.size() <= 256;
                              }};
  config.renamed = read_texts(value, rule, kRenamedExample, R"({ "sensor.co2" = "co2" })", place);
}

Texts read_job_paths(const Value& value, const Place& place) {
  const config::TextRule rule{"a path of 1 to 4000 bytes", [](std::string_view text) {
                                return !text.empty() && config::path_rule().accepts(text);
                              }};
  Texts paths = read_texts(value, rule, kPathsExample, R"({ "room.v2" = "logs" })", place);
  for (const auto& [job, path] : paths)
    if (!is_name(job))
      place.refuse(quoted_text(job) +
                   " is not a valid job name; use 1 to 64 characters from A-Z a-z 0-9 . _ -");
  return paths;
}

void add_paths_key(config::KeyTable<AgentConfig>& keys, config::KeyInfo info,
                   Texts AgentConfig::* paths) {
  info.type = "table";
  info.allowed = "paths of 1 to 4000 bytes";
  keys.custom({std::move(info),
               [paths](AgentConfig& c, const Value& value, const Place& place) {
                 c.*paths = read_job_paths(value, place);
               },
               [paths](const AgentConfig& c) { return table_text(c.*paths); }});
}

}  // namespace agent_table_keys

void add_rename_key(config::KeyTable<AgentConfig>& keys) {
  using namespace agent_table_keys;
  config::KeyInfo info{"data.rename",
                       "Maps the column or sensor names of this board to the names in the job.",
                       kRenamedExample};
  info.type = "table";
  info.allowed = "names of 1 to 256 bytes";
  keys.custom({info, read_renamed, [](const AgentConfig& c) { return table_text(c.renamed); }});
}

void add_job_paths_keys(config::KeyTable<AgentConfig>& keys) {
  using namespace agent_table_keys;
  add_paths_key(
      keys,
      {"data.paths",
       "Maps job names to the paths of their training data. Jobs not listed here use data.path.",
       kPathsExample},
      &AgentConfig::job_paths);
  add_paths_key(keys,
                {"data.watch",
                 "Maps job names to the paths that the agent watches for alarms, such as the "
                 "folder of a camera. For jobs not listed here, it watches the training data.",
                 R"({ door = "/srv/camera" })"},
                &AgentConfig::watched_paths);
}

}  // namespace signet

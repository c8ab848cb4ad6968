#include <string>
#include <vector>

#include "agent/config/config_keys.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace agent_rename_key {

using config::Place;
using config::Value;

void read_renamed(AgentConfig& config, const Value& value, const Place& place) {
  const config::TextRule rule{"a name of 1 to 256 bytes", [](std::string_view text) {
                                return !text.empty() && text.size() <= 256;
                              }};
  const auto* table = std::get_if<config::Table>(&value.data);
  if (table == nullptr)
    return place.refuse("is " + std::string(config::kind_name(value)) +
                        "; expected a table such as { CO2_ppm = \"co2\" }");
  config.renamed.clear();
  for (const config::Entry& entry : *table) {
    const Place inside{place.problems, place.path + "." + printable(entry.key), entry.line};
    if (std::holds_alternative<config::Table>(entry.value.data)) {
      inside.refuse(R"(is a table; quote names that contain dots: { "sensor.co2" = "co2" })");
    } else if (const auto name = config::read_text(entry.value, rule, inside)) {
      config.renamed[entry.key] = *name;
    }
  }
}

std::string renamed_text(const AgentConfig& config) {
  std::vector<std::string> entries;
  entries.reserve(config.renamed.size());
  for (const auto& [own, other] : config.renamed)
    entries.push_back(config::toml_text(own) + " = " + config::toml_text(other));
  return entries.empty() ? "" : "{ " + config::join(entries) + " }";
}

}  // namespace agent_rename_key

void add_rename_key(config::KeyTable<AgentConfig>& keys) {
  config::KeyInfo info{"data.rename",
                       "Maps the column or sensor names of this board to the names in the job.",
                       "{ CO2_ppm = \"co2\" }"};
  info.type = "table";
  info.allowed = "names of 1 to 256 bytes";
  keys.custom({info, agent_rename_key::read_renamed, agent_rename_key::renamed_text});
}

}  // namespace signet

#include <algorithm>
#include <array>
#include <cmath>

#include "agent/config/config_keys.hpp"
#include "core/base/from_text.hpp"

namespace signet {

namespace agent_memory_key {

struct SizeUnit {
  std::string_view name;  // in lower case
  double bytes;
};
// Single letters are powers of 1024, as in systemd.
constexpr std::array<SizeUnit, 10> kUnits{{{"kb", 1e3},
                                           {"mb", 1e6},
                                           {"gb", 1e9},
                                           {"kib", 0x1p10},
                                           {"mib", 0x1p20},
                                           {"gib", 0x1p30},
                                           {"k", 0x1p10},
                                           {"m", 0x1p20},
                                           {"g", 0x1p30},
                                           {"bytes", 1}}};
constexpr double kMemoryMin = 1e6, kMemoryMax = 1e15;

}  // namespace agent_memory_key

std::optional<std::uint64_t> parse_memory(std::string_view text) {
  using namespace agent_memory_key;
  if (text.empty()) return 0;
  const auto read = take_from_text<double>(text);
  if (!read) return std::nullopt;
  const double number = *read;
  std::string name(text);
  name.erase(0, name.find_first_not_of(' ') == std::string::npos ? 0 : name.find_first_not_of(' '));
  for (char& c : name)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  const auto* unit = std::ranges::find(kUnits, name, &SizeUnit::name);
  if (unit == kUnits.end()) return std::nullopt;
  const double bytes = number * unit->bytes;
  if (!(bytes >= kMemoryMin && bytes <= kMemoryMax)) return std::nullopt;
  return static_cast<std::uint64_t>(bytes);
}

void add_memory_key(config::KeyTable<AgentConfig>& keys) {
  keys.text(
      {"data.memory",
       "Memory limit for the training data. Data that exceed it are kept in a cache file, which "
       "the systemd service puts in its state folder. If empty, the limit is a quarter of the "
       "memory that the agent may use (the board's RAM, or a lower cgroup limit).",
       "\"128 MB\""},
      {"\"\" or at least 1 MB, such as 128 MB or 1.5 GB",
       [](std::string_view text) { return parse_memory(text).has_value(); }},
      [](auto& c) -> auto& { return c.data_memory; });
}

}  // namespace signet

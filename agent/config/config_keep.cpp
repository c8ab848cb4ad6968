#include <array>
#include <charconv>
#include <string>
#include <string_view>

#include "agent/config/config_keys.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace agent_keep_keys {

using config::Place;
using config::Value;

struct Unit {
  std::string_view name;
  Duration length;
};
constexpr std::array kUnits = {Unit{"hour", std::chrono::hours(1)},
                               Unit{"day", std::chrono::hours(24)},
                               Unit{"week", std::chrono::hours(24 * 7)}};

constexpr std::uint64_t kCountMax = 1'000'000;

/// Parses "90 days"; none for other texts.
std::optional<Duration> parse_age(std::string_view text) {
  std::uint64_t count = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (code != std::errc() || count == 0 || count > kCountMax) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  while (text.starts_with(' ')) text.remove_prefix(1);
  if (text.ends_with('s')) text.remove_suffix(1);
  for (const Unit& unit : kUnits)
    if (text == unit.name) return static_cast<Duration::rep>(count) * unit.length;
  return std::nullopt;
}

std::string age_text(Duration age) {
  const bool days = age % kUnits[1].length == Duration::zero();
  const Unit& unit = kUnits[days ? 1 : 0];
  const auto count = age / unit.length;
  return counted(static_cast<std::uint64_t>(count), unit.name);
}

void read_keep(AgentConfig& config, const Value& value, const Place& place) {
  constexpr std::int64_t samples_max = 4'000'000'000;
  const auto* text = std::get_if<std::string>(&value.data);
  if (text == nullptr) {
    if (const auto count = config::read_integer(value, {1, samples_max, "samples"}, place))
      config.keep.samples = static_cast<std::uint64_t>(*count);
  } else if (const auto age = parse_age(*text)) {
    config.keep.age = *age;
  } else {
    place.refuse("is " + quoted_text(*text) +
                 "; allowed: an age such as \"90 days\", \"12 hours\" or \"2 weeks\", or a number "
                 "of samples");
  }
}

std::string keep_text(const AgentConfig& config) {
  if (config.keep.samples > 0) return std::to_string(config.keep.samples);
  return config.keep.age == Duration::zero() ? "" : config::toml_text(age_text(config.keep.age));
}

}  // namespace agent_keep_keys

void add_keep_keys(config::KeyTable<AgentConfig>& keys) {
  config::KeyInfo info{"data.keep",
                       "Train only on the newest samples of a growing table. Give either a maximum "
                       "age or a maximum number of samples.",
                       "\"90 days\""};
  info.type = "text or integer";
  info.allowed = "an age (in hours, days or weeks) or a number of samples (1 to 4000000000)";
  keys.custom({info, agent_keep_keys::read_keep, agent_keep_keys::keep_text});
  keys.word<bool>(
      {"data.delete_old",
       "Whether to free disk space by deleting old table files. A file is deleted only if "
       "data.keep excludes all its rows. The newest file is always kept."},
      {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.keep.deletes; });
}

}  // namespace signet

#include <cmath>
#include <string>
#include <string_view>

#include "agent/config/config_keys.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {
namespace agent_keep_keys {

using config::Place;
using config::Value;

/// Parses "90 days" or "90d". Unlike other durations, an age may exceed ten years.
std::optional<Duration> parse_age(std::string_view text) {
  constexpr double kCountMax = 1'000'000;
  const double count = take_from_text<double>(text).value_or(0);
  const bool is_in_range = count > 0 && count <= kCountMax;
  if (!is_in_range) return std::nullopt;
  while (text.starts_with(' ')) text.remove_prefix(1);
  const std::int64_t unit_ms = parse_time_span("1 " + std::string(text)).value_or(0);
  const std::int64_t ms = std::llround(count * static_cast<double>(unit_ms));
  if (ms == 0) return std::nullopt;
  return std::chrono::milliseconds(ms);
}

std::string age_text(Duration age) {
  constexpr Duration kHour = std::chrono::hours(1), kDay = 24 * kHour;
  if (age % kDay == Duration::zero()) return counted(static_cast<std::uint64_t>(age / kDay), "day");
  if (age % kHour == Duration::zero())
    return counted(static_cast<std::uint64_t>(age / kHour), "hour");
  return time_span_text(age / std::chrono::milliseconds(1));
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
                 "; allowed: an age such as \"90 days\", \"12h\" or \"2w\", or a number "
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
  info.allowed = "an age (such as 12h, 10d or 2 weeks) or a number of samples (1 to 4000000000)";
  keys.custom({info, agent_keep_keys::read_keep, agent_keep_keys::keep_text});
  keys.word<bool>(
      {"data.delete_old",
       "Whether to free disk space by deleting old table files. A file is deleted only if "
       "data.keep excludes all its rows. The newest file is always kept."},
      {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.keep.deletes; });
}

}  // namespace signet

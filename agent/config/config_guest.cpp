#include "agent/config/config_keys.hpp"

namespace signet {

namespace agent_guest_keys {

config::TextRule hours_rule() {
  return {
      "\"\" (all day), or parts of the day as from HH:MM to HH:MM with commas between, such as "
      "22:00-07:00 or 00:00-06:30,12:00-13:00",
      [](std::string_view text) { return parse_hours(text).has_value(); }};
}

}  // namespace agent_guest_keys

void add_guest_keys(config::KeyTable<AgentConfig>& keys) {
  const auto now = [](config::KeyInfo& info) { info.may_change = true; };
  auto& hot = keys.integer(
      {"guest.too_hot_c",
       "Pause when a thermal zone reaches this temperature, until all are 5 degrees below it. By "
       "default 80 for zones of boards (such as cpu-thermal), and never on a PC; 150 is never.",
       "75"},
      {30, Guest::kNeverTooHot, "C"}, [](auto& c) -> auto& { return c.guest.too_hot_c; });
  now(hot);
  now(keys.word<WhenThrottled>(
      {"guest.throttled",
       "Reaction to under-voltage of a Raspberry Pi, and to heat that limits the clock to less "
       "than three quarters, until a minute later: slow rests after each gradient for three times "
       "its duration."},
      {{"pause", WhenThrottled::Pause},
       {"slow", WhenThrottled::Slow},
       {"ignore", WhenThrottled::Ignore}},
      [](auto& c) -> auto& { return c.guest.throttled; }));
  now(keys.integer(
      {"guest.battery_percent",
       "Pause on battery below this charge, until it is 5 percent higher or a charger is "
       "connected; 0 is never."},
      {0, 100, "%"}, [](auto& c) -> auto& { return c.guest.battery_percent; }));
  now(keys.word<WhenMetered>(
      {"guest.metered",
       "Reaction to a connection that is metered according to NetworkManager. pause sends no "
       "votes; updates still arrive."},
      {{"vote", WhenMetered::Vote}, {"pause", WhenMetered::Pause}},
      [](auto& c) -> auto& { return c.guest.metered; }));
  now(keys.number(
      {"guest.load",
       "Pause when other processes use a larger share of all processors, until it is a quarter "
       "lower; 1 is never."},
      {0, 1, "", true}, [](auto& c) -> auto& { return c.guest.load; }));
  now(keys.text(
      {"guest.hours", "Hours of training in local time; may include midnight.", "\"22:00-07:00\""},
      agent_guest_keys::hours_rule(), [](auto& c) -> auto& { return c.guest.hours; }));
}

}  // namespace signet

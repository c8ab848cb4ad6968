#include "agent/config/config_keys.hpp"

namespace signet {

namespace agent_guest_keys {

config::TextRule hours_rule() {
  return {
      "\"\" (all day), or comma-separated ranges HH:MM-HH:MM, such as 22:00-07:00 or "
      "00:00-06:30,12:00-13:00",
      [](std::string_view text) { return parse_hours(text).has_value(); }};
}

}  // namespace agent_guest_keys

void add_guest_keys(config::KeyTable<AgentConfig>& keys) {
  const auto now = [](config::KeyInfo& info) { info.may_change = true; };
  auto& hot = keys.integer(
      {"guest.too_hot_c",
       "Pause training when any temperature sensor reaches this limit, until all are 2 degrees "
       "below it. Training is slowed from 5 degrees below it. If unset, the limit is 80 and "
       "applies only to the sensors of single-board computers (such as cpu-thermal), not to those "
       "of a PC. 150 disables the limit.",
       "75"},
      {30, Guest::kNeverTooHot, "C"}, [](auto& c) -> auto& { return c.guest.too_hot_c; });
  now(hot);
  now(keys.word<WhenThrottled>(
      {"guest.throttled",
       "What to do when a Raspberry Pi has under-voltage, or the kernel of another board throttles "
       "its hot CPU below 75 % of full speed. A Pi's firmware throttles unseen, so only "
       "guest.too_hot_c protects a Pi from heat. \"pause\": stop training; \"slow\": train only a "
       "quarter of the time; "
       "\"ignore\": train normally. Normal training resumes one minute after the problem ends."},
      {{"pause", WhenThrottled::Pause},
       {"slow", WhenThrottled::Slow},
       {"ignore", WhenThrottled::Ignore}},
      [](auto& c) -> auto& { return c.guest.throttled; }));
  now(keys.integer(
      {"guest.battery_percent",
       "Pause when the battery charge falls below this percentage; resume when the charge is 5 "
       "points above the limit or a charger is connected. 0 disables the limit."},
      {0, 100, "%"}, [](auto& c) -> auto& { return c.guest.battery_percent; }));
  now(keys.word<WhenMetered>(
      {"guest.metered",
       "What to do when NetworkManager reports a metered connection. \"vote\": train and send "
       "votes as usual; \"pause\": send no votes, but still receive model updates."},
      {{"vote", WhenMetered::Vote}, {"pause", WhenMetered::Pause}},
      [](auto& c) -> auto& { return c.guest.metered; }));
  now(keys.number(
      {"guest.load",
       "Pause when other processes use more than this fraction of all processors; resume when "
       "their load falls to 75 % of the limit. 1 disables the limit."},
      {0, 1, "", true}, [](auto& c) -> auto& { return c.guest.load; }));
  now(keys.text(
      {"guest.hours", "Local times at which training is allowed; a range may span midnight.",
       "\"22:00-07:00\""},
      agent_guest_keys::hours_rule(), [](auto& c) -> auto& { return c.guest.hours; }));
}

}  // namespace signet

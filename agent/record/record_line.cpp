#include "agent/record/record_line.hpp"

#include <chrono>
#include <cstdlib>

#include <fmt/format.h>

#include "core/base/json.hpp"

namespace signet {
namespace {

std::chrono::sys_time<std::chrono::milliseconds> local_instant(WallClock clock) {
  return std::chrono::sys_days() + std::chrono::milliseconds(clock.utc_ms + clock.offset_ms);
}

/// ISO 8601 with the offset, so that hours are local and times stay in order when summer time ends.
std::string local_time_text(WallClock clock) {
  const auto instant = local_instant(clock);
  const std::chrono::hh_mm_ss day(instant - std::chrono::floor<std::chrono::days>(instant));
  const int offset_minutes = std::abs(clock.offset_ms) / 60'000;
  return fmt::format("{}T{:02}:{:02}:{:02}.{:03}{}{:02}:{:02}", local_date(clock),
                     day.hours().count(), day.minutes().count(), day.seconds().count(),
                     day.subseconds().count(), clock.offset_ms < 0 ? '-' : '+', offset_minutes / 60,
                     offset_minutes % 60);
}

std::string payload_json(std::string payload) {
  if (payload.starts_with("\xEF\xBB\xBF")) payload.erase(0, 3);
  if (payload.empty()) return "null";
  // The parser skips another byte order mark, and takes NUL for the end.
  if (payload.front() == '\xEF' || payload.contains('\0') || !is_json(payload))
    return print_json(payload);
  std::erase_if(payload, [](char c) { return c == '\n' || c == '\r'; });
  return payload;
}

}  // namespace

bool is_reading(const MqttMessage& message) {
  return message.payload.size() <= kReadingBytesMax && !message.payload.contains('\0');
}

std::string local_date(WallClock clock) {
  const std::chrono::year_month_day date(
      std::chrono::floor<std::chrono::days>(local_instant(clock)));
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

std::string record_line(WallClock clock, const MqttMessage& message) {
  return fmt::format(R"({{"time":"{}","topic":{},{}"payload":{}}})"
                     "\n",
                     local_time_text(clock), print_json(message.topic),
                     message.retained ? R"("retain":1,)" : "", payload_json(message.payload));
}

}  // namespace signet

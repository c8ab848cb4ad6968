#include <array>

#include "core/wire/alarm_rules.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

/// As a watcher reports it: the end is a second after the last row.
BoardAlarm reported_run(std::int64_t first, std::uint32_t rows, const char* fault = "clog") {
  BoardAlarm alarm = run_at(first, rows, fault);
  alarm.to.clock_ms -= kMinuteMs - 1000;
  return alarm;
}

bool is_answered_by(const BoardAlarm& alarm, LogTime from, LogTime to) {
  return !unanswered_from(alarm, std::array{Mark{.from = from, .to = to}});
}

TEST_CASE("a fault goes on after its mark with the third row", "[alarms]") {
  for (const std::uint32_t marked : {3U, 4U, 500U}) {
    CAPTURE(marked);
    // The owner pastes the alarm's end, or types the time of the next row.
    for (const LogTime& end : {reported_run(0, marked).to, minute(marked)}) {
      CHECK(is_answered_by(reported_run(0, marked + 2), minute(0), end));
      CHECK((unanswered_from(reported_run(0, marked + 3),
                             std::array{Mark{.from = minute(0), .to = end}}) == end));
    }
  }
}

TEST_CASE("an anomaly may outlast its mark by an hour", "[alarms]") {
  CHECK(is_answered_by(reported_run(0, 80, ""), minute(5), minute(20)));
  CHECK_FALSE(is_answered_by(reported_run(0, 82, ""), minute(5), minute(20)));
  CHECK_FALSE(is_answered_by(reported_run(0, 30, ""), minute(30), minute(40)));
}

TEST_CASE("a summary needs marks at both its ends", "[alarms]") {
  BoardAlarm summary = reported_run(0, 600);
  summary.is_summary = true;
  summary.rows = 9;
  CHECK(is_answered_by(summary, minute(0), minute(600)));
  CHECK_FALSE(is_answered_by(summary, minute(0), minute(597)));
  CHECK_FALSE(is_answered_by(summary, minute(590), minute(600)));
}

}  // namespace signet::alarm_tests

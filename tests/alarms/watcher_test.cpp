#include <initializer_list>

#include "agent/follow/alarm_file.hpp"
#include "agent/follow/outage_watch.hpp"
#include "agent/follow/replay.hpp"
#include "agent/offers/watcher_health.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

/// For each row of these minutes, whether an alarm that ends there is new.
std::string new_rows_of(std::optional<std::int64_t> scored, std::initializer_list<int> minutes) {
  Replay replay(scored ? std::optional(*scored * kMinuteMs) : std::nullopt);
  for (const int at : minutes) replay.add_sample(at * kMinuteMs);
  std::string text;
  for (const int at : minutes) {
    Alarm alarm;
    alarm.last_ms = at * kMinuteMs;
    alarm.last_sample = text.size() + 1;
    text += replay.has_new_rows(alarm) ? 'n' : '.';
  }
  return text;
}

TEST_CASE("a replay finds the rows that were written while the agent was stopped", "[alarms]") {
  CHECK(new_rows_of(std::nullopt, {1, 2, 3, 4}) == "....");
  CHECK(new_rows_of(2, {1, 2, 2, 3, 4}) == "...nn");
  CHECK(new_rows_of(2, {5, 6, 7}) == "nnn");                  // The scored rows were rotated away.
  CHECK(new_rows_of(51, {50, 51, 52, 1, 2, 3}) == "..nnnn");  // The logger's clock was reset.
  CHECK(new_rows_of(2, {50, 51, 52, 1, 2, 3}) == ".....n");
  CHECK(new_rows_of(2, {4, 3, 2, 1}) == "nn..");  // The newest row comes first.
}

TEST_CASE("a watcher's frames may arrive in any pieces", "[alarms]") {
  const AlarmsOfJob first{"j", 1}, second{"j", 2, {run_at(0, 3)}};
  const std::string all = watcher_frame(&first) + watcher_frame(&second) + watcher_frame(nullptr);
  for (std::size_t cut = 0; cut <= all.size(); ++cut) {
    std::string received = all.substr(0, cut);
    const auto early = take_watcher_frames(received);
    received += all.substr(cut);
    const auto late = take_watcher_frames(received);
    CHECK(((late ? late : early) == second));
    CHECK(received.empty());
  }
}

TEST_CASE("a watcher is a problem after three failures, until it works again", "[alarms]") {
  using namespace std::chrono_literals;
  WatcherHealth health;
  const Instant now{1h};
  for (int i = 0; i < 119; ++i) health.look(false, true);
  CHECK_FALSE(health.hangs());
  health.look(false, true);
  CHECK(health.hangs());
  for (int failure = 1; failure <= 20; ++failure) {
    for (int i = 0; i < 500; ++i) health.look(true, false);  // It never ends its replay.
    health.fail(now, AlarmWatch::Failing);
    CHECK(health.may_start(now) == (failure == 1));
    CHECK(health.may_start(now + 5min));
    CHECK((health.failure() == AlarmWatch::Failing) == (failure >= 3));
  }
  for (int i = 0; i < 10; ++i) health.look(true, true);
  CHECK(health.failure() == AlarmWatch::None);
}

TEST_CASE("a logger that rests each night is silent only after a longer pause", "[alarms]") {
  using namespace std::chrono_literals;
  const auto outage_after = [](int days, Duration silence) {
    OutageWatch watch;
    watch.allow_rests();
    watch.begin(Instant(), 1);
    for (int day = 0; day < days; ++day)
      for (int row = 0; row < 600; ++row)
        watch.add_sample("", minute(day * kDayMin + row).clock_ms);
    return watch.outage(Instant(silence));
  };
  CHECK(outage_after(3, 6min) == Outage::NoNewRows);
  CHECK(outage_after(4, 15h) == Outage::None);
  CHECK(outage_after(4, 22h) == Outage::NoNewRows);
}

}  // namespace signet::alarm_tests

#include "coordinator/control/notices.hpp"

#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

/// A coordinator with one job, which looks each second.
struct Phone {
  Notices notices;
  JobHealth job{"pumps"};
  Instant now{std::chrono::hours(1)};
  bool works = true;
  std::size_t attempts = 0;

  void raise(const char* board, std::int64_t first) {
    notices.add_alarm(now, {board, "pumps", run_at(first, 5), minute(first)});
    if (job.problems.empty()) job.problems.push_back({Problem::UnansweredAlarms, "unanswered"});
    job.problems.front().boards.emplace_back(board);
  }
  /// The messages of this time.
  std::vector<std::string> pass(int seconds) {
    std::vector<std::string> messages;
    for (int i = 0; i < seconds; ++i, now += std::chrono::seconds(1)) {
      notices.look_at(now, {&job, 1});
      const auto text = notices.take_message(now);
      if (!text) continue;
      ++attempts;
      works ? notices.delivered(now) : notices.failed(now, "no network");
      if (works) messages.push_back(*text);
    }
    return messages;
  }
  void restart() {
    const auto saved = Notices::read(notices.saved_text());
    REQUIRE(saved);
    notices = *saved;
  }
};
using Messages = std::vector<std::string>;

TEST_CASE("alarms that arrive together give one message, and their answers another", "[alarms]") {
  Phone phone;
  CHECK(phone.pass(10).empty());
  phone.raise("east", 0);
  CHECK(phone.pass(1).empty());
  phone.raise("west", 10);
  CHECK(phone.pass(2) ==
        Messages{"Alarm on 'east': 'clog' from 2026-03-01 00:00:00 to 2026-03-01 00:05:00 (job "
                 "'pumps').\nAlarm on 'west': 'clog' from 2026-03-01 00:10:00 to 2026-03-01 "
                 "00:15:00 (job 'pumps').\nTo answer, run `signet alarms`.\n"});
  phone.restart();
  CHECK(phone.pass(600).empty());
  phone.job.problems.clear();
  CHECK(phone.pass(600) == Messages{"The job 'pumps' is healthy again.\n"});
}

TEST_CASE("a further problem is told once, also if its board reconnects", "[alarms]") {
  Phone phone;
  phone.raise("east", 0);
  phone.pass(10);
  const JobProblem blind{Problem::AlarmsUnknown, "west is blind", {"west"}, true, "Look."};
  phone.job.problems.push_back(blind);
  CHECK(phone.pass(10) == Messages{"The job 'pumps' needs attention: west is blind. Look.\n"});
  phone.restart();
  phone.job.problems = {{Problem::Reconnecting, "expected", {"east", "west"}, false}};
  CHECK(phone.pass(300).empty());
  phone.job.problems = {blind};
  CHECK(phone.pass(300).empty());
  phone.job.problems.push_back({Problem::Absent, "missing", {"east"}});
  CHECK(phone.pass(2).empty());
  phone.job.problems.clear();
  CHECK(phone.pass(300) == Messages{"The job 'pumps' is healthy again.\n"});
}

TEST_CASE("a failed delivery is repeated, also after a restart, and loses no alarm", "[alarms]") {
  Phone phone;
  phone.works = false;
  for (int i = 0; i < 500; ++i) {
    phone.raise("east", std::int64_t{10} * i);
    phone.pass(7);
  }
  CHECK((phone.attempts > 10 && phone.attempts < 20));
  phone.restart();
  CHECK(phone.notices.problem() == "no network");
  phone.works = true;
  const Messages messages = phone.pass(600);
  REQUIRE(messages.size() == 1);
  CHECK(std::ranges::count(messages[0], '\n') == 22);
  CHECK(messages[0].contains("And 480 further alarms."));
  CHECK((phone.notices.problem().empty() && !phone.notices.is_waiting()));
  CHECK_FALSE(Notices::read(R"({"version": 1, "lines": [[1]]})"));
}

TEST_CASE("an alarm that arrives during a delivery gets the next message", "[alarms]") {
  Phone phone;
  phone.notices.add_trial();
  CHECK(phone.notices.take_message(phone.now) == "This is a trial message from Signet.\n");
  phone.raise("east", 0);
  CHECK(phone.pass(30).empty());
  phone.notices.delivered(phone.now);
  CHECK(phone.pass(30).at(0).starts_with("Alarm on 'east'"));
}

}  // namespace signet::alarm_tests

#include <random>
#include <set>

#include "agent/follow/alarm_journal.hpp"
#include "agent/offers/alarm_sender.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

/// A board's journal and sender, and a coordinator's desk. Each step is a minute.
struct Link {
  AlarmJournal journal{{"j"}};
  AlarmSender sender;
  AlarmDesk desk;
  Deployments fleet;
  bool is_awake = true;
  std::int64_t minutes = 0, clock_error_s = 0;
  std::size_t messages = 0, bytes = 0, states = 0, notices = 0;

  Link() {
    fleet.hello("east", {"signet", kNow}, true);
    journal.set_watch(AlarmWatch::Running);
    restart_agent();
  }
  std::int64_t now_s() const { return kNow + 60 * minutes; }
  void restart_agent() {
    sender = {};
    sender.watch({"j"}, AlarmWatch::Running);
    connect();
  }
  void connect() {
    sender.connected();
    ModelOffers offers{"east"};
    desk.complete(offers);
    if (is_awake) sender.take_offers(offers);
  }
  void raise(BoardAlarm run, bool is_open = false) {
    run.is_open = is_open;
    run.seen_s = static_cast<std::uint32_t>(now_s() + clock_error_s);
    journal.add(run, 1000 * (now_s() + clock_error_s));
  }
  void step() {
    sender.take_alarms("j", journal.alarms());
    const auto news = sender.look(Instant(std::chrono::minutes(++minutes)), now_s() + clock_error_s,
                                  desk.book("east").marks.marks);
    states += news.has_other_states ? 1 : 0;
    if (!news.message) return;
    ++messages;
    bytes += encode_model_message(*news.message).size();
    if (is_awake) notices += desk.receive("east", over_wire(*news.message), now_s()).size();
  }
  std::multiset<std::int64_t> starts() const {
    std::multiset<std::int64_t> all;
    for (const AlarmsOfJob& job : desk.book("east").alarms())
      for (const BoardAlarm& alarm : job.alarms) all.insert(alarm.from.clock_ms);
    return all;
  }
  std::string delay() const {
    for (const AlarmSilence& one : alarm_source(fleet, desk, "east", now_s()).silences)
      if (one.cause == "delayed") return one.reason;
    return "";
  }
  /// An alarm that grows for so many minutes. Returns true if its start has arrived at once.
  bool play_fault(std::uint32_t length) {
    const std::int64_t first = minutes;
    bool has_arrived = false;
    for (std::uint32_t rows = 3; rows < 3 + length; ++rows) {
      raise(run_at(first, rows), rows < 2 + length);
      step();
      if (rows == 3) has_arrived = starts().contains(minute(first).clock_ms);
    }
    for (int i = 0; i < 3; ++i) step();
    return has_arrived;
  }
};

TEST_CASE("sleep, restarts and restored backups lose and double no alarm", "[alarms]") {
  for (unsigned seed = 0; seed < 8; ++seed) {
    std::mt19937 dice(seed);
    Link link;
    link.clock_error_s = seed % 2 == 0 ? 0 : 86'400 - kNow;  // A board without a clock.
    std::multiset<std::int64_t> raised;
    Bytes backup = encode_book("east", {});
    while (link.minutes < 7 * kDayMin) {
      if (link.minutes % 30 == 0 && dice() % 4 != 0) {
        link.raise(run_at(link.minutes, 5));
        raised.insert(minute(link.minutes).clock_ms);
      }
      const auto event = dice() % 2000;
      if (event == 0) backup = encode_book("east", link.desk.book("east"));
      if (event == 1) link.desk.put("east", decode_book(backup)->second);
      if (event == 2) link.restart_agent();
      if (event == 3) link.journal = AlarmJournal(link.journal.alarms());
      // With the first seeds, the laptop sleeps for the whole week.
      if (event == 4 || seed < 2) link.is_awake = seed >= 2 && !link.is_awake;
      if (event == 1 || event == 4) link.connect();
      link.step();
    }
    link.is_awake = true;
    link.connect();
    link.step();
    CAPTURE(seed);
    CHECK(raised.size() > 200);
    CHECK(link.starts() == raised);
  }
}

TEST_CASE("a new card with an earlier clock is heard, and doubles no alarm", "[alarms]") {
  Link link;
  link.raise(run_at(0, 5));
  link.step();
  link.journal = AlarmJournal({"j"});
  link.clock_error_s = -100 * kDayS;
  link.raise(run_at(1, 4));
  link.raise(run_at(100, 5));
  link.restart_agent();
  link.step();
  CHECK(link.starts().size() == 2);
  CHECK(link.notices == 2);
}

TEST_CASE("24 starts a day never wait, however the ends and states use the link", "[alarms]") {
  for (const std::uint32_t length : {2U, 17U, 57U}) {
    Link link;
    for (int day = 0; day < 10; ++day) {
      for (int fault = 0; fault < 24; ++fault) {
        link.journal.set_watch(fault % 2 == 0 ? AlarmWatch::NoNewRows : AlarmWatch::Running);
        REQUIRE(link.play_fault(length));
      }
      while (link.minutes % kDayMin != 0) link.step();
    }
  }
}

TEST_CASE("an alarm that goes on after its answer is as urgent as a new one", "[alarms]") {
  Link link;
  for (int fault = 0; fault < 20; ++fault) link.play_fault(2);
  const std::int64_t first = link.minutes;
  link.raise(run_at(first, 4), true);
  link.step();
  link.desk.put("east", *link.desk.with_marks(
                            "east", {{.from = minute(first), .to = minute(first + 4)}}, kNow));
  const std::size_t before = link.notices;
  link.raise(run_at(first, 6), true);
  link.step();
  CHECK(link.notices == before);
  link.raise(run_at(first, 7), true);
  link.step();
  CHECK(link.notices == before + 1);
}

TEST_CASE("the coordinator says what a board's limit delays", "[alarms]") {
  Link link;
  for (int fault = 0; fault < 4; ++fault) link.play_fault(2);
  CHECK(link.delay().empty());
  for (int fault = 0; fault < 16; ++fault) link.play_fault(2);
  CHECK(link.delay().contains("new alarms still arrive at once"));
  while (link.play_fault(2)) continue;
  CHECK(link.delay().contains("even new alarms wait"));
  for (std::int64_t i = 0; i < 2 * kDayMin; ++i) link.step();
  CHECK(link.delay().empty());
  CHECK(link.starts().size() == link.journal.alarms().alarms.size());
}

TEST_CASE("a flapping machine costs under 0.75 MB a month, and a quiet one nothing", "[alarms]") {
  // Encryption and framing, the headers of TCP over IPv6, and those of its acknowledgement.
  constexpr std::size_t kOverheadBytes = 42 + 72 + 72;
  Link link;
  while (link.minutes < 100) link.step();
  CHECK(link.messages + link.states == 0);
  while (link.minutes < 30 * kDayMin) link.play_fault(26);  // 50 a day, as the daily limit allows
  CHECK(link.messages <= 1 + 48 + 30 * 32);
  CAPTURE(link.messages, link.bytes);
  CHECK(link.bytes + link.messages * kOverheadBytes < 750'000);
}

}  // namespace signet::alarm_tests

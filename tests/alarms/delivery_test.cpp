#include <filesystem>
#include <fstream>
#include <random>
#include <set>

#include "agent/follow/alarm_file.hpp"
#include "agent/follow/alarm_journal.hpp"
#include "agent/offers/alarm_sender.hpp"
#include "coordinator/lifecycle/offer_server.hpp"
#include "core/platform/files/process_lock.hpp"
#include "tests/alarms/some_alarms.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::alarm_tests {

/// A board's file and sender, and a coordinator's desk. Each step is a minute.
struct Link {
  test::TemporaryFolder folder;
  std::string model = folder / "model.j.safetensors", path = alarm_file_path(model, "j");
  AlarmJournal journal{{"j"}, 0};
  AlarmSender sender;
  AlarmDesk desk;
  bool is_awake = true;
  std::int64_t minutes = 0, clock_error_s = 0;
  std::size_t messages = 0, bytes = 0, states = 0;

  Link() {
    std::filesystem::create_directory(folder / "live");
    restart_agent();
  }
  std::int64_t now_s() const { return kNow + 60 * minutes; }
  void restart_agent() {
    sender = {};
    sender.watch({{"j", model}});
    connect();
  }
  void connect() {
    sender.connected();
    if (is_awake) answer();
  }
  void answer() {
    ModelOffers offers{"east"};
    desk.complete(offers);
    sender.take_offers(offers);
  }
  void raise(const BoardAlarm& run) {
    journal.add(run, 1000 * (now_s() + clock_error_s));
    save();
  }
  /// Each version gets its own time, however fast the test writes.
  void save() const {
    const Bytes file = encode_model_message(BoardAlarms{0, {journal.alarms()}});
    std::ofstream(path, std::ios::binary) << to_text(file);
    std::filesystem::last_write_time(
        path, std::filesystem::file_time_type(std::chrono::minutes(minutes)));
  }
  void step() {
    const auto news =
        sender.look(Instant(std::chrono::minutes(++minutes)), now_s() + clock_error_s);
    states += news.has_other_states ? 1 : 0;
    if (!news.message) return;
    ++messages;
    bytes += encode_model_message(*news.message).size();
    if (is_awake && desk.receive("east", over_wire(*news.message), now_s())) answer();
  }
  std::multiset<std::int64_t> starts() const {
    std::multiset<std::int64_t> all;
    for (const AlarmsOfJob& job : desk.book("east").alarms())
      for (const BoardAlarm& alarm : job.alarms) all.insert(alarm.from.clock_ms);
    return all;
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
      if (event == 3) link.journal = AlarmJournal(link.journal.alarms(), 0);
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

TEST_CASE("a new card with an earlier clock is heard", "[alarms]") {
  Link link;
  link.raise(run_at(0, 5));
  link.step();
  link.journal = AlarmJournal({"j"}, 0);
  link.clock_error_s = -100 * kDayS;
  link.raise(run_at(100, 5));
  link.restart_agent();
  link.step();
  CHECK(link.starts().size() == 2);
}

TEST_CASE("a broken machine costs a message an hour, and a quiet one none", "[alarms]") {
  Link link;
  while (link.minutes < 100) link.step();
  CHECK(link.messages + link.states == 0);
  std::ofstream(alarm_lock_path(link.path)).put('\n');
  std::optional<ProcessLock> service;
  for (std::int64_t i = 0; i < 3 * kDayMin; ++i) {
    if (i % 5 == 0) link.raise(run_at(i, 3, "fault " + std::to_string(i % 7)));
    if (service) {
      service.reset();
    } else {
      service = *ProcessLock::take(alarm_lock_path(link.path));
    }
    link.step();
  }
  CHECK(link.messages <= 4 + 72);
  CHECK((link.states > 70 && link.states <= 4 + 72));
  CHECK(link.bytes * 10 < 300'000);  // for a month
  CHECK(link.starts().size() == 150);
}

TEST_CASE("peers of 0.12 get no message and no field about alarms", "[alarms]") {
  Link link;
  link.raise(run_at(0, 5));
  link.sender.connected();
  link.sender.take_offers(ModelOffers{"east"});
  link.step();
  CHECK(link.messages == 0);

  for (const std::uint16_t version : {kJobVersionOldest, kJobVersion}) {
    Connections connections;
    Deployments deployments;
    OfferServer server(connections, deployments);
    server.use_desk(link.desk);
    Hello hello;
    hello.name = "east";
    hello.job_version = version;
    hello.takes_models = true;
    REQUIRE(connections.note(Instant(), PeerMessage{"peer", hello}, Duration()) != nullptr);
    server.greet("peer", "", hello, kNow);
    const ModelOffers offers = std::get<SendOffers>(server.take_actions().at(0)).offers;
    const bool is_new = version >= kJobVersionOfAlarms;
    CHECK((offers == ModelOffers{.name = "east", .takes_alarms = is_new}));
    CHECK(encode_model_message(offers).size() <=
          encode_model_message(ModelOffers{"east"}).size() + 16);
    CHECK(alarm_source(deployments, link.desk, "east").silences.at(0).cause ==
          (is_new ? "no_model" : "old_release"));
  }
}

}  // namespace signet::alarm_tests

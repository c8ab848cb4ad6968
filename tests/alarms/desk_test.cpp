#include <filesystem>
#include <random>

#include "coordinator/page/alarm_view.hpp"
#include "coordinator/runs/alarm_folder.hpp"
#include "tests/alarms/some_alarms.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::alarm_tests {

BoardAlarms news_of(std::vector<BoardAlarm> alarms, std::uint64_t first_id = 1,
                    const std::string& job = "j", std::int64_t seen = kNow) {
  for (BoardAlarm& alarm : alarms) {
    alarm.id = alarm.number = first_id++;
    alarm.seen_s = static_cast<std::uint32_t>(seen);
  }
  return {seen, {{job, first_id, std::move(alarms)}}};
}

void add_mark(AlarmDesk& desk, const MarkOrder& order) {
  const auto book = desk.with_mark("east", typed(order), kNow);
  REQUIRE(book);
  desk.put("east", *book);
}

AlarmSource source_of(const AlarmDesk& desk, const std::string& name = "east") {
  return {name, kNow, true, {}, desk.books().at(name)};
}

BoardAlarmsAnswer week_of(const AlarmDesk& desk, std::int64_t now = kNow) {
  return answer_alarms(source_of(desk), kAlarmDays, kBoardAlarmsMax, now);
}

TEST_CASE("a board's book has 1,500 alarms of 30 days and 64 jobs at most", "[alarms]") {
  AlarmDesk desk;
  for (std::uint64_t i = 0; i < 100; ++i)
    desk.receive("east", news_of(std::vector(20, run_at(0, 3)), 20 * i, "job" + std::to_string(i)),
                 kNow);
  CHECK(desk.book("east").until.size() == kOfferedJobsMax);
  desk.receive("east", news_of(std::vector(1000, run_at(0, 3)), 5000, "job0"), kNow);
  CHECK(week_of(desk).total == kBoardAlarmsMax);
  CHECK(desk.book("east").packed.size() < 100'000);
  CHECK(week_of(desk, kNow + 8 * kDayS).total == 0);
  const std::int64_t later = kNow + 31 * kDayS;
  desk.receive("east", news_of({run_at(0, 3)}, 1, "other", later), later);
  CHECK(desk.book("east").alarms().size() == 1);
  CHECK(desk.book("east").until.size() == 1);
}

TEST_CASE("invalid alarms and marks are refused when they are decoded", "[alarms]") {
  const auto refusal = [](const ModelMessage& message) {
    const auto decoded = decode_model_message(encode_model_message(message));
    return decoded ? "" : decoded.error().message;
  };
  CHECK(refusal(news_of(std::vector(1501, run_at(0, 3)))).contains("too many alarms"));
  CHECK(refusal(news_of({}, 1, "../x")).contains("invalid name"));
  CHECK(refusal(news_of({run_at(0, 0)})).contains("invalid times"));
  for (const std::string& name :
       {std::string("a\nb"), std::string("\xff"), std::string(129, 'a')}) {
    CHECK(refusal(news_of({run_at(0, 3, name)})).contains("a name is invalid"));
    CHECK(refusal(ModelOffers{.name = "e", .marks = {{.number = 1, .label = name}}})
              .contains("a mark"));
    CHECK_FALSE(mark_of({"east", "2026-03-01 10:00", "", name}));
  }
  CHECK(refusal(ModelOffers{.name = "e", .marks = {{.number = 1, .job = "/etc"}}})
            .contains("a mark"));
}

TEST_CASE("an alarm has its commands until a mark answers it", "[alarms]") {
  AlarmDesk desk;
  BoardAlarm odd = run_at(60, 300, "-it's $(bad)");
  odd.group = "a=b";
  desk.receive("east", news_of({run_at(0, 30), odd}), kNow);
  CHECK(
      week_of(desk).alarms.at(0).confirm ==
      R"(signet label east '2026-03-01 01:00:00' '2026-03-01 06:00:00' ' -it'\''s $(bad)' --group '=a=b')");
  CHECK(week_of(desk).hours == std::string(std::size_t{7} * 24, '.') + "!!!!!!");
  CHECK(week_of(desk).first_day == "2026-02-22");

  add_mark(desk, {"east", "2026-03-01 00:05", "2026-03-01 00:20", "leak"});
  add_mark(desk, {"east", "2026-03-01 01:00", "2026-03-01 02:00", "normal", "=a=b"});
  auto alarms = week_of(desk).alarms;
  CHECK(alarms.at(1).state == "answered: leak (waiting)");
  CHECK(alarms.at(1).confirm.empty());
  CHECK(alarms.at(0).dismiss.contains("'2026-03-01 02:00:00' '2026-03-01 06:00:00' normal"));

  const auto marks = desk.book("east").marks;
  desk.report("east", {.marks = {marks[1].number, {{marks[0].number, MarkOutcome::NoRows}}}});
  CHECK(week_of(desk).alarms.at(1).state == "unanswered: mark refused");
  const AlarmsAnswer answer{{week_of(desk)}};
  CHECK((read_alarms(alarms_answer(answer))->boards == answer.boards));
}

TEST_CASE("the coordinator keeps a mark until the board takes its correction", "[alarms]") {
  AlarmDesk desk;
  desk.receive("east", news_of({run_at(0, 30)}), kNow);
  const auto state = [&desk] { return week_of(desk).alarms.at(0).state; };
  const auto mark = [&desk](const char* label) {
    add_mark(desk, {"east", "2026-03-01 00:00", "2026-03-01 00:30", label});
    return desk.book("east").marks.back().number;
  };
  desk.report("east", {.marks = {mark("clog")}});
  const std::uint64_t refused = mark("leak");
  CHECK(state() == "answered: leak (waiting)");
  desk.report("east", {.marks = {refused, {{refused, MarkOutcome::Overlap}}}});
  CHECK(state() == "answered: clog");
  CHECK(desk.book("east").marks.size() == 2);
  desk.report("east", {.marks = {mark("jam")}});
  CHECK(state() == "answered: jam");
  CHECK(desk.book("east").marks.size() == 1);
}

TEST_CASE("the answered alarms are those that a look at all marks finds", "[alarms]") {
  for (unsigned seed = 0; seed < 12; ++seed) {
    std::mt19937 dice(seed);
    const auto some_run = [&](bool has_offset) {
      BoardAlarm run = run_at(static_cast<std::int64_t>(dice() % 20'000),
                              static_cast<std::uint32_t>(3 + dice() % 200));
      if (has_offset) run.from.offset_min = run.to.offset_min = dice() % 2 == 0 ? 600 : -300;
      return run;
    };
    AlarmDesk desk;
    AlarmBook book;
    std::vector<BoardAlarm> alarms;
    for (int i = 0; i < 60; ++i) {
      const BoardAlarm period = some_run(dice() % 2 < seed % 3);
      book.marks.push_back({.number = 1, .from = period.from, .to = period.to});
      alarms.push_back(some_run(seed % 2 == 0));
    }
    desk.put("east", book);
    desk.receive("east", news_of(alarms), kNow);
    const auto unanswered = std::ranges::count_if(alarms, [&](const BoardAlarm& alarm) {
      return unanswered_from(alarm, book.marks).has_value();
    });
    CHECK((unanswered > 10 && unanswered < 55));
    CHECK(std::cmp_equal(week_of(desk).unanswered, unanswered));
  }
}

TEST_CASE("on a board with two logs, a mark answers only the alarms of its own", "[alarms]") {
  AlarmDesk desk;
  ModelReport report;
  for (const auto& [job, log] :
       {std::pair<const char*, std::uint8_t>("a", 1), {"b", 1}, {"c", 2}}) {
    report.models.push_back({.job = job, .watch = AlarmWatch::Running, .log = log});
    desk.receive("east", news_of({run_at(0, 30)}, 1, job), kNow);
  }
  desk.report("east", report);
  add_mark(desk, {"east", "2026-03-01 00:00", "2026-03-01 00:30", "clog", "", "a"});
  for (const AlarmAnswer& alarm : week_of(desk).alarms)
    CHECK((alarm.job == "c" ? alarm.confirm.ends_with("clog --job=c") : alarm.answered));
  const auto again = decode_book(encode_book("east", desk.book("east")));
  CHECK((again && again->second == desk.book("east")));
}

TEST_CASE("marks wait until the board has them, and old ones make room", "[alarms]") {
  AlarmDesk desk;
  const auto order_of = [](int i) {
    return MarkOrder{"east", std::to_string(kNow + i), "", "clog"};
  };
  const auto sent = [&desk] {
    ModelOffers offers{"east"};
    desk.complete(offers);
    return over_wire(offers).marks;
  };
  for (int i = 0; i < 200; ++i) add_mark(desk, order_of(i));
  CHECK(desk.with_mark("east", typed(order_of(200)), kNow)
            .error()
            .message.contains("200 marks wait"));
  CHECK_FALSE(desk.report("east", {.marks = {sent().back().number}}));
  CHECK(sent().empty());
  add_mark(desk, order_of(200));
  CHECK(sent().size() == 1);
  CHECK(desk.report("east", {}));  // a new card
  CHECK(sent().size() == 200);

  desk.put("east", {});  // a restored backup
  desk.report("east", {.marks = {2000 * kNow}});
  MarkOrder withdrawal = order_of(7);
  withdrawal.withdraws = true;
  add_mark(desk, withdrawal);
  CHECK(sent().at(0).number > 2000 * kNow);
}

TEST_CASE("books are saved seldom, and a damaged one spoils no other", "[alarms]") {
  const test::TemporaryFolder folder;
  AlarmFolder files(folder.path());
  AlarmDesk desk;
  const auto saved_total = [&] { return week_of(*files.load(AlarmFolder::Damaged::Skip)).total; };
  for (std::uint64_t i = 1; i <= 20; ++i) {
    desk.receive("east", news_of({run_at(0, 3)}, i), kNow);
    files.save_changes(desk, Instant(), false);
  }
  CHECK(saved_total() == 8);
  files.save_changes(desk, Instant(std::chrono::minutes(10)), false);
  CHECK(saved_total() == 20);

  std::filesystem::resize_file(
      std::filesystem::directory_iterator(folder / "signet.alarms")->path(), 100);
  REQUIRE(files.save("..", desk.book("east")));
  const auto loaded = files.load(AlarmFolder::Damaged::Rename);
  REQUIRE(loaded);
  CHECK((loaded->books().size() == 1 && loaded->book("..") == desk.book("east")));
}

TEST_CASE("the answers about a large fleet come in parts, and the page's stays small", "[alarms]") {
  AlarmDesk desk;
  std::vector<AlarmSource> boards;
  for (std::size_t i = 100; i < 200; ++i) {
    desk.receive(std::to_string(i), news_of(std::vector(i, run_at(0, 3))), kNow);
    boards.push_back(source_of(desk, std::to_string(i)));
  }
  boards.push_back({"silent"});
  std::size_t listed = 0, parts = 0;
  AlarmsQuestion question;
  for (bool more = true; more; ++parts) {
    const auto part = answer_alarms(boards, question, kNow);
    for (const BoardAlarmsAnswer& board : part->boards) listed += board.alarms.size();
    more = part->more;
    question.after = part->boards.back().name;
  }
  CHECK((listed == 14'950 && parts > 10));

  const std::string text = AlarmView().json(boards, {}, kNow);
  const Json view = parse_json(text);
  CHECK(text.size() < 20'000);
  CHECK(view["unanswered"] == 14'950);
  CHECK(view["boards"][0]["name"] == "199");
  CHECK(view["silences"][0]["boards"][0] == "silent");
}

}  // namespace signet::alarm_tests

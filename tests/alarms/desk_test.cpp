#include <filesystem>
#include <fstream>
#include <random>

#include "coordinator/page/alarm_view.hpp"
#include "coordinator/runs/alarm_folder.hpp"
#include "core/wire/alarm_rules.hpp"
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

/// They do not overlap.
std::vector<BoardAlarm> many_runs(std::size_t count, std::int64_t first = 0) {
  std::vector<BoardAlarm> runs;
  while (runs.size() < count) runs.push_back(run_at(first + 10 * std::ssize(runs), 3));
  return runs;
}

void add_mark(AlarmDesk& desk, const MarkOrder& order) {
  const auto book = desk.with_marks("east", {typed(order)}, kNow);
  REQUIRE(book);
  desk.put("east", *book);
}

AlarmSource source_of(const AlarmDesk& desk, const std::string& name = "east") {
  return {name, kNow, true, {}, desk.books().at(name)};
}

BoardAlarmsAnswer week_of(const AlarmDesk& desk, std::int64_t now = kNow) {
  return answer_alarms(source_of(desk), kAlarmDays, kBoardAlarmsMax, now);
}

TEST_CASE("a board's book has 64 jobs at most", "[alarms]") {
  AlarmDesk desk;
  for (std::uint64_t i = 0; i < 100; ++i)
    desk.receive("east", news_of(many_runs(20), 20 * i, "job" + std::to_string(i)), kNow);
  CHECK(desk.book("east").until.size() == kOfferedJobsMax);
}

TEST_CASE("neither time nor the limit of a book ends an unanswered alarm", "[alarms]") {
  AlarmDesk desk;
  desk.receive("east", news_of(many_runs(1000)), kNow);
  add_mark(desk, {"east", "2026-03-01 00:00", "2026-03-01 01:40", "normal"});
  const std::int64_t later = kNow + 400 * kDayS;
  CHECK(week_of(desk).total == 1000);
  CHECK((week_of(desk, later).total == 990 && week_of(desk, later).older == 990));

  desk.receive("east", news_of(many_runs(1000, 10'000), 2000, "j", later), later);
  const BoardAlarmsAnswer all = week_of(desk, later);
  CHECK((all.total == kBoardAlarmsMax && all.unanswered == kBoardAlarmsMax));
  CHECK(desk.book("east").packed.size() < 100'000);
  std::uint64_t rows = 0;
  for (const AlarmAnswer& alarm : all.alarms) rows += alarm.rows;
  CHECK(rows == std::uint64_t{3} * 1990);
  CHECK((all.alarms.back().summary && all.alarms.back().confirm.empty()));
  CHECK(all.alarms.back().leave_out ==
        "signet label east '2026-03-01 01:40:00' '2026-03-01 23:53:00' ''");

  REQUIRE(all.leave_out == std::vector<std::string>{
                               "signet label east '2026-03-01 01:39:59' '2026-03-14 21:13:00' ''"});
  add_mark(desk, {"east", "2026-03-01 01:39:59", "2026-03-14 21:13:00", ""});
  CHECK(week_of(desk, later).unanswered == 0);
  CHECK(desk.book("east").unanswered.empty());
}

TEST_CASE("an alarm from before the board's clock was set is dated by its arrival", "[alarms]") {
  AlarmDesk desk;
  BoardAlarms news = news_of({run_at(0, 3)}, 1, "j", 3600);
  news.sent_s = kNow;
  desk.receive("east", news, kNow);
  CHECK(week_of(desk).alarms.at(0).seen == kNow);
}

TEST_CASE("an alarm can be answered although no mark reaches its rows", "[alarms]") {
  AlarmDesk desk;
  BoardAlarm photo = run_at(100, 3, "");
  photo.is_unmarkable = true;
  desk.receive("east", news_of({run_at(0, 3), photo}), kNow);
  CHECK(week_of(desk).alarms.at(0).leave_out ==
        "signet label east '2026-03-01 01:40:00' '2026-03-01 01:43:00' ''");
  add_mark(desk, {"east", "2026-03-01 00:00", "2026-03-01 00:03", "clog"});
  add_mark(desk, {"east", "2026-03-01 01:40", "2026-03-01 01:43", ""});
  const auto marks = desk.book("east").marks.marks;
  desk.report("east", {.marks = {marks[1].number,
                                 {{marks[1].number, MarkOutcome::UnknownLog},
                                  {marks[0].number, MarkOutcome::BeforeLog}}}});
  CHECK(week_of(desk).alarms.at(0).state == "answered: left out");
  CHECK(week_of(desk).alarms.at(1).state == "answered: clog (its rows are gone)");
}

TEST_CASE("the anomaly and the fault of one event are confirmed alike", "[alarms]") {
  AlarmDesk desk;
  desk.receive("east", news_of({run_at(0, 50, ""), run_at(500, 5, "")}, 1, "odd"), kNow);
  desk.receive("east", news_of({run_at(0, 30)}, 10), kNow);
  const std::vector<AlarmAnswer> alarms = week_of(desk).alarms;
  CHECK(alarms.at(0).confirms_as == kFaultPlaceholder);
  CHECK(alarms.at(1).confirm == alarms.at(2).confirm);
  CHECK(alarms.at(2).confirm.ends_with("00:30:00' clog"));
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

  add_mark(desk, {"east", "2026-03-01 00:05", "2026-03-01 00:29", "leak"});
  add_mark(desk, {"east", "2026-03-01 01:00", "2026-03-01 02:00", "normal", "=a=b"});
  auto alarms = week_of(desk).alarms;
  CHECK(alarms.at(1).state == "answered: leak (waiting)");
  CHECK(alarms.at(1).confirm.empty());
  CHECK(alarms.at(0).dismiss.contains("'2026-03-01 02:00:00' '2026-03-01 06:00:00' normal"));

  const auto marks = desk.book("east").marks.marks;
  desk.report("east", {.marks = {marks[1].number, {{marks[0].number, MarkOutcome::Overlap}}}});
  CHECK(week_of(desk).alarms.at(1).state == "unanswered: mark refused");
  CHECK(week_of(desk).alarms.at(1).refusal.starts_with("it overlaps"));
  const AlarmsAnswer answer{{week_of(desk)}};
  CHECK((read_alarms(alarms_answer(answer))->boards == answer.boards));
}

TEST_CASE("the coordinator keeps a mark until the board takes its correction", "[alarms]") {
  AlarmDesk desk;
  desk.receive("east", news_of({run_at(0, 30)}), kNow);
  const auto state = [&desk] { return week_of(desk).alarms.at(0).state; };
  const auto mark = [&desk](const char* label) {
    add_mark(desk, {"east", "2026-03-01 00:00", "2026-03-01 00:30", label});
    return desk.book("east").marks.marks.back().number;
  };
  desk.report("east", {.marks = {mark("clog")}});
  const std::uint64_t refused = mark("leak");
  CHECK(state() == "answered: leak (waiting)");
  desk.report("east", {.marks = {refused, {{refused, MarkOutcome::Overlap}}}});
  CHECK(state() == "answered: clog");
  CHECK(desk.book("east").marks.marks.size() == 2);
  desk.report("east", {.marks = {mark("jam")}});
  CHECK(state() == "answered: jam");
  CHECK(desk.book("east").marks.marks.size() == 1);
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
      book.marks.marks.push_back({.number = 1, .from = period.from, .to = period.to});
      alarms.push_back(some_run(seed % 2 == 0));
      alarms.back().group = std::to_string(i);
    }
    desk.put("east", book);
    desk.receive("east", news_of(alarms), kNow);
    const auto unanswered = std::ranges::count_if(alarms, [&](const BoardAlarm& alarm) {
      return unanswered_from(alarm, book.marks.marks).has_value();
    });
    CHECK((unanswered > 10 && unanswered < 59));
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
  REQUIRE(again);
  AlarmDesk restarted;
  restarted.put("east", again->second);
  CHECK((restarted.book("east") == desk.book("east")));
}

TEST_CASE("books are saved seldom, and a damaged one spoils no other", "[alarms]") {
  const test::TemporaryFolder folder;
  AlarmFolder files(folder.path());
  AlarmDesk desk;
  const auto saved_total = [&] { return week_of(*files.load(AlarmFolder::Damaged::Skip)).total; };
  for (std::uint64_t i = 1; i <= 20; ++i) {
    desk.receive("east", news_of({run_at(10 * static_cast<std::int64_t>(i), 3)}, i), kNow);
    REQUIRE(files.save_changes(desk, Instant(), false));
  }
  CHECK(saved_total() == 8);
  REQUIRE(files.save_changes(desk, Instant(std::chrono::minutes(10)), false));
  CHECK(saved_total() == 20);

  std::filesystem::resize_file(
      std::filesystem::directory_iterator(folder / "signet.alarms")->path(), 100);
  REQUIRE(files.save("..", desk.book("east")));
  const std::string leftover =
      std::filesystem::directory_iterator(folder / "signet.alarms")->path().string() + ".new-1-2";
  std::ofstream(leftover) << "half";
  for (int start = 0; start < 2; ++start) {
    auto loaded = files.load(AlarmFolder::Damaged::Rename);
    REQUIRE(loaded);
    CHECK((loaded->book("..") == desk.book("east")));
    CHECK(loaded->book("east").damaged_file.ends_with(".alarms.damaged"));
    if (start == 0) continue;
    std::filesystem::remove(loaded->book("east").damaged_file);
    files.look_at_damaged_files(*loaded, Instant());
    CHECK(loaded->book("east").damaged_file.empty());
  }
  CHECK_FALSE(std::filesystem::exists(leftover));
}

TEST_CASE("a file of gigabytes is a damaged book", "[alarms]") {
  const test::TemporaryFolder folder;
  const AlarmFolder files(folder.path());
  REQUIRE(files.save("east", {.until = {{"j", 1}}}));
  std::filesystem::resize_file(
      std::filesystem::directory_iterator(folder / "signet.alarms")->path(),
      std::uintmax_t{3} << 30);
  const auto loaded = files.load(AlarmFolder::Damaged::Skip);
  REQUIRE(loaded);
  CHECK(loaded->book("east").marks.is_unsure);
}

TEST_CASE("the answers about a large fleet come in parts, and the page's stays small", "[alarms]") {
  AlarmDesk desk;
  std::vector<AlarmSource> boards;
  for (std::size_t i = 100; i < 200; ++i) {
    desk.receive(std::to_string(i), news_of(many_runs(i)), kNow);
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

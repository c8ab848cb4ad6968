#include "agent/follow/alarm_journal.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

TEST_CASE("an alarm needs three rows, and merges with near ones of its kind", "[alarms]") {
  AlarmJournal journal({"j"}, 0);
  const auto& alarms = journal.alarms().alarms;
  journal.add(run_at(0, 2), 1000);
  CHECK(alarms.empty());
  journal.add(run_at(10, 3), 1000);
  journal.add(run_at(22, 4), 1000);
  journal.add(run_at(26, 3, "leak"), 1000);
  BoardAlarm other_group = run_at(26, 3);
  other_group.group = "b";
  journal.add(other_group, 1000);
  journal.add(run_at(36, 3), 1000);
  REQUIRE(alarms.size() == 4);
  CHECK((alarms[0].from == minute(10) && alarms[0].to == minute(26)));
  CHECK(alarms[0].rows == 7);
  CHECK((alarms[3].from == minute(36)));
}

TEST_CASE("an open alarm counts each row once, and ends with its service", "[alarms]") {
  AlarmJournal journal({"j"}, 0);
  for (const std::uint32_t rows : {3U, 3U, 8U}) {
    journal.forget_change();
    BoardAlarm run = run_at(0, rows);
    run.is_open = true;
    journal.add(run, 5000);
  }
  CHECK(journal.change() == AlarmJournal::Change::Growth);
  const BoardAlarm before = journal.alarms().alarms.at(0);
  CHECK((before.is_open && before.rows == 8));

  AlarmJournal restarted(journal.alarms(), 0);  // The clock has been reset.
  CHECK_FALSE(restarted.alarms().alarms.at(0).is_open);
  restarted.add(run_at(10, 5), 0);
  REQUIRE(restarted.alarms().alarms.size() == 1);
  const BoardAlarm& after = restarted.alarms().alarms[0];
  CHECK((after.id == before.id && after.number > before.number && after.rows == 13));
}

TEST_CASE("the fiftieth alarm of a day stands for the rest, and a week is kept", "[alarms]") {
  AlarmJournal journal({"j"}, 0);
  for (std::int64_t i = 0; i < std::int64_t{10} * 96; ++i)
    journal.add(run_at(15 * i, 3, i % 2 == 0 ? "clog" : "leak"), 1000);
  const auto& alarms = journal.alarms().alarms;
  REQUIRE(alarms.size() == 400);
  CHECK((alarms.front().from == minute(2 * kDayMin)));
  CHECK(std::ranges::count(alarms, true, &BoardAlarm::is_summary) == 8);
  CHECK(alarms.back().rows == 3 * (96 - 49));
  CHECK(alarms.back().fault.empty());
  CHECK((alarms.back().to == minute(10 * kDayMin - 12)));
}

TEST_CASE("odd names and clocks of a log never spoil a message", "[alarms]") {
  AlarmJournal journal({"j"}, 0);
  BoardAlarm run = run_at(0, 3, std::string(1000, 'x'));
  run.columns = {"a\x1b[2J", "\xff"};
  run.to.offset_min = 120;
  journal.add(run, -5);
  run = run_at(100, 3);
  run.to.clock_ms = INT64_MAX / 2;
  journal.add(run, 0);
  const auto alarms = over_wire(BoardAlarms{0, {journal.alarms()}}).jobs.at(0).alarms;
  REQUIRE(alarms.size() == 1);
  CHECK(alarms[0].is_unmarkable);
  CHECK(alarms[0].columns == std::vector<std::string>{"a?[2J", "?"});
}

}  // namespace signet::alarm_tests

#include "agent/follow/alarm_journal.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

TEST_CASE("an alarm is one entry while it grows, across a restart and a new model", "[alarms]") {
  AlarmJournal journal({"j"});
  for (const std::uint32_t rows : {3U, 3U, 8U}) {
    journal.forget_change();
    BoardAlarm run = run_at(10, rows);
    run.is_open = true;
    journal.add(run, 5000);
  }
  CHECK(journal.change() == AlarmJournal::Change::Growth);
  const BoardAlarm before = journal.alarms().alarms.at(0);
  CHECK((before.is_open && before.rows == 8));

  AlarmJournal restarted(journal.alarms());
  restarted.add(run_at(9, 13), 0);  // The clock has been reset, and this model starts earlier.
  REQUIRE(restarted.alarms().alarms.size() == 1);
  const BoardAlarm after = restarted.alarms().alarms[0];
  CHECK((after.id == before.id && after.number > before.number && !after.is_open));
  CHECK((after.from == minute(10) && after.to == minute(22)));

  journal.end_others({}, 6000);
  CHECK_FALSE(journal.alarms().alarms.at(0).is_open);
}

TEST_CASE("a finding in old rows neither revives nor doubles a known alarm", "[alarms]") {
  AlarmJournal journal({"j"});
  journal.add(run_at(10, 5), 1000);
  const AlarmsOfJob before = journal.alarms();
  journal.add_past(run_at(5, 50), 2000);
  journal.add_past(run_at(12, 5, "leak"), 2000);
  CHECK((journal.alarms() == before));
  BoardAlarm other_group = run_at(10, 5);
  other_group.group = "b";
  journal.add_past(other_group, 2000);
  journal.add_past(run_at(15, 5), 2000);
  CHECK(journal.alarms().alarms.size() == 3);
}

TEST_CASE("a full journal merges old alarms by days, and loses no row", "[alarms]") {
  AlarmJournal journal({"j"});
  for (std::int64_t i = 0; i < std::int64_t{40} * 48; ++i)
    journal.add(run_at(30 * i, 3, i % 2 == 0 ? "clog" : "leak"), 1000);
  const auto& alarms = journal.alarms().alarms;
  REQUIRE(alarms.size() == AlarmJournal::kKeptMax);
  std::uint64_t rows = 0;
  for (const BoardAlarm& alarm : alarms) rows += alarm.rows;
  CHECK(rows == std::uint64_t{40} * 48 * 3);
  CHECK((alarms[0].is_summary && alarms[0].fault.empty()));
  CHECK((alarms[0].from == minute(0) && alarms[0].to == minute(kDayMin - 27)));
  CHECK(alarms[0].number < alarms[1].id);  // A coordinator that has this day does not get it again.
  CHECK_FALSE(alarms.back().is_summary);
}

TEST_CASE("odd names and clocks of a log never spoil a message", "[alarms]") {
  AlarmJournal journal({"j"});
  BoardAlarm run = run_at(0, 3, std::string(1000, 'x'));
  run.causes = {{"a\x1b[2J"}, {"\xff"}};
  run.to.offset_min = 120;
  journal.add(run, -5);
  run = run_at(100, 3);
  run.to.clock_ms = INT64_MAX / 2;
  journal.add(run, 0);
  const auto alarms = over_wire(BoardAlarms{0, {journal.alarms()}}).jobs.at(0).alarms;
  REQUIRE(alarms.size() == 1);
  CHECK(alarms[0].is_unmarkable);
  CHECK(causes_text(alarms[0].causes) == "a?[2J, ?");
}

}  // namespace signet::alarm_tests

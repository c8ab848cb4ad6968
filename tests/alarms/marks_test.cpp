#include <filesystem>
#include <fstream>

#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/sources.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "tests/alarms/marked_board.hpp"

namespace signet::alarm_tests {

Job job_with_groups() {
  Job job;
  job.name = "j";
  job.data.format = "csv";
  job.data.normal_class = "ok";
  job.data.series.group_column = "pump";
  return job;
}

TEST_CASE("a new board checks the marks of groups once a run names their column", "[alarms]") {
  MarkedBoard board;
  CHECK(board.take({"", "2026-03-01 01:00", "2026-03-01 02:00", "a,\"b", "a"}) ==
        MarkOutcome::Postponed);
  board.take({"", "2026-03-01 01:00", "2026-03-01 02:00", "normal", "b"});
  board.take({"", "2026-03-01 01:00", "2026-03-01 02:00", "clog", "c"});
  CHECK(board.table().empty());
  board.settle({}, job_with_groups());
  CHECK(board.table() ==
        "from,to,label,pump\n2026-03-01 01:00:00,2026-03-01 02:00:00,\"a,\"\"b\",a\n"
        "2026-03-01 01:00:00,2026-03-01 02:00:00,ok,b\n");
  CHECK(board.marks.back().outcome == MarkOutcome::NoRows);
}

TEST_CASE("a mark waits for a missing log, and needs the log's clock", "[alarms]") {
  MarkedBoard board;
  std::filesystem::remove(board.config.data_path);
  CHECK(board.take({"", "2026-03-01 02:00+01:00", "", "clog"}) == MarkOutcome::Postponed);
  CHECK(board.take({"", "2026-03-01 00:10", "2026-03-01 00:20", "clog"}) == MarkOutcome::Postponed);
  board.write_log("log.csv", "Z");
  board.settle({});
  CHECK(board.marks.at(0).outcome == MarkOutcome::Taken);
  CHECK(board.marks.at(1).outcome == MarkOutcome::OtherClock);
}

TEST_CASE("a mark is taken once its old rows are restored, but not for later ones", "[alarms]") {
  MarkedBoard board;
  std::ofstream(board.config.data_path)
      << "time,pump,flow\n2026-03-01 02:00,a,1\n2026-03-01 02:01,a,2\n";
  CHECK(board.take({"", "2026-03-01 01:00", "2026-03-01 02:00", "clog"}) == MarkOutcome::BeforeLog);
  CHECK(board.take({"", "2026-03-01 03:00", "2026-03-01 04:00", "clog"}) == MarkOutcome::NoRows);
  board.write_log("log.csv");
  board.settle({}, job_with_groups());
  CHECK(board.marks.at(0).outcome == MarkOutcome::Taken);
  CHECK(board.marks.at(1).outcome == MarkOutcome::NoRows);
}

TEST_CASE("a correction replaces its mark only if the board takes it", "[alarms]") {
  const std::string one = "2026-03-01 01:00", two = "2026-03-01 02:00", three = "2026-03-01 03:00";
  const MarkOrder first{"", one, three, "Clog"}, other{"", three, "2026-03-01 04:00", "leak"};
  const MarkOrder too_long{"", one, "", "clog"}, shorter{"", one, two, "clog"};
  const MarkOrder freed{"", two, three, "leak"};
  const std::string leak = "2026-03-01 03:00:00,2026-03-01 04:00:00,leak\n";
  // The marks arrive one by one, or all at once.
  const bool together = GENERATE(false, true);
  const auto table_after = [together](const std::vector<MarkOrder>& orders) {
    MarkedBoard board;
    std::vector<Mark> received;
    for (const MarkOrder& order : orders) {
      received.push_back(typed(order));
      received.back().number = ++board.number;
      if (!together) board.settle(std::exchange(received, {}));
    }
    board.settle(received);
    return board.table();
  };
  CHECK(table_after({first, other, too_long, freed}) ==
        "from,to,label\n2026-03-01 01:00:00,2026-03-01 03:00:00,Clog\n" + leak);
  CHECK(table_after({first, other, too_long, shorter, freed}) ==
        "from,to,label\n" + leak + "2026-03-01 01:00:00,2026-03-01 02:00:00,clog\n" +
            "2026-03-01 02:00:00,2026-03-01 03:00:00,leak\n");
  MarkOrder withdrawal = first;
  withdrawal.withdraws = true;
  CHECK(table_after({first, other, too_long, withdrawal, too_long}) == "from,to,label\n" + leak);
}

TEST_CASE("a mark stays in force while its correction waits for the log", "[alarms]") {
  MarkedBoard board;
  board.take({"", "2026-03-01 01:00", "", "clog"});
  std::filesystem::remove(board.config.data_path);
  CHECK(board.take({"", "2026-03-01 01:00", "2026-03-01 02:00", "clog"}) == MarkOutcome::Postponed);
  CHECK(board.table() == "from,to,label\n2026-03-01 01:00:00,,clog\n");
  board.write_log("log.csv");
  board.settle({});
  CHECK(board.table() == "from,to,label\n2026-03-01 01:00:00,2026-03-01 02:00:00,clog\n");
  CHECK(board.marks.size() == 1);
}

TEST_CASE("a mark goes to the log of its job, which private jobs read without it", "[alarms]") {
  MarkedBoard board;
  const std::string other = board.write_log("other.csv");
  board.config.job_paths = {{"k", other}, {"l", other}};
  MarkOrder order{"", "2026-03-01 01:00", "2026-03-01 02:00", "clog"};
  CHECK(board.take(order) == MarkOutcome::UnknownLog);
  for (const char* job : {"k", "l"}) {
    order.job = order.label = job;
    CHECK(board.take(order) == MarkOutcome::Taken);
  }
  CHECK(board.marks.at(0).outcome == MarkOutcome::Replaced);
  CHECK(board.table().empty());
  CHECK(board.table("model.k.periods")
            .ends_with("label\n2026-03-01 01:00:00,2026-03-01 02:00:00,l\n"));

  board.config.further_periods = mark_tables(board.config, board.folder.path());
  const auto tables = [&](const DataSpec& spec, const std::string& path) {
    return find_with_periods(spec, path, Part::Train, board.config.own_files(plain_files()), true)
        ->files.at(0)
        .period_tables.size();
  };
  const DataSpec spec = job_with_groups().data;
  CHECK(tables(spec, other) == 1);
  CHECK(tables(spec, board.config.data_path) == 0);
  CHECK(tables(with_independent_rows(spec), other) == 0);
}

TEST_CASE("a mark without a class leaves out only the rows that no other period has", "[alarms]") {
  MarkedBoard board;
  std::ofstream(board.folder / "log.labels")
      << "from,to,label\n2026-03-01 03:00,2026-03-01 03:10,leak\n";
  CHECK(board.take({"", "2026-03-01 01:00", "2026-03-01 01:10", "clog"}) == MarkOutcome::Taken);
  CHECK(board.take({"", "2026-03-01 00:30", "2026-03-01 04:00", ""}) == MarkOutcome::Taken);
  CHECK(board.take({"", "2026-03-01 02:00", "2026-03-01 02:10", "normal"}) == MarkOutcome::Taken);
  CHECK(board.take({"", "2026-03-01 02:05", "2026-03-01 02:15", "clog"}) == MarkOutcome::Overlap);

  board.config.further_periods = mark_tables(board.config, board.folder.path());
  Source log{board.config.data_path};
  log.period_tables = {board.folder / "log.labels", board.folder / "model.periods"};
  LogPeriods periods(DataSpec(), {&log, 1}, board.config.own_files(plain_files()),
                     LogPeriods::Use::Labels);
  REQUIRE(periods.problem());
  PeriodFinder finder = periods.finder_of(log);
  std::string labels;
  for (const int at : {10, 40, 65, 125, 185, 200}) {
    const auto period = periods.match(finder, written_time(minute(at)), "");
    REQUIRE(period);
    labels += (*period == nullptr ? "-" : (*period)->label) + ";";
  }
  CHECK(labels == "-;;clog;normal;leak;;");
}

TEST_CASE("a batch of corrections is decided in its order", "[alarms]") {
  MarkedBoard board;
  std::vector<Mark> batch;
  for (const MarkOrder& order :
       std::vector<MarkOrder>{{"", "2026-03-01 01:00", "2026-03-01 02:00", "clog"},
                              {"", "2026-03-01 01:30", "2026-03-01 02:00", "leak"},
                              {"", "2026-03-01 01:00", "2026-03-01 01:30", "clog"},
                              {"", "2026-03-01 01:30", "2026-03-01 02:00", "leak"},
                              {"", "2026-03-01 01:00", "2026-03-01 01:40", "jam"}}) {
    batch.push_back(typed(order));
    batch.back().number = batch.size();
  }
  board.settle(batch);
  CHECK(board.table() ==
        "from,to,label\n2026-03-01 01:00:00,2026-03-01 01:30:00,clog\n"
        "2026-03-01 01:30:00,2026-03-01 02:00:00,leak\n");
  CHECK(board.marks.back().outcome == MarkOutcome::Overlap);
}

TEST_CASE("a board with 5,000 marks refuses a further one, and drops none", "[alarms]") {
  MarkedBoard board;
  for (std::int64_t i = 0; std::cmp_less(i, kBoardMarksMax); ++i)
    board.marks.push_back({.number = ++board.number,
                           .from = minute(-2 * i - 2),
                           .to = minute(-2 * i - 1),
                           .label = "clog",
                           .outcome = MarkOutcome::Taken});
  Mark further = typed({"", "2026-03-01 01:00", "2026-03-01 02:00", "clog"});
  further.number = ++board.number;
  board.settle({&further, 1});
  CHECK(board.marks.back().outcome == MarkOutcome::Full);
  CHECK(board.marks.size() == kBoardMarksMax + 1);
}

}  // namespace signet::alarm_tests

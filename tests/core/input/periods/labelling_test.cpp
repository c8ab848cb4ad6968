// Logs with a row each minute from 2026-03-04 23:00 on, whose column x counts the minutes.
#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "core/base/cause.hpp"
#include "core/input/periods/period.hpp"
#include "core/input/periods/unused_marks.hpp"
#include "core/input/sizes.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::labelling_test {

using test::TextDisk;
using Names = std::vector<std::string>;

constexpr const char* kClog = "from,to,label\n2026-03-04 23:50,2026-03-05 00:10,clog\n";

std::string time_of(int minute, const std::string& zone = "") {
  return iso_text(time_after(*parse_time("2026-03-04 23:00"), std::int64_t{60'000} * minute)) +
         zone;
}

std::string lines(int first, int end, const std::function<std::string(int)>& line_of) {
  std::string text;
  for (int minute = first; minute < end; ++minute) text += line_of(minute) + "\n";
  return text;
}

std::string log_text(int first = 0, int end = 120, const std::string& zone = "") {
  return "time,x\n" +
         lines(first, end, [&](int i) { return time_of(i, zone) + "," + std::to_string(i); });
}

DataSpec anomalies() {
  DataSpec spec;
  spec.format = "csv";
  return spec;
}

DataSpec faults() {
  DataSpec spec = anomalies();
  spec.classes = 1000;
  spec.gathers_classes = true;
  spec.normal_class = "normal";
  return spec;
}

Result<Dataset> load(const TextDisk& disk, const DataSpec& spec = faults(),
                     const std::string& path = "log.csv", Part part = Part::Train) {
  return load_dataset(spec, path, part, test::text_files(disk));
}

/// The labels as runs, such as "50 normal, 20 clog", or the error.
std::string runs_of(const Result<Dataset>& data) {
  if (!data) return data.error().message;
  std::string text;
  const auto labels = data->labels();
  for (std::size_t first = 0, end = 0; first < labels.size(); first = end) {
    while (end < labels.size() && labels[end] == labels[first]) ++end;
    text += (text.empty() ? "" : ", ") + std::to_string(end - first) + " " +
            data->notes().classes.at(static_cast<std::size_t>(labels[first]));
  }
  return text;
}

bool remarks(const Result<Dataset>& data, const std::string& part) {
  return std::ranges::any_of(data->notes().remarks, [&](const std::string& remark) {
    return remark.find(part) != std::string::npos;
  });
}

constexpr const char* kClogRuns = "50 normal, 20 clog, 50 normal";

TEST_CASE("periods give the same samples as a column of labels", "[periods]") {
  const auto state_of = [](int i) -> std::string {
    if (i >= 110) return "leak";
    if (i >= 70 && i < 80) return "";
    return i >= 50 && i < 70 ? "clog" : "normal";
  };
  const TextDisk marked{{"log.csv", log_text()},
                        {"log.labels", std::string(kClog) + "2026-03-05 00:10,2026-03-05 00:20,\n" +
                                           "2026-03-05 00:50,,leak\n"}};
  const TextDisk labelled{{"log.csv", "time,x,state\n" + lines(0, 120, [&](int i) {
                                        return time_of(i) + "," + std::to_string(i) + "," +
                                               state_of(i);
                                      })}};
  for (const std::size_t rows : {0U, 4U}) {
    DataSpec by_periods = faults();
    by_periods.series.rows = rows;
    DataSpec by_column = by_periods;
    by_column.label_column = "state";
    const auto one = load(marked, by_periods), other = load(labelled, by_column);
    CHECK(runs_of(one) == runs_of(other));
    CHECK(runs_of(one).ends_with("normal, 20 clog, 30 normal, 10 leak"));
    CHECK(test::raw_features(*one) == test::raw_features(*other));
    CHECK(one->notes().series.find("20 rows of 'clog' (log.labels:2)") != std::string::npos);
  }
}

TEST_CASE("each kind of path has its table of periods", "[periods]") {
  const std::string old = log_text(0, 60), recent = log_text(60, 120);
  for (const auto& [path, disk] : std::vector<std::pair<std::string, TextDisk>>{
           {"log.csv", {{"log.csv.1", old}, {"log.csv", recent}, {"log.labels", kClog}}},
           {"log", {{"log", log_text()}, {"log.labels", kClog}}},
           {"a.2026.csv", {{"a.2026.csv", log_text()}, {"a.2026.labels", kClog}}},
           {"d", {{"d/1.csv", old}, {"d/2.csv", recent}, {"d/periods.labels", kClog}}},
           {"d", {{"d/log.1.csv", old}, {"d/log.csv", recent}, {"d/log.labels", kClog}}},
           {"d/",
            {{"d/2026-03/4.csv", old}, {"d/2026-03/5.csv", recent}, {"d/periods.labels", kClog}}},
           {"d/*/x.csv", {{"d/a/x.csv", old}, {"d/b/x.csv", recent}, {"d/periods.labels", kClog}}},
           {"*", {{"1.csv", old}, {"2.csv", recent}, {"periods.labels", kClog}}},
           {"log*",
            {{"log.csv", log_text()},
             {"log.labels", kClog},
             {"log.labels~", "x"},
             {"log.labels.new-7-0", "x"}}}}) {
    INFO(path << " with " << disk.begin()->first);
    const auto data = load(disk, faults(), path);
    REQUIRE(runs_of(data) == kClogRuns);
    CHECK(data->notes().remarks.empty());
    CHECK(test::Streamed(anomalies(), path, test::text_files(disk)).problems.empty());
  }
  const TextDisk two{{"d/a.csv", log_text()}, {"d/b.csv", log_text(0, 90)}, {"d/a.labels", kClog}};
  CHECK(runs_of(load(two, faults(), "d/b.csv")) == "90 normal");
  CHECK(std::ranges::count(load(two, faults(), "d")->labels(), 0) == 20);
}

TEST_CASE("no pattern takes a table of periods for data", "[periods]") {
  const DataFiles files = test::text_files({{"log.csv", log_text()}, {"log.labels", kClog}});
  CHECK(find_sources("csv", {"log.csv", "log.labels"}, Part::Any, files.list)->files.size() == 1);
  CHECK_FALSE(find_sources("csv", {"log.l*"}, Part::Any, files.list));
  CHECK(find_sources("csv", {"log.labels"}, Part::Any, files.list)->files[0].path == "log.labels");
}

TEST_CASE("a table of periods with nearly the right name gets a remark", "[periods]") {
  for (const std::string name :
       {"log.labels.csv", "log.csv.labels", "log.LABELS", "periods.labels"}) {
    const auto data = load({{"log.csv", log_text()}, {name, kClog}});
    CHECK(runs_of(data) == "120 normal");
    CHECK(remarks(data, name + " is ignored, because the periods of log.csv belong in log.labels"));
  }
  const auto data = load({{"d/1.jsonl", R"({"time": "2026-03-04 23:55", "x": 1})"
                                        "\n"},
                          {"d/periods.labels.csv", kClog}},
                         faults(), "d");
  CHECK(runs_of(data) == "1 normal");
  CHECK(remarks(data, "belong in d/periods.labels"));
}

TEST_CASE("a period is compared with the clock of the log, and no zone is guessed", "[periods]") {
  const auto with = [](const std::string& log_zone, const std::string& period) {
    return load({{"log.csv.1", log_text(0, 80, log_zone)},
                 {"log.csv", log_text(80, 120, log_zone)},
                 {"log.labels", "from,to,label\n" + period + ",clog\n"}});
  };
  const std::string plain = "2026-03-04 23:50,2026-03-05 00:10",
                    utc = "2026-03-04 22:50Z,2026-03-04 23:10Z";
  CHECK(runs_of(with("+01:00", plain)) == kClogRuns);
  CHECK(runs_of(with("+01:00", utc)) == kClogRuns);
  CHECK(runs_of(with("Z", "2026-03-04 18:50-05:00,2026-03-04 19:10-05:00")) == kClogRuns);
  for (const auto& [zone, period] : {std::pair("Z", plain), {"+00:00", plain}, {"", utc}}) {
    const auto data = with(zone, period);
    REQUIRE_FALSE(data);
    CHECK(data.error().cause == Cause::PeriodsOnOtherClock);
    CHECK(data.error().place.line == 2);
    CHECK(data.error().message.find("last time: 2026-03-05 00:59:00") != std::string::npos);
  }
  const std::string unix_log = "time,x\n" + lines(0, 120, [](int i) {
                                 return std::to_string(1'772'665'200 + 60 * i) + ",1";
                               });
  CHECK(load({{"log.csv", unix_log}, {"log.labels", kClog}}).error().cause ==
        Cause::PeriodsOnOtherClock);
  CHECK(runs_of(load({{"log.csv", unix_log},
                      {"log.labels", "from,to,label\n1772668200,1772669400,clog\n"}})) ==
        kClogRuns);
}

TEST_CASE("a local period of the summer stays valid where the winter is in UTC", "[periods]") {
  CHECK(runs_of(load({{"log.csv", log_text(0, 100, "+01:00") + log_text(100, 120, "+00:00")},
                      {"log.labels", kClog}})) == kClogRuns);
}

TEST_CASE("no fault becomes normal for want of a time or a readable table", "[periods]") {
  CHECK(load({{"log.csv", "n,x\n1,2\n2,3\n"}}).error().cause == Cause::PeriodsWithoutTimes);
  CHECK(load({{"log.csv", "time,x\n10:00,2\n10:01,3\n"}}).error().cause ==
        Cause::PeriodsWithoutTimes);
  for (const std::string table : {"", "start,end\n", "from,to,label\nsoon,,clog\n"})
    CHECK(
        load(
            {{"log.csv.1", log_text(0, 80)}, {"log.csv", log_text(80, 120)}, {"log.labels", table}})
            .error()
            .cause == Cause::UnreadablePeriods);
  CHECK(runs_of(load({{"log.csv", log_text() + ",5\n"}, {"log.labels", kClog}})) == kClogRuns);
  const TextDisk ambiguous{{"log.csv", "time,x\n04/03/2026 23:55,1\n"}, {"log.labels", kClog}};
  CHECK(runs_of(load(ambiguous)).find("data.dates") != std::string::npos);
  const auto elsewhere = load({{"log.csv", log_text(80, 120)}, {"log.labels", kClog}});
  CHECK(remarks(elsewhere,
                "log.labels:2: the period has no rows; the log runs from 2026-03-05 00:20"));
  const TextDisk mixed{{"log.csv", log_text(0, 120, "+01:00")},
                       {"log.labels", std::string(kClog) + "2026-03-04 23:00Z,,leak\n"}};
  CHECK(runs_of(load(mixed))
            .starts_with("log.labels:3: the period has the label 'leak', but overlaps"));
}

TEST_CASE("the times may be in a first column without a name", "[periods]") {
  CHECK(runs_of(load({{"log.csv", log_text().substr(4)}, {"log.labels", kClog}})) == kClogRuns);
}

TEST_CASE("a job that lists its classes refuses another label with its line", "[periods]") {
  DataSpec spec = faults();
  spec.gathers_classes = false;
  spec.classes = 2;
  spec.class_names = {"normal", "Clog"};
  const TextDisk disk{
      {"log.csv.1", log_text(0, 80)}, {"log.csv", log_text(80, 120)}, {"log.labels", kClog}};
  CHECK(runs_of(load(disk, spec)) == "50 normal, 20 Clog, 50 normal");
  spec.class_names = {"normal", "leak"};
  CHECK(
      runs_of(load(disk, spec)).starts_with("log.labels:2: the label 'clog' is none of the job's"));
}

TEST_CASE("the column of groups limits a period to one machine", "[periods]") {
  DataSpec spec = faults();
  spec.series.group_column = "pump";
  const std::string log = "time,pump,x\n" + lines(0, 6, [](int i) {
                            return time_of(i / 2) + (i % 2 == 0 ? ",a,1" : ",b,2");
                          });
  const std::string table =
      "from,to,label,pump\n2026-03-04 23:01,2026-03-04 23:02,clog,b\n"
      "2026-03-04 23:02,,leak,\n";
  CHECK(runs_of(load({{"log.csv", log}, {"log.labels", table}}, spec)) ==
        "3 normal, 1 clog, 2 leak");
}

TEST_CASE("the rows of intervals are labelled by their middles, however sparse the log is",
          "[periods]") {
  DataSpec spec = faults();
  spec.table.interval_ms = 600'000;
  const std::string table = "from,to,label\n2026-03-04 23:53,2026-03-05 00:14,clog\n";
  const auto reading = [](int i) {
    return "sensor.bar," + std::to_string(i) + "," + time_of(40 * i, "+01:00");
  };
  const auto message = [](int i) {
    return R"({"time":")" + time_of(i, ".000+01:00") + R"(","topic":"pump","payload":{"bar":1}})";
  };
  for (const Resampling resampling : {Resampling::None, Resampling::States}) {
    spec.table.resampling = resampling;
    CHECK(runs_of(load({{"log.csv", "entity_id,state,last_changed\n" + lines(0, 4, reading)},
                        {"log.labels", table}},
                       spec))
              .starts_with("5 normal, 2 clog, "));
    CHECK(runs_of(load({{"d/2026-03-04.jsonl", lines(0, 60, message)},
                        {"d/2026-03-05.jsonl", lines(60, 120, message)},
                        {"d/periods.labels", table}},
                       spec, "d")) == "5 normal, 2 clog, 5 normal");
  }
}

TEST_CASE("an anomaly job trains without the rows of faults and repairs", "[periods]") {
  const TextDisk disk{{"log.csv", log_text()},
                      {"log.labels", std::string(kClog) + "2026-03-05 00:50,,\n"}};
  const std::vector<float> values = test::raw_features(*load(disk, anomalies()));
  CHECK(values.size() == 90);
  CHECK(std::ranges::none_of(values, [](float x) { return (x >= 50 && x < 70) || x >= 110; }));
  DataSpec windows = anomalies();
  windows.series.rows = 4;
  CHECK(load(disk, windows)->size() == 47 + 37);
  CHECK(load(disk, anomalies(), "log.csv", Part::Any)->size() == 120);
  CHECK(load(disk, with_independent_rows(anomalies()))->size() == 120);
  const std::string broken = "from,to,label\nsoon,,clog\n";
  CHECK(load({{"log.csv", log_text()}, {"log.labels", "cat\ndog\n"}}, anomalies())->size() == 120);
  CHECK(load({{"log.csv", "x\n1\n2\n"}, {"log.labels", broken}}, anomalies())->size() == 2);
  CHECK(load({{"log.csv", log_text()}, {"log.labels", broken}}, anomalies()).error().place.line ==
        2);
}

TEST_CASE("an anomaly job trains on the rows of a normal period, and marks them", "[periods]") {
  const TextDisk disk{
      {"log.csv", log_text()},
      {"log.labels", std::string(kClog) + "2026-03-04 23:10,2026-03-04 23:25,Normal\n"}};
  DataSpec spec = anomalies();
  spec.series.rows = 8;
  spec.series.derive = Derive::Running;
  const auto data = load(disk, spec);
  REQUIRE(data->size() == 100);
  for (std::size_t i = 0; i < data->size(); ++i)
    CHECK(data->origins().is_marked(i) == (i >= 10 && i < 25));
  CHECK(data->notes().series.contains("20 rows left out (log.labels:2), 15 rows of 'Normal'"));
  CHECK(remarks(
      load({{"log.csv", log_text()}, {"log.labels", "from,to,label\n2026-03-04 23:10,,normal\n"}},
           spec),
      "it hides all later alarms"));
}

TEST_CASE("an anomaly job names each table that it ignores", "[periods]") {
  for (const std::string table : {"", "from,to\n2026-03-04 23:50,2026-03-05 00:10\n"})
    CHECK(remarks(load({{"log.csv", log_text()}, {"log.labels", table}}, anomalies()),
                  "no periods are left out of the training: log.labels: "));
  CHECK(remarks(load({{"log.csv", "x\n1\n2\n"}, {"log.labels", kClog}}, anomalies()),
                "log.labels is ignored, because the log has no dates"));
  const TextDisk disk{{"log.csv", log_text()}, {"log.labels", kClog}};
  CHECK(remarks(load(disk, with_independent_rows(anomalies())), "as in a private job"));
  CHECK(load(disk, anomalies())->notes().remarks.empty());
}

TEST_CASE("a rotated table of periods is named", "[periods]") {
  TextDisk disk{{"log.csv", log_text()}, {"log.labels.1", ""}, {"log.labels.2.gz", "x"}};
  for (const std::string path : {"log.csv", "log*"}) {
    const auto data = load(disk, faults(), path);
    CHECK(runs_of(data) == "120 normal");
    CHECK(remarks(data, "log.labels.1, log.labels.2.gz back to log.labels"));
  }
  disk["log.labels"] = "";
  CHECK(runs_of(load(disk)).starts_with("log.labels: is empty; move the periods of log.labels.1"));
  CHECK(load({{"log.csv", log_text()}, {"other.labels.1", kClog}})->notes().remarks.empty());
}

TEST_CASE("a period that is open for three days is named", "[periods]") {
  const auto is_named = [](int minutes, const std::string& end) {
    return remarks(load({{"log.csv", log_text() + time_of(50 + minutes) + ",1\n"},
                         {"log.labels", "from,to,label\n2026-03-04 23:50," + end + ",clog\n"}}),
                   "log.labels:2: the period is still going on after 3 days");
  };
  CHECK(is_named(3 * 1440, ""));
  CHECK_FALSE(is_named(3 * 1440 - 1, ""));
  CHECK(is_named(3 * 1440, "2026-04-05 00:10"));
  CHECK_FALSE(is_named(3 * 1440, "2026-03-08 00:00"));
}

TEST_CASE("only a class in a table of periods has a limit", "[periods]") {
  const auto with = [](std::size_t bytes, const DataSpec& spec) {
    const std::string table = "from,to,label\n2026-03-04 23:50,," + std::string(bytes, 'c') + "\n";
    return load({{"log.csv", log_text()}, {"log.labels", table}}, spec);
  };
  CHECK(with(1000, faults()));
  CHECK(runs_of(with(1001, faults())).starts_with("log.labels:2: the label has more than 1,000"));
  CHECK(with(5000, anomalies())->size() == 50);
}

TEST_CASE("marks that give no fault are told from the lack of marks", "[periods]") {
  const auto unused = [](const std::string& name, const std::string& table) {
    const TextDisk disk{{"log.csv", log_text()}, {name, table}};
    const DataFiles files = test::text_files(disk);
    const Names found =
        unused_marks(faults(), "log.csv", *measure_data(faults(), "log.csv", files), files);
    return found.empty() ? "" : found.front();
  };
  const std::string last_year = "2025-03-04 23:50,2025-03-05 00:10,";
  CHECK(unused("log.labels", "from,to,label\n" + last_year + "clog\n")
            .starts_with("log.labels:2: the period from 2025-03-04 23:50:00 has no rows"));
  CHECK(unused("log.labels.csv", kClog).starts_with("log.labels.csv is ignored"));
  CHECK(unused("log.labels-20260305", kClog).starts_with("rotated tables"));
  CHECK(unused("log.labels", kClog + last_year + "leak\n").empty());
  CHECK(unused("log.labels", "from,to,label\n" + last_year + "Normal\n").empty());
  CHECK(unused("log.labels", "from,to,label\n" + last_year + "\n").empty());
}

TEST_CASE("the error for a missing column of labels names --faults", "[periods]") {
  DataSpec spec = faults();
  spec.label_column = "state";
  CHECK(runs_of(load({{"log.csv", log_text()}}, spec)).find("signet init --faults") !=
        std::string::npos);
}

}  // namespace signet::labelling_test

// bench_alarm_books BOARDS: makes the working folder that of a coordinator whose boards are at
// their limits of alarms and marks, all of them from the last week. For feature_alarms.py.
#include <cstdint>
#include <string>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/runs/alarm_folder.hpp"
#include "core/base/check.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {
namespace {

/// The marks answer every seventh alarm.
AlarmBook full_book(std::int64_t now) {
  AlarmsOfJob job{"pumps", kBoardAlarmsMax};
  AlarmDesk desk;
  for (std::size_t i = 1; i <= kBoardAlarmsMax; ++i) {
    const std::int64_t start = now - 360 * static_cast<std::int64_t>(kBoardAlarmsMax + 1 - i);
    const LogTime from{1000 * start}, to{1000 * (start + 300)};
    job.alarms.push_back({i,
                          i,
                          from,
                          to,
                          5,
                          static_cast<std::uint32_t>(start),
                          "pump " + std::to_string(i % 4),
                          "",
                          {{"flow"}, {"pressure"}, {"current"}}});
    if (i % 7 != 0) continue;
    if (auto book = desk.with_marks("", {{.from = from, .to = to, .label = "clog"}}, now))
      desk.put("", *std::move(book));
  }
  desk.receive("", {now, {job}}, now);
  desk.report("", {.models = {{.job = "pumps", .watch = AlarmWatch::Running}},
                   .marks = {desk.book("").marks.marks.back().number}});
  return desk.book("");
}

void write_fleet(std::size_t boards) {
  const std::int64_t now = wall_clock().utc_ms / 1000;
  const AlarmBook book = full_book(now);
  DeploymentRecord record;
  for (std::size_t i = 0; i < boards; ++i) {
    const std::string name = "board-" + std::to_string(i);
    record.boards[name] = {.software = "signet", .heard = now};
    SIGNET_CHECK(AlarmFolder(".").save(name, book), "the folder is writable");
  }
  SIGNET_CHECK(write_file_atomically(kDeploymentsFile, view_bytes(deployments_text(record))),
               "the folder is writable");
}

}  // namespace
}  // namespace signet

int main(int argc, char** argv) {
  const auto boards = signet::from_text<std::size_t>(argc == 2 ? argv[1] : "");
  if (boards) signet::write_fleet(*boards);
  return boards ? 0 : 2;
}

#pragma once

#include <fstream>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agent/label/mark_checks.hpp"
#include "agent/label/mark_files.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/platform/files/files.hpp"
#include "tests/alarms/some_alarms.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::alarm_tests {

/// A board whose log has two machines for five hours.
struct MarkedBoard {
  test::TemporaryFolder folder;
  AgentConfig config;
  std::vector<Mark> marks;
  std::uint64_t number = 0;

  MarkedBoard() {
    config.name = "east";
    config.data_path = write_log("log.csv");
  }
  std::string write_log(const std::string& name, const std::string& zone = "") const {
    std::ofstream log(folder / name);
    log << "time,pump,flow\n";
    for (int i = 0; i < 600; ++i)
      log << log_time_text(minute(i / 2)) << zone << (i % 2 == 0 ? ",a," : ",b,") << i % 7 << "\n";
    return folder / name;
  }
  MarkOutcome take(const MarkOrder& order) {
    Mark mark = typed(order);
    mark.number = ++number;
    settle({&mark, 1});
    return marks.back().outcome;
  }
  void settle(std::span<const Mark> received, const std::optional<Job>& job = {}) {
    settle_marks(marks, received, config, folder.path(), job);
    REQUIRE(save_marks(marks, config, folder.path()));
    CHECK((read_marks(config, folder.path()) == marks));
  }
  std::string table(const std::string& name = "model.periods") const {
    const auto text = read_file(folder / name);
    return text ? to_text(*text) : "";
  }
};

}  // namespace signet::alarm_tests

#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <thread>

#include "coordinator/config/options.hpp"
#include "core/base/log_time.hpp"
#include "core/job/job.hpp"
#include "simulation/simulate.hpp"

namespace signet {

/// Command line of `signet simulate`.
struct SimulateCommand {
  std::string job_file;
  std::optional<std::string> data_path;  ///< none: see data_folder() in simulate_data.hpp
  std::optional<std::string> boards_folder, test_path, export_path, plot_path;
  std::string encoding;  ///< for DataFiles::encoding
  std::optional<LogTime> test_from;
  bool compare = false;
  JobOverrides overrides;  ///< override the job file
  std::string method = "vote";
  // For votes, override the job file; baselines have their own in options.baseline.
  std::optional<double> vote_rate, vote_momentum;
  std::optional<Schedule> vote_schedule;
  SimulateOptions options;             ///< threads: 0 means as many as the machine has
  std::optional<std::string> trainer;  ///< command that trains an external model, for each board
  std::optional<std::string> json_file;
  bool rows = false;  ///< include each round in the JSON file
  Progress progress = Progress::Auto;

  std::size_t threads() const {
    return options.threads > 0 ? options.threads
                               : std::max(1U, std::thread::hardware_concurrency());
  }
};

}  // namespace signet

#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/control/notices.hpp"
#include "core/base/rate_limit.hpp"
#include "core/platform/process/child_process.hpp"
#include "core/platform/process/last_line.hpp"

namespace signet {

/// Runs the program of the key `notify` for the messages of Notices, and keeps those in the file
/// signet.notices. It never waits for the program.
class Notifier {
 public:
  /// A damaged file is logged and replaced.
  Notifier(std::vector<std::string> command, const std::string& folder);

  Notices& notices() { return notices_; }
  /// Call it in each turn of the loop. `health` is asked about every second.
  void turn(Instant now, const std::function<std::vector<JobHealth>()>& health);
  /// Gives an open delivery a moment to end, so that a restart does not repeat it, and saves.
  void close();

 private:
  void begin_delivery(Instant now, const std::string& text);
  void follow_delivery(Instant now);
  void fail(Instant now, const std::string& reason);
  void save();

  std::vector<std::string> command_;
  std::string path_;
  Notices notices_;
  std::optional<ChildProcess> program_;
  LastLine error_;  // of program_
  Instant deadline_{}, next_look_ = Instant::min();
  RateLimit writes_{30, std::chrono::seconds(10)};
  bool is_unsaved_ = false, has_failed_to_save_ = false;
};

}  // namespace signet

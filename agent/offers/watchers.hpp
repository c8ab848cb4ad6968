#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "agent/offers/alarm_sender.hpp"
#include "agent/offers/watcher_health.hpp"
#include "core/export/model_labels.hpp"
#include "core/platform/process/child_process.hpp"

namespace signet {

/// Keeps a watcher running for each job that raises alarms; see agent/follow/alarm_file.hpp.
class Watchers {
 public:
  /// The references must outlive the object. `sender` gets what the watchers say.
  Watchers(const AgentConfig& config, AlarmSender& sender) : config_(config), sender_(sender) {}

  /// `program` is the agent's own. Without it, no watcher is started.
  void start_with(std::string program) { program_ = std::move(program); }
  void set_retired(const std::vector<std::string>& jobs) { retired_ = {jobs.begin(), jobs.end()}; }
  /// Takes all models in use. Those of private and retired jobs get no watcher, nor does any on a
  /// board with a privacy limit.
  void use(const std::vector<ModelLabels>& models, Instant now);

  /// Reads what the watchers have written.
  void take_news();
  /// When it is due, it does that too, and starts the watchers that have ended.
  void look(Instant now);
  Instant due() const { return jobs_.empty() ? kNever : next_look_; }

 private:
  struct Watcher {
    std::string model, received = {};
    std::optional<ChildProcess> process = {};
    bool works = false;       ///< the process has told its alarms
    bool has_spoken = false;  ///< since the last look
    WatcherHealth health = {};
  };

  void start(const std::string& job, Watcher& watcher, Instant now);
  void check(const std::string& job, Watcher& watcher, Instant now);

  const AgentConfig& config_;
  AlarmSender& sender_;
  std::string program_;
  std::set<std::string> retired_;
  std::map<std::string, Watcher> jobs_;
  Instant next_look_ = Instant::min();
};

}  // namespace signet

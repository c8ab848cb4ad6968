#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "agent/config/config.hpp"
#include "core/job/job.hpp"
#include "core/platform/threads/worker.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// Has the coordinator's marks checked and saved on a thread of their own; see settle_marks().
class MarkTaker {
 public:
  /// The references must outlive the object.
  MarkTaker(const AgentConfig& config, Waker& waker);

  void connected() { coordinator_until_ = 0; }
  void take_offers(const ModelOffers& offers);
  /// Call it when a run of the job is about to read the log.
  void prepare(const Job& job);
  /// Call it in each turn of the loop. Returns true if the report has changed.
  bool turn();

  const MarkReport& report() const { return report_; }
  /// True while marks are on their way or being checked, so that a run should not read the log yet.
  bool is_settling() const { return is_checking_ || job_ || coordinator_until_ > report_.until; }
  bool idle() const { return !worker_ || worker_->idle(); }

 private:
  void check();
  void use(std::vector<Mark> marks);

  const AgentConfig& config_;
  Waker& waker_;
  std::vector<Mark> marks_, received_;  // the oldest first
  MarkReport report_;
  std::uint64_t coordinator_until_ = 0;
  std::optional<Job> job_;  // for the next check
  bool is_checking_ = false;
  std::unique_ptr<Worker> worker_;  // null until the first mark
};

}  // namespace signet

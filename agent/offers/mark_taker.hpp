#pragma once

#include <memory>

#include "agent/config/config.hpp"
#include "agent/offers/mark_client.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// Has the checks of a MarkClient made and saved on a thread of their own.
class MarkTaker {
 public:
  /// The references must outlive the object.
  MarkTaker(const AgentConfig& config, Waker& waker);

  MarkClient& client() { return client_; }
  const MarkClient& client() const { return client_; }
  /// Call it in each turn of the loop. Returns true if the report has changed.
  bool turn();
  bool idle() const { return !worker_ || worker_->idle(); }

 private:
  const AgentConfig& config_;
  Waker& waker_;
  MarkClient client_;
  std::unique_ptr<Worker> worker_;  // null until the first mark
};

}  // namespace signet

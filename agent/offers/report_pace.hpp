#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// Decides when a board makes its report, and whether the coordinator needs it, as a state machine
/// without I/O or clock.
class ReportPace {
 public:
  /// When the next report is to be made.
  Instant due() const { return due_; }
  /// Something in the report may have changed.
  void hurry() { due_ = Instant::min(); }

  /// `are_first`: of this connection.
  void take_offers(const ModelOffers& offers, bool are_first, bool is_leaving);
  /// A hello tells the coordinator that the agent stays.
  void stay() { stage_ = AgentStage::Staying; }

  /// A report has been made. Sets its digest, and returns true if it has to be sent.
  bool needs(Instant now, ModelReport& report, bool is_far, bool is_leaving);
  void sent(Instant now, const ModelReport& report, bool is_far);

 private:
  Instant due_ = kNever;
  std::uint64_t digest_ = 0;  // of the report that the coordinator has
  AgentStage stage_ = AgentStage::Staying;
  Instant repeat_at_{};  // the report of a leaving agent
};

}  // namespace signet

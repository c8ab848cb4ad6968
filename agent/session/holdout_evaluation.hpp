#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "agent/session/session_outbox.hpp"

namespace signet {

/// Evaluates a model on the board's held-out samples in parts, and sends the sums. In a job
/// with training.adapt, the results of adapted copies follow that of the final model: one of this
/// model, and one of the run's best model.
class HoldoutEvaluation {
 public:
  explicit HoldoutEvaluation(SessionOutbox& out) : out_(out) {}

  /// Keeps the model of this round, if it is the last evaluated one or is kept already.
  void keep_best(RoundId round);
  /// The parameters of that round; null if they were not kept.
  const std::shared_ptr<const std::vector<float>>& best() const { return best_.parameters; }
  /// Replaces an open evaluation. Copies the parameters, because the replica goes on meanwhile.
  void begin(const Job& job, RunId run, const Replica& replica);
  /// Begins or continues the evaluation of the final replica. False if its result has been sent.
  /// Only a board that `holds_out` samples evaluates adapted copies.
  bool begin_final(Instant now, const Job& job, RunId run, const Replica& replica, bool holds_out);
  /// Gives up the result of the adapted copy if it takes so long that the coordinator would stop
  /// waiting for this board. Returns true then.
  bool expire(Instant now);
  /// Forgets all results, also that of a part in progress.
  void cancel();

  bool is_open() const { return parameters_ != nullptr; }
  bool needs_part() const { return is_open() && !busy_; }
  void request_part();
  /// Returns true if this part completes the evaluation of `held_out` samples. `run_is_over`: the
  /// result is the final one; an earlier one does not count, because a restarted coordinator no
  /// longer has it.
  bool add(const Measured& part, std::uint64_t held_out, bool run_is_over);

 private:
  struct KeptModel {
    Holdout header;
    std::shared_ptr<const std::vector<float>> parameters;
  };

  /// Of the replica at begin().
  std::uint64_t current_digest() const { return (result_.adapted ? last_.header : result_).digest; }

  SessionOutbox& out_;
  KeptModel last_, best_;  // only with training.adapt
  std::shared_ptr<const std::vector<float>> parameters_;
  Holdout result_;                             // so far
  bool busy_ = false;                          // the trainer has a part
  std::optional<Instant> adapts_until_;        // set if an adapted copy is to be evaluated
  std::optional<std::uint64_t> final_digest_;  // once evaluated
};

}  // namespace signet

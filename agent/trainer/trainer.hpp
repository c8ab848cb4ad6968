// A *trainer* turns the parameters of a round into this board's *contribution*: signs, a loss and
// statistics. `Learner` does so for built-in models, and `agent/external` for a user's program.
#pragma once

#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "agent/trainer/adaptation.hpp"
#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/job/job.hpp"
#include "core/rules/vote_encoder.hpp"
#include "core/wire/messages.hpp"

namespace signet {

class Dataset;

/// The contribution of an agent to a round.
struct Contribution : EncodedVote {
  double loss = 0;                  ///< mean over the batch
  std::optional<double> curvature;  ///< see secant.hpp; none if it was not measured in this round
  std::size_t samples = 0;
  bool finite = true;  ///< false if the loss or gradient is not finite; there are no signs then
  std::string reason;  ///< of an abstention or skipped step, for the board's log; it may quote data
  Cause cause{};       ///< of an abstention
  /// Another attempt in the same round may succeed, because the trainer was lost or interrupted.
  bool retry = false;
  std::optional<double> epsilon = {};  ///< in a private job: spent in this run, with this vote
  std::optional<double> trainer_curvature = {};  ///< see Vote::trainer_curvature
};

/// True if `value` can be part of a vote: finite and within the range of a float.
inline bool fits_float(double value) {
  return std::abs(value) <= double{std::numeric_limits<float>::max()};
}

/// Why a trainer cannot compute gradients.
struct TrainerProblem {
  using Numbers = std::array<std::uint64_t, 3>;

  Cause cause{};
  std::string text;  ///< for the board's log; it may quote data
  /// The sizes or exit code in the cause's phrase for the coordinator
  /// (agent/session/disclosure.cpp).
  Numbers numbers = {};

  bool operator==(const TrainerProblem&) const = default;
};

/// Computes votes from parameters: the Learner, or a replacement in tests and benchmarks. May be
/// used by different threads, but only by one at a time.
class Trainer {
 public:
  virtual ~Trainer() = default;

  /// The summary of the data for the coordinator.
  virtual DataSummary summary() const = 0;
  /// x_0, from the job's model and seed: [dimension].
  virtual std::vector<float> initial_parameters() const = 0;
  /// The agent's data; null for replacements.
  virtual const Dataset* data() const { return nullptr; }
  /// True if the data can be replaced, which needs the run's order of columns and classes.
  virtual bool renews() const { return false; }
  /// Replaces the data by others with the same columns; momentum and normalisation are kept.
  /// Returns a remark about ignored parts, or "". Fails with Mismatch, without a change, if the
  /// data are incompatible.
  virtual Result<std::string> renew(std::shared_ptr<const Dataset> /*data*/) {  // NOLINT
    return std::string();
  }
  virtual void set_normalisation(Normalisation normalisation) = 0;
  /// The run that the following votes belong to.
  virtual void use_run(RunId /*run*/) {}
  /// For the following votes: what the coordinator has said about them, and its number of this
  /// agent. Replacements may ignore it.
  virtual void use_terms(const VoteTerms& /*terms*/, AgentId /*agent*/) {}
  /// This agent's last rotated vote was counted.
  virtual void use_counted(const std::shared_ptr<const CountedVote>& /*counted*/) {}
  /// Why learn() cannot succeed at the moment; none if it can. Any thread may call it.
  virtual std::optional<TrainerProblem> problem() const { return std::nullopt; }
  /// True if problem() is permanent.
  virtual bool gave_up() const { return false; }
  /// True if another process computes the gradients: learn() may take long, however short it was
  /// before, and the size of the data is not known before that process is there.
  virtual bool external() const { return false; }
  /// Computes the vote of `round` at `parameters` ([dimension]). The result is valid until the next
  /// call.
  virtual const Contribution& learn(RoundId round, std::span<const float> parameters) = 0;
  // Layers that only this board trains (trainable = "local"), in a vector of all parameters.
  // put_own_layers() returns false, without a change, if none were trained or restored.
  virtual void restore_own_layers(std::span<const float> /*parameters*/) {}
  virtual bool put_own_layers(std::span<float> /*parameters*/) const { return false; }
  /// Judges `parameters` on the next of the samples that are kept out of the training (see
  /// DataSummary::held_out), from number `first` on: about as many as a gradient takes.
  virtual HoldoutSums measure(std::span<const float> /*parameters*/, std::size_t /*first*/) {
    return {};
  }
  /// The result of measure_adaptation() on all of these samples.
  virtual HoldoutSums measure_adapted(std::span<const float> /*parameters*/,
                                      const Cancelled& /*cancelled*/) {
    return {};
  }
  /// Sets the names and buffers of an external model for the following calls.
  virtual void use_tensors(const SharedTensors& /*tensors*/) {}
  /// This board's names and buffers for `parameters`; empty if it has none.
  virtual ExternalTensors collect_tensors(std::span<const float> /*parameters*/) { return {}; }

  /// learn() asks `cancelled` before each local step. If it is true, the contribution has `retry`,
  /// and a later call for the same round goes on with that step.
  void interrupt_by(Cancelled cancelled) { cancelled_ = std::move(cancelled); }

 protected:
  /// What the local steps of a round have added up, also across an interruption.
  struct StepSums {
    double first_loss = std::numeric_limits<double>::quiet_NaN();  ///< at the shared parameters
    double spreads = 0;                                            ///< see BatchSpread
    std::size_t taken = 0, samples = 0;
  };
  bool is_interrupted() const { return cancelled_ && cancelled_(); }

 private:
  Cancelled cancelled_;
};

/// Creates the trainer for a job and this agent's name. Runs in the background, because reading the
/// data may take long. An error ends the agent with exit code Data. The previous trainer has been
/// destroyed before.
using TrainerFactory =
    std::function<Result<std::unique_ptr<Trainer>>(const Job& job, const std::string& name)>;

}  // namespace signet

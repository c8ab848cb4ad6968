#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "agent/trainer/batch_spread.hpp"
#include "agent/trainer/held_out.hpp"
#include "agent/trainer/own_layers.hpp"
#include "agent/trainer/privacy_budget.hpp"
#include "agent/trainer/secant.hpp"
#include "agent/trainer/side_by_side.hpp"
#include "agent/trainer/trainer.hpp"
#include "agent/trainer/workspace.hpp"
#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/data/sampler.hpp"
#include "core/job/job.hpp"
#include "core/privacy/secret_random.hpp"
#include "core/rules/table.hpp"
#include "core/rules/weight_decay.hpp"

namespace signet {

/// Computes the vote of Algorithm 1, line 3: batch -> gradient -> momentum -> signs. If the job has
/// local steps: batches -> change of the parameters -> signs. Owns the data (which may be shared)
/// and the momentum; parameters are arguments. Not thread-safe; compute_by() lets it use threads.
///
/// Memory: d floats for each of momentum and carry, d / 8 bytes, and the data. 2
/// d floats more in one of eight rounds if the smoothness is measured. A Workspace, created by the
/// first learn() that gets none.
class Learner final : public Trainer {
 public:
  /// Fails with Mismatch if the data do not suit the model or are empty.
  static Result<Learner> create(const Job& job, const std::string& agent_name, Dataset data);
  static Result<Learner> create(const Job& job, const std::string& agent_name,
                                std::shared_ptr<const Dataset> data);

  /// For a private job whose data cannot be used: it votes on noise alone.
  static Result<Learner> without_data(const Job& job, const std::string& agent_name);

  /// The budget that pays for private votes. The default has no ledger file and no limit.
  void charge_to(std::shared_ptr<PrivacyBudget> budget);
  /// The job must be private.
  const PrivacyPlan& plan_of_privacy() const { return privacy_->plan; }

  /// Seed of the sampler. With the job and the agent's name, it determines all batches.
  static std::uint64_t sampling_seed(const Job& job);

  /// How to distribute the micro-batches of a vote to threads. Votes do not depend on it.
  void compute_by(SideBySide parts) { parts_ = std::move(parts); }

  /// Number of signs in a vote: one per trained parameter.
  std::size_t dimension() const { return dimension_; }
  /// The summary of the data for the coordinator; see Dataset::summarise().
  DataSummary summary() const override;
  const Dataset* data() const override {
    return privacy_ && !privacy_->has_data ? nullptr : data_.get();
  }
  /// Also changes the order of columns and classes to that of all agents. The normalisation must
  /// have passed check_normalisation(). Samples of other classes are left out; some must remain.
  void set_normalisation(Normalisation normalisation) override;
  void use_run(RunId run) override;
  void use_terms(const VoteTerms& terms, AgentId agent) override;
  void use_counted(const std::shared_ptr<const CountedVote>& counted) override {
    encoder_->use_counted(counted);
  }
  bool renews() const override { return in_order_ && data() != nullptr; }
  Result<std::string> renew(std::shared_ptr<const Dataset> data) override;
  std::vector<float> initial_parameters() const override;

  /// Computes the vote of a round at `parameters`. Updates momentum and error feedback only if the
  /// gradient is finite. A pure function of job, data, name, round, parameters, momentum and error;
  /// the curvature also depends on the previous round. Private votes have secret randomness. The
  /// result is valid until the next call.
  const Contribution& learn(RoundId round, std::span<const float> parameters) override;
  /// The same with a given workspace for the job's model. Its contents before the call do not
  /// matter, and are not used afterwards.
  const Contribution& learn(RoundId round, std::span<const float> parameters, Workspace& lent);
  void restore_own_layers(std::span<const float> parameters) override;
  bool put_own_layers(std::span<float> parameters) const override;
  HoldoutSums measure(std::span<const float> parameters, std::size_t first) override;
  HoldoutSums measure(std::span<const float> parameters, std::size_t first, Workspace& lent) const;
  HoldoutSums measure_adapted(std::span<const float> parameters,
                              const Cancelled& cancelled) override;

 private:
  Learner(Job job, const std::string& agent_name, std::shared_ptr<const Dataset> data,
          std::size_t dimension);

  struct Privacy {
    explicit Privacy(PrivacyPlan made) : plan(std::move(made)) {}

    PrivacyPlan plan;
    std::shared_ptr<PrivacyBudget> budget = std::make_shared<PrivacyBudget>();
    SecretRandom random;
    RunId run;
    bool has_data = true;
  };

  const Contribution& learn_privately(RoundId round, std::span<const float> parameters,
                                      Workspace& space);
  /// The vector to vote on: the mean gradient, or the change by local steps. Empty if it is not
  /// finite.
  std::span<float> vector_of(RoundId round, std::span<const float> parameters, Workspace& space);
  std::span<float> steps_of_rule(RoundId round, std::span<const float> parameters,
                                 Workspace& space);
  std::span<float> gradient_of(RoundId round, std::span<const float> parameters, Workspace& space);
  std::optional<double> curvature_at(RoundId round, std::span<const float> parameters,
                                     Workspace& space);
  /// Returns the number of parts of a local step's batch.
  std::size_t prepare_parts(Workspace& space) const;
  std::string why_not_finite() const;
  std::uint64_t dropout_seed(RoundId round) const;
  std::uint64_t dropout_seed(RoundId round, std::size_t part) const;
  std::uint64_t seed_of(RoundId round) const;
  Workspace& own_workspace();
  /// Chooses the samples that are held out, and draws from the others.
  Sampler split_data();

  Job job_;
  const VoteRuleType* rule_;
  std::size_t local_steps_;
  std::uint64_t name_hash_;
  std::shared_ptr<const Dataset> data_;
  std::shared_ptr<Dataset> owned_;  // data_ if nobody else uses it, else null
  std::size_t dimension_;
  FrozenPart not_voted_;      // frozen and local layers
  bool in_order_ = false;     // columns and classes of the data have the run's order
  bool sizes_count_ = false;  // the rule follows the size of gradients, and inputs are normalised
  Normalisation normalisation_;
  HoldoutSplit split_;
  ReportedSamples reported_;
  std::vector<std::uint32_t> for_recall_;  // see samples_for_recall()
  std::vector<float> class_offsets_;       // empty without training.balance_classes
  BatchSpread spread_;
  Sampler sampler_;
  std::optional<Secant> secant_;  // none if the job does not use it
  std::unique_ptr<VoteEncoder> encoder_;
  WeightDecay decay_;
  std::optional<OwnLayers> own_layers_;  // none if the model has none
  std::unique_ptr<Workspace> own_;       // null until it is needed
  std::unique_ptr<Privacy> privacy_;     // null unless the job is private
  SideBySide parts_;
  Contribution contribution_;
  StepSums step_sums_;
  std::string problem_;  // why data could not be read for the vote under way; "": they could
};

}  // namespace signet

// Methods whose agents take local steps, and whose changes are then combined.

#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

#include "core/base/random.hpp"
#include "simulation/baselines/changes.hpp"
#include "simulation/baselines/methods.hpp"

namespace signet {

namespace {

/// Gradients of local steps are clipped to this length, so that one learning rate suits all models.
/// Without it, the paper's network diverges on unequal data at a rate of 0.1.
constexpr double kLocalGradientMax = 10;

class LocalStepsMethod final : public BaselineMethod {
 public:
  LocalStepsMethod(const BaselineSpec& spec, Cohort& cohort, std::uint64_t seed)
      : cohort_(cohort),
        coding_(spec.coding),
        nesterov_(spec.nesterov),
        clip_(spec.clip.value_or(kLocalGradientMax)),
        steps_(spec.local_steps),
        momentum_(static_cast<float>(spec.momentum)),
        mu_(static_cast<float>(spec.mu)),
        clips_(spec.method == Method::FedAvgM || spec.method == Method::FedAdam),
        local_factor_(spec.method == Method::FedAdam ? 0.05 / spec.rate : 1),
        server_rate_(static_cast<float>(spec.rate)),
        combine_(spec.combine),
        liars_(spec.liars, cohort.size(), seed),
        presence_(spec.presence, cohort.size(), seed),
        workers_(cohort.threads()),
        mean_change_(cohort.dimension()),
        velocity_(cohort.dimension()) {
    for (Scratch& scratch : workers_) {
      scratch.y.resize(cohort.dimension());
      scratch.gradient.resize(cohort.dimension());
    }
    if (spec.method == Method::FedAdam) squares_.resize(cohort.dimension());
    if (spec.method != Method::Scaffold) return;
    control_.resize(cohort.dimension());
    controls_.assign(cohort.size(), control_);
  }

  BaselineRound run(RoundId round, double rate, std::span<float> x) override {
    const auto eta = static_cast<float>(rate * local_factor_);
    const double weight = gather(round);
    losses_.resize(changes_.size());
    cohort_.pool().run(changes_.size(), [&](std::size_t i, std::size_t worker) {
      Change& change = changes_[i];
      change.values.resize(x.size());
      losses_[i] = go(change.agent, round, eta, x, workers_[worker], worker, change.values);
      transmit(coding_, change.values, Rng(mix(round.value, change.agent)));
    });
    liars_.apply(round, changes_);
    combine(combine_, changes_, cohort_.pool(), mean_change_);
    const bool coded = coding_ != Coding::Floats;
    std::vector<float> step(coded ? x.size() : 0);
    const std::span<float> moved = coded ? std::span(step) : x;
    squares_.empty() ? step_with_momentum(moved) : step_with_adam(round, moved);
    transmit(coding_, step, Rng(round.value));
    for (std::size_t i = 0; i < step.size(); ++i) x[i] += step[i];
    // c + W mean_j (c_j+ - c_j), where every c_j+ - c_j is (x - y_j) / (K eta) - c, and W is the
    // weight of the agents that are there.
    const float scale = 1 / (static_cast<float>(steps_) * eta);
    const float part = static_cast<float>(weight), kept = 1 - part;
    for (std::size_t i = 0; i < control_.size(); ++i)
      control_[i] = kept * control_[i] + part * (mean_change_[i] * scale);
    const double loss = std::accumulate(losses_.begin(), losses_.end(), 0.0);
    return {loss / static_cast<double>(losses_.size()), rate, 0};
  }

 private:
  struct Scratch {
    std::vector<float> y, gradient;
  };

  void step_with_momentum(std::span<float> x) {
    for (std::size_t i = 0; i < x.size(); ++i) {
      velocity_[i] = momentum_ * velocity_[i] + mean_change_[i];
      x[i] -= nesterov_ ? momentum_ * velocity_[i] + mean_change_[i] : velocity_[i];
    }
  }

  void step_with_adam(RoundId round, std::span<float> x) {
    const auto seen = static_cast<float>(1 - std::pow(0.99, static_cast<double>(round.value) + 1));
    for (std::size_t i = 0; i < x.size(); ++i) {
      const float change = mean_change_[i];
      velocity_[i] = momentum_ * velocity_[i] + (1 - momentum_) * change;
      squares_[i] = 0.99F * squares_[i] + 0.01F * change * change;
      x[i] -= server_rate_ * velocity_[i] / (std::sqrt(squares_[i] / seen) + 1e-5F);
    }
  }

  /// The factor that shortens a gradient to the length `clip_`.
  float clipping(const std::vector<float>& gradient) const {
    const double squares = std::transform_reduce(gradient.begin(), gradient.end(), 0.0, std::plus(),
                                                 [](double g) { return g * g; });
    return static_cast<float>(1 / std::max(1.0, std::sqrt(squares) / clip_));
  }

  /// Lists the agents that are there in `changes_`, and returns their share of all samples.
  double gather(RoundId round) {
    changes_.resize(presence_.count(round.value));
    double all = 0;
    std::size_t next = 0;
    for (std::size_t agent = 0; agent < cohort_.size(); ++agent) {
      if (!presence_.there(agent, round.value)) continue;
      changes_[next].agent = agent;
      changes_[next++].weight = cohort_.weight(agent);
      all += double{cohort_.weight(agent)};
    }
    if (next == cohort_.size()) return 1;
    for (Change& change : changes_) change.weight = static_cast<float>(change.weight / all);
    return all;
  }

  /// Stores x - y after the agent's steps in `change`, and returns the loss of the first step.
  double go(std::size_t agent, RoundId round, float eta, std::span<const float> x, Scratch& scratch,
            std::size_t worker, std::span<float> change) {
    std::ranges::copy(x, scratch.y.begin());
    double first_loss = 0;
    for (std::size_t step = 0; step < steps_; ++step) {
      const RoundId batch{round.value * steps_ + step};
      const double loss = cohort_.gradient(agent, batch, scratch.y, worker, scratch.gradient);
      if (step == 0) first_loss = loss;
      correct(agent, x, scratch);
      const float length = clips_ ? eta * clipping(scratch.gradient) : eta;
      for (std::size_t i = 0; i < x.size(); ++i) scratch.y[i] -= length * scratch.gradient[i];
    }
    for (std::size_t i = 0; i < x.size(); ++i) change[i] = x[i] - scratch.y[i];
    if (!controls_.empty()) renew_control(controls_[agent], eta, change);
    return first_loss;
  }

  /// The terms that FedProx and Scaffold add to a local gradient.
  void correct(std::size_t agent, std::span<const float> x, Scratch& scratch) const {
    std::vector<float>& gradient = scratch.gradient;
    if (mu_ > 0)
      for (std::size_t i = 0; i < x.size(); ++i) gradient[i] += mu_ * (scratch.y[i] - x[i]);
    if (controls_.empty()) return;
    const std::vector<float>& own = controls_[agent];
    for (std::size_t i = 0; i < x.size(); ++i) gradient[i] += control_[i] - own[i];
  }

  /// Option II: c_j+ = c_j - c + (x - y) / (K eta).
  void renew_control(std::vector<float>& own, float eta, std::span<const float> change) const {
    const float scale = 1 / (static_cast<float>(steps_) * eta);
    for (std::size_t i = 0; i < own.size(); ++i) own[i] += change[i] * scale - control_[i];
  }

  Cohort& cohort_;
  Coding coding_;
  bool nesterov_;
  double clip_;  // if clips_
  std::uint64_t steps_;
  float momentum_, mu_;
  bool clips_;
  double local_factor_;  // the local rate divided by the rate
  float server_rate_;    // FedAdam's
  Combine combine_;
  FalseChanges liars_;
  Presence presence_;
  std::vector<Change> changes_;  // of the agents that are there
  std::vector<double> losses_;   // the same
  std::vector<Scratch> workers_;
  std::vector<float> mean_change_, velocity_;
  std::vector<float> squares_;                // FedAdam's second moment; empty for other methods
  std::vector<float> control_;                // Scaffold's c; empty for other methods
  std::vector<std::vector<float>> controls_;  // Scaffold's c_j
};

}  // namespace

std::unique_ptr<BaselineMethod> make_local_steps(const BaselineSpec& spec, Cohort& cohort,
                                                 std::uint64_t seed) {
  return std::make_unique<LocalStepsMethod>(spec, cohort, seed);
}

}  // namespace signet

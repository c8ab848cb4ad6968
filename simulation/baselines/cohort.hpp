#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/data/sampler.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "simulation/baselines/ordered_vectors.hpp"
#include "simulation/boards.hpp"
#include "simulation/pool.hpp"

namespace signet {

/// The agents of a baseline, without a protocol: their data, the order of their samples, their
/// loss and weight decay (all as in Learner), and their full-precision gradients, computed in
/// parallel. Local layers are trained and shared like all others.
class Cohort {
 public:
  /// `batches`: samples per batch of each agent; empty: training.batch. `start`: x_0; empty: from
  /// the job's seed. Fails like Network::create(), and with Mismatch if `batches` has another size
  /// than the fleet.
  static Result<Cohort> create(const Job& job, const ReadyFleet& fleet,
                               std::vector<std::size_t> batches, std::size_t threads,
                               std::vector<float> start = {});

  std::size_t size() const { return agents_.size(); }
  /// Number of trained parameters. Methods do not see the others, which never change.
  std::size_t dimension() const { return workspaces_[0].network.trained_count(); }
  std::size_t threads() const { return workspaces_.size(); }
  /// Number of samples in a batch of the agent.
  std::size_t batch(std::size_t agent) const { return agents_[agent].batch; }
  /// Number of samples in the batches of all agents.
  std::size_t batch_samples() const;
  /// The agent's share of all samples; the sum is 1.
  float weight(std::size_t agent) const { return agents_[agent].weight; }
  /// The trained parameters of x_0.
  std::vector<float> initial_parameters() const;
  /// All parameters of the model, including `trained`: `trained` itself if nothing is frozen, else
  /// a copy in `scratch`.
  std::span<const float> whole(std::span<const float> trained, std::vector<float>& scratch) const;

  /// Mean loss and gradient ([dimension()]) at `parameters` for the agent's batch number `step`.
  /// Calls in parallel need different agents and workers.
  double gradient(std::size_t agent, RoundId step, std::span<const float> parameters,
                  std::size_t worker, std::span<float> into);

  /// The agent's samples of batch `step`, valid until its next draw.
  const std::vector<std::size_t>& draw(std::size_t agent, RoundId step);
  /// Loss and gradient of a single sample. `step` and `place` (its index in the batch) determine
  /// dropout.
  double sample_gradient(std::size_t agent, RoundId step, std::size_t place, std::size_t sample,
                         std::span<const float> parameters, std::size_t worker,
                         std::span<float> into);

  /// Computes the vector for `item` and returns its loss.
  using Make = std::function<double(std::size_t agent, std::size_t worker, std::span<float> into)>;
  /// Computes a vector for each agent and overwrites `mean` ([dimension()]) with their weighted
  /// mean. Returns the unweighted mean of the losses, like the coordinator.
  double mean(const Make& make, std::span<float> mean);

  Pool& pool() { return *pool_; }
  /// See OrderedVectors.
  OrderedVectors& vectors() { return *vectors_; }

 private:
  struct Agent {
    std::shared_ptr<const Dataset> data;
    std::uint64_t stream;  // number of the random stream
    Sampler sampler;
    std::size_t batch;
    float weight;
    Normalisation normalisation;
    std::vector<float> class_offsets;  // empty without training.balance_classes
  };
  struct Workspace {
    Network network;
    Batch batch;
    std::vector<float> whole;  // see whole()
  };

  Cohort() = default;
  double loss_and_gradient(const Agent& agent, std::span<const std::size_t> samples,
                           std::span<const float> parameters, std::uint64_t noise,
                           std::size_t worker, std::span<float> into);

  std::vector<float> start_;  // x_0
  std::vector<Agent> agents_;
  std::vector<Workspace> workspaces_;  // one per thread
  float weight_decay_ = 0;
  std::unique_ptr<Pool> pool_;
  std::unique_ptr<OrderedVectors> vectors_;
  std::vector<double> losses_;
};

}  // namespace signet

#include "simulation/baselines/cohort.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "agent/trainer/batch_source.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/check.hpp"
#include "core/base/random.hpp"
#include "core/model/losses.hpp"
#include "core/rules/weight_decay.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kBaselineDropout = 0x64726f70;  // a separate random stream

}  // namespace

Result<Cohort> Cohort::create(const Job& job, const ReadyFleet& fleet,
                              std::vector<std::size_t> batches, std::size_t threads,
                              std::vector<float> start) {
  const std::vector<ReadyBoard>& boards = fleet.boards;
  SIGNET_CHECK(!boards.empty(), "a cohort has agents");
  if (batches.empty()) batches.assign(boards.size(), job.training.batch);
  if (batches.size() != boards.size())
    return Error{ErrorKind::Mismatch, std::to_string(batches.size()) + " batch sizes for " +
                                          std::to_string(boards.size()) + " agents"};
  double all = 0;
  for (const ReadyBoard& board : boards) all += static_cast<double>(board.data->size());

  Cohort cohort;
  cohort.weight_decay_ =
      static_cast<float>(job.training.weight_decay.value_or(default_weight_decay(job, all)));
  for (std::size_t worker = 0; worker < threads; ++worker) {
    auto network = Network::create(board_model(job.model));
    if (!network) return network.error();
    cohort.workspaces_.push_back({std::move(*network), {}, {}});
  }
  cohort.start_ =
      start.empty() ? cohort.workspaces_[0].network.initial_parameters(job.seed) : std::move(start);
  for (std::size_t i = 0; i < boards.size(); ++i) {
    const ReadyBoard& board = boards[i];
    const std::uint64_t name = hash_text(board.name);
    const std::size_t samples = board.data->size();
    BatchSource source = batch_source(job, *board.data, board.split.training);
    cohort.agents_.push_back(
        {board.data, mix(mix(job.seed, name), kBaselineDropout),
         Sampler(Learner::sampling_seed(job), name, samples, batches[i], std::move(source.samples)),
         batches[i], static_cast<float>(static_cast<double>(samples) / all), board.normalisation,
         std::move(source.class_offsets)});
  }
  cohort.pool_ = std::make_unique<Pool>(threads);
  cohort.vectors_ = std::make_unique<OrderedVectors>(*cohort.pool_, cohort.dimension());
  return cohort;
}

std::size_t Cohort::batch_samples() const {
  std::size_t samples = 0;
  for (const Agent& agent : agents_) samples += agent.batch;
  return samples;
}

std::vector<float> Cohort::initial_parameters() const {
  std::vector<float> scratch;
  const auto trained = workspaces_[0].network.frozen().trained_of(start_, scratch);
  return {trained.begin(), trained.end()};
}

std::span<const float> Cohort::whole(std::span<const float> trained,
                                     std::vector<float>& scratch) const {
  const FrozenPart& frozen = workspaces_[0].network.frozen();
  if (frozen.none()) return trained;
  if (scratch.empty()) scratch = start_;
  frozen.put_trained(trained, scratch);
  return scratch;
}

double Cohort::loss_and_gradient(const Agent& agent, std::span<const std::size_t> samples,
                                 std::span<const float> parameters, std::uint64_t noise,
                                 std::size_t worker, std::span<float> into) {
  Workspace& space = workspaces_[worker];
  agent.data->gather(samples, agent.normalisation, space.batch);
  space.batch.class_offsets = agent.class_offsets;
  const double loss = space.network.loss_and_gradient(whole(parameters, space.whole),
                                                      space.batch.view(), noise, into);
  if (weight_decay_ > 0)
    for (std::size_t i = 0; i < into.size(); ++i) into[i] += weight_decay_ * parameters[i];
  return loss;
}

double Cohort::gradient(std::size_t agent, RoundId step, std::span<const float> parameters,
                        std::size_t worker, std::span<float> into) {
  Agent& drawing = agents_[agent];
  return loss_and_gradient(drawing, drawing.sampler.draw(step), parameters,
                           mix(drawing.stream, step.value), worker, into);
}

const std::vector<std::size_t>& Cohort::draw(std::size_t agent, RoundId step) {
  return agents_[agent].sampler.draw(step);
}

double Cohort::sample_gradient(std::size_t agent, RoundId step, std::size_t place,
                               std::size_t sample, std::span<const float> parameters,
                               std::size_t worker, std::span<float> into) {
  const Agent& owner = agents_[agent];
  return loss_and_gradient(owner, {&sample, 1}, parameters,
                           mix(mix(owner.stream, step.value), place), worker, into);
}

double Cohort::mean(const Make& make, std::span<float> mean) {
  losses_.assign(size(), 0);
  std::ranges::fill(mean, 0.0F);
  vectors_->run(
      size(),
      [&](std::size_t agent, std::size_t worker, std::span<float> vector) {
        losses_[agent] = make(agent, worker, vector);
      },
      [&](std::size_t agent, std::size_t first, std::span<const float> part) {
        const float weight = agents_[agent].weight;
        for (std::size_t i = 0; i < part.size(); ++i) mean[first + i] += weight * part[i];
      });
  double loss = 0;
  for (const double one : losses_) loss += one;
  return loss / static_cast<double>(size());
}

}  // namespace signet

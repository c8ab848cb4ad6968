#include "simulation/comparison.hpp"

#include <algorithm>
#include <utility>

#include "simulation/pool.hpp"

namespace signet {
namespace comparison_detail {

// The usual rate moves a parameter by less than 2 in 1000 steps, too little for small networks.
constexpr double kUsualRate = 0.003, kHighRate = 0.03;

BaselineSpec adam_spec(const SimulateOptions& options, std::size_t boards) {
  BaselineSpec spec = usual_spec(Method::Adam);
  spec.rate = kUsualRate;
  spec.schedule = Schedule::Cosine;
  spec.start = options.start;
  if (options.batches) spec.batches = spread(*options.batches, boards);
  return spec;
}

/// A job with one step for each batch of a board in the federated run, and no evaluations.
Job adam_job(Job job, const Trace& federated) {
  job.stop.rounds = std::max<std::uint64_t>(1, federated.rounds * federated.batches_per_round);
  job.evaluate.every = 0;
  return job;
}

/// Leaves the better rate in `spec`.
Result<FinalModel> train_pooled(const Job& job, const ReadyFleet& fleet, BaselineSpec& spec,
                                std::size_t threads) {
  auto usual = train_baseline(job, fleet, std::nullopt, spec, threads, {});
  if (!usual) return usual.error();
  BaselineSpec other = spec;
  other.rate = kHighRate;
  auto high = train_baseline(job, fleet, std::nullopt, other, threads, {});
  if (!high) return high.error();
  if (!(high->train_loss < usual->train_loss)) return std::move(usual->model);
  spec = std::move(other);
  return std::move(high->model);
}

/// The board keeps the fleet's numbers of classes, so that its model can be judged on all data.
Result<FinalModel> train_alone(const Job& job, ReadyBoard board, const BaselineSpec& spec,
                               const StartTerms& start) {
  if (job.model.loss != LossKind::Reconstruction && job.normalise != Normalise::Board) {
    auto own = run_normalisation(job, {{board.name, board.data}}, nullptr, start);
    if (!own) return own.error();
    board.normalisation = *std::move(own);
  }
  auto trace = train_baseline(job, {board.normalisation, {board}}, std::nullopt, spec, 1, {});
  if (!trace) return trace.error();
  return std::move(trace->model);
}

Result<std::vector<FinalModel>> train_each_alone(const Job& job, const ReadyFleet& fleet,
                                                 const BaselineSpec& spec,
                                                 const SimulateOptions& options) {
  std::vector<Result<FinalModel>> results(fleet.boards.size(), FinalModel());
  Pool(options.threads).run(results.size(), [&](std::size_t i, std::size_t /*worker*/) {
    BaselineSpec own = spec;
    if (!spec.batches.empty()) own.batches = {spec.batches[i]};
    results[i] = train_alone(job, fleet.boards[i], own, options.start_terms);
  });
  std::vector<FinalModel> models;
  for (Result<FinalModel>& result : results) {
    if (!result) return result.error();
    models.push_back(*std::move(result));
  }
  return models;
}

}  // namespace comparison_detail

ComparedScores total(const std::vector<ComparedScores>& boards) {
  ComparedScores sums;
  for (const ComparedScores& board : boards) {
    sums.trivial.add(board.trivial);
    sums.alone.add(board.alone);
    sums.federated.add(board.federated);
    sums.pooled.add(board.pooled);
  }
  return sums;
}

Result<Comparison> compare(const Job& job, const ReadyFleet& fleet, const Dataset* test,
                           const Trace& federated, const SimulateOptions& options) {
  const Job steps = comparison_detail::adam_job(job, federated);
  BaselineSpec spec = comparison_detail::adam_spec(options, fleet.boards.size());
  const auto pooled = comparison_detail::train_pooled(steps, fleet, spec, options.threads);
  if (!pooled) return pooled.error();
  const auto alone = comparison_detail::train_each_alone(steps, fleet, spec, options);
  if (!alone) return alone.error();

  Scorer scorer(job);
  ComparedScores on_test;
  if (test != nullptr)
    on_test = {scorer.score_trivial_test(*test, fleet.normalisation),
               {},
               scorer.score_test(federated.model, *test),
               scorer.score_test(*pooled, *test)};
  Comparison comparison;
  comparison.adam_rate = spec.rate;
  for (std::size_t i = 0; i < fleet.boards.size(); ++i) {
    const ReadyBoard& board = fleet.boards[i];
    const FinalModel& own = (*alone)[i];
    comparison.boards.push_back(board.name);
    if (test != nullptr) {
      on_test.alone = scorer.score_test(own, *test);
      comparison.test.push_back(on_test);
    }
    if (!job.evaluate.holdout) continue;
    const ScoredSamples held{*board.data, board.split.held, board.normalisation};
    comparison.held_out.push_back(
        {scorer.score_trivial(held),
         scorer.score(own.parameters, {held.data, held.indices, own.normalisation}),
         scorer.score(federated.model.parameters_of(i), held),
         scorer.score(pooled->parameters, held)});
  }
  return comparison;
}

}  // namespace signet

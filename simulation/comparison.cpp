#include "simulation/comparison.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "coordinator/model/evaluator.hpp"
#include "simulation/pool.hpp"
#include "simulation/scores.hpp"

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
  if (job.model.loss != LossKind::Reconstruction && !normalises_on_boards(job)) {
    auto own = run_normalisation(job, {{board.name, board.data}}, nullptr, start);
    if (!own) return own.error();
    own->columns = board.normalisation.columns;
    own->classes = board.normalisation.classes;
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

struct Models {
  const FinalModel &federated, &pooled;
  const std::vector<FinalModel>& alone;
};

/// The result on samples with the class counts `own` of an answer that only knows the counts `all`:
/// the most frequent class, with the classes' shares as probabilities.
ModelScore most_frequent_class(const std::vector<double>& all, const std::vector<double>& own) {
  const double samples = std::accumulate(own.begin(), own.end(), 0.0);
  const double total = std::accumulate(all.begin(), all.end(), 0.0);
  double loss = 0;
  for (std::size_t label = 0; label < own.size(); ++label)
    if (own[label] > 0) loss -= own[label] * std::log(all[label] / total);
  const auto most = static_cast<std::size_t>(std::ranges::max_element(all) - all.begin());
  return {own[most] / samples, loss / samples};
}

template <typename Classes>
std::vector<double> samples_of(const Classes& classes) {
  std::vector<double> counts;
  counts.reserve(classes.size());
  for (const auto& one : classes) counts.push_back(static_cast<double>(one.samples));
  return counts;
}

ComparedBoards on_test_data(Evaluator& evaluator, const Models& models) {
  const auto test = [&](const FinalModel& model) {
    return evaluator.test(model.parameters, model.normalisation);
  };
  const auto [quality, by_class] = test(models.federated);
  const std::vector<double> counts = samples_of(by_class.classes);
  ComparedBoards result{{},
                        {quality.samples,
                         counts.empty() ? quality.trivial : most_frequent_class(counts, counts),
                         {},
                         quality.score,
                         test(models.pooled).quality.score}};
  ModelScore mean;
  for (const FinalModel& own : models.alone) {
    const ModelScore& score = result.boards.emplace_back(result.all).alone =
        test(own).quality.score;
    for (const auto figure : {&ModelScore::accuracy, &ModelScore::loss, &ModelScore::mean_error})
      if (const std::optional<double> value = score.*figure)
        mean.*figure =
            (mean.*figure).value_or(0) + *value / static_cast<double>(models.alone.size());
  }
  result.all.alone = mean;
  return result;
}

ComparedBoards on_held_out(const Job& job, const ReadyFleet& fleet, const Models& models) {
  HeldOutScorer alone(job, fleet), federated(job, fleet), pooled(job, fleet);
  for (std::size_t i = 0; i < fleet.boards.size(); ++i) {
    alone.add(i, models.alone[i].parameters, models.alone[i].normalisation);
    federated.add(i, models.federated.parameters_of(i), fleet.boards[i].normalisation);
    pooled.add(i, models.pooled.parameters, fleet.boards[i].normalisation);
  }
  ComparedBoards result{std::vector<ComparedScores>(fleet.boards.size()), {}};
  if (federated.boards().empty()) return result;
  const LossKind loss = job.model.loss;
  const HoldoutResult all = pool_holdouts(loss, federated.boards());
  // As in the result of the run, the trivial answer of a classifier is one class for all boards.
  const std::vector<double> counts = samples_of(all.classes);
  result.all = {0, counts.empty() ? all.trivial : most_frequent_class(counts, counts),
                alone.quality().score, all.score, pooled.quality().score};
  for (std::size_t i = 0; i < fleet.boards.size(); ++i) {
    const std::string& name = fleet.boards[i].name;
    if (!federated.boards().contains(name)) continue;
    const HoldoutSums& sums = federated.boards().at(name).sums;
    const std::vector<double> own(sums.class_samples.begin(), sums.class_samples.end());
    result.boards[i] = {sums.samples, own.empty() ? sums.trivial : most_frequent_class(counts, own),
                        score_of(loss, alone.boards().at(name).sums), score_of(loss, sums),
                        score_of(loss, pooled.boards().at(name).sums)};
    result.all.samples += sums.samples;
  }
  return result;
}

}  // namespace comparison_detail

Result<FleetComparison> compare(const Job& job, const ReadyFleet& fleet,
                                std::optional<Dataset> test, const Trace& federated,
                                const SimulateOptions& options) {
  const Job steps = comparison_detail::adam_job(job, federated);
  BaselineSpec spec = comparison_detail::adam_spec(options, fleet.boards.size());
  const auto pooled = comparison_detail::train_pooled(steps, fleet, spec, options.threads);
  if (!pooled) return pooled.error();
  const auto alone = comparison_detail::train_each_alone(steps, fleet, spec, options);
  if (!alone) return alone.error();

  const FinalModel offered = federated.offered();
  const comparison_detail::Models models{offered, *pooled, *alone};
  FleetComparison comparison;
  comparison.adam_rate = spec.rate;
  for (const ReadyBoard& board : fleet.boards) comparison.boards.push_back(board.name);
  if (job.evaluate.holdout)
    comparison.held_out = comparison_detail::on_held_out(job, fleet, models);
  if (!test) return comparison;
  auto evaluator = Evaluator::create(job, *std::move(test));
  if (!evaluator) return evaluator.error();
  comparison.test = comparison_detail::on_test_data(*evaluator, models);
  return comparison;
}

}  // namespace signet

#include "agent/model/own_candidate.hpp"

#include <algorithm>
#include <utility>

#include "agent/model/comparison.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/unfinished_model.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/cause.hpp"
#include "core/base/text.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {
namespace own_candidate_detail {

// The held-out samples may raise the error on the others by this factor.
constexpr double kHeldOutHarmMax = 1.25;
constexpr double kExplainedMin = 0.02;
// A classifier that finds rare classes may be less accurate than the trivial answer.
constexpr double kSkillMin = 0.01;

double error_of(const ModelScore& score) {
  return score.accuracy ? 1 - *score.accuracy : score.mean_error.value_or(score.loss.value_or(0));
}

/// Also sets the card's normalisation if each board has its own.
Result<std::shared_ptr<const Trainer>> in_order_of(ModelCard& card, const Job& job,
                                                   std::shared_ptr<const Dataset> data) {
  auto made = Learner::create(job, "", std::move(data));
  if (!made) return made.error();
  const auto learner = std::make_shared<Learner>(*std::move(made));
  if (card.scales_on_boards) {
    const DataSummary summary = learner->summary();
    const Normalisation shared = normalisation_of(card);
    if (auto fits =
            check_normalisation(summary, shared, columns_count(job), summary.target_mean.size());
        !fits)
      return fits.error();
    ModelCard own = model_card(job);
    add_data(own_normalisation(summary, shared), own);
    card.normalisation = std::move(own.normalisation);
    card.target_normalisation = std::move(own.target_normalisation);
    card.scales_on_boards = false;
  }
  if (auto used = use_scales_of(card, job, *learner); !used) return used.error();
  return std::shared_ptr<const Trainer>(learner);
}

/// No comparison sees what the adapted model has learned from the held-out samples. Those of a
/// forecast are its newest ones, which a broken sensor may have spoilt.
bool held_out_samples_harm(const Job& job, const OwnCandidate& own) {
  const Dataset& data = *own.in_order->data();
  const auto training = split_holdout(data, job.evaluate.holdout.value_or(0)).training;
  std::vector<std::size_t> samples;
  for (std::size_t i = 0; i < training.size(); i += training.size() / 2000 + 1)
    samples.push_back(training[i]);
  const ModelCard& card = own.model.card;
  const ErrorScale scale{card, job.training.balance_classes};
  const auto with = sample_errors(card, own.model.parameters, data, samples, scale);
  const auto without = sample_errors(card, own.untrained_on_held_out(), data, samples, scale);
  return with && without && with->mean() > kHeldOutHarmMax * without->mean() &&
         standing_of(*with, *without, true) == Standing::Worse;
}

Status adapt_to_board(const Job& job, OwnCandidate& own, const Cancelled& cancelled) {
  const Dataset& data = *own.in_order->data();
  const Normalisation scales = normalisation_of(own.model.card);
  std::optional<std::vector<float>> reference;
  if (job.evaluate.holdout) {
    auto copy = adapt_without_held_out(job, own.model.parameters, {data, scales}, cancelled);
    if (!copy) return copy.error();
    reference = *std::move(copy);
  }
  auto adapted = adapted_model(job, own.model, data, cancelled, reference ? &*reference : nullptr);
  if (!adapted) return adapted.error();
  own.model = *std::move(adapted);
  own.reference = std::move(reference);
  log_info("the model is adapted to the {} of this board", counted(data.size(), "sample"));
  if (own.reference && held_out_samples_harm(job, own)) {
    log_warning(
        "adapting to the held-out samples made the model clearly worse on the other samples, so it "
        "is replaced by a copy adapted without the held-out samples");
    own.model = own_model(std::move(own.model.card), *own.reference, &data);
  }
  return {};
}

}  // namespace own_candidate_detail

std::optional<double> measure_skill(const OwnCandidate& own, double holdout) {
  using namespace own_candidate_detail;
  if (own.in_order == nullptr) return std::nullopt;
  const Dataset& data = *own.in_order->data();
  auto samples = samples_to_compare(data, holdout);
  if (samples.size() < kComparedSamplesMin) samples = samples_to_compare(data, 0);
  if (samples.empty()) return std::nullopt;
  auto result = evaluate(finished_model(own.model.card, own.untrained_on_held_out(), nullptr),
                         data.pick(samples));
  if (!result || verdict_of(result->quality) == Verdict::Unknown) return std::nullopt;
  Quality& quality = result->quality;
  // Many boards ask this every night, so that the usual level of 5 % would often be wrong.
  quality.samples /= 2;
  // On noise, a constant has a lower absolute error than the last value, and often than the mean.
  const auto is_explained = [](const TargetErrors& one) { return one.explained > kExplainedMin; };
  if (!is_useful(quality) ||
      (!result->targets.empty() && std::ranges::none_of(result->targets, is_explained)))
    return 0.0;
  return std::max(kSkillMin, 1 - error_of(quality.score) / error_of(quality.trivial));
}

Result<std::shared_ptr<const Dataset>> load_samples(const LoadSamples& load, const Job& job) {
  if (load) return load(job);
  return Error{ErrorKind::Missing, "this board has no data", Cause::NoDataPath};
}

Result<OwnCandidate> own_candidate(const Candidate& candidate, const LoadSamples& load,
                                   const Cancelled& cancelled) {
  using namespace own_candidate_detail;
  const Job& job = candidate.job;
  ModelCard card = candidate.card;
  if (external_parameters(job.model) > 0)
    return OwnCandidate{own_model(std::move(card), candidate.parameters, nullptr)};
  const auto data = load_samples(load, job);
  const auto in_order = data ? in_order_of(card, job, *data) : data.error();
  if (!in_order) {
    log_info("the data of job '{}' cannot be used: {}", job.name, in_order.error().message);
    if (candidate.card.scales_on_boards)
      return Error{ErrorKind::Mismatch, in_order.error().message, in_order.error().cause};
    OwnCandidate shared{own_model(std::move(card), candidate.parameters, nullptr)};
    shared.data_error = in_order.error();
    return shared;
  }
  OwnCandidate own{own_model(std::move(card), candidate.parameters, (*in_order)->data()),
                   std::nullopt, *data, *in_order};
  if (const Status adapted = job.training.adapt ? adapt_to_board(job, own, cancelled) : Status();
      !adapted) {
    if (cancelled && cancelled()) return Error{ErrorKind::Unavailable, "the agent is stopping"};
    log_no_adaptation(adapted.error());
  }
  return own;
}

}  // namespace signet

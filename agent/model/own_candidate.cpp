#include "agent/model/own_candidate.hpp"

#include <algorithm>
#include <utility>

#include "agent/model/card_fit.hpp"
#include "agent/model/own_model.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/cause.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/own_levels.hpp"

namespace signet {
namespace own_candidate_detail {

/// Also sets the card's normalisation if each board has its own.
Result<std::shared_ptr<const Trainer>> in_order_of(ModelCard& card, const Candidate& candidate,
                                                   std::shared_ptr<const Dataset> data) {
  const Job& job = candidate.job;
  auto made = Learner::create(job, "", std::move(data));
  if (!made) return made.error();
  const auto learner = std::make_shared<Learner>(*std::move(made));
  if (card.levels_on_boards) {
    if (auto added = add_own_levels(*learner->data(), card); !added) return added.error();
    if (candidate.run_levels.size() == card.normalisation.mean.size())
      card.normalisation.mean = candidate.run_levels;
  } else if (card.scales_on_boards) {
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

/// For a board that cannot train on its log, which then counts as normal throughout.
Result<OwnCandidate> with_levels_of_whole_log(Candidate& candidate, const LoadSamples& load) {
  Job unlabelled = candidate.job;
  unlabelled.data = unlabelled_settings(candidate.card);
  auto log = load_samples(load, unlabelled);
  if (!log && is_of_periods(log.error())) {
    unlabelled.data = with_independent_rows(unlabelled.data);  // This reading ignores all tables.
    log = load_samples(load, unlabelled);
  }
  ModelCard card = candidate.card;
  if (const Status added = log ? add_own_levels(**log, card) : log.error(); !added)
    return Error{ErrorKind::Mismatch, added.error().message, added.error().cause};
  log_info("the model takes its levels from all {} of this board",
           counted((*log)->size(), "sample"));
  return OwnCandidate{own_model(std::move(card), std::move(candidate.parameters), log->get())};
}

Result<OwnCandidate> without_training_data(Candidate& candidate, const Error& why,
                                           const LoadSamples& load) {
  // A log of nothing but faults has no normal level.
  const bool has_only_faults =
      why.cause == Cause::NoNormalClass || why.cause == Cause::UnansweredAlarms;
  if (candidate.card.levels_on_boards && !has_only_faults)
    return with_levels_of_whole_log(candidate, load);
  if (candidate.card.scales_on_boards) return Error{ErrorKind::Mismatch, why.message, why.cause};
  return OwnCandidate{own_model(candidate.card, std::move(candidate.parameters), nullptr)};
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
  return {};
}

}  // namespace own_candidate_detail

Result<BoardSamples> load_with_whole_log(const LoadSamples& load, const Job& job) {
  if (!load) return Error{ErrorKind::Missing, "this board has no data", Cause::NoDataPath};
  return load(job);
}

Result<std::shared_ptr<const Dataset>> load_samples(const LoadSamples& load, const Job& job) {
  const auto samples = load_with_whole_log(load, job);
  if (!samples) return samples.error();
  return samples->data;
}

Result<OwnCandidate> own_candidate(Candidate& candidate, const LoadSamples& load,
                                   const Cancelled& cancelled) {
  using namespace own_candidate_detail;
  const Job& job = candidate.job;
  ModelCard card = candidate.card;
  const auto data = load_samples(load, job);
  const auto in_order = data ? in_order_of(card, candidate, *data) : data.error();
  if (!in_order) {
    log_info("the data of job '{}' cannot be used: {}", job.name, in_order.error().message);
    auto shared = without_training_data(candidate, in_order.error(), load);
    if (shared) shared->data_error = in_order.error();
    return shared;
  }
  OwnCandidate own{own_model(std::move(card), std::move(candidate.parameters), (*in_order)->data()),
                   std::nullopt, *data, *in_order};
  if (const Status adapted = job.training.adapt ? adapt_to_board(job, own, cancelled) : Status();
      !adapted) {
    if (cancelled && cancelled()) return Error{ErrorKind::Unavailable, "the agent is stopping"};
    log_no_adaptation(adapted.error());
  }
  return own;
}

}  // namespace signet

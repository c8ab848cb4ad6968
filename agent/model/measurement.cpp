#include "agent/model/measurement.hpp"

#include <algorithm>
#include <vector>

#include "agent/model/board_labels.hpp"
#include "agent/model/comparison.hpp"
#include "agent/model/good_night.hpp"
#include "agent/model/private_model.hpp"
#include "core/base/margins.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/stretches.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/platform/log.hpp"
#include "core/predict/predictor.hpp"
#include "core/predict/same_inputs.hpp"

namespace signet {

namespace {

/// None with too few samples, or if the model cannot read them.
std::optional<SampleErrors> held_out_errors(const ModelCard& card,
                                            std::span<const float> parameters, const Dataset* data,
                                            double share, const ErrorScale& scale) {
  if (data == nullptr || share == 0) return std::nullopt;
  const auto samples = samples_to_compare(*data, share, scale.classes);
  if (samples.size() < kComparedSamplesMin) return std::nullopt;
  auto errors = sample_errors(card, parameters, *data, samples, scale);
  return errors ? std::optional(*std::move(errors)) : std::nullopt;
}

/// The board's data as the old model reads them; null if it cannot.
std::shared_ptr<const Dataset> data_for(const ModelCard& old, const ModelPair& pair) {
  if (have_same_inputs(pair.own.model.card, old)) return pair.own.data;
  Job job = pair.candidate.job;
  const DataSpec& labels = pair.candidate.job.data;
  job.model = old.model;
  job.data = input_settings(old);
  job.data.classes = labels.classes;
  job.data.class_names = labels.class_names;
  job.data.gathers_classes = labels.gathers_classes;
  auto data = load_samples(pair.load, job);
  if (!data) log_info("the old model cannot read the board's data: {}", data.error().message);
  return data ? *std::move(data) : nullptr;
}

/// A few held-out stretches may lack the very state of the machine that a model misnames.
void compare_on_normal_samples(const ModelPair& pair, const StoredModel& old, Measurement& found) {
  const auto errors_of = [&](const TrainedModel& model, const Dataset& data) {
    return sample_errors(model.card, model.parameters, data,
                         normal_samples_to_compare(data, pair.candidate.job.data), {model.card});
  };
  const auto old_data = pair.own.data != nullptr ? data_for(old.model.card, pair) : nullptr;
  if (old_data == nullptr) return;
  const auto errors = errors_of(pair.own.model, *pair.own.data);
  const auto old_errors = errors_of(old.model, *old_data);
  if (!errors || !old_errors || errors->errors.size() < kComparedSamplesMin) return;
  found.evidence.compared = {errors->errors.size(), errors->mean(), old_errors->mean()};
}

/// False if the old model has trained on the samples that another rule holds out now.
bool has_same_split(const StoredModel& old, const DataSpec& spec, const Dataset& data) {
  return old.model.card.data.series.stretch_ms == spec.series.stretch_ms &&
         (!has_long_recordings(data) || holds_out_recordings(old.labels));
}

void compare_on_held_out(const ModelPair& pair, const StoredModel& old, Measurement& found) {
  const OwnCandidate& own = pair.own;
  const Job& job = pair.candidate.job;
  const ModelCard &card = own.model.card, &old_card = old.model.card;
  if (own.data == nullptr || !has_same_split(old, card.data, *own.data)) return;
  const double share =
      std::min(job.evaluate.holdout.value_or(0), holdout_of(old.labels).value_or(1));
  const bool is_adapted = !old_card.adapted_from.empty();
  const auto reference = is_adapted ? pair.files.read_reference(old.model) : std::nullopt;
  const ErrorScale scale{card, job.training.balance_classes, common_classes(card, old_card)};
  const auto errors =
      held_out_errors(card, own.untrained_on_held_out(), own.data.get(), share, scale);
  if (!errors || (is_adapted && !reference)) return;
  const auto data = data_for(old_card, pair);
  const auto old_errors = held_out_errors(old_card, reference ? *reference : old.model.parameters,
                                          data.get(), share, scale);
  if (!old_errors) return;
  found.evidence.compared = {.samples = errors->errors.size(),
                             .error = errors->mean(),
                             .old_error = old_errors->mean(),
                             .mistakes = errors->mistakes,
                             .old_mistakes = old_errors->mistakes};
  found.compared = errors->score;
  found.old_compared = old_errors->score;
  if (scale.classes) return;
  found.score = errors->score;
  found.old_score = old_errors->score;
}

bool loses_on(const ModelCard& card, const Dataset& data, std::span<const std::size_t> samples,
              const SampleErrors& errors) {
  // A forecast falls back on the trivial answer by itself, so only its live error tells.
  if (card.data.series.derive == Derive::Changes) return false;
  if (!errors.score.accuracy) {
    const std::vector<std::uint32_t> held(samples.begin(), samples.end());
    const auto trivial = trivial_regression(data, held);
    return trivial && is_clearly_worse(errors.score, trivial->score, samples.size());
  }
  std::vector<std::uint64_t> counts;
  for (const ClassMistakes& one : errors.mistakes.classes)
    if (one.samples > 0) counts.push_back(static_cast<std::uint64_t>(one.samples));
  // A log with one class cannot show what a model is good for.
  if (counts.size() < 2) return false;
  const auto [rarest, most] = std::ranges::minmax(counts);
  const ModelScore trivial{
      .accuracy = static_cast<double>(most) / static_cast<double>(samples.size()),
      .balanced_accuracy = 1 / static_cast<double>(counts.size())};
  const std::uint64_t judged =
      errors.mistakes.is_balanced ? balanced_samples(counts.size(), rarest) : samples.size();
  return is_clearly_worse(errors.score, trivial, judged);
}

bool is_useless(const ModelPair& pair, const StoredModel& old) {
  const ModelCard& card = old.model.card;
  const auto data = data_for(card, pair);
  if (data == nullptr || data->size() < kComparedSamplesMin) return false;
  const auto samples = samples_to_compare(*data, 0);
  const auto errors = sample_errors(card, old.model.parameters, *data, samples,
                                    {card, pair.candidate.job.training.balance_classes});
  // On a short, quiet log, the trivial answer beats good models too. Their errors then stay below
  // the deviation of their training data, which is the unit here.
  return errors && (errors->score.accuracy || errors->mean() > 1) &&
         loses_on(card, *data, samples, *errors);
}

const char* why_not_compared(const Evidence& evidence, bool same_task) {
  if (!same_task)
    return "which was trained for another task (for example, other targets or labels)";
  if (!evidence.has_rival) return "which was never offered";
  if (evidence.has_periods) return "because too few normal samples suit both";
  return "because too few samples are held out from both";
}

void add_old_model(const ModelPair& pair, const StoredModel& old, Measurement& found) {
  const Candidate& candidate = pair.candidate;
  const ModelCard &card = pair.own.model.card, &old_card = old.model.card;
  if (candidate.forced) return;
  const bool same_task = have_same_task(card, old_card);
  const bool is_own = !old_card.adapted_from.empty() || !old_card.baseline.empty();
  const bool can_predict =
      pair.fit != InputFit::Unknown || (same_task && have_same_inputs(card, old_card));
  // A model that was never offered yields to a good run, but not to an unfinished one.
  const bool yields =
      old.labels.text(kOfferedKey).empty() && candidate.origin == Candidate::Origin::Offer;
  Evidence& evidence = found.evidence;
  evidence.old_samples = samples_of(old.labels);
  // A disk that is not mounted yet looks like a board without data. But if the board sees its log
  // and cannot train on it, waiting would not help.
  const bool has_trained = is_own || evidence.old_samples > 0U;
  const bool only_predicts =
      pair.fit == InputFit::Fits && pair.own.data_error.kind != ErrorKind::Unavailable;
  evidence.needs_data = pair.own.data == nullptr && !only_predicts && (has_trained || !can_predict);
  evidence.has_rival = same_task && !yields;
  found.why_not_compared = std::string("it was not compared with the old model, ") +
                           why_not_compared(evidence, same_task);
  if (evidence.has_rival && evidence.has_periods) compare_on_normal_samples(pair, old, found);
  if (evidence.has_rival && !evidence.has_periods) compare_on_held_out(pair, old, found);
  add_nights(candidate, found.compared, old.labels, evidence);
  if (decide(evidence) == Decision::DeclineFewSamples)
    evidence.old_is_useless = is_useless(pair, old);
}

}  // namespace

std::optional<PresentScore> present_score(const Job& job, const StoredModel& in_use,
                                          const BoardModels& files, const LoadSamples& load) {
  const ModelCard& card = in_use.model.card;
  if (!reads_like(card, job)) return std::nullopt;
  const bool is_adapted = !card.adapted_from.empty();
  const auto reference = is_adapted ? files.read_reference(in_use.model) : std::nullopt;
  const auto data = load_samples(load, job);
  const double share =
      std::min(job.evaluate.holdout.value_or(0), holdout_of(in_use.labels).value_or(1));
  if ((is_adapted && !reference) || !data || share == 0 ||
      !has_same_split(in_use, job.data, **data))
    return PresentScore();
  const auto samples = samples_to_compare(**data, share);
  if (samples.size() < kComparedSamplesMin) return PresentScore();
  const auto errors = sample_errors(card, reference ? *reference : in_use.model.parameters, **data,
                                    samples, {card, job.training.balance_classes});
  if (!errors) return std::nullopt;  // The data have other columns.
  return PresentScore{errors->score, loses_on(card, **data, samples, *errors)};
}

Measurement measure_models(const ModelPair& pair) {
  const OwnCandidate& own = pair.own;
  const Job& job = pair.candidate.job;
  Measurement found;
  found.doubt = doubt_of_learning(pair.candidate, own);
  found.evidence = {.forced = pair.candidate.forced, .may_be_noise = !found.doubt.empty()};
  found.evidence.review = pair.candidate.review;
  found.evidence.has_periods = takes_labels_from_periods(job.data);
  if (own.data != nullptr) found.evidence.samples = own.data->size();
  if (pair.in_use) add_old_model(pair, *pair.in_use, found);
  if (found.score == ModelScore())
    if (const auto errors = held_out_errors(own.model.card, own.untrained_on_held_out(),
                                            own.data.get(), job.evaluate.holdout.value_or(0),
                                            {own.model.card, job.training.balance_classes}))
      found.score = errors->score;
  return found;
}

}  // namespace signet

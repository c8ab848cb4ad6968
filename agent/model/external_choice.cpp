#include "agent/model/external_choice.hpp"

#include <cmath>

#include "agent/model/board_labels.hpp"
#include "agent/model/decision.hpp"
#include "agent/model/good_night.hpp"
#include "agent/model/saved_scores.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace external_choice_detail {

/// The newest results of both models on the same samples, or else the newest of the new one alone.
ScorePair find_scores(const std::vector<ScorePair>& pairs, const std::string& model,
                      const std::string& in_use) {
  ScorePair found;
  for (const ScorePair& pair : pairs) {
    // A rollback offers the model that was in use before.
    const ScorePair one = pair.model.digest == model ? pair : ScorePair{pair.in_use, pair.model};
    if (one.model.digest != model || one.model.samples == 0) continue;
    if (one.in_use.digest == in_use && one.in_use.samples == one.model.samples) {
      found = one;
    } else if (found.in_use.samples == 0) {
      found.model = one.model;
    }
  }
  return found;
}

/// A trainer that cannot count correct answers reports none.
bool counts_mistakes(const Job& job, const ScorePair& scores) {
  return has_accuracy(job.model.loss) && (scores.model.correct > 0 || scores.in_use.correct > 0);
}

ModelScore model_score(const TrainerScore& score, bool classifies) {
  if (score.samples == 0) return {};
  if (classifies)
    return {.accuracy = static_cast<double>(score.correct) / static_cast<double>(score.samples)};
  return std::isfinite(score.loss) ? ModelScore{.loss = score.loss} : ModelScore();
}

Mistakes mistakes_of(const TrainerScore& score) {
  return {.classes = {{.samples = static_cast<double>(score.samples),
                       .wrong = static_cast<double>(score.samples - score.correct)}}};
}

Comparison comparison_of(const ScorePair& scores, bool classifies) {
  Comparison comparison{.samples = static_cast<std::size_t>(scores.in_use.samples),
                        .error = scores.model.loss,
                        .old_error = scores.in_use.loss,
                        .is_of_trainer = true};
  if (!classifies) return comparison;
  comparison.mistakes = mistakes_of(scores.model);
  comparison.old_mistakes = mistakes_of(scores.in_use);
  // One row that is not finite spoils both losses, but is only one mistake.
  if (!std::isfinite(scores.in_use.loss)) comparison.error = comparison.mistakes.share();
  return comparison;
}

/// A model that was never offered yields as a built-in one does.
bool has_rival(const Candidate& candidate, const ModelLabels& in_use) {
  return !in_use.text(kOfferedKey).empty() || candidate.origin != Candidate::Origin::Offer;
}

const char* why_not_compared(const Job& job, const ScorePair& scores) {
  if (!job.evaluate.holdout) return "because the job has no evaluate.holdout";
  if (scores.model.samples > 0) return "which has other tensors, or was not evaluated in that run";
  return "because the board has missed its evaluation, or its trainer holds out too few samples";
}

Choice compared(const Evidence& evidence, const ScorePair& scores, bool classifies) {
  const Decision decision = decide(evidence);
  const ModelScore score = model_score(scores.model, classifies),
                   old = model_score(scores.in_use, classifies);
  const bool takes = decision == Decision::Take;
  Choice choice{takes ? OfferOutcome::Taken : OfferOutcome::Declined, "", takes ? score : old};
  const std::string samples = counted(scores.model.samples, "held-out sample");
  const bool is_finite = std::isfinite(scores.model.loss),
             was_finite = std::isfinite(scores.in_use.loss);
  if (!is_finite && !was_finite) {
    choice.reason = "the loss of both the new and the old model is not finite on " + samples;
    choice.check = OfferCheck::DataNotFinite;
  } else if (!is_finite || !was_finite) {
    choice.reason = std::string("the loss of only the ") + (is_finite ? "old" : "new") +
                    " model is not finite on " + samples;
  } else if (takes) {
    choice.reason = figures_text(score, old) + " on " + samples;
  } else if (decision == Decision::DeclineWorseNight) {
    choice.reason = worse_night_text(evidence, figures_text(score, old) + " on " + samples);
  } else {
    choice.reason = "it is worse than the old model, with " + figures_text(score, old) + " on " +
                    samples +
                    "; if the trainer holds out other samples in each run, the old model has "
                    "trained on these, and wins for that reason";
  }
  choice.is_compared = is_finite || was_finite;
  if (!takes && is_finite && is_worse_night(evidence)) choice.check = OfferCheck::WorseNight;
  return choice;
}

}  // namespace external_choice_detail

Choice choose_external(const Candidate& candidate, const BoardModels& files) {
  using namespace external_choice_detail;
  const Job& job = candidate.job;
  const auto in_use = files.current(job.name);
  const std::string digest = digest_in_file(candidate.parameters, candidate.card.tensors);
  const ScorePair scores =
      find_scores(read_scores(files, job.name), digest, in_use ? in_use->text("digest") : "");
  const bool classifies = counts_mistakes(job, scores);
  Choice taken{.score = model_score(scores.model, classifies)};
  if (candidate.forced || (in_use && in_use->text("digest") == digest)) return taken;
  Evidence evidence{.has_rival = in_use && has_rival(candidate, *in_use),
                    .compared = comparison_of(scores, classifies),
                    .review = candidate.review};
  evidence.compared.first_loss = candidate.first_loss;
  if (evidence.has_rival && evidence.is_compared()) {
    add_nights(candidate, taken.score, *in_use, evidence);
    return compared(evidence, scores, classifies);
  }
  if (decide(evidence) != Decision::Take) return choice_of_others(candidate.review);
  if (!evidence.has_rival) return taken;
  taken.reason =
      std::string("it was not compared with the old model, ") + why_not_compared(job, scores);
  taken.check = OfferCheck::NotCompared;
  return taken;
}

}  // namespace signet

#include "core/job/rotated_checks.hpp"

#include <variant>

#include "core/job/vote_method.hpp"
#include "core/model/network.hpp"

namespace signet {

std::vector<RotatedConflict> rotated_conflicts(const Job& job) {
  std::vector<RotatedConflict> all;
  if (vote_method(job).rule != RuleKind::Rotated) return all;
  const auto refuse = [&all](bool found, const char* key, const std::string& because) {
    if (found)
      all.push_back({key, "cannot be combined with vote.feedback = \"rotated\", because " +
                              because + ": remove one of the two keys"});
  };
  const TrainingSpec& training = job.training;
  refuse(job.privacy.enabled(), "privacy.epsilon", "the local steps use gradients without noise");
  refuse(job.rate.horizon == Horizon::Open, "rate.horizon",
         "the rate of that rule follows from the number of rounds");
  refuse(job.rate.controller == ControllerKind::Paper, "rate.controller",
         "\"paper\" needs votes on gradients");
  refuse(!std::holds_alternative<ByDimension>(job.rate.smoothness), "rate.smoothness",
         "the rate of that rule uses no smoothness");
  refuse(job.rate.statistic != Statistic::Local, "rate.statistic",
         "the rate of that rule follows from the mismatches between the votes");
  refuse(training.local_rate && !has_local_layers(job.model), "training.local_rate",
         "the length of the local steps follows from the learning rate");
  refuse(training.zero != ZeroRule::Random, "training.zero",
         "a rotated sign belongs to no single parameter");
  refuse(job.tie != TieRule::Random, "vote.tie", "a rotated sign belongs to no single parameter");
  refuse(job.weights != VoteWeights::Equal, "vote.weights",
         "the carries need all counted votes to have the same weight");
  refuse(!job.outcome_follows && !job.orthogonal, "vote.outcome",
         "that rule needs the orthogonal outcome");
  return all;
}

}  // namespace signet

// stop.target_accuracy and stop.patience end a run by its result. A job with periods ignores them:
// it holds out no marked row, so a model that has learned no fault has the best accuracy. Rotated
// votes without classes ignore the patience, because their loss swings until the rate falls.
#pragma once

#include <string>

#include "core/job/job.hpp"
#include "core/job/vote_method.hpp"

namespace signet {

inline bool has_swinging_loss(const Job& job) {
  return vote_method(job).rule == RuleKind::Rotated && !has_accuracy(job.model.loss);
}

/// True if the job has one of the two keys, and does not ignore it.
inline bool stops_by_result(const Job& job) {
  return (job.stop.target_accuracy || job.stop.patience) && !takes_labels_from_periods(job.data) &&
         !has_swinging_loss(job);
}

/// Sentences that name the keys that the job has but ignores; "" if there are none.
inline std::string ignored_stops_warning(const Job& job) {
  const bool has_target = job.stop.target_accuracy.has_value();
  const bool has_patience = job.stop.patience.has_value();
  if (stops_by_result(job) || !(has_target || has_patience)) return "";
  if (has_swinging_loss(job))
    return "The run ignores stop.patience, because the loss of rotated votes swings until the rate "
           "falls, so an early stop would leave a poor model. Remove this key from the job, or use "
           "stop.early.";
  const bool has_both = has_target && has_patience;
  return std::string("The run ignores ") + (has_target ? "stop.target_accuracy" : "") +
         (has_both ? " and " : "") + (has_patience ? "stop.patience" : "") +
         ", because a job with periods holds out no marked rows, so its accuracy does not show "
         "whether a fault is learned. Remove " +
         (has_both ? "these keys" : "this key") + " from the job.";
}

}  // namespace signet

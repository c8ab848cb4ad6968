#pragma once

#include <deque>
#include <span>
#include <string>
#include <vector>

#include "coordinator/round/evaluation/holdout_result.hpp"
#include "core/job/job.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {

/// The result of the boards with its trivial answer.
Quality held_out_quality(const Job& job, const HoldoutResult& result, const Normalisation& run);

/// Adds the result of the boards' own models, if any was adapted.
void add_adapted(const AdaptedResults& own, Quality& quality);

/// Collects the evaluations and losses of a run, and says whether its model is any good.
class QualityWatch {
 public:
  /// `continues`: the run keeps its starting model unless a later one is better.
  explicit QualityWatch(const Job& job, bool continues = false);

  /// Continues with what an earlier process saved.
  void restore(Quality saved, std::span<const Evaluated> evaluations);
  /// The starting model's result.
  void add_start(const ModelScore& score) { last_.start = score; }
  /// An evaluation on the test data, or by boards.
  void add_evaluation(RoundId round, Quality result);
  /// The mean training loss of a round; NaN if nobody voted.
  void add_round(RoundId round, double loss);

  const ModelScore& score() const { return last_.score; }
  /// True if the training loss has fallen so far that the starting model has not known some
  /// samples.
  bool has_learned() const;
  /// The last evaluation with all warnings.
  Quality quality() const { return with_warnings(last_); }
  /// The same, but without an evaluation of another model than that after `round` rounds.
  Quality quality_after(RoundId round) const;
  /// Any evaluation of the run with its warnings.
  Quality completed(const Quality& quality) const { return with_warnings(with_start(quality)); }
  /// True if boards may use a model with this result. A blend protects them from a poor forecast.
  bool may_offer(const Quality& quality, Margin margin) const {
    return blends_ || is_useful(quality, margin);
  }

 private:
  Quality with_start(Quality quality) const;
  Quality with_warnings(Quality quality) const;

  bool classifies_, balanced_, is_of_network_, is_of_faults_, blends_, continues_;
  std::vector<std::string> targets_;
  Quality last_;
  LossCurve curve_;
  std::vector<double> first_losses_;  // none after a restart
  std::deque<double> losses_;         // of the last rounds
};

}  // namespace signet

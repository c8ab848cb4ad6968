#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "coordinator/round/events.hpp"
#include "coordinator/store/write_budget.hpp"
#include "core/base/model_score.hpp"
#include "core/base/time.hpp"

namespace signet {

/// A model that may be exported.
struct OfferedModel {
  SharedSnapshot snapshot;
  ModelScore score = {};
  SharedTensors tensors = {};
  std::vector<double> error_counts = {};  ///< see ExportedModel
};

/// Chooses the models that are exported during a run. No I/O. At most one model waits.
///
/// The best evaluated model is due at once. An endless run also exports its newest evaluated model
/// once a minute, because its data may have changed since the best one. A run without evaluations
/// exports a model every ten minutes. All of them together use a tenth of the limit of disk writes.
class ExportQueue {
 public:
  /// `kept`: the best result in the files of this run.
  ExportQueue(ModelScore kept, bool endless, std::uint64_t bytes_per_day, Instant now);

  /// `preferred`: boards found it the best so far, although other boards gave a better result.
  void add_evaluated(OfferedModel model, bool preferred);
  /// The result of the best evaluated model.
  const ModelScore& best() const { return best_; }
  bool has_evaluations() const { return best_.known(); }
  bool wants_unevaluated(Instant now) const;
  void add_unevaluated(OfferedModel model);

  /// The model to write now, if any.
  std::optional<OfferedModel> take(Instant now);
  /// `model` is the last one taken, and could not be written. If it is still the best, it is due
  /// again in a minute.
  void give_back(OfferedModel model, Instant now);
  /// At the end: the best model if it still waits, regardless of the limit.
  std::optional<OfferedModel> take_best();

 private:
  ModelScore best_;
  bool endless_;
  WriteBudget budget_;
  std::uint64_t bytes_ = 0;  // of all models that were taken
  std::optional<OfferedModel> waiting_;
  bool waiting_is_best_ = false, taken_is_best_ = false;
  Instant retry_at_ = Instant::min();
  std::optional<Instant> taken_;  // time of the last one
};

}  // namespace signet

#pragma once

#include <optional>
#include <span>

#include "core/job/job.hpp"
#include "core/model/frozen_part.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// The weight decay of a run that chooses its rule or has rotated votes, for a fleet with this
/// number of samples. It stands for a fixed prior of the parameters, and therefore falls with the
/// amount of data. 0 if the job has `training.weight_decay`, or a starting model, which should not
/// be forgotten.
float default_weight_decay(const Job& job, double samples);

/// Adds weight decay to what an agent votes on: `training.weight_decay`, or that of the terms.
class WeightDecay {
 public:
  explicit WeightDecay(const Job& job);

  void use_terms(const VoteTerms& terms);
  /// `vector`: a gradient of the parameters that are not `frozen`.
  void add_to(std::span<float> vector, std::span<const float> parameters,
              const FrozenPart& frozen) const;

 private:
  std::optional<double> of_job_;
  float factor_ = 0;
};

}  // namespace signet

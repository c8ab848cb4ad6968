#include "agent/trainer/batch_source.hpp"

#include <algorithm>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/training_draws.hpp"
#include "core/job/job.hpp"
#include "core/model/losses.hpp"

namespace signet {

BatchSource batch_source(const Job& job, const Dataset& data, std::vector<std::uint32_t> training) {
  // The privacy guarantee needs the same chance for each sample.
  if (job.model.loss != LossKind::SoftmaxCrossEntropy || job.privacy.enabled())
    return {.samples = std::move(training)};
  // Until the run has named its classes, a board may have more of them than the model.
  const std::size_t classes = std::max(job.model.outputs, data.notes().classes.size());
  TrainingDraws draws = training_draws(data.labels(), classes, std::move(training));
  BatchSource source{.samples = std::move(draws.samples)};
  if (job.training.balance_classes)
    source.class_offsets = balancing_offsets(std::span(draws.class_sizes).first(job.model.outputs));
  return source;
}

}  // namespace signet

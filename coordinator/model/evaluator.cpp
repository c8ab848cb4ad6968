#include "coordinator/model/evaluator.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "core/base/check.hpp"
#include "core/data/holdout.hpp"

namespace signet {

Result<Evaluator> Evaluator::create(const ModelSpec& spec, Dataset test) {
  auto network = Network::create(spec);
  if (!network) return network.error();
  return Evaluator(std::move(*network), std::move(test));
}

Result<Evaluator> Evaluator::create(const Job& job, Dataset test) {
  auto evaluator = create(job.model, std::move(test));
  if (evaluator && job.normalise == Normalise::Board)
    evaluator->own_figures_ = evaluator->test_.summarise(normalised_count(job));
  return evaluator;
}

std::size_t Evaluator::batch_size() const {
  const std::size_t sample = std::max<std::size_t>(1, test_.features_count()) * sizeof(float);
  return std::clamp<std::size_t>(kBatchBytes / sample, 1, kBatch);
}

std::uint64_t Evaluator::working_bytes() const {
  return std::uint64_t{batch_size()} * test_.features_count() * sizeof(float) +
         network_.scratch_bytes();
}

Judgement Evaluator::judge(std::span<const float> parameters, const Normalisation& normalisation) {
  const std::size_t most = batch_size();
  const Status aligned = align(normalisation);
  SIGNET_CHECK(aligned, "the test data's names were compared when the run began");
  const Normalisation scales =
      own_figures_ ? own_normalisation(*own_figures_, normalisation) : normalisation;
  Judgement sum;
  classes_.assign(test_.labels().empty() ? 0 : network_.outputs_count(), {});
  const std::size_t confused = classes_.size() <= kConfusedClassesMax ? classes_.size() : 0;
  confusion_.assign(confused, std::vector<std::uint64_t>(confused));
  std::vector<std::size_t> indices;
  std::vector<std::int32_t> found;
  for (std::size_t from = 0; from < test_.size(); from += most) {
    indices.resize(std::min(most, test_.size() - from));
    std::iota(indices.begin(), indices.end(), from);
    test_.gather(indices, scales, batch_);
    found.resize(batch_.labels.size());
    const Judgement part = network_.judge(parameters, batch_.view(), found);
    for (std::size_t i = 0; i < found.size(); ++i) {
      ClassCounts& of_label = classes_[static_cast<std::size_t>(batch_.labels[i])];
      ++of_label.samples;
      if (found[i] == batch_.labels[i]) ++of_label.correct;
      if (found[i] < 0) continue;
      const auto predicted = static_cast<std::size_t>(found[i]);
      ++classes_[predicted].predicted;
      if (confused > 0) ++confusion_[static_cast<std::size_t>(batch_.labels[i])][predicted];
    }
    sum.samples += part.samples;
    sum.correct += part.correct;
    sum.loss_sum += part.loss_sum;
  }
  last_ = sum;
  return sum;
}

Quality Evaluator::quality(const std::vector<std::string>& classes) const {
  Quality quality;
  if (!classes_.empty()) quality.accuracy = last_.accuracy();
  quality.loss = last_.loss();
  const auto name = [&](std::size_t label) {
    return label < classes.size() ? classes[label] : std::to_string(label);
  };
  add_classes(classes_, name, quality);
  add_trivial_regression(test_, quality);
  return quality;
}

}  // namespace signet

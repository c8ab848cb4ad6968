#include "coordinator/model/evaluator.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/job/board_figures.hpp"

namespace signet {

Result<Evaluator> Evaluator::create(const ModelSpec& spec, Dataset test) {
  auto network = Network::create(spec);
  if (!network) return network.error();
  return Evaluator(std::move(*network), spec.loss, std::move(test));
}

Result<Evaluator> Evaluator::create(const Job& job, Dataset test) {
  if (auto fits = check_for_normalisation(job, test); !fits)
    return with_prefix("test data: ", fits.error());
  auto evaluator = create(job.model, std::move(test));
  if (!evaluator) return evaluator;
  evaluator->class_names_ = job.data.class_names;
  if (normalises_on_boards(job)) evaluator->own_figures_ = summary_for(job, evaluator->test_);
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

Normalisation Evaluator::scales_for(const Normalisation& run) const {
  return own_figures_ ? own_normalisation(*own_figures_, run) : run;
}

Judgement Evaluator::judge(std::span<const float> parameters, const Normalisation& normalisation) {
  const std::size_t most = batch_size();
  const Status aligned = align(normalisation);
  SIGNET_CHECK(aligned, "the test data's names were compared when the run began");
  const Normalisation scales = scales_for(normalisation);
  Judgement sum;
  auto& [classes, confusion] = by_class_;
  classes.assign(test_.labels().empty() ? 0 : network_.outputs_count(), {});
  const std::size_t confused = classes.size() <= kConfusedClassesMax ? classes.size() : 0;
  confusion.assign(confused, std::vector<std::uint64_t>(confused));
  std::vector<std::size_t> indices;
  std::vector<std::int32_t> found;
  for (std::size_t from = 0; from < test_.size(); from += most) {
    indices.resize(std::min(most, test_.size() - from));
    std::iota(indices.begin(), indices.end(), from);
    test_.gather(indices, scales, batch_);
    found.resize(batch_.labels.size());
    sum.add(network_.judge(parameters, batch_.view(), found));
    for (std::size_t i = 0; i < found.size(); ++i) {
      ClassCounts& of_label = classes[static_cast<std::size_t>(batch_.labels[i])];
      ++of_label.samples;
      if (found[i] == batch_.labels[i]) ++of_label.correct;
      if (found[i] < 0) continue;
      const auto predicted = static_cast<std::size_t>(found[i]);
      ++classes[predicted].predicted;
      if (confused > 0) ++confusion[static_cast<std::size_t>(batch_.labels[i])][predicted];
    }
  }
  return sum;
}

TestResult Evaluator::test(std::span<const float> parameters, const Normalisation& normalisation) {
  Quality quality;
  quality.score = judge(parameters, normalisation).score(loss_);
  quality.samples = test_.size();
  add_classes(by_class_.classes,
              normalisation.classes.empty() ? class_names_ : normalisation.classes, quality);
  add_trivial_regression(test_, loss_, quality);
  if (loss_ == LossKind::Reconstruction) {
    quality.trivial = trivial_reconstruction(test_, scales_for(normalisation));
    quality.trivial_answer = kTrivialReconstruction;
  }
  return {std::move(quality), by_class_};
}

}  // namespace signet

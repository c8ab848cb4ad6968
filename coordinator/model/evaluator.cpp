#include "coordinator/model/evaluator.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "core/base/check.hpp"

namespace signet {

Result<Evaluator> Evaluator::create(const ModelSpec& spec, Dataset test) {
  auto network = Network::create(spec);
  if (!network) return network.error();
  return Evaluator(std::move(*network), std::move(test));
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
  Judgement sum;
  std::vector<std::size_t> indices;
  for (std::size_t from = 0; from < test_.size(); from += most) {
    indices.resize(std::min(most, test_.size() - from));
    std::iota(indices.begin(), indices.end(), from);
    test_.gather(indices, normalisation, batch_);
    const Judgement part = network_.judge(parameters, batch_.view());
    sum.samples += part.samples;
    sum.correct += part.correct;
    sum.loss_sum += part.loss_sum;
  }
  return sum;
}

}  // namespace signet

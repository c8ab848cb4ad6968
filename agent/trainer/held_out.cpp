#include "agent/trainer/held_out.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/data/anomaly/error_counts.hpp"
#include "core/data/dataset.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/model/network.hpp"

namespace signet {

namespace {

std::uint64_t digest_of_answers(const Dataset& data, std::span<const std::uint32_t> samples) {
  const std::size_t targets = data.targets_count();
  std::uint64_t all = 0;
  for (const std::size_t i : samples) {
    if (!data.labels().empty())
      all = mix(all, static_cast<std::uint64_t>(data.labels()[i]));
    else  // without answers, the position shows that earlier samples were removed
      all = mix(all, targets > 0 ? digest(data.targets().subspan(i * targets, targets)) : i);
  }
  return all;
}

std::vector<std::uint32_t> count_errors(Network& network, std::span<const float> parameters,
                                        const BatchView& batch) {
  std::vector<float> outputs(batch.features.size());
  network.predict(parameters, batch.features, outputs);
  const std::size_t width = network.outputs_count();
  std::vector<std::uint32_t> counts;
  for (std::size_t first = 0; first < outputs.size(); first += width) {
    double squares = 0;
    for (std::size_t i = first; i < first + width; ++i) {
      const double difference = double{outputs[i]} - double{batch.features[i]};
      squares += difference * difference;
    }
    count_error(squares / static_cast<double>(width), counts);
  }
  return counts;
}

double infinite_if_nan(double value) {
  return std::isnan(value) ? std::numeric_limits<double>::infinity() : value;
}

HoldoutSums measure_batch(std::span<const std::uint32_t> held, const Dataset& data,
                          const Normalisation& normalisation, std::span<const float> parameters,
                          LossKind loss, GradientSpace& space) {
  const std::vector<std::size_t> indices(held.begin(), held.end());
  data.gather(indices, normalisation, space.batch);
  const BatchView batch = space.batch.view();
  std::vector<std::int32_t> found(batch.labels.size());
  const Judgement judged = space.network.judge(parameters, batch, found);
  HoldoutSums sums;
  sums.samples = judged.samples;
  sums.correct = judged.correct;
  sums.loss_sum = infinite_if_nan(judged.loss_sum);
  if (is_regression(loss)) sums.error_sum = infinite_if_nan(judged.error_sum);
  if (loss == LossKind::Reconstruction)
    sums.error_counts = count_errors(space.network, parameters, batch);
  if (found.empty()) return sums;
  sums.count_classes(space.network.outputs_count());
  for (std::size_t i = 0; i < found.size(); ++i) sums.count(batch.labels[i], found[i]);
  return sums;
}

/// True if whole stretches are the observations of a result, because their samples are alike.
bool counts_stretches(const Dataset& data) {
  return has_stretches(data) || (has_long_recordings(data) && !data.labels().empty());
}

/// The answer is the median or the most frequent class of `held`.
void add_trivial_errors(std::span<const std::uint32_t> held, const Dataset& data,
                        std::span<const double> medians, ErrorsByStretch& stretches) {
  std::map<std::int32_t, std::size_t> counts;
  for (const std::uint32_t sample : held)
    if (!data.labels().empty()) ++counts[data.labels()[sample]];
  const auto usual =
      std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; });
  for (const std::size_t sample : held) {
    double& sum = stretches[stretch_of(data, sample)].trivial;
    if (usual != counts.end() && data.labels()[sample] != usual->first) ++sum;
    for (std::size_t i = 0; i < medians.size(); ++i)
      sum += std::abs(double{data.targets()[sample * medians.size() + i]} - medians[i]) /
             static_cast<double>(medians.size());
  }
}

}  // namespace

void ReportedSamples::choose(const Dataset& data, std::vector<std::uint32_t>& held) {
  held.resize(held.size() / kGroupMin * kGroupMin);
  omits_ = omits_ || held.size() < count_ ||
           digest_of_answers(data, std::span(held).first(count_)) != digest_;
  count_ = held.size();
  digest_ = digest_of_answers(data, held);
  if (!omits_) return;
  Rng rng(digest_);
  for (std::size_t i = 0; i < kGroupMin && !held.empty(); ++i)
    held.erase(held.begin() + static_cast<std::ptrdiff_t>(rng.below(held.size())));
}

std::vector<std::uint32_t> samples_for_recall(const Dataset& data) {
  constexpr std::uint64_t kOfClassMax = 50;
  struct Rows {
    std::uint64_t count = 0, seen = 0;
    std::vector<std::uint32_t> chosen;
  };
  std::map<std::int32_t, Rows> classes;
  for (const std::int32_t label : data.labels()) ++classes[label].count;
  for (std::uint32_t i = 0; i < data.labels().size(); ++i) {
    Rows& rows = classes[data.labels()[i]];
    // Appended rows count in whole groups, so that no result changes because of a single one.
    const std::uint64_t usable = rows.count / kGroupMin * kGroupMin;
    if (++rows.seen <= usable &&
        rows.seen * std::min(usable, kOfClassMax) / usable > rows.chosen.size())
      rows.chosen.push_back(i);
  }
  std::vector<std::uint32_t> samples;
  for (const auto& [label, rows] : classes)
    samples.insert(samples.end(), rows.chosen.begin(), rows.chosen.end());
  return samples;
}

HoldoutSums recall_alone(HoldoutSums recalled) {
  HoldoutSums sums;
  sums.samples = recalled.samples;
  sums.correct = recalled.correct;
  sums.confusion.resize(recalled.confusion.size());
  sums.recall_samples = sums.class_samples = std::move(recalled.class_samples);
  sums.recall_correct = sums.class_correct = std::move(recalled.class_correct);
  return sums;
}

HoldoutSums measure_held_out(std::span<const std::uint32_t> held, const Dataset& data,
                             const Normalisation& normalisation, std::span<const float> parameters,
                             LossKind loss, GradientSpace& space) {
  if (!counts_stretches(data))
    return measure_batch(held, data, normalisation, parameters, loss, space);
  std::map<std::int64_t, std::vector<std::uint32_t>> stretches;
  for (const std::uint32_t sample : held) stretches[stretch_of(data, sample)].push_back(sample);
  HoldoutSums sums;
  for (const auto& [number, samples] : stretches) {
    HoldoutSums one = measure_batch(samples, data, normalisation, parameters, loss, space);
    one.stretches[number] = {
        static_cast<double>(one.samples),
        one.error_sum.value_or(static_cast<double>(one.samples - one.correct))};
    sums.add(one);
  }
  return sums;
}

HoldoutSums measure_trivial(std::span<const std::uint32_t> held, const Dataset& data,
                            const Normalisation& normalisation, LossKind loss) {
  const auto regression = trivial_regression(data, held).value_or(TrivialRegression());
  HoldoutSums sums;
  sums.trivial = loss == LossKind::Reconstruction
                     ? trivial_reconstruction(data, normalisation, held)
                     : regression.score_for(loss == LossKind::MeanAbsoluteError);
  if (counts_stretches(data)) add_trivial_errors(held, data, regression.medians, sums.stretches);
  return sums;
}

}  // namespace signet

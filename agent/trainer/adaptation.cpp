#include "agent/trainer/adaptation.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "agent/trainer/batch_source.hpp"
#include "agent/trainer/held_out.hpp"
#include "agent/trainer/own_scale.hpp"
#include "core/base/margins.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/sampler.hpp"
#include "core/model/adam.hpp"

namespace signet {
namespace adaptation_detail {

constexpr std::size_t kStepsMax = 300, kBatch = 64, kClassSamplesMin = 10;
// Passes over a short log. With more, a forecast learns the weather of those few weeks by heart.
constexpr std::size_t kPasses = 32, kPassesOfForecast = 4;
constexpr double kRate = 0.001, kWarmUp = 0.05;
// The weight decay towards the shared model stands for a prior, as in default_weight_decay().
constexpr double kPrior = 3, kDecayMax = 0.001;
// A copy is broken if its loss on so many batches is_higher() than that of the shared model.
constexpr std::size_t kBatchesCompared = 16;
// Adam needs a short memory for so few steps.
constexpr float kBeta2 = 0.99F;

/// Rises at first, and falls to 0 over the second half.
double rate_of(std::size_t step, std::size_t steps) {
  const double done = (static_cast<double>(step) + 0.5) / static_cast<double>(steps);
  return kRate * std::min({1.0, done / kWarmUp, 2 - 2 * done});
}

/// Missing values are replaced as in predictions, which use the means of a normalisation per
/// column.
bool fills_from_normalisation(const OwnSamples& samples) {
  return samples.normalisation.mean.size() == samples.data.columns_count();
}

/// A classifier's hidden layers would forget what only other boards have seen.
ModelSpec with_adapted_layers(ModelSpec model) {
  bool is_last = true;
  for (auto layer = model.layers.rbegin(); layer != model.layers.rend(); ++layer)
    if (has_accuracy(model.loss) && has_parameters(layer->kind) && !std::exchange(is_last, false))
      layer->trainable = false;
  return model;
}

Error cancellation() {
  return {ErrorKind::Unavailable, "the adaptation was interrupted"};
}

/// Trains copies on some samples of a board.
class Adapter {
 public:
  /// `among` empty: all samples.
  Adapter(const Job& job, const OwnSamples& samples, std::vector<std::uint32_t> among,
          const Cancelled& cancelled)
      : samples_(samples),
        cancelled_(cancelled),
        count_(among.empty() ? samples.data.size() : among.size()),
        passes_(job.data.series.forecasts() ? kPassesOfForecast : kPasses),
        may_use_own_scale_(may_use_own_scale(job)),
        source_(batch_source(job, samples.data, std::move(among))),
        sampler_(job.seed, 0, samples.data.size(), kBatch, std::move(source_.samples)),
        network_(network_of(with_adapted_layers(job.model))),
        gradient_(network_.trained_count()) {
    batch_.fills_from_normalisation = fills_from_normalisation(samples);
    batch_.class_offsets = source_.class_offsets;
  }

  Result<std::vector<float>> adapt(std::span<const float> shared) {
    auto copy = train(shared);
    if (!copy) return copy;
    const auto before = mean_loss(shared), after = before ? mean_loss(*copy) : before;
    if (!after) return after.error();
    if (!is_higher(*after, *before)) return copy;
    return Error{ErrorKind::Corrupt, "training on the board's samples raised the loss from " +
                                         short_number(*before) + " to " + short_number(*after)};
  }

 private:
  static Network network_of(const ModelSpec& model) {
    auto made = Network::create(model);
    SIGNET_CHECK(made, "the job's model is valid");
    return *std::move(made);
  }

  /// From the first batches.
  std::optional<OwnScale> own_scale() {
    std::vector<std::size_t> indices;
    for (std::size_t step = 0; step < kBatchesCompared; ++step)
      std::ranges::copy(sampler_.draw(RoundId{step}), std::back_inserter(indices));
    samples_.data.gather(indices, samples_.normalisation, batch_);
    return OwnScale::of_small_site(batch_.view());
  }

  /// The loss of batch `step`; leaves its gradient in gradient_.
  Result<double> loss_of(std::size_t step, std::span<const float> parameters,
                         const std::optional<OwnScale>& scale = {}) {
    if (cancelled_ && cancelled_()) return cancellation();
    samples_.data.gather(sampler_.draw(RoundId{step}), samples_.normalisation, batch_);
    if (!batch_.problem.empty())
      return Error{ErrorKind::Corrupt, "the data cannot be read: " + batch_.problem};
    if (scale) scale->apply(batch_);
    const double loss = network_.loss_and_gradient(parameters, batch_.view(), step, gradient_);
    // Adam squares the gradient.
    const bool finite =
        std::ranges::all_of(gradient_, [](float g) { return std::isfinite(g * g); });
    if (finite && std::isfinite(loss)) return loss;
    return Error{ErrorKind::Corrupt, "the loss or gradient on the board's samples is not finite"};
  }

  Result<double> mean_loss(std::span<const float> parameters) {
    double sum = 0;
    for (std::size_t step = 0; step < kBatchesCompared; ++step) {
      auto loss = loss_of(step, parameters);
      if (!loss) return loss;
      sum += *loss;
    }
    return sum / kBatchesCompared;
  }

  Result<std::vector<float>> train(std::span<const float> shared) {
    const auto scale = may_use_own_scale_ ? own_scale() : std::nullopt;
    const std::size_t steps = std::clamp<std::size_t>(count_ / (kBatch / passes_), 1, kStepsMax);
    const auto decay =
        static_cast<float>(std::min(kPrior / static_cast<double>(count_), kDecayMax));
    std::vector<float> x(shared.begin(), shared.end());
    Adam adam(gradient_.size(), kBeta2);
    const auto update = [&](std::size_t offset, std::size_t place, std::size_t size) {
      const auto gradient = std::span(gradient_).subspan(place, size);
      for (std::size_t i = 0; i < size; ++i)
        gradient[i] += decay * (x[offset + i] - shared[offset + i]);
      adam.update(place, gradient, std::span(x).subspan(offset, size));
    };
    for (std::size_t step = 0; step < steps; ++step) {
      if (const auto loss = loss_of(step, x, scale); !loss) return loss.error();
      adam.begin_step(rate_of(step, steps));
      network_.frozen().for_each_trained(x.size(), update);
    }
    if (scale) scale->fold(network_.blocks(), x);
    return x;
  }

  OwnSamples samples_;
  const Cancelled& cancelled_;
  std::size_t count_, passes_;
  bool may_use_own_scale_;
  BatchSource source_;  // sampler_ takes its samples
  Sampler sampler_;
  Network network_;
  Batch batch_;
  std::vector<float> gradient_;
};

}  // namespace adaptation_detail

Status check_adaptation(const Job& job, const Dataset& data) {
  using adaptation_detail::kClassSamplesMin;
  if (data.size() == 0) return Error{ErrorKind::Mismatch, "it has no samples"};
  if (job.model.loss != LossKind::SoftmaxCrossEntropy) return {};
  const auto is_adapted = [](const LayerSpec& layer) {
    return layer.trainable && has_parameters(layer.kind);
  };
  if (std::ranges::none_of(adaptation_detail::with_adapted_layers(job.model).layers, is_adapted))
    return Error{ErrorKind::Mismatch,
                 "a classifier adapts only its last layer, which is local or frozen"};
  const bool gathered = data.notes().classes_gathered;
  const std::vector<std::string>& names = gathered ? data.notes().classes : job.data.class_names;
  // The model may have more outputs than the boards have classes.
  std::vector<std::size_t> counts(gathered ? names.size() : job.model.outputs);
  for (const std::int32_t label : data.labels()) ++counts.at(static_cast<std::size_t>(label));
  const auto rarest = static_cast<std::size_t>(std::ranges::min_element(counts) - counts.begin());
  if (counts[rarest] >= kClassSamplesMin) return {};
  return Error{ErrorKind::Mismatch,
               "it has " + counted(counts[rarest], "sample") + " of the class " +
                   (rarest < names.size() ? quoted_text(names[rarest]) : std::to_string(rarest)) +
                   ", and needs " + std::to_string(kClassSamplesMin) + " of every class to adapt"};
}

Result<std::vector<float>> adapt(const Job& job, std::span<const float> shared,
                                 const OwnSamples& samples, const Cancelled& cancelled) {
  if (auto possible = check_adaptation(job, samples.data); !possible) return possible.error();
  return adaptation_detail::Adapter(job, samples, {}, cancelled).adapt(shared);
}

Result<std::vector<float>> adapt_without_held_out(const Job& job, std::span<const float> shared,
                                                  const OwnSamples& samples,
                                                  const Cancelled& cancelled) {
  if (auto possible = check_adaptation(job, samples.data); !possible) return possible.error();
  HoldoutSplit split = split_holdout(samples.data, job.evaluate.holdout.value_or(0));
  return adaptation_detail::Adapter(job, samples, std::move(split.training), cancelled)
      .adapt(shared);
}

HoldoutSums measure_adaptation(const Job& job, std::span<const float> shared,
                               const OwnSamples& samples, std::span<const std::uint32_t> held,
                               const Cancelled& cancelled) {
  using adaptation_detail::kBatch;
  if (held.empty()) return {};
  const auto copy = adapt_without_held_out(job, shared, samples, cancelled);
  if (!copy) return {};
  GradientSpace space(job.model);
  space.batch.fills_from_normalisation = adaptation_detail::fills_from_normalisation(samples);
  HoldoutSums sums = measure_trivial(held, samples.data, samples.normalisation, job.model.loss);
  for (std::size_t first = 0; first < held.size(); first += kBatch) {
    if (cancelled && cancelled()) return {};
    sums.add(measure_held_out(held.subspan(first, std::min(kBatch, held.size() - first)),
                              samples.data, samples.normalisation, *copy, job.model.loss, space));
  }
  return sums;
}

}  // namespace signet

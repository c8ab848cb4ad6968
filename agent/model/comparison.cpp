#include "agent/model/comparison.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <string>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/job/job_card.hpp"
#include "core/model/losses.hpp"
#include "core/model/network.hpp"

namespace signet {
namespace comparison_detail {

constexpr std::size_t kSamplesMax = 20'000, kValuesMax = 8'000'000, kSamplesOfLargeMin = 500;
constexpr std::size_t kBatch = 64;
constexpr double kStandardErrors = 1.645, kSignErrors = 2.326, kFarWorse = 2;
constexpr double kRunsDiffer = 1.2, kRunsAccuracyNoise = 0.01;

Error misfit(const char* what) {
  return {ErrorKind::Mismatch, std::string("the model has other ") + what + " than the data"};
}

float entry_of(const std::vector<float>& values, std::size_t i) {
  return values.empty() ? 1 : values[values.size() == 1 ? 0 : i];
}

/// The output of the model for each label of the data; -1 if it has none.
std::vector<std::int32_t> outputs_of_labels(const ModelCard& card, const Dataset& data) {
  const std::vector<std::string>& names = data.notes().classes;
  std::vector<std::int32_t> outputs;
  for (const std::int32_t label : data.labels()) {
    if (names.empty() || card.class_names.empty()) {
      outputs.push_back(label);
      continue;
    }
    const auto found = std::ranges::find(card.class_names, names[static_cast<std::size_t>(label)]);
    outputs.push_back(found == card.class_names.end()
                          ? -1
                          : static_cast<std::int32_t>(found - card.class_names.begin()));
  }
  return outputs;
}

/// For each output, the factor from the model's normalised values to those of `units`.
std::vector<double> unit_factors(const ModelCard& card, const ModelCard& units, std::size_t width) {
  const bool targets = is_regression(card.model.loss);
  const auto& own = (targets ? card.target_normalisation : card.normalisation).deviation;
  const auto& other = (targets ? units.target_normalisation : units.normalisation).deviation;
  const std::size_t columns = card.feature_names.size();
  std::vector<double> factors;
  for (std::size_t i = 0; i < width; ++i) {
    std::size_t there = i;
    if (!targets && columns > 0 && card.feature_names != units.feature_names) {
      const std::size_t rows = width / columns;
      const auto found = std::ranges::find(units.feature_names, card.feature_names[i / rows]);
      there = static_cast<std::size_t>(found - units.feature_names.begin()) * rows + i % rows;
    }
    const float unit = other.size() <= 1 || there < other.size() ? entry_of(other, there) : 1;
    factors.push_back(double{entry_of(own, i)} / double{unit});
  }
  return factors;
}

Status check_fit(const ModelCard& card, const Normalisation& scales, const Dataset& data) {
  if (data.features_count() != card.inputs_count() ||
      (scales.mean.size() > 1 && scales.mean.size() != data.columns_count()))
    return misfit("inputs");
  if (is_regression(card.model.loss) && data.targets_count() != card.model.outputs)
    return misfit("targets");
  if (card.model.loss == LossKind::SoftmaxCrossEntropy && data.labels().empty())
    return misfit("labels");
  return {};
}

/// Collects the errors of one model, a batch at a time.
class ErrorMeter {
 public:
  ErrorMeter(const ModelCard& card, const Dataset& data, const ErrorScale& scale, std::size_t width)
      : card_(card),
        width_(width),
        wanted_(outputs_of_labels(card, data)),
        factors_(classifies() ? std::vector<double>() : unit_factors(card, scale.units, width)) {}

  void add(const Batch& batch, std::span<const float> outputs) {
    for (std::size_t first = 0; first < outputs.size(); first += width_) {
      const auto row = outputs.subspan(first, width_);
      const double error = classifies() ? class_error(row)
                           : is_regression(card_.model.loss)
                               ? target_error(row, std::span(batch.targets).subspan(first, width_))
                               : input_error(row, std::span(batch.features).subspan(first, width_));
      if (classifies()) brier_scores_.push_back(brier_score(row));
      errors_.push_back(std::isnan(error) ? HUGE_VAL : error);
    }
  }

  SampleErrors result() && {
    SampleErrors result{std::move(errors_), {}, std::move(brier_scores_)};
    if (classifies()) {
      result.score.accuracy = 1 - result.mean();
    } else if (is_regression(card_.model.loss)) {
      result.score.mean_error = absolute_sum_ / static_cast<double>(result.errors.size());
    } else {
      result.score.loss = result.mean();
    }
    return result;
  }

 private:
  bool classifies() const { return card_.model.loss == LossKind::SoftmaxCrossEntropy; }

  double class_error(std::span<const float> row) const {
    const auto found = std::ranges::max_element(row);
    return std::isfinite(*found) && found - row.begin() == wanted_[errors_.size()] ? 0 : 1;
  }

  double brier_score(std::span<const float> logits) const {
    std::vector<float> shares(logits.begin(), logits.end());
    softmax(shares, shares.size());
    double sum = 1;
    for (std::size_t i = 0; i < shares.size(); ++i) {
      const double share = shares[i];
      sum += share * (std::cmp_equal(i, wanted_[errors_.size()]) ? share - 2 : share);
    }
    return std::isfinite(sum) ? sum : 2;
  }

  double target_error(std::span<const float> row, std::span<const float> targets) {
    double sum = 0, absolute = 0, count = 0;
    for (std::size_t i = 0; i < width_; ++i) {
      if (std::isnan(targets[i])) continue;
      const double away = std::abs(double{row[i]} - double{targets[i]});
      sum += away * factors_[i];
      absolute += away * double{entry_of(card_.target_normalisation.deviation, i)};
      ++count;
    }
    absolute_sum_ += absolute / std::max(count, 1.0);
    return sum / std::max(count, 1.0);
  }

  double input_error(std::span<const float> row, std::span<const float> inputs) const {
    double sum = 0;
    for (std::size_t i = 0; i < width_; ++i) {
      const double away = (double{row[i]} - double{inputs[i]}) * factors_[i];
      sum += away * away;
    }
    return sum / static_cast<double>(width_);
  }

  const ModelCard& card_;
  std::size_t width_;
  std::vector<std::int32_t> wanted_;
  std::vector<double> factors_, errors_, brier_scores_;
  double absolute_sum_ = 0;
};

void balance_classes(std::span<const std::int32_t> labels, std::vector<double>& errors) {
  std::map<std::int32_t, double> counts;
  for (const std::int32_t label : labels) ++counts[label];
  const double each = static_cast<double>(labels.size()) / static_cast<double>(counts.size());
  for (std::size_t i = 0; i < labels.size(); ++i) errors[i] *= each / counts[labels[i]];
}

double mean_of(std::span<const double> values) {
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double variance_of_mean(std::span<const double> values) {
  const double mean = mean_of(values);
  const auto count = static_cast<double>(values.size());
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  return squares / std::max(count - 1, 1.0) / count;
}

Standing test_means(std::vector<double> offered, std::span<const double> in_use, bool paired) {
  const double difference = mean_of(offered) - mean_of(in_use);
  for (std::size_t i = 0; paired && i < offered.size(); ++i) offered[i] -= in_use[i];
  const double chance = kStandardErrors * std::sqrt(variance_of_mean(offered) +
                                                    (paired ? 0 : variance_of_mean(in_use)));
  return difference > chance    ? Standing::Worse
         : difference < -chance ? Standing::Better
                                : Standing::Alike;
}

/// The sign test, which a few broken samples with large errors do not blur.
bool is_mostly_worse(std::span<const double> offered, std::span<const double> in_use) {
  double worse = 0, better = 0;
  for (std::size_t i = 0; i < offered.size(); ++i) {
    worse += offered[i] > in_use[i] ? 1 : 0;
    better += offered[i] < in_use[i] ? 1 : 0;
  }
  return worse - better > kSignErrors * std::sqrt(worse + better);
}

/// The data settings as a model file has them, without those of classes and the backbone's bytes.
std::optional<DataSpec> stored_inputs(const ModelCard& card) {
  auto stored = card_from_metadata(to_metadata(card), nullptr);
  if (!stored) return std::nullopt;
  DataSpec spec = std::move(stored->data);
  spec.classes = 0;
  spec.class_names.clear();
  spec.gathers_classes = false;
  return spec;
}

}  // namespace comparison_detail

std::vector<std::size_t> samples_to_compare(const Dataset& data, double share) {
  using namespace comparison_detail;
  const std::vector<std::uint32_t> held = split_holdout(data, share).held;
  const std::size_t all = share > 0 ? held.size() : data.size();
  const std::size_t most =
      std::clamp(kValuesMax / data.features_count(), kSamplesOfLargeMin, kSamplesMax);
  const std::size_t count = std::min(all, most) / kGroupMin * kGroupMin;
  std::vector<std::size_t> samples;
  for (std::uint64_t i = 0; i < count; ++i) {
    const auto at = static_cast<std::size_t>(all <= most ? i : i * all / count);
    samples.push_back(share > 0 ? held[at] : at);
  }
  return samples;
}

double SampleErrors::mean() const {
  return comparison_detail::mean_of(errors);
}

Result<SampleErrors> sample_errors(const ModelCard& card, std::span<const float> parameters,
                                   const Dataset& data, std::span<const std::size_t> samples,
                                   const ErrorScale& scale) {
  using namespace comparison_detail;
  if (samples.empty()) return Error{ErrorKind::Mismatch, "there are too few samples"};
  Normalisation scales = normalisation_of(card);
  scales.classes.clear();
  if (auto fits = check_fit(card, scales, data); !fits) return fits.error();
  Dataset picked = data.pick(samples);
  if (auto aligned = picked.align(scales); !aligned) return aligned.error();
  auto network = Network::create(card.model);
  if (!network) return network.error();
  ErrorMeter meter(card, picked, scale, network->outputs_count());
  Batch batch;
  batch.fills_from_normalisation = scales.mean.size() == picked.columns_count();
  std::vector<float> outputs;
  for (std::size_t first = 0; first < picked.size(); first += kBatch) {
    std::vector<std::size_t> indices(std::min(kBatch, picked.size() - first));
    std::iota(indices.begin(), indices.end(), first);
    picked.gather(indices, scales, batch);
    if (!batch.problem.empty()) return Error{ErrorKind::Corrupt, batch.problem};
    outputs.resize(indices.size() * network->outputs_count());
    network->predict(parameters, batch.features, outputs);
    meter.add(batch, outputs);
  }
  SampleErrors result = std::move(meter).result();
  if (scale.balances_classes && result.score.accuracy) {
    balance_classes(picked.labels(), result.errors);
    balance_classes(picked.labels(), result.brier_scores);
  }
  return result;
}

Standing standing_of(const SampleErrors& offered, const SampleErrors& in_use, bool paired) {
  using namespace comparison_detail;
  const double mean = offered.mean(), other = in_use.mean();
  if (!std::isfinite(mean)) return Standing::Worse;
  if (!std::isfinite(other)) return Standing::Better;
  if (!offered.score.accuracy && mean > kFarWorse * other) return Standing::Worse;
  if (mean > other && !offered.brier_scores.empty() &&
      test_means(offered.brier_scores, in_use.brier_scores, paired) == Standing::Worse)
    return Standing::Worse;
  const Standing standing = test_means(offered.errors, in_use.errors, paired);
  const bool mostly_worse =
      paired && !offered.score.accuracy && is_mostly_worse(offered.errors, in_use.errors);
  return standing == Standing::Alike && mostly_worse ? Standing::Worse : standing;
}

Standing standing_of(const ModelScore& offered, const ModelScore& in_use) {
  using namespace comparison_detail;
  const auto by_errors = [](double error, double other, double noise) {
    return error > kRunsDiffer * other + noise ? Standing::Worse
           : error < other                     ? Standing::Better
                                               : Standing::Alike;
  };
  if (offered.accuracy && in_use.accuracy)
    return by_errors(1 - *offered.accuracy, 1 - *in_use.accuracy, kRunsAccuracyNoise);
  if (offered.mean_error && in_use.mean_error)
    return by_errors(*offered.mean_error, *in_use.mean_error, 0);
  if (offered.loss && in_use.loss) return by_errors(*offered.loss, *in_use.loss, 0);
  return Standing::Alike;
}

bool have_same_task(const ModelCard& a, const ModelCard& b) {
  const DataSpec &one = a.data, &other = b.data;
  if (external_parameters(a.model) != external_parameters(b.model)) return false;
  if (is_regression(a.model.loss) && is_regression(b.model.loss))
    return a.model.outputs == b.model.outputs && one.target_columns == other.target_columns &&
           one.series.ahead_rows == other.series.ahead_rows &&
           one.series.ahead_ms == other.series.ahead_ms &&
           one.series.earlier_steps == other.series.earlier_steps;
  if (a.model.loss != b.model.loss) return false;
  // The errors of reconstructions depend on their inputs.
  if (a.model.loss == LossKind::Reconstruction) return have_same_inputs(a, b);
  return one.label_column == other.label_column && one.format == other.format &&
         a.class_names.empty() == b.class_names.empty();
}

bool have_same_inputs(const ModelCard& a, const ModelCard& b) {
  using comparison_detail::stored_inputs;
  const auto spec = stored_inputs(a);
  return spec && spec == stored_inputs(b) && a.inputs_count() == b.inputs_count() &&
         std::ranges::is_permutation(a.feature_names, b.feature_names);
}

}  // namespace signet

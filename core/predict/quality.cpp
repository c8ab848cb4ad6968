#include "core/predict/quality.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/data/trivial_regression.hpp"

namespace signet {
namespace quality_detail {

constexpr std::uint64_t kRareBelow = 5;  // times fewer samples than the most frequent class
constexpr std::size_t kRareMax = 10;
// Smaller changes are not worth a warning: a point of accuracy, a twentieth of the loss.
constexpr double kAccuracyNoise = 0.01, kLossNoise = 1.05;
// From this gain in mean recall over a guess, a model has learned to tell classes apart.
constexpr double kRecallGain = 0.1;

std::string column_name(const Dataset& data, std::size_t column) {
  const std::vector<std::string>& names = data.notes().columns;
  return column < names.size() ? "'" + printable(names[column]) + "'"
                               : "column " + std::to_string(column + 1);
}

std::string against_trivial(const Quality& q) {
  const std::string trivial = "the trivial answer (" + q.trivial + ")";
  const bool classifies = q.accuracy && q.trivial_accuracy;
  // A perfect trivial answer, as for data of one class, cannot be beaten. NaN is no better.
  const bool behind = classifies ? q.classes > 1 && *q.accuracy <= *q.trivial_accuracy
                                 : q.loss && q.trivial_loss > 0.0 && !(q.loss < q.trivial_loss);
  if (!behind) return "";
  if (classifies && !q.rare_classes.empty() &&
      q.mean_recall > 1 / static_cast<double>(q.classes) + kRecallGain)
    return "The model is no more accurate than " + trivial +
           ", but it finds rare classes. Judge it by their recall and precision.";
  return "The model is no better than " + trivial +
         ". Train for more rounds, and check that the inputs determine the " +
         (classifies ? "label."
                     : "targets. If the values have a different offset on each board, try "
                       "data.normalise = \"board\".");
}

bool is_worse_than_start(const Quality& q) {
  if (q.accuracy && q.start_accuracy) return *q.accuracy < *q.start_accuracy - kAccuracyNoise;
  return q.loss && q.start_loss && !(*q.loss <= kLossNoise * *q.start_loss);
}

}  // namespace quality_detail

void add_classes(std::span<const ClassCounts> classes,
                 const std::function<std::string(std::size_t)>& name, Quality& quality) {
  const auto most = std::ranges::max_element(classes, {}, &ClassCounts::samples);
  if (most == classes.end() || most->samples == 0) return;
  double samples = 0, recalls = 0;
  for (std::size_t label = 0; label < classes.size(); ++label) {
    const ClassCounts& one = classes[label];
    if (one.samples == 0) continue;
    ++quality.classes;
    samples += static_cast<double>(one.samples);
    recalls += one.recall();
    if (one.samples * quality_detail::kRareBelow < most->samples)
      quality.rare_classes.push_back(
          {printable(name(label)), one.samples, one.recall(),
           one.predicted > 0 ? std::optional(one.precision()) : std::nullopt});
  }
  std::ranges::stable_sort(quality.rare_classes, {}, &RareClass::recall);
  quality.rare_classes.resize(std::min(quality.rare_classes.size(), quality_detail::kRareMax));
  quality.mean_recall = recalls / static_cast<double>(quality.classes);
  quality.trivial =
      "always '" + printable(name(static_cast<std::size_t>(most - classes.begin()))) + "'";
  quality.trivial_accuracy = static_cast<double>(most->samples) / samples;
}

void add_trivial_regression(const Dataset& data, Quality& quality) {
  const auto best = trivial_regression(data);
  if (!best) return;
  quality.trivial_loss = best->loss;
  const std::optional<std::size_t> column = best->columns.front();
  if (!std::ranges::all_of(best->columns, [&](const auto& other) { return other == column; }))
    quality.trivial = "the mean or the last value of each target";
  else if (column)
    quality.trivial = "the last value of " + quality_detail::column_name(data, *column);
  else
    quality.trivial = "the mean";
}

void add_warnings(Quality& quality) {
  if (std::string text = quality_detail::against_trivial(quality); !text.empty())
    quality.warnings.push_back(std::move(text));
  if (quality_detail::is_worse_than_start(quality))
    quality.warnings.emplace_back(
        "The model is worse than before training. Keep the starting model, or train again with a "
        "lower learning rate, or with trainable = false in its first layers.");
}

}  // namespace signet

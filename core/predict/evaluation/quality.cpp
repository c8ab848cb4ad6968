#include "core/predict/evaluation/quality.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/margins.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/trivial_answer.hpp"

namespace signet {
namespace quality_detail {

constexpr std::size_t kRareMax = 10;

std::string column_name(const Dataset& data, std::size_t column) {
  const DataNotes& notes = data.notes();
  const auto& names = data.derive() == Derive::Changes ? notes.targets : notes.columns;
  return column < names.size() ? "'" + printable(names[column]) + "'"
                               : "column " + std::to_string(column + 1);
}

std::string words_for(const TrivialRule& rule, const Dataset& data) {
  switch (rule.kind) {
    case TrivialRule::Kind::Constant: return "the median";
    case TrivialRule::Kind::LastValue: return "the last value of " + column_name(data, rule.column);
    case TrivialRule::Kind::Yesterday: return "the value at the same time yesterday";
    case TrivialRule::Kind::LastWeek: return "the value at the same time last week";
  }
  return "?";
}

}  // namespace quality_detail

std::uint64_t FalseAlarms::count() const {
  const double exact = in_1000.value_or(0) * static_cast<double>(samples) / 1000;
  // Sums with weights differ by rounding errors even without a mistake.
  constexpr double kRoundingError = 1e-6;
  return exact < kRoundingError ? 0
                                : static_cast<std::uint64_t>(std::max(1LL, std::llround(exact)));
}

void add_warning_once(std::string text, Quality& quality) {
  if (std::ranges::count(quality.warnings, text) == 0) quality.warnings.push_back(std::move(text));
}

Quality earlier_quality(const Quality& last, std::uint64_t round, const ModelScore& score) {
  Quality quality;
  quality.round = round;
  quality.score = score;
  quality.samples = last.samples;
  quality.boards = last.boards;
  quality.targets = last.targets;
  quality.trivial_answer = last.trivial_answer;
  quality.trivial = last.trivial;
  quality.classes = last.classes;
  quality.untested_classes = last.untested_classes;
  quality.is_of_network = last.is_of_network;
  quality.is_of_faults = last.is_of_faults;
  quality.is_earlier = true;
  return quality;
}

std::vector<std::string> error_units(const ModelSpec& model, const DataSpec& data) {
  std::vector<std::string> names;
  if (!is_regression(model.loss) || external_parameters(model) > 0) return names;
  for (const std::string& name : data.target_columns) names.push_back(printable(name));
  return names;
}

void add_classes(std::span<const ClassCounts> classes, std::span<const std::string> names,
                 Quality& quality) {
  const auto name = [&](std::size_t label) {
    return label < names.size() ? names[label] : std::to_string(label);
  };
  const auto most = std::ranges::max_element(classes, {}, &ClassCounts::samples);
  if (most == classes.end() || most->samples == 0) return;
  double samples = 0, recalls = 0;
  for (std::size_t label = 0; label < classes.size(); ++label) {
    const ClassCounts& one = classes[label];
    if (one.samples == 0) continue;
    ++quality.classes;
    samples += static_cast<double>(one.samples);
    recalls += one.recall();
    if (is_rare(one.samples, most->samples))
      quality.rare_classes.push_back(
          {printable(name(label)), one.samples, one.recall(),
           one.predicted > 0 ? std::optional(one.precision()) : std::nullopt});
  }
  std::ranges::stable_sort(quality.rare_classes, {}, &RareClass::recall);
  quality.rare_classes.resize(std::min(quality.rare_classes.size(), quality_detail::kRareMax));
  quality.mean_recall = recalls / static_cast<double>(quality.classes);
  quality.trivial_answer =
      "always '" + printable(name(static_cast<std::size_t>(most - classes.begin()))) + "'";
  quality.trivial.accuracy = static_cast<double>(most->samples) / samples;
}

void judge_balanced(Quality& quality) {
  if (!quality.mean_recall) return;
  quality.score.balanced_accuracy = quality.mean_recall;
  quality.trivial.balanced_accuracy = 1 / static_cast<double>(quality.classes);
}

std::uint64_t judged_samples(const Quality& quality) {
  if (!quality.score.balanced_accuracy || quality.rare_classes.empty()) return quality.samples;
  return balanced_samples(quality.classes,
                          std::ranges::min(quality.rare_classes, {}, &RareClass::samples).samples);
}

std::optional<TrivialRegression> add_trivial_regression(const Dataset& data, LossKind loss,
                                                        Quality& quality) {
  auto best = trivial_regression(data);
  if (!best) return best;
  quality.trivial = best->score_for(loss == LossKind::MeanAbsoluteError);
  const TrivialRule& first = best->rules.front();
  const bool same = std::ranges::all_of(best->rules, [&](const TrivialRule& rule) {
    return rule.kind == TrivialRule::Kind::LastValue ? rule == first : rule.kind == first.kind;
  });
  const bool is_curve =
      data.derive() == Derive::Changes && best->rules.size() > data.notes().targets.size();
  quality.trivial_answer =
      same       ? quality_detail::words_for(first, data)
      : is_curve ? "the median or an earlier value, whichever is best for each forecast step"
                 : "the median or an earlier value, whichever is best for each target";
  return best;
}

}  // namespace signet

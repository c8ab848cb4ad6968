#include "coordinator/round/evaluation/holdout_result.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "coordinator/round/evaluation/best_evaluation.hpp"
#include "core/base/check.hpp"
#include "core/base/margins.hpp"
#include "core/base/median.hpp"
#include "core/model/spec.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {

namespace {

std::vector<double> weights_of(std::span<const BoardHoldout* const> boards) {
  std::vector<double> weights;
  for (const BoardHoldout* board : boards)
    weights.push_back(static_cast<double>(std::min(board->sums.samples, board->told)));
  const double most = kHoldoutWeightMost * median_of(weights, Middle::Lower);
  for (double& weight : weights) weight = std::min(weight, most);
  return weights;
}

using Figure = std::optional<double> ModelScore::*;

/// Empty if a score lacks the figure.
std::vector<double> values_of(const std::vector<ModelScore>& scores, Figure figure) {
  std::vector<double> values;
  for (const ModelScore& score : scores) {
    const std::optional<double> value = score.*figure;
    if (!value) return {};
    values.push_back(*value);
  }
  return values;
}

std::optional<double> limited_mean(const std::vector<double>& values,
                                   const std::vector<double>& weights, double most) {
  if (values.empty()) return std::nullopt;
  double sum = 0, weight = 0;
  for (std::size_t i = 0; i < values.size(); ++i) {
    sum += weights[i] * std::clamp(values[i], -most, most);
    weight += weights[i];
  }
  return sum / weight;
}

/// Model and trivial answer have the same limit, so that it favours neither.
void add_errors(const std::vector<ModelScore>& scores, const std::vector<ModelScore>& trivials,
                const std::vector<double>& weights, HoldoutResult& result) {
  for (const Figure figure : {&ModelScore::loss, &ModelScore::mean_error}) {
    const std::vector<double> own = values_of(scores, figure),
                              trivial = values_of(trivials, figure);
    if (own.empty()) continue;
    std::vector<double> sizes = own;
    for (double& size : sizes) size = std::abs(size);
    const double most =
        std::max(kHoldoutLossMost * median_of(sizes, Middle::Lower),
                 trivial.empty() ? 0 : kHoldoutTrivialMost * median_of(trivial, Middle::Lower));
    result.score.*figure = limited_mean(own, weights, most);
    result.trivial.*figure = limited_mean(trivial, weights, most);
  }
}

void add_classes_of(const HoldoutSums& sums, double scale, HoldoutResult& result) {
  std::vector<double>& confusion = result.confusion;
  result.classes.resize(sums.class_samples.size());
  confusion.resize(sums.confusion.size());
  for (std::size_t i = 0; i < result.classes.size(); ++i) {
    result.classes[i].samples += scale * sums.class_samples[i];
    result.classes[i].correct += scale * sums.class_correct[i];
  }
  for (std::size_t i = 0; i < confusion.size(); ++i) confusion[i] += scale * sums.confusion[i];
}

void find_mistakes(HoldoutResult& result) {
  const std::vector<double>& confusion = result.confusion;
  const std::size_t classes = result.classes.size();
  for (std::size_t i = 0; i < confusion.size(); ++i) {
    HoldoutResult::Class& one = result.classes[i / classes];
    const std::size_t found = i % classes;
    result.classes[found].predicted += confusion[i];
    if (found == i / classes || confusion[i] <= one.taken) continue;
    one.taken = confusion[i];
    one.taken_for = found;
  }
}

/// 0 for a classifier, and if it is not known.
double trivial_error(LossKind loss, const HoldoutSums& sums) {
  return has_accuracy(loss)
             ? 0
             : sums.trivial.mean_error.value_or(std::sqrt(sums.trivial.loss.value_or(0)));
}

Quality quality_of_board(LossKind loss, const HoldoutSums& sums) {
  Quality own;
  own.score = score_of(loss, sums);
  own.samples = sums.samples;
  if (!has_accuracy(loss)) own.trivial = sums.trivial;
  std::vector<ClassCounts> classes(sums.class_samples.size());
  for (std::size_t i = 0; i < classes.size(); ++i)
    classes[i] = {sums.class_samples[i], 0, sums.class_correct[i]};
  add_classes(classes, {}, own);
  return own;
}

void add_verdict(LossKind loss, const HoldoutSums& sums, BoardVerdicts& verdicts) {
  const Verdict verdict = verdict_of(quality_of_board(loss, sums), Margin::BestOfMany);
  if (verdict == Verdict::Unknown) return;
  ++verdicts.judged;
  verdicts.better += verdict == Verdict::Better ? 1 : 0;
  verdicts.unclear += sums.lead_is_unclear ? 1 : 0;
}

}  // namespace

ModelScore score_of(LossKind loss, const HoldoutSums& sums) {
  const auto samples = static_cast<double>(sums.samples);
  ModelScore score{.loss = sums.loss_sum / samples};
  if (has_accuracy(loss)) score.accuracy = static_cast<double>(sums.correct) / samples;
  if (is_regression(loss) && sums.error_sum) score.mean_error = *sums.error_sum / samples;
  return score;
}

bool loses_to_trivial(LossKind loss, const HoldoutSums& sums, bool balances_classes) {
  Quality own = quality_of_board(loss, sums);
  if (balances_classes) judge_balanced(own);
  return verdict_of(own, Margin::BestOfMany) == Verdict::NoBetter &&
         is_clearly_worse(own.score, own.trivial, judged_samples(own));
}

HoldoutResult pool_holdouts(LossKind loss, std::span<const BoardHoldout* const> boards) {
  SIGNET_CHECK(!boards.empty(), "somebody has judged the model");
  const std::vector<double> weights = weights_of(boards);
  HoldoutResult result;
  std::vector<ModelScore> scores, trivials;
  double correct = 0;
  for (std::size_t i = 0; i < boards.size(); ++i) {
    const HoldoutSums& sums = boards[i]->sums;
    const double scale = weights[i] / static_cast<double>(sums.samples);
    ++result.boards;
    result.weight += weights[i];
    correct += scale * static_cast<double>(sums.correct);
    scores.push_back(score_of(loss, sums));
    trivials.push_back(has_accuracy(loss) ? ModelScore() : sums.trivial);
    add_classes_of(sums, scale, result);
    result.error_counts.resize(std::max(result.error_counts.size(), sums.error_counts.size()));
    for (std::size_t range = 0; range < sums.error_counts.size(); ++range)
      result.error_counts[range] += scale * sums.error_counts[range];
  }
  add_errors(scores, trivials, weights, result);
  if (has_accuracy(loss)) result.score.accuracy = correct / result.weight;
  find_mistakes(result);
  return result;
}

HoldoutResult pool_holdouts(LossKind loss, const BoardHoldouts& boards) {
  constexpr std::size_t kNamedMax = 10;
  std::vector<double> errors;
  for (const auto& [name, board] : boards) errors.push_back(trivial_error(loss, board.sums));
  const double most = kHoldoutTrivialMost * median_of(std::move(errors), Middle::Lower);
  std::vector<const BoardHoldout*> usual;
  std::vector<std::string> far;
  for (const auto& [name, board] : boards) {
    if (most == 0 || trivial_error(loss, board.sums) <= most) {
      usual.push_back(&board);
    } else if (far.size() < kNamedMax) {
      far.push_back(name);
    }
  }
  HoldoutResult result = pool_holdouts(loss, usual);
  result.boards = boards.size();
  result.far_boards = std::move(far);
  for (const auto& [name, board] : boards) add_verdict(loss, board.sums, result.by_board);
  return result;
}

AdaptedResults adapted_results(LossKind loss, const BoardHoldouts& shared,
                               const BoardHoldouts& adapted, bool balances_classes) {
  AdaptedResults results;
  BoardHoldouts in_use = shared;
  for (auto& [name, board] : in_use) {
    AdaptedResults::Row row{name, board.sums.samples, score_of(loss, board.sums), {}};
    if (const auto own = adapted.find(name); own != adapted.end()) {
      // The trivial answer limits both results alike.
      const ModelScore trivial = board.sums.trivial;
      board = own->second;
      board.sums.trivial = trivial;
      row.adapted = score_of(loss, board.sums);
    }
    row.loses_to_trivial = loses_to_trivial(loss, board.sums, balances_classes);
    results.all.samples += row.samples;
    results.boards.push_back(std::move(row));
  }
  results.adapted_boards = adapted.size();
  results.all.shared = pool_holdouts(loss, shared).score;
  if (adapted.empty()) return results;
  const HoldoutResult own = pool_holdouts(loss, in_use);
  results.all.adapted = own.score;
  results.by_board = own.by_board;
  return results;
}

WorstBoard find_worst_board(LossKind loss, const BoardHoldouts& boards) {
  SIGNET_CHECK(!boards.empty(), "somebody has judged the model");
  const bool by_error = std::ranges::all_of(
      boards, [](const auto& named) { return named.second.sums.error_sum.has_value(); });
  const auto worst = std::ranges::min_element(boards, {}, [&](const auto& named) {
    const ModelScore score = score_of(loss, named.second.sums);
    return by_error && score.mean_error ? -*score.mean_error : evaluation_score(score);
  });
  ModelScore score = score_of(loss, worst->second.sums);
  if (!by_error) score.mean_error.reset();  // as in the result of all boards
  return {worst->first, score};
}

}  // namespace signet

#include "coordinator/round/holdout_result.hpp"

#include <algorithm>
#include <array>

#include "coordinator/round/best_evaluation.hpp"
#include "core/base/check.hpp"

namespace signet {

namespace {

/// The median; for an even number, the lower middle value, so that one of two boards cannot
/// increase it.
double middle(std::vector<double> values) {
  const auto at = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) / 2);
  std::ranges::nth_element(values, at);
  return *at;
}

std::vector<double> weights_of(std::span<const BoardHoldout* const> boards) {
  std::vector<double> weights;
  for (const BoardHoldout* board : boards)
    weights.push_back(static_cast<double>(std::min(board->sums.samples, board->told)));
  const double most = kHoldoutWeightMost * middle(weights);
  for (double& weight : weights) weight = std::min(weight, most);
  return weights;
}

/// Weighted mean of a loss of each board, limited relative to their median.
template <typename Loss>
double mean_loss(std::span<const BoardHoldout* const> boards, const std::vector<double>& weights,
                 const Loss& loss_of) {
  std::vector<double> losses;
  for (const BoardHoldout* board : boards) losses.push_back(loss_of(board->sums));
  const double most = kHoldoutLossMost * middle(losses);
  double sum = 0, weight = 0;
  for (std::size_t i = 0; i < losses.size(); ++i) {
    sum += weights[i] * std::min(losses[i], most);
    weight += weights[i];
  }
  return sum / weight;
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

}  // namespace

HoldoutResult pool_holdouts(std::span<const BoardHoldout* const> boards) {
  SIGNET_CHECK(!boards.empty(), "somebody has judged the model");
  const std::vector<double> weights = weights_of(boards);
  HoldoutResult result;
  for (std::size_t i = 0; i < boards.size(); ++i) {
    const HoldoutSums& sums = boards[i]->sums;
    const double scale = weights[i] / static_cast<double>(sums.samples);
    ++result.boards;
    result.weight += weights[i];
    result.accuracy += scale * static_cast<double>(sums.correct);
    add_classes_of(sums, scale, result);
    result.error_counts.resize(std::max(result.error_counts.size(), sums.error_counts.size()));
    for (std::size_t range = 0; range < sums.error_counts.size(); ++range)
      result.error_counts[range] += scale * sums.error_counts[range];
  }
  result.accuracy /= result.weight;
  result.loss = mean_loss(boards, weights, [](const HoldoutSums& sums) {
    return sums.loss_sum / static_cast<double>(sums.samples);
  });
  if (std::ranges::all_of(
          boards, [](const BoardHoldout* board) { return board->sums.trivial_loss.has_value(); }))
    result.trivial_loss = mean_loss(
        boards, weights, [](const HoldoutSums& sums) { return sums.trivial_loss.value_or(0); });
  find_mistakes(result);
  return result;
}

HoldoutResult pool_holdouts(const BoardHoldouts& boards) {
  std::vector<const BoardHoldout*> all;
  for (const auto& [name, board] : boards) all.push_back(&board);
  return pool_holdouts(all);
}

WorstBoard find_worst_board(LossKind loss, const BoardHoldouts& boards) {
  SIGNET_CHECK(!boards.empty(), "somebody has judged the model");
  const auto alone = [](const BoardHoldout& board) { return pool_holdouts(std::array{&board}); };
  const auto worst = std::ranges::min_element(boards, {}, [&](const auto& named) {
    const HoldoutResult result = alone(named.second);
    return evaluation_score(loss, result.accuracy, result.loss);
  });
  return {worst->first, alone(worst->second)};
}

}  // namespace signet

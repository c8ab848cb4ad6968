#include "cli/simulate_comparison.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "core/model/accuracy.hpp"

namespace signet {
namespace simulate_comparison_detail {

std::string figure(const SampleScore& score) {
  if (const auto accuracy = score.accuracy()) return fmt::format("{:.2f} %", 100 * *accuracy);
  const auto error = score.mean_error() ? score.mean_error() : score.loss();
  return error ? human_loss(*error) : "-";
}

std::string title(const SampleScore& score, const std::string& samples) {
  if (has_accuracy(score.kind)) return "\nAccuracy on " + samples + "\n";
  const char* what =
      score.kind == LossKind::MeanSquaredError ? "Mean absolute error" : "Reconstruction loss";
  return fmt::format("\n{} on {} (lower is better)\n", what, samples);
}

std::string test_table(const Comparison& comparison) {
  const ComparedScores& first = comparison.test.front();
  std::string text = title(first.federated, fmt::format("{} test samples", first.trivial.samples)) +
                     table_row("trivial answer", figure(first.trivial));
  for (std::size_t i = 0; i < comparison.boards.size(); ++i)
    text += table_row(comparison.boards[i] + " alone", figure(comparison.test[i].alone));
  return text + table_row("federated", figure(first.federated)) +
         table_row("pooled Adam", figure(first.pooled));
}

std::string held_out_table(const Comparison& comparison) {
  constexpr const char* kRow = "  {:<{}} {:>8} {:>11} {:>11} {:>11} {:>12}\n";
  const std::string all = "all boards";
  std::size_t width = all.size();
  for (const std::string& name : comparison.boards) width = std::max(width, name.size());
  const auto row = [&](const std::string& name, const ComparedScores& s) {
    return fmt::format(kRow, name, width, s.federated.samples, figure(s.trivial), figure(s.alone),
                       figure(s.federated), figure(s.pooled));
  };
  const ComparedScores sums = total(comparison.held_out);
  std::string text =
      title(sums.federated, "each board's held-out samples") +
      fmt::format(kRow, "board", width, "samples", "trivial", "alone", "federated", "pooled Adam");
  for (std::size_t i = 0; i < comparison.boards.size(); ++i)
    text += row(comparison.boards[i], comparison.held_out[i]);
  return text + row(all, sums);
}

}  // namespace simulate_comparison_detail

std::string comparison_tables(const Comparison& comparison) {
  return (comparison.test.empty() ? "" : simulate_comparison_detail::test_table(comparison)) +
         (comparison.held_out.empty() ? ""
                                      : simulate_comparison_detail::held_out_table(comparison));
}

}  // namespace signet

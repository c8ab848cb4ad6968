#include "cli/simulate_comparison.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"

namespace signet {
namespace simulate_comparison_detail {

std::string figure(const ModelScore& score) {
  return score_figure(score, {});
}

std::string title(const ModelScore& score, const Quality& quality, const std::string& samples) {
  if (score.accuracy) return "\nAccuracy on " + samples + "\n";
  const std::string what = !score.mean_error ? "Reconstruction loss"
                           : quality.targets.size() == 1
                               ? "Mean error of " + quality.targets.front()
                               : "Mean error";
  return fmt::format("\n{} on {} (lower is better)\n", what, samples);
}

std::string test_table(const std::vector<std::string>& names, const ComparedBoards& test,
                       const Quality& quality) {
  std::string text =
      title(test.all.federated, quality, fmt::format("{} test samples", test.all.samples)) +
      table_row("trivial answer", figure(test.all.trivial));
  for (std::size_t i = 0; i < names.size(); ++i)
    text += table_row(names[i] + " alone", figure(test.boards[i].alone));
  return text + table_row("federated", figure(test.all.federated)) +
         table_row("pooled Adam", figure(test.all.pooled));
}

std::string held_out_table(const std::vector<std::string>& names, const ComparedBoards& held,
                           const Quality& quality) {
  constexpr const char* kRow = "  {:<{}} {:>8} {:>11} {:>11} {:>11} {:>12}\n";
  const std::string all = "all boards";
  std::size_t width = all.size();
  for (const std::string& name : names) width = std::max(width, name.size());
  const auto row = [&](const std::string& name, const ComparedScores& s) {
    return fmt::format(kRow, name, width, s.samples, figure(s.trivial), figure(s.alone),
                       figure(s.federated), figure(s.pooled));
  };
  if (held.all.samples == 0) return "\nNo board holds out enough samples for a comparison.\n";
  std::string text =
      title(held.all.federated, quality, "each board's held-out samples") +
      fmt::format(kRow, "board", width, "samples", "trivial", "alone", "federated", "pooled Adam");
  for (std::size_t i = 0; i < names.size(); ++i) text += row(names[i], held.boards[i]);
  return text + row(all, held.all);
}

}  // namespace simulate_comparison_detail

std::string comparison_tables(const Comparison& comparison, const Quality& quality) {
  const auto& [names, rate, test, held_out] = comparison;
  return (test ? simulate_comparison_detail::test_table(names, *test, quality) : "") +
         (held_out ? simulate_comparison_detail::held_out_table(names, *held_out, quality) : "");
}

}  // namespace signet

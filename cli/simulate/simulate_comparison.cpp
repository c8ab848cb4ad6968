#include "cli/simulate/simulate_comparison.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "coordinator/console/board_table.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"

namespace signet {
namespace simulate_comparison_detail {

std::string figure(const ModelScore& score) {
  return score_figure(score, {});
}

std::string test_table(const std::vector<std::string>& names, const ComparedBoards& test,
                       const Quality& quality) {
  std::string text =
      figures_title(test.all.federated, quality, fmt::format("{} test samples", test.all.samples)) +
      table_row("trivial answer", figure(test.all.trivial));
  for (std::size_t i = 0; i < names.size(); ++i)
    text += table_row(names[i] + " alone", figure(test.boards[i].alone));
  return text + table_row("federated", figure(test.all.federated)) +
         table_row("pooled Adam", figure(test.all.pooled));
}

ModelScore adapted_on(const std::string& board, const AdaptedResults& results) {
  const auto row = std::ranges::find(results.boards, board, &AdaptedResults::Row::board);
  return row == results.boards.end() ? ModelScore() : row->adapted;
}

std::string held_out_table(const std::vector<std::string>& names, const ComparedBoards& held,
                           const Quality& quality, const AdaptedResults& adapted) {
  constexpr const char* kRow = "  {:<{}} {:>8} {:>11} {:>11} {:>11} {:>12}{}\n";
  const bool any_adapted =
      std::ranges::any_of(adapted.boards, [](const auto& one) { return one.adapted.known(); });
  const auto last_cell = [&](const std::string& text) {
    return any_adapted ? fmt::format(" {:>11}", text) : "";
  };
  const std::string all = "all boards";
  std::size_t width = all.size();
  for (const std::string& name : names) width = std::max(width, name.size());
  const auto row = [&](const std::string& name, const ComparedScores& s, const ModelScore& own) {
    return fmt::format(kRow, name, width, s.samples, figure(s.trivial), figure(s.alone),
                       figure(s.federated), figure(s.pooled), last_cell(figure(own)));
  };
  if (held.all.samples == 0) return "\nNo board has enough held-out samples for a comparison.\n";
  std::string text = figures_title(held.all.federated, quality, "each board's held-out samples") +
                     fmt::format(kRow, "board", width, "samples", "trivial", "alone", "federated",
                                 "pooled Adam", last_cell("adapted"));
  for (std::size_t i = 0; i < names.size(); ++i)
    text += row(names[i], held.boards[i], adapted_on(names[i], adapted));
  text += row(all, held.all, adapted.all.adapted);
  if (names.size() > 1)
    text +=
        "  A board's own samples do not test what only other boards have seen. Use --test for "
        "that.\n";
  return text;
}

}  // namespace simulate_comparison_detail

std::string comparison_tables(const FleetComparison& comparison, const Trace& federated) {
  const Quality& quality = federated.quality;
  const auto& [names, rate, test, held_out] = comparison;
  // The test data come last, because they decide.
  return (held_out ? simulate_comparison_detail::held_out_table(names, *held_out, quality,
                                                                federated.adapted)
                   : "") +
         (test ? simulate_comparison_detail::test_table(names, *test, quality) : "") +
         (quality.is_earlier
              ? "  The federated model is the best one of its run; the others are the last ones\n"
              : "");
}

}  // namespace signet

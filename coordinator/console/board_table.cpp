#include "coordinator/console/board_table.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "coordinator/console/quality_rows.hpp"
#include "core/base/json.hpp"

namespace signet {
namespace board_table_detail {

using Row = AdaptedResults::Row;

constexpr std::size_t kBoardsShown = 30;

/// The result of the model that the board uses; higher is worse.
double badness(const Row& row) {
  const ModelScore& score = row.adapted.loss ? row.adapted : row.shared;
  return score.accuracy ? -*score.accuracy : score.mean_error.value_or(score.loss.value_or(0));
}

std::vector<Row> shown_boards(const AdaptedResults& results) {
  std::vector<Row> boards = results.boards;
  if (boards.size() <= kBoardsShown) return boards;
  std::ranges::stable_sort(boards, std::ranges::greater(), badness);
  boards.resize(kBoardsShown);
  return boards;
}

}  // namespace board_table_detail

std::string figures_title(const ModelScore& score, const Quality& quality,
                          const std::string& samples) {
  if (score.accuracy) return "\nAccuracy on " + samples + "\n";
  const std::string what =
      !score.mean_error             ? (quality.targets.empty() ? "Reconstruction loss" : "Error")
      : quality.targets.size() == 1 ? "Mean error of " + quality.targets.front()
                                    : "Mean error";
  return fmt::format("\n{} on {} (lower is better)\n", what, samples);
}

std::string board_table(const AdaptedResults& results, const Quality& quality, ScoreStyle measure) {
  using board_table_detail::Row;
  if (results.boards.empty()) return "";
  std::vector<Row> rows = board_table_detail::shown_boards(results);
  const std::string samples = rows.size() == results.boards.size()
                                  ? "each board's held-out samples"
                                  : fmt::format("the held-out samples of the worst {} of {} boards",
                                                rows.size(), results.boards.size());
  rows.emplace_back(results.all).board = "all boards";
  std::size_t width = 0;
  for (const Row& row : rows) width = std::max(width, row.board.size());
  constexpr const char* kRow = "  {:<{}} {:>8} {:>11} {:>11}\n";
  const auto figure = [&](const ModelScore& score) {
    return measure != ScoreStyle::Usual && score.accuracy ? wrong_in_1000(*score.accuracy)
                                                          : score_figure(score, quality.targets);
  };
  const std::string title =
      measure == ScoreStyle::Usual
          ? figures_title(results.all.shared, quality, samples)
          : fmt::format("\nNumber of {} in 1,000, on {}\n", noun_of(measure), samples);
  std::string text = title + fmt::format(kRow, "board", width, "samples", "shared", "adapted");
  for (const Row& row : rows)
    text +=
        fmt::format(kRow, row.board, width, row.samples, figure(row.shared), figure(row.adapted));
  if (results.adapted_boards == results.boards.size()) return text;
  return text +
         "  A dash means no result, usually because the board has no adapted model; see its "
         "log\n";
}

Json board_list(const AdaptedResults& results) {
  auto list = Json::array();
  for (const auto& [name, samples, shared, adapted, loses] : results.boards)
    list.push_back({{"name", name},
                    {"holdout_samples", samples},
                    {"accuracy", or_null(shared.accuracy)},
                    {"loss", or_null(shared.loss)},
                    {"mean_error", or_null(shared.mean_error)},
                    {"adapted_accuracy", or_null(adapted.accuracy)},
                    {"adapted_loss", or_null(adapted.loss)},
                    {"adapted_mean_error", or_null(adapted.mean_error)}});
  return list;
}

}  // namespace signet

#include "coordinator/console/quality_rows.hpp"

#include <sstream>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"

namespace signet {
namespace quality_rows_detail {

/// The accuracy if there is one, else the loss; no row without both.
std::string result_row(const char* label, const std::optional<double>& accuracy,
                       const std::optional<double>& loss, const std::string& about) {
  if (!accuracy && !loss) return "";
  const std::string result =
      accuracy ? fmt::format("{:.2f} %", 100 * *accuracy) : "loss " + human_loss(loss.value_or(0));
  return table_row(label, result + (about.empty() ? "" : "  (" + about + ")"));
}

std::string rare_row(const RareClass& rare) {
  return table_row(
      "rare class",
      fmt::format("'{}': recall {:.1f} %{}  ({} sample{})", rare.name, 100 * rare.recall,
                  rare.precision ? fmt::format(", precision {:.1f} %", 100 * *rare.precision) : "",
                  rare.samples, rare.samples == 1 ? "" : "s"));
}

/// Breaks `text` between words, so that the table fits into 100 columns.
std::string wrapped_rows(std::string label, const std::string& text) {
  constexpr std::size_t kWidth = 68;
  std::istringstream words(text);
  std::string rows, line;
  for (std::string word; words >> word; line += (line.empty() ? "" : " ") + word) {
    if (line.empty() || line.size() + word.size() < kWidth) continue;
    rows += table_row(label, line);
    label.clear();
    line.clear();
  }
  return rows + table_row(label, line);
}

}  // namespace quality_rows_detail

std::string trivial_row(const Quality& q) {
  return quality_rows_detail::result_row("trivial answer", q.trivial_accuracy, q.trivial_loss,
                                         q.trivial);
}

std::string warning_rows(const Quality& q) {
  std::string rows;
  for (const std::string& text : q.warnings)
    rows += quality_rows_detail::wrapped_rows("WARNING", text);
  return rows;
}

std::string quality_rows(const Quality& q) {
  using quality_rows_detail::result_row;
  std::string rows = trivial_row(q) +
                     result_row("starting model", q.start_accuracy, q.start_loss, "") +
                     result_row("worst board", q.worst_accuracy, q.worst_loss, q.worst_board);
  for (const RareClass& rare : q.rare_classes) rows += quality_rows_detail::rare_row(rare);
  return rows + warning_rows(q);
}

}  // namespace signet

#include "cli/plot/plot.hpp"

#include <fmt/format.h>

#include "cli/plot/kinds.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {

std::unique_ptr<Plot> make_plot(const ModelCard& card) {
  if (card.model.loss == LossKind::SoftmaxCrossEntropy) return plot::make_confusion_plot(card);
  if (card.model.loss == LossKind::Reconstruction) return plot::make_score_plot();
  return card.data.series.forecasts() ? plot::make_forecast_plot(card)
                                      : plot::make_scatter_plot(card);
}

void check_plot_option(const std::optional<std::string>& path, std::string& errors) {
  if (path && !path->ends_with(".svg"))
    append_line(errors, "--plot: is " + quoted_text(*path) + "; allowed: a file that ends in .svg");
}

namespace plot {

Page page_with_result(const std::string& title, const std::string& about, const Quality& quality) {
  Page page(title);
  page.add_line(about);
  if (!quality.score.loss && !quality.score.accuracy && !quality.score.mean_error) return page;
  std::string line =
      counted(quality.samples, "sample") + (quality.is_of_network ? ", network alone: " : ": ") +
      (quality.score.accuracy ? "accuracy " : "") + score_text(quality.score, quality.targets);
  if (!quality.trivial_answer.empty())
    line += fmt::format(". Trivial answer: {} ({})", score_figure(quality.trivial, quality.targets),
                        quality.trivial_answer);
  page.add_line(line);
  return page;
}

std::string target_title(const ModelCard& card, std::size_t target) {
  const std::string name = name_or_number(card.data.target_columns, target);
  const auto unit = card.rows.units.find(name);
  return unit == card.rows.units.end() ? name : name + " (" + unit->second + ")";
}

void Omissions::add_to(Page& page) const {
  if (outside > 0)
    page.add_line("Outliers are drawn at the edge of the plot: " + counted(outside, "value") + ".");
  if (no_numbers > 0)
    page.add_line("Not drawn, because they are not numbers: " + counted(no_numbers, "prediction") +
                  ".");
  if (panels)
    page.add_line(fmt::format(
        "Some boards, files, groups or targets are not shown, because at most {} panels are drawn.",
        kPanelsMax));
}

}  // namespace plot
}  // namespace signet

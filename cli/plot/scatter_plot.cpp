// A regression: its predictions against the true values.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "cli/plot/kinds.hpp"
#include "cli/plot/panel.hpp"
#include "core/data/dataset.hpp"

namespace signet::plot {
namespace scatter_plot_detail {

constexpr Style kSamples{"sample", kBlue, Mark::Dots}, kPerfect{"perfect", kInk, Mark::Dashes, 0.7};

class ScatterPlot final : public Plot {
 public:
  explicit ScatterPlot(const ModelCard& card)
      : outputs_(card.model.outputs), points_(std::min(outputs_, kPanelsMax)) {
    for (std::size_t i = 0; i < points_.size(); ++i) titles_.push_back(target_title(card, i));
  }

  Status add(const PlotInput& input) override {
    const Dataset& data = input.samples;
    const std::size_t most = input.predictor.samples_at_once();
    for (std::size_t first = 0; first < data.size(); first += most) {
      const auto& found = input.predictor.predict(data, first, std::min(most, data.size() - first));
      const auto truths = data.targets().subspan(first * outputs_);
      for (std::size_t at = 0; at < found.outputs.size(); ++at)
        if (at % outputs_ < points_.size())
          points_[at % outputs_].push_back({truths[at], found.outputs[at]});
    }
    return {};
  }

  std::string svg(const std::string& about, const Quality& quality) const override {
    Page page = page_with_result("Predicted and true values", about, quality);
    page.add_legend(std::array<LegendEntry, 2>{
        {{kSamples, "samples; stronger where there are more"}, {kPerfect, "perfect predictions"}}});
    Omissions omissions{.panels = outputs_ > points_.size()};
    Box box;
    for (std::size_t i = 0; i < points_.size(); ++i) {
      if (i % 2 == 0) {
        box = page.take(points_.size() == 1 ? 500 : 400);
        box.left += points_.size() == 1 ? 160 : 0;
        box.width = points_.size() == 1 ? 530 : box.width / 2;
      }
      draw(page, box, i, omissions);
      box.left += box.width;
    }
    omissions.add_to(page);
    return page.svg();
  }

 private:
  void draw(Page& page, const Box& box, std::size_t target, Omissions& omissions) const {
    std::vector<double> values;
    for (const Point& point : points_[target]) {
      values.insert(values.end(), {point.x, point.y});
      omissions.no_numbers += std::isnan(point.y) ? 1 : 0;
    }
    const Range range = usual_range(std::move(values));
    omissions.outside += range.outside;
    const Axis x = number_axis(range, "true " + titles_[target]);
    Panel panel(page, box, "", x, number_axis(range, "predicted " + titles_[target]));
    panel.dots(kSamples, points_[target]);
    panel.lines(kPerfect, {{Point{x.low, x.low}, Point{x.high, x.high}}});
  }

  std::size_t outputs_;
  std::vector<std::vector<Point>> points_;  // of each target that is drawn
  std::vector<std::string> titles_;
};

}  // namespace scatter_plot_detail

std::unique_ptr<Plot> make_scatter_plot(const ModelCard& card) {
  return std::make_unique<scatter_plot_detail::ScatterPlot>(card);
}

}  // namespace signet::plot

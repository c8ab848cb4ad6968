// A forecast: its newest answers and intervals against the truth, and the error of each step.
#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cli/plot/kinds.hpp"
#include "cli/plot/panel.hpp"
#include "cli/plot/recent_forecasts.hpp"
#include "core/data/dataset.hpp"
#include "core/data/settings/steps.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/predict/intervals/intervals.hpp"

namespace signet::plot {
namespace forecast_plot_detail {

constexpr Style kTruth{"truth", kInk, Mark::Line}, kForecast{"forecast", kBlue, Mark::Line};
constexpr Style kInterval{"interval", kBlue, Mark::Area, 0.25};
constexpr Style kFuture{"future", kInk, Mark::Area, 0.07};
constexpr Style kModel{"model", kBlue, Mark::Line}, kTrivial{"trivial", kOrange, Mark::Dashes};
constexpr double kUsualCoverage = 0.8, kCurvesMax = 100;

/// The marks of one target in one log. A curve has a part for each forecast.
struct Drawing {
  std::vector<Point> truth;
  std::vector<std::vector<Point>> forecasts;
  std::vector<std::vector<Bar>> intervals;
  std::vector<double> values;  ///< all of them, for the axis
};

class ForecastPlot final : public Plot {
 public:
  explicit ForecastPlot(const ModelCard& card)
      : series_(card.data.series), errors_(card.model.outputs) {
    for (std::size_t i = 0; i < card.data.target_columns.size(); ++i)
      titles_.push_back(target_title(card, i));
  }

  AnswerWatcher watch(const PlotInput& input) override {
    coverage_ = input.coverage.value_or(kUsualCoverage);
    collector_ = std::make_unique<ForecastCollector>(input);
    const bool has_intervals =
        static_cast<bool>(check_coverage(input.predictor.card(), coverage_, ""));
    return {has_intervals ? std::optional(coverage_) : std::nullopt,
            [this](const AnswerBatch& batch) { collector_->add(batch); }};
  }

  Status add(const PlotInput& input) override {
    if (auto added = add_logs(input); !added) return added;
    const auto samples = static_cast<double>(input.samples.size());
    samples_ += samples;
    for (std::size_t i = 0; i < errors_.size(); ++i) {
      errors_[i].mean += samples * input.evaluation.outputs[i].mean;
      errors_[i].trivial_mean += samples * input.evaluation.outputs[i].trivial_mean;
    }
    return {};
  }

  std::string svg(const std::string& about, const Quality& quality) const override {
    Page page = page_with_result(title(), about, quality);
    const std::size_t panels = logs_.size() * titles_.size();
    Omissions omissions{.panels = panels > kPanelsMax};
    add_legend(page);
    for (std::size_t i = 0; i < std::min(panels, kPanelsMax); ++i)
      draw_log(page, logs_[i / titles_.size()], i % titles_.size(), omissions);
    if (series_.is_curve())
      page.add_legend(std::array<LegendEntry, 2>{
          {{kModel, "mean error of the model"}, {kTrivial, "mean error of the trivial answer"}}});
    for (std::size_t i = 0; series_.is_curve() && i < std::min(titles_.size(), kPanelsMax); ++i)
      draw_errors(page, i);
    omissions.add_to(page);
    return page.svg();
  }

 private:
  Status add_logs(const PlotInput& input) {
    if (!input.sources || logs_.size() * titles_.size() > kPanelsMax) return {};
    Status read;
    if (!collector_) {
      const AnswerWatcher own = watch(input);
      read = AnswerReader(input.predictor, {own.coverage}, own.visit)
                 .read(*input.sources, files_in_encoding(input.encoding));
    }
    const auto collector = std::move(collector_);
    if (!read) return read;
    for (RecentForecasts& log : collector->finish()) logs_.push_back(std::move(log));
    return {};
  }

  std::string title() const {
    const std::string first = series_.is_curve() ? step_text(series_, steps_.front()) + " to " : "";
    return "Forecast of " + joined_names(titles_) + ", " + first +
           step_text(series_, steps_.back()) + " ahead";
  }

  void add_legend(Page& page) const {
    std::vector<LegendEntry> legend{{kTruth, "true value"},
                                    {kForecast, series_.is_curve() ? "forecasts" : "forecast"}};
    const bool has_intervals = std::ranges::any_of(logs_, [](const RecentForecasts& log) {
      return std::ranges::any_of(log.made.back().low, [](float low) { return !std::isnan(low); });
    });
    if (has_intervals)
      legend.push_back({kInterval, fmt::format("{:g} % interval", 100 * coverage_)});
    legend.push_back({kFuture, "after the last reading"});
    if (!has_intervals)
      page.add_line(
          "No prediction interval is drawn, because too few past forecast errors are known.");
    page.add_legend(legend);
  }

  /// The curves to draw follow each other without overlap, and end with the newest.
  std::vector<const MadeForecast*> drawn_forecasts(const RecentForecasts& log) const {
    const double span = log.x_of(log.made.back()) - log.x_of(log.made.front());
    // Half a step less than a whole curve, because rows may be a little early.
    const double covered = static_cast<double>(steps_.back() - steps_.front()) +
                           static_cast<double>(finest_step(series_)) / 2;
    const double least =
        series_.is_curve() ? std::max(covered * log.step_unit, span / kCurvesMax) : 0;
    std::vector<const MadeForecast*> drawn;
    for (auto one = log.made.rbegin(); one != log.made.rend(); ++one)
      if (drawn.empty() || log.x_of(*drawn.back()) - log.x_of(*one) >= least)
        drawn.push_back(&*one);
    std::reverse(drawn.begin(), drawn.end());
    return drawn;
  }

  Drawing drawing_of(const RecentForecasts& log, std::size_t target, Omissions& omissions) const {
    Drawing drawing;
    for (const MadeForecast& one : log.made) {
      drawing.truth.push_back({log.x_of(one), one.truth[target]});
      drawing.values.push_back(one.truth[target]);
    }
    for (const MadeForecast* one : drawn_forecasts(log)) {
      if (series_.is_curve() || drawing.forecasts.empty()) {
        drawing.forecasts.emplace_back();
        drawing.intervals.emplace_back();
      }
      for (std::size_t step = 0; step < steps_.size(); ++step) {
        const std::size_t at = step * titles_.size() + target;
        const double x = log.x_of(*one) + static_cast<double>(steps_[step]) * log.step_unit;
        drawing.forecasts.back().push_back({x, one->value[at]});
        drawing.values.push_back(one->value[at]);
        omissions.no_numbers += std::isnan(one->value[at]) ? 1 : 0;
        if (one->low.empty()) continue;
        drawing.intervals.back().push_back({x, one->low[at], one->high[at]});
        drawing.values.insert(drawing.values.end(), {one->low[at], one->high[at]});
      }
    }
    return drawing;
  }

  std::string heading_of(const RecentForecasts& log) const {
    const bool has_last = std::ranges::any_of(drawn_forecasts(log), &MadeForecast::has_last_value);
    return joined_names({log.log.name(), has_last ? "some forecasts are the last value" : "",
                         log.lacks_known ? "the newest forecast lacks known inputs" : ""});
  }

  void draw_log(Page& page, const RecentForecasts& log, std::size_t target,
                Omissions& omissions) const {
    Drawing drawing = drawing_of(log, target, omissions);
    const Range values = usual_range(std::move(drawing.values));
    omissions.outside += values.outside;
    const Range future{drawing.truth.back().x, drawing.forecasts.back().back().x};
    Panel panel(page, page.take(logs_.size() * titles_.size() == 1 ? 290 : 240), heading_of(log),
                log.log.axis({drawing.truth.front().x, future.high}, log.clock),
                number_axis(values, titles_[target]));
    panel.spans(kFuture, {future}, 1);
    if (series_.is_curve()) {
      panel.bands(kInterval, std::move(drawing.intervals));
      panel.lines(kForecast, std::move(drawing.forecasts));
    } else {
      panel.band(kInterval, std::move(drawing.intervals.front()));
      panel.line(kForecast, std::move(drawing.forecasts.front()));
    }
    panel.line(kTruth, std::move(drawing.truth));
  }

  void draw_errors(Page& page, std::size_t target) const {
    std::vector<Point> model, trivial;
    Range errors;
    for (std::size_t step = 0; step < steps_.size(); ++step) {
      const OutputErrors& sums = errors_[step * titles_.size() + target];
      model.push_back({static_cast<double>(steps_[step]), sums.mean / samples_});
      trivial.push_back({static_cast<double>(steps_[step]), sums.trivial_mean / samples_});
      for (const double error : {model.back().y, trivial.back().y})
        if (std::isfinite(error)) errors.high = std::max(errors.high, error);
    }
    const Range ahead{0, model.back().x};
    Panel panel(
        page, page.take(170), "",
        series_.ahead_rows > 0 ? count_axis(ahead, "ahead (rows)") : duration_axis(ahead, "ahead"),
        number_axis(errors, "error in " + titles_[target]));
    panel.lines(kTrivial, {trivial});
    panel.lines(kModel, {model});
  }

  SeriesSpec series_;
  std::vector<std::int64_t> steps_ = steps_of(series_);
  std::vector<std::string> titles_;   // of the targets
  std::vector<OutputErrors> errors_;  // sums over the samples of all inputs
  double samples_ = 0, coverage_ = kUsualCoverage;
  std::vector<RecentForecasts> logs_;
  std::unique_ptr<ForecastCollector> collector_;  // from watch() to add()
};

}  // namespace forecast_plot_detail

std::unique_ptr<Plot> make_forecast_plot(const ModelCard& card) {
  return std::make_unique<forecast_plot_detail::ForecastPlot>(card);
}

}  // namespace signet::plot

// Anomalies: the scores, the threshold and the alarms of each log.
#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cli/plot/kinds.hpp"
#include "cli/plot/logs.hpp"
#include "cli/plot/panel.hpp"
#include "core/base/text.hpp"
#include "core/platform/files/data_files.hpp"

namespace signet::plot {
namespace score_plot_detail {

constexpr Style kScore{"score", kBlue, Mark::Line}, kThreshold{"threshold", kInk, Mark::Dashes};
constexpr Style kAlarm{"alarm", kOrange, Mark::Area, 0.3}, kFault{"fault", kPurple, Mark::Area};

struct ScoredSample {
  Moment at;
  double score = 0, threshold = 0;  ///< logarithms; NaN: there is no threshold
  bool is_alarm = false, is_fault = false;
};

struct ScoredLog {
  Log log;
  std::vector<ScoredSample> samples = {};
  std::uint64_t alarms = 0;
  bool is_table = true;  ///< otherwise its samples have no order in time, and each is an alarm
};

/// A score that is no number counts as an anomaly.
double logarithm_of(double score) {
  return std::isnan(score) ? INFINITY : std::log10(std::max(0.0, score));
}

/// It ends at a thousandth of the lowest threshold, because scores may be arbitrarily close to 0.
Range range_of(const std::vector<ScoredSample>& samples) {
  Range range{INFINITY, -INFINITY};
  double threshold = INFINITY;
  for (const ScoredSample& sample : samples) {
    if (std::isfinite(sample.threshold)) threshold = std::min(threshold, sample.threshold);
    for (const double value : {sample.score, sample.threshold})
      if (std::isfinite(value)) range = {std::min(range.low, value), std::max(range.high, value)};
  }
  if (range.low > range.high) return {};
  return {std::max(range.low, std::isfinite(threshold) ? threshold - 3 : range.high - 9),
          range.high};
}

/// The stretches of successive samples with this property.
std::vector<Range> stretches(const std::vector<ScoredSample>& samples,
                             bool ScoredSample::* property, double Moment::* x) {
  std::vector<Range> ranges;
  bool continues = false;
  for (const ScoredSample& sample : samples) {
    const double at = sample.at.*x;
    if (sample.*property && (!continues || at < ranges.back().high)) ranges.push_back({at, at});
    continues = sample.*property;
    if (continues) ranges.back().high = at;
  }
  return ranges;
}

class ScorePlot final : public Plot {
 public:
  Status add(const PlotInput& input) override {
    if (logs_.size() > kPanelsMax) return {};
    has_threshold_ = has_threshold_ || input.threshold.has_value();
    if (input.sources && input.threshold && input.predictor.card().data.format == "csv")
      return add_tables(input);
    add_samples(input);
    return {};
  }

  std::string svg(const std::string& about, const Quality& /*quality*/) const override {
    Page page("Anomaly scores");
    page.add_line(about);
    if (counts_.has_labels)
      page.add_line(fmt::format("{} of {} found; {}", counts_.events_found,
                                counted(counts_.events, "event"),
                                counted(counts_.false_alarms, "false alarm")));
    std::vector<LegendEntry> legend{{kScore, "score"}};
    if (has_threshold_) legend.insert(legend.end(), {{kThreshold, "threshold"}, {kAlarm, "alarm"}});
    if (counts_.has_labels) legend.push_back({kFault, "labelled as a fault"});
    page.add_legend(legend);
    Omissions omissions{.panels = logs_.size() > kPanelsMax};
    for (std::size_t i = 0; i < std::min(logs_.size(), kPanelsMax); ++i)
      draw(page, logs_[i], omissions);
    omissions.add_to(page);
    return page.svg();
  }

 private:
  Status add_tables(const PlotInput& input) {
    std::vector<ScoredLog> logs;
    LogsByGroup groups(input, logs);
    const auto visit = [&](const JudgedSample& sample) {
      const std::size_t index = groups.index_of(sample.file, sample.place);
      if (logs_.size() + index >= kPanelsMax) return;
      ScoredLog& log = logs[index];
      const AlarmPhase phase = sample.alarm.phase;
      log.alarms += phase == AlarmPhase::Start ? 1 : 0;
      log.samples.push_back({log.log.advance(sample.file, sample.place), logarithm_of(sample.score),
                             logarithm_of(sample.alarm.threshold),
                             phase == AlarmPhase::Start || phase == AlarmPhase::On,
                             sample.is_fault});
    };
    const auto counts =
        count_alarms(input.predictor, *input.sources, files_in_encoding(input.encoding),
                     {.answers = {{}, input.threshold, input.fixed_threshold},
                      .labels = input.labels,
                      .visit = visit});
    if (!counts) return counts.error();
    counts_ = counts->front();
    for (ScoredLog& log : logs) logs_.push_back(std::move(log));
    return {};
  }

  void add_samples(const PlotInput& input) {
    ScoredLog log{.log = Log(input, "", {}), .is_table = false};
    for (const double score : errors_on(input.predictor, input.samples)) {
      const bool is_alarm = input.threshold && !(score <= *input.threshold);
      log.alarms += is_alarm ? 1 : 0;
      log.samples.push_back({log.log.advance("", {}), logarithm_of(score),
                             input.threshold ? logarithm_of(*input.threshold) : NAN, is_alarm});
    }
    logs_.push_back(std::move(log));
  }

  void draw(Page& page, const ScoredLog& log, Omissions& omissions) const {
    const Clock clock = log.log.has_changed_clock() ? Clock::None : log.log.clock();
    double Moment::* const x = clock == Clock::None ? &Moment::row : &Moment::ms;
    std::vector<Point> scores, thresholds;
    std::vector<double> places;
    for (const ScoredSample& sample : log.samples) {
      places.push_back(sample.at.*x);
      scores.push_back({sample.at.*x, sample.score});
      thresholds.push_back({sample.at.*x, sample.threshold});
    }
    const Range range = usual_range(std::move(places));
    omissions.outside += range.outside;
    Panel panel(page, page.take(logs_.size() == 1 ? 360 : 240),
                joined_names({log.log.name(), has_threshold_ ? counted(log.alarms, "alarm") : ""}),
                log.is_table ? log.log.axis(range, clock) : count_axis(range, "sample"),
                logarithmic_axis(range_of(log.samples), "score (logarithmic)"));
    panel.spans(kAlarm, stretches(log.samples, &ScoredSample::is_alarm, x), 1);
    panel.line(kScore, std::move(scores));
    panel.line(kThreshold, std::move(thresholds));
    panel.spans(kFault, stretches(log.samples, &ScoredSample::is_fault, x), 0.03);
  }

  std::vector<ScoredLog> logs_;
  AlarmCounts counts_;  // of the last input; only `evaluate` has labels
  bool has_threshold_ = false;
};

}  // namespace score_plot_detail

std::unique_ptr<Plot> make_score_plot() {
  return std::make_unique<score_plot_detail::ScorePlot>();
}

}  // namespace signet::plot

#include "cli/plot/recent_forecasts.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "core/base/median.hpp"
#include "core/data/settings/steps.hpp"

namespace signet::plot {
namespace recent_forecasts_detail {

constexpr std::size_t kSamplesMin = 168;
constexpr double kHorizons = 7;
/// Times that go back by less are those of a clock change, and are skipped.
constexpr double kSetBackMs = 2 * 3'600'000;

std::vector<float> part_of(const std::vector<float>& values, std::size_t sample,
                           std::size_t width) {
  if (values.empty()) return {};
  const auto part = std::span(values).subspan(sample * width, width);
  return {part.begin(), part.end()};
}

double usual_distance(const RecentForecasts& log) {
  std::vector<double> distances;
  for (std::size_t i = 1; i < log.made.size(); ++i)
    distances.push_back(log.x_of(log.made[i]) - log.x_of(log.made[i - 1]));
  return median_of(std::move(distances), Middle::Lower);
}

}  // namespace recent_forecasts_detail

ForecastCollector::ForecastCollector(const PlotInput& input)
    : input_(input), last_step_(static_cast<double>(steps_of(card_.data.series).back())) {}

void ForecastCollector::add(const AnswerBatch& batch) {
  using namespace recent_forecasts_detail;
  const std::size_t outputs = card_.model.outputs;
  for (std::size_t i = 0; i < batch.places.size(); ++i, ++count_) {
    const SamplePlace& place = batch.places[i];
    RecentForecasts& log = logs_[groups_.index_of(batch.file, place)];
    const Moment at = log.log.advance(batch.file, place);
    if (!admit(log, place, at)) continue;
    log.lacks_known = place.known != KnownShare::Complete;
    log.made.push_back({at, count_, truth_of(batch, i), part_of(batch.answers.outputs, i, outputs),
                        part_of(batch.answers.low, i, outputs),
                        part_of(batch.answers.high, i, outputs)});
    const std::vector<ForecastSource>& sources = batch.answers.sources;
    for (std::size_t output = 0; !sources.empty() && output < outputs; ++output)
      if (is_trivial(sources[i * outputs + output])) log.made.back().has_last_value = true;
    forget(log, 0, kSamplesMin);
  }
}

std::vector<RecentForecasts> ForecastCollector::finish() {
  using namespace recent_forecasts_detail;
  const NewestSamples& newest = input_.newest;
  for (RecentForecasts& log : logs_) {
    std::erase_if(log.made, [&](const MadeForecast& one) {
      return newest.from_ms ? one.at.ms < static_cast<double>(*newest.from_ms)
                            : count_ - one.number > newest.count;
    });
    if (log.made.size() > 1) forget(log, (kSamplesMin - 1) * usual_distance(log), 1);
  }
  std::erase_if(logs_, [](const RecentForecasts& log) { return log.made.empty(); });
  return std::move(logs_);
}

/// Sets the clock of the log, which begins anew if that has changed.
bool ForecastCollector::admit(RecentForecasts& log, const SamplePlace& place,
                              const Moment& at) const {
  const bool in_rows = card_.data.series.ahead_rows > 0;
  if (!place.series_ms && (!in_rows || log.clock != Clock::None)) return false;
  const Clock clock = place.step_unit_ms > 0 ? log.log.clock() : Clock::None;
  if (std::exchange(log.clock, clock) != clock) log.made.clear();
  log.step_unit = clock == Clock::None ? 1 : static_cast<double>(place.step_unit_ms);
  if (clock == Clock::None || log.made.empty() || at.ms > log.made.back().at.ms) return true;
  if (at.ms < log.made.back().at.ms - recent_forecasts_detail::kSetBackMs) log.made.clear();
  return log.made.empty();
}

std::vector<float> ForecastCollector::truth_of(const AnswerBatch& batch, std::size_t sample) const {
  std::vector<float> truth;
  const auto inputs = batch.inputs.subspan(sample * card_.inputs_count());
  const std::vector<std::string>& names = card_.feature_names;
  for (const std::string& target : card_.data.target_columns) {
    // Without changes, the inputs are the rows of the window, one column after the other.
    const auto column = static_cast<std::size_t>(std::ranges::find(names, target) - names.begin());
    truth.push_back(card_.forecasts_changes() ? inputs[truth.size()]
                    : column < names.size()   ? inputs[(column + 1) * card_.data.series.rows - 1]
                                              : NAN);
  }
  return truth;
}

/// Keeps at least `count` forecasts, and those within `span` and kHorizons of the newest.
void ForecastCollector::forget(RecentForecasts& log, double span, std::size_t count) const {
  using recent_forecasts_detail::kHorizons;
  const double first =
      log.x_of(log.made.back()) - std::max(span, kHorizons * last_step_ * log.step_unit);
  while (log.made.size() > count && log.x_of(log.made.front()) < first) log.made.pop_front();
}

}  // namespace signet::plot

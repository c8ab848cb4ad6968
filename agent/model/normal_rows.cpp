#include "agent/model/normal_rows.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/cause.hpp"
#include "core/base/error.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/episodes.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/answer_stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

namespace {

constexpr std::size_t kTooFewRows = 200;
constexpr const char* kJudgesKey = "judges_log";

/// Rows without a regular interval count as a minute each.
bool lasts_a_day(const DataSpec& spec, std::size_t samples) {
  const std::int64_t row_ms = std::max(spec.series.row_interval_ms, spec.table.interval_ms);
  return std::cmp_greater_equal(std::uint64_t{samples} * spec.series.step,
                                kMsPerDay / (row_ms > 0 ? row_ms : 60'000));
}

/// Fails with Mismatch if the model has other columns.
Result<std::vector<RowLevel>> levels_of(Predictor& predictor, const Dataset& data,
                                        std::span<const std::size_t> series) {
  const ModelCard& card = predictor.card();
  const Normalisation order = normalisation_of(card);
  AnswerStream stream(predictor,
                      {.threshold = threshold_for(card.normal_errors, Alarms::kFalseAlarms)});
  std::vector<RowLevel> levels;
  while (levels.size() < series.size()) {
    Dataset batch = data.pick(series.subspan(
        levels.size(), std::min(predictor.samples_at_once(), series.size() - levels.size())));
    if (auto aligned = batch.align(order); !aligned) return aligned.error();
    std::vector<SamplePlace> places(batch.size());
    for (std::size_t i = 0; i < places.size(); ++i)
      places[i].series_rows = static_cast<std::uint32_t>(batch.origins().series_rows[i]);
    const Predictions found = stream.answer(batch, 0, places);
    for (std::size_t i = 0; i < places.size(); ++i) {
      const bool is_raised =
          found.errors[i] > stream.alarms().starting_threshold(places[i].series_rows);
      levels.push_back(batch.origins().is_marked(i) ? RowLevel::Normal
                       : found.alarms[i].is_anomaly ? RowLevel::Anomaly
                       : is_raised                  ? RowLevel::Raised
                                                    : RowLevel::Normal);
    }
  }
  return levels;
}

}  // namespace

bool is_provisional(const StoredModel& file) {
  return file.labels.text(kJudgesKey) == "no";
}

void mark_if_provisional(const BaselineOrigin& origin, const DataSpec& spec, Metadata& labels) {
  if (origin.in_use != nullptr && !origin.in_use->model.card.baseline.empty() &&
      !is_provisional(*origin.in_use))
    return;
  const bool has_rows = origin.samples > kTooFewRows, has_day = lasts_a_day(spec, origin.samples);
  const bool judges =
      origin.has_trained ? has_rows || has_day : origin.in_use != nullptr && has_rows && has_day;
  if (!judges) labels.emplace_back(kJudgesKey, "no");
}

std::string judge_key(const ModelLabels& file) {
  std::uint64_t key = 0;
  for (const auto& [name, text] : file.metadata) key = mix(key, hash_text(text));
  return std::to_string(key);
}

bool can_find_episodes(const ModelCard& model, const Job& job) {
  const SeriesSpec &own = model.data.series, &wanted = job.data.series;
  return !model.baseline.empty() && !model.normal_errors.empty() &&
         wanted.derive == Derive::Running && own.rows == wanted.rows &&
         own.row_interval_ms == wanted.row_interval_ms &&
         std::ranges::is_permutation(model.data.table.logarithms, job.data.table.logarithms);
}

Result<Dataset> normal_rows(TrainedModel model, Dataset data, LeftOut& left_out) {
  std::map<std::int64_t, std::vector<std::size_t>> all_series;
  for (std::size_t i = 0; i < data.origins().series.size(); ++i)
    all_series[data.origins().series[i]].push_back(i);
  Predictor predictor(std::move(model));
  std::vector<bool> is_left_out(data.size());
  left_out = {};
  for (const auto& [number, series] : all_series) {
    const auto levels = levels_of(predictor, data, series);
    if (!levels) {
      log_warning(
          "the model in use cannot find the faults in the log, so all rows count as normal: {}",
          levels.error().message);
      return data;
    }
    // Groups take turns, but a series of an earlier file is over.
    const bool is_current =
        series.back() + Alarms::kQuietSamples * all_series.size() >= data.size();
    for (const auto [first, end] : find_episodes(*levels)) {
      for (std::size_t row = first; row < end; ++row) is_left_out[series[row]] = true;
      if (is_current && end == series.size() && end - first >= Alarms::kRecentScores)
        left_out.lasts = true;
    }
  }
  std::size_t kept = 0;
  for (std::size_t i = 0; i < data.size(); ++i) {
    is_left_out[i] = is_left_out[i] && !data.origins().is_marked(i);
    kept += is_left_out[i] ? 0U : 1U;
  }
  if (kept == data.size()) return data;
  left_out.percent = static_cast<std::uint32_t>(100 - std::uint64_t{100} * kept / data.size());
  if (kept > kTooFewRows) {
    data.leave_out(is_left_out);
    return data;
  }
  return make_error(ErrorKind::Mismatch,
                    "only " + std::to_string(kept) + " of " + std::to_string(data.size()) +
                        " rows are normal for the model in use",
                    "if the others are normal now, run `signet deploy RUN BOARD --new-normal`",
                    Cause::NoNormalRows);
}

}  // namespace signet

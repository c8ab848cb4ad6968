#include "cli/evaluation_text.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "core/base/json.hpp"
#include "core/base/text.hpp"
#include "core/data/settings/steps.hpp"
#include "core/predict/evaluation/verdict.hpp"
#include "core/predict/forecasts/forecast_steps.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {
namespace evaluation_text_detail {

using Row = std::vector<std::string>;

/// Up to this number of classes, the complete matrix is shown; otherwise the most frequent errors.
constexpr std::size_t kMatrixMax = 20;

std::string class_name(const ModelCard& card, std::size_t index) {
  return printable(name_or_number(card.class_names, index));
}

/// Columns have the width of their longest cell; all except the first are right-aligned.
std::string laid_out_right(const std::vector<Row>& rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (const Row& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  std::string text;
  for (const Row& row : rows) {
    text += "\n  " + fmt::format("{:<{}}", row[0], widths[0]);
    for (std::size_t i = 1; i < row.size(); ++i) text += fmt::format("  {:>{}}", row[i], widths[i]);
  }
  return text + "\n";
}

/// "-" for a share of nothing.
std::string share_text(double share, std::uint64_t all) {
  return all == 0 ? "-" : fmt::format("{:.1f} %", 100 * share);
}

std::string worst_row(const std::optional<WorstPart>& worst, const Quality& quality) {
  if (!worst) return "";
  const std::string result = score_text(worst->score, quality.targets);
  return table_row(
      worst->path.ends_with('/') ? "worst folder" : "worst file",
      result + "  (" + printable(worst->path) + ", " + counted(worst->samples, "sample") + ")");
}

std::string classes_table(const ModelCard& card, const Evaluation& e) {
  std::vector<Row> rows{{"CLASS", "SAMPLES", "PRECISION", "RECALL"}};
  for (std::size_t i = 0; i < e.classes.size(); ++i)
    rows.push_back({class_name(card, i), std::to_string(e.classes[i].samples),
                    share_text(e.classes[i].precision(), e.classes[i].predicted),
                    share_text(e.classes[i].recall(), e.classes[i].samples)});
  return laid_out_right(rows);
}

std::string confusion_table(const ModelCard& card, const Evaluation& e) {
  std::vector<Row> rows{{"TRUE \\ PREDICTED"}};
  for (std::size_t i = 0; i < e.classes.size(); ++i) rows[0].push_back(class_name(card, i));
  for (std::size_t label = 0; label < e.classes.size(); ++label) {
    rows.push_back({class_name(card, label)});
    for (std::size_t predicted = 0; predicted < e.classes.size(); ++predicted) {
      const auto found = e.confusion.find({label, predicted});
      rows.back().push_back(found == e.confusion.end() ? "." : std::to_string(found->second));
    }
  }
  return laid_out_right(rows);
}

std::string mistakes_table(const ModelCard& card, const Evaluation& e) {
  std::vector<std::pair<std::uint64_t, std::pair<std::size_t, std::size_t>>> mistakes;
  for (const auto& [pair, count] : e.confusion)
    if (pair.first != pair.second) mistakes.emplace_back(count, pair);
  std::stable_sort(mistakes.begin(), mistakes.end(),
                   [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<Row> rows{{"MOST FREQUENT MISTAKES", "PREDICTED", "SAMPLES"}};
  for (std::size_t i = 0; i < std::min(kMatrixMax, mistakes.size()); ++i)
    rows.push_back({class_name(card, mistakes[i].second.first),
                    class_name(card, mistakes[i].second.second),
                    std::to_string(mistakes[i].first)});
  return laid_out_right(rows);
}

std::string targets_table(const ModelCard& card, const Evaluation& e) {
  std::vector<Row> rows{{"TARGET", "MEAN ERROR", "RMS ERROR", "WORST", "OF SAMPLE", "R2"}};
  for (std::size_t i = 0; i < e.targets.size(); ++i) {
    const TargetErrors& t = e.targets[i];
    rows.push_back({printable(name_or_number(card.data.target_columns, i)), human_error(t.mean),
                    human_error(t.root_mean_square), human_error(t.worst),
                    std::to_string(t.worst_sample), fmt::format("{:.4f}", t.explained)});
  }
  return laid_out_right(rows);
}

const char* trivial_name(TrivialRule::Kind kind) {
  constexpr std::array kNames{"median", "last value", "yesterday", "last week"};
  return kNames[static_cast<std::size_t>(kind)];
}

/// A long curve is shown at its main steps.
std::string steps_table(const ModelCard& card, const Evaluation& e) {
  std::vector<Row> rows{{"STEP", "TARGET", "MEAN ERROR", "TRIVIAL ERROR", "TRIVIAL ANSWER"}};
  for (const auto& [output, ahead] : main_outputs(card.data.series, e.outputs.size())) {
    const OutputErrors& errors = e.outputs[output];
    rows.push_back({step_text(card.data.series, ahead),
                    printable(card.data.target_columns[output % e.targets.size()]),
                    human_error(errors.mean), human_error(errors.trivial_mean),
                    trivial_name(errors.trivial)});
  }
  return laid_out_right(rows);
}

std::string new_samples_row(const TrainedPart& trained) {
  const Quality& q = trained.others;
  if (trained.samples == 0 || q.samples == 0) return "";
  return table_row("new samples only", score_text(q.score, q.targets) + "  (trivial " +
                                           score_figure(q.trivial, q.targets) + "; " +
                                           counted(q.samples, "sample") + ")");
}

Json new_samples_json(const Quality& q) {
  return {{"samples", q.samples},
          {"accuracy", or_null(q.score.accuracy)},
          {"mean_error", or_null(q.score.mean_error)},
          {"trivial_accuracy", or_null(q.trivial.accuracy)},
          {"trivial_mean_error", or_null(q.trivial.mean_error)},
          {"verdict", to_string(verdict_of(q))}};
}

std::string intervals_row(const IntervalCounts& counts) {
  if (counts.values == 0) return table_row("intervals", "none, because too few errors are known");
  const auto values = static_cast<double>(counts.values);
  return table_row(
      "intervals",
      fmt::format(
          "{} of {} are within their {:g} % prediction interval; the mean interval width is {}",
          share_text(static_cast<double>(counts.inside) / values, counts.values),
          counted(counts.values, "true value"), 100 * counts.coverage,
          human_error(counts.width_sum / values)));
}

/// The error below which a share of the samples lies.
double quantile(const std::vector<double>& errors, double share) {
  const auto last = static_cast<double>(errors.size() - 1);
  return errors[static_cast<std::size_t>(std::lround(share * last))];
}

std::string faulty_rows(const AlarmCounts& counts) {
  if (counts.faulty_samples == 0) return "";
  const double share =
      static_cast<double>(counts.faulty_above) / static_cast<double>(counts.faulty_samples);
  std::string rows =
      table_row("faults found", fmt::format("{} of {} ({})", counts.faulty_above,
                                            counted(counts.faulty_samples, "faulty sample"),
                                            share_text(share, counts.faulty_samples)));
  if (counts.auc)
    rows += table_row("AUC", fmt::format("{:.4f}  (of the scores: 1 is perfect, and 0.5 is chance)",
                                         *counts.auc));
  return rows;
}

std::string alarm_rows(const AlarmCounts& counts) {
  const double share =
      static_cast<double>(counts.normal_above) / static_cast<double>(counts.normal_samples);
  const std::string above =
      fmt::format("{} of {} are above the threshold", share_text(share, counts.normal_samples),
                  counted(counts.normal_samples, "normal sample"));
  if (!counts.has_labels)
    return table_row("false alarms", fmt::format("{}, if all samples are normal (see --labels); {}",
                                                 counts.alarms, above));
  return table_row("false alarms", fmt::format("{} of {}; {}", counts.false_alarms,
                                               counted(counts.alarms, "alarm"), above)) +
         table_row("events found", fmt::format("{} of {}", counts.events_found, counts.events)) +
         faulty_rows(counts);
}

std::string fault_rows(const AlarmCounts& counts) {
  const auto rate = counts.false_alarms_a_month();
  const auto delay_ms = counts.median_delay_ms();
  return "\n" +
         table_row("false alarms",
                   fmt::format("{} of {}", counts.false_alarms, counted(counts.alarms, "alarm")) +
                       (rate ? fmt::format(" ({:.1f} a month)", *rate) : "")) +
         table_row("events found",
                   fmt::format("{} of {}", counts.events_found, counts.events) +
                       (delay_ms ? "; the median delay is " + delay_text(*delay_ms) : ""));
}

Json alarms_json(const AlarmCounts& counts) {
  return {{"count", counts.alarms},
          {"false", counts.false_alarms},
          {"normal_samples", counts.normal_samples},
          {"normal_above_threshold", counts.normal_above},
          {"faulty_samples", counts.has_labels ? Json(counts.faulty_samples) : Json()},
          {"faulty_above_threshold", counts.has_labels ? Json(counts.faulty_above) : Json()},
          {"auc", or_null(counts.auc)},
          {"events", counts.has_labels ? Json(counts.events) : Json()},
          {"events_found", counts.has_labels ? Json(counts.events_found) : Json()}};
}

Json classes_json(const ModelCard& card, const Evaluation& e) {
  Json list = Json::array();
  for (std::size_t i = 0; i < e.classes.size(); ++i)
    list.push_back({{"class", name_or_number(card.class_names, i)},
                    {"samples", e.classes[i].samples},
                    {"predicted", e.classes[i].predicted},
                    {"precision", e.classes[i].precision()},
                    {"recall", e.classes[i].recall()}});
  return list;
}

Json confusion_json(const ModelCard& card, const Evaluation& e) {
  Json list = Json::array();
  for (const auto& [pair, count] : e.confusion)
    list.push_back({{"class", name_or_number(card.class_names, pair.first)},
                    {"predicted", name_or_number(card.class_names, pair.second)},
                    {"samples", count}});
  return list;
}

Json targets_json(const ModelCard& card, const Evaluation& e) {
  Json list = Json::array();
  for (std::size_t i = 0; i < e.targets.size(); ++i)
    list.push_back({{"target", name_or_number(card.data.target_columns, i)},
                    {"mean_error", e.targets[i].mean},
                    {"rms_error", e.targets[i].root_mean_square},
                    {"worst_error", e.targets[i].worst},
                    {"worst_sample", e.targets[i].worst_sample},
                    {"r2", e.targets[i].explained}});
  return list;
}

Json steps_json(const ModelCard& card, const Evaluation& e) {
  const SeriesSpec& series = card.data.series;
  const std::vector<std::int64_t> steps = steps_of(series);
  Json list = Json::array();
  for (std::size_t i = 0; i < e.outputs.size(); ++i) {
    const std::int64_t step = steps[i / e.targets.size()];
    list.push_back({{series.ahead_rows > 0 ? "ahead_rows" : "ahead_s",
                     series.ahead_rows > 0 ? Json(step) : Json(static_cast<double>(step) / 1000)},
                    {"target", card.data.target_columns[i % e.targets.size()]},
                    {"mean_error", e.outputs[i].mean},
                    {"trivial", trivial_name(e.outputs[i].trivial)},
                    {"trivial_mean_error", e.outputs[i].trivial_mean}});
  }
  return list;
}

Json intervals_json(const IntervalCounts& counts) {
  const auto values = static_cast<double>(counts.values);
  return {{"coverage", counts.coverage},
          {"values", counts.values},
          {"inside", counts.inside},
          {"mean_width", counts.values > 0 ? Json(counts.width_sum / values) : Json()}};
}

Json result_json(const ModelCard& card, const Evaluation& e) {
  const Quality& q = e.quality;
  Json json{{"samples", q.samples}, {"loss", or_null(q.score.loss)}};
  if (q.score.mean_error) json["mean_error"] = *q.score.mean_error;
  if (!e.classes.empty()) {
    json["accuracy"] = or_null(q.score.accuracy);
    json["classes"] = classes_json(card, e);
    json["confusion"] = confusion_json(card, e);
  }
  json["trivial"] = q.trivial_answer;
  json["trivial_accuracy"] = or_null(q.trivial.accuracy);
  json["trivial_loss"] = or_null(q.trivial.loss);
  json["trivial_mean_error"] = or_null(q.trivial.mean_error);
  json["verdict"] = to_string(verdict_of(q));
  if (e.worst)
    json["worst"] = {{"path", e.worst->path},
                     {"samples", e.worst->samples},
                     {"accuracy", or_null(e.worst->score.accuracy)},
                     {"loss", or_null(e.worst->score.loss)},
                     {"mean_error", or_null(e.worst->score.mean_error)}};
  if (e.trained) {
    json["trained_samples"] = e.trained->samples;
    json["new_samples"] = new_samples_json(e.trained->others);
  }
  json["warnings"] = q.warnings;
  json["adapted"] = !card.adapted_from.empty();
  if (!e.targets.empty()) json["targets"] = targets_json(card, e);
  if (card.data.series.is_curve()) json["steps"] = steps_json(card, e);
  if (!e.errors.empty())
    json["errors"] = {{"median", quantile(e.errors, 0.5)},
                      {"share_99", quantile(e.errors, 0.99)},
                      {"largest", e.errors.back()}};
  return json;
}

}  // namespace evaluation_text_detail

Json seconds_json(std::optional<std::int64_t> ms) {
  return ms ? Json(static_cast<double>(*ms) / 1000) : Json();
}

std::string delay_text(std::int64_t ms) {
  const double seconds = static_cast<double>(ms) / 1000;
  if (seconds < 120) return fmt::format("{:.0f} s", seconds);
  if (seconds < 7200) return fmt::format("{:.0f} min", seconds / 60);
  return seconds < 172'800 ? fmt::format("{:.1f} h", seconds / 3600)
                           : fmt::format("{:.1f} days", seconds / 86'400);
}

std::string evaluation_table(const ModelCard& card, const Evaluation& answers,
                             const Evaluation& network) {
  using evaluation_text_detail::classes_table;
  using evaluation_text_detail::confusion_table;
  using evaluation_text_detail::kMatrixMax;
  using evaluation_text_detail::mistakes_table;
  using evaluation_text_detail::quantile;
  using evaluation_text_detail::targets_table;
  const Quality& q = answers.quality;
  std::string text = table_row("samples", std::to_string(q.samples));
  if (!card.adapted_from.empty())
    text += table_row("model", "adapted to the samples of one board; no privacy guarantee");
  if (q.score.accuracy) text += table_row("accuracy", score_figure(q.score, q.targets));
  text += q.score.mean_error ? table_row("result", score_text(q.score, q.targets))
                             : table_row("loss", human_loss(q.score.loss.value_or(NAN)));
  if (const std::string alone = score_text(network.quality.score, q.targets);
      alone != score_text(q.score, q.targets))
    text +=
        table_row("network alone", alone + "  (as in ONNX: not blended with the trivial answer)");
  text += trivial_row(q) + evaluation_text_detail::worst_row(answers.worst, q);
  if (answers.trained) text += evaluation_text_detail::new_samples_row(*answers.trained);
  if (answers.intervals) text += evaluation_text_detail::intervals_row(*answers.intervals);
  text += warning_rows(q);
  if (!answers.classes.empty()) {
    text += classes_table(card, answers);
    text += answers.classes.size() <= kMatrixMax ? confusion_table(card, answers)
                                                 : mistakes_table(card, answers);
  }
  if (!answers.targets.empty()) text += targets_table(card, answers);
  if (card.data.series.is_curve()) text += evaluation_text_detail::steps_table(card, answers);
  if (!answers.errors.empty())
    text += table_row("median error", fmt::format("{:.4g}", quantile(answers.errors, 0.5))) +
            table_row("99 % below", fmt::format("{:.4g}", quantile(answers.errors, 0.99))) +
            table_row("largest error", fmt::format("{:.4g}", answers.errors.back()));
  if (answers.alarms)
    text += names_faults(card) ? evaluation_text_detail::fault_rows(*answers.alarms)
                               : evaluation_text_detail::alarm_rows(*answers.alarms);
  return text;
}

std::string evaluation_json(const ModelCard& card, const Evaluation& answers,
                            const Evaluation& network) {
  using namespace evaluation_text_detail;
  Json json = result_json(card, network);
  if (card.forecasts_changes()) json["answers"] = result_json(card, answers);
  if (answers.intervals) json["intervals"] = intervals_json(*answers.intervals);
  if (answers.alarms) json["alarms"] = alarms_json(*answers.alarms);
  if (answers.alarms && names_faults(card)) {
    json["alarms"]["false_a_month"] = or_null(answers.alarms->false_alarms_a_month());
    json["alarms"]["median_delay_s"] = seconds_json(answers.alarms->median_delay_ms());
  }
  return print_json(json, 2) + "\n";
}

}  // namespace signet

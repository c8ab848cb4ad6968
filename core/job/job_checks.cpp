#include "core/job/job_checks.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <vector>

#include "core/base/text.hpp"
#include "core/config/text.hpp"
#include "core/data/anomaly/running.hpp"
#include "core/data/levels.hpp"
#include "core/data/settings/keys.hpp"
#include "core/data/settings/steps.hpp"
#include "core/data/whitening.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/formats/format.hpp"
#include "core/job/privacy_checks.hpp"
#include "core/job/result_stops.hpp"
#include "core/job/rotated_checks.hpp"
#include "core/job/vote_method.hpp"
#include "core/model/network.hpp"
#include "core/model/spec.hpp"

namespace signet {

namespace job_checks_detail {

class Rules {
 public:
  Rules(const config::Given& given, config::Problems& problems)
      : given_(given), problems_(problems) {}

  /// Reports `what` for the first of `keys` unless `holds` is true.
  void need(bool holds, const std::vector<std::string>& keys, const std::string& what) {
    if (holds) return;
    std::size_t line = 0;
    for (const auto& key : keys) {
      if (problems_.about(key)) return;
      if (line == 0) line = given_.line(key);
    }
    broken_.push_back({line, keys.front(), what});
  }

  /// Reports at the end, so that an error about a key does not hide others about the same key.
  void report() {
    for (const auto& [line, key, what] : broken_) problems_.contradict(line, key, what);
  }

 private:
  struct Broken {
    std::size_t line;
    std::string key, what;
  };
  const config::Given& given_;
  config::Problems& problems_;
  std::vector<Broken> broken_;
};

std::string seconds_text(Duration duration) {
  return config::toml_number(static_cast<double>(duration.count()) / 1e6) + " s";
}

/// The formats that support a key, such as "csv or npy", each between `quote`.
std::string formats_with(std::string_view key, const std::string& quote = "\"") {
  std::string text;
  for (const Format& format : formats())
    if (format.supports(key))
      text += (text.empty() ? "" : " or ") + quote + std::string(format.name) + quote;
  return text;
}

void check_labels(const Job& job, Rules& rules) {
  const bool table = format_named(job.data.format).supports("label");
  const bool softmax = job.model.loss == LossKind::SoftmaxCrossEntropy;
  const auto classes = std::to_string(job.data.classes);
  rules.need(
      !softmax || job.data.classes >= 2, {"data.classes", "model.loss"},
      "is " + classes +
          ", but model.loss = \"softmax_cross_entropy\" needs 2 or more: set data.classes to "
          "the number of labels");
  rules.need(
      softmax || job.data.classes == 0, {"data.classes", "model.loss"},
      "is " + classes +
          ", but only model.loss = \"softmax_cross_entropy\" uses classes: leave data.classes out");
  const bool in_paths = job.data.table.label_from != LabelSource::Column;
  rules.need(!in_paths || (softmax && job.data.label_column.empty()),
             {"data.label_from", "data.label", "model.loss"},
             softmax
                 ? "is given, but data.label already names the label column: leave one of them out"
                 : "is given, but only model.loss = \"softmax_cross_entropy\" uses labels: leave "
                   "data.label_from out");
  rules.need(!table || !softmax || in_paths || !job.data.label_column.empty() ||
                 takes_labels_from_periods(job.data),
             {"data.label", "data.format"},
             "is missing, but data.format = \"" + job.data.format +
                 "\" with classes needs the label's column");
  rules.need(
      job.data.label_column.empty() || (table && softmax),
      {"data.label", "data.format", "model.loss"},
      table ? std::string("is given, but only model.loss = \"softmax_cross_entropy\" uses labels: "
                          "leave data.label out; to skip the column, list it in data.ignore")
            : "names a column, but data.format = \"" + job.data.format +
                  "\" has no columns: leave data.label out, or set data.format = " +
                  formats_with("label"));
}

void check_columns(const Job& job, Rules& rules) {
  const std::string& format = job.data.format;
  const auto& [label, targets, ignored] =
      std::tie(job.data.label_column, job.data.target_columns, job.data.ignored_columns);
  const bool regression = is_regression(job.model.loss);
  const std::string loss = "model.loss = \"" + std::string(loss_kind_name(job.model.loss)) + "\"";
  rules.need(!regression || !targets.empty(), {"data.targets", "model.loss"},
             "is missing, but " + loss + " needs the columns to predict");
  rules.need(regression || targets.empty(), {"data.targets", "model.loss"},
             "is given, but only model.loss = \"mean_squared_error\" or \"mean_absolute_error\" "
             "predicts targets: leave data.targets out");
  rules.need(!regression || format_named(format).supports("targets"), {"data.format", "model.loss"},
             "is " + format + ", which has labels only, but " + loss + " needs targets: use " +
                 formats_with("targets", ""));
  for (const auto& column : ignored) {
    const bool used =
        column == label || std::find(targets.begin(), targets.end(), column) != targets.end();
    rules.need(!used, {"data.ignore", "data.label", "data.targets"},
               "names " + quoted_text(column) + ", which is also the label or a target");
  }
}

void check_formats(const Job& job, Rules& rules) {
  const DataSpec& data = job.data;
  const Format& format = format_named(data.format);
  rules.need(!data.gathers_classes || format.has_class_names(), {"data.classes", "data.format"},
             "is \"gather\", but the labels of data.format = \"" + data.format +
                 "\" have no names: give the number of classes");
  const std::string input(format.input_needed == nullptr || data.media.has_backbone()
                              ? ""
                              : format.input_needed(job.model.input));
  rules.need(input.empty(), {"model.input", "data.format"},
             "must be " + input + " with data.format = \"" + data.format + "\"");
  rules.need(!data.channels_last || job.model.input.size() != 1, {"data.channels", "model.input"},
             "is \"last\", but model.input has no channels: give model.input as [channels, height, "
             "width]");
  for (const auto& column : data.feature_columns) {
    const auto names = [&](const auto& list) { return std::ranges::count(list, column) > 0; };
    rules.need(column != data.label_column &&
                   (data.series.forecasts() || !names(data.target_columns)) &&
                   !names(data.ignored_columns),
               {"data.features", "data.label", "data.targets", "data.ignore"},
               "names " + quoted_text(column) + ", which is also in " +
                   (column == data.label_column   ? "data.label"
                    : names(data.ignored_columns) ? "data.ignore"
                                                  : "data.targets") +
                   ": remove it from one of the two keys");
  }
}

void check_tables(const DataSpec& data, Rules& rules) {
  const TableSpec& table = data.table;
  rules.need(table.encoding.empty() || is_known_encoding(table.encoding), {"data.encoding"},
             "is " + quoted_text(table.encoding) + "; allowed: " + kKnownEncodings);
  for (const Category& category : table.categories) {
    const auto names = [&](const auto& list) {
      return std::ranges::count(list, category.column) > 0;
    };
    rules.need(category.column != data.label_column && !names(data.target_columns) &&
                   !names(data.ignored_columns),
               {"data.categories", "data.label", "data.targets", "data.ignore"},
               "names " + quoted_text(category.column) + ", which is also in " +
                   (category.column == data.label_column ? "data.label"
                    : names(data.ignored_columns)        ? "data.ignore"
                                                         : "data.targets") +
                   ": remove it from one of the two keys");
  }
  rules.need(
      table.interval_ms > 0 || (table.sensor_columns.empty() && table.value_column.empty()),
      {table.sensor_columns.empty() ? "data.value_column" : "data.sensor_column", "data.interval"},
      "is given, but data.interval is missing: to combine the readings into rows, set "
      "data.interval to a duration such as \"5min\"");
  if (!data.series.forecasts()) return;
  rules.need(
      !data.target_columns.empty(), {"data.ahead", "data.targets"},
      "is given, but a forecast needs data.targets: list the columns to predict in "
      "data.targets, and set model.loss to \"mean_squared_error\" or \"mean_absolute_error\"");
  rules.need(data.series.windows(), {"data.ahead", "data.window"},
             "is given, but a forecast needs data.window: set how many past rows the model sees, "
             "such as data.window = { rows = 24 }");
  const auto is_multiple = [&](std::int64_t ms) { return ms % table.interval_ms == 0; };
  rules.need(table.interval_ms == 0 || data.series.ahead_rows > 0 ||
                 std::ranges::all_of(steps_of(data.series), is_multiple),
             {"data.ahead", "data.interval"}, "must be a multiple of data.interval");
}

void check_curve(const SeriesSpec& series, Rules& rules) {
  if (!series.is_curve()) return;
  rules.need(series.derive == Derive::Changes, {"data.ahead", "data.derive"},
             "has several steps, which needs data.derive = \"changes\"");
  if (series.ahead_rows > 0 || finest_step(series) >= series.row_interval_ms) return;
  rules.need(false, {"data.ahead", "data.row_interval"},
             "has steps of " + time_span_text(finest_step(series)) + ", but data.row_interval is " +
                 time_span_text(series.row_interval_ms) + ": make the steps at least that long");
}

void check_known(const DataSpec& data, Rules& rules) {
  const SeriesSpec& series = data.series;
  if (series.known_columns.empty()) return;
  rules.need(series.derive == Derive::Changes && series.ahead_ms > 0 && series.row_interval_ms > 0,
             {"data.known", "data.ahead", "data.derive", "data.row_interval"},
             "needs three other settings: data.derive = \"changes\", data.row_interval, and "
             "data.ahead as a time, such as \"24h\"");
  for (const std::string& column : series.known_columns) {
    const auto names = [&](const auto& list) { return std::ranges::count(list, column) > 0; };
    rules.need(!names(data.target_columns) && !names(data.ignored_columns) &&
                   !names(series.time_columns) && !names(time_feature_names(series)) &&
                   column != series.group_column,
               {"data.known", "data.targets", "data.ignore"},
               "names " + quoted_text(column) +
                   ", which is also used in data.targets, data.ignore, data.time, data.time_column "
                   "or data.group: remove it from data.known");
  }
}

void check_derive(const Job& job, Rules& rules) {
  const SeriesSpec& series = job.data.series;
  const bool changes = series.derive == Derive::Changes;
  rules.need(!series.derives() || series.windows(), {"data.derive", "data.window"},
             "is given, but derived inputs are computed from a window of rows: add data.window");
  rules.need(!series.derives() || job.model.input.size() <= 1, {"model.input", "data.derive"},
             "has several dimensions, but data.derive produces a flat list of inputs: leave "
             "model.input out");
  rules.need(!series.derives() || changes == series.forecasts(), {"data.derive", "data.ahead"},
             changes ? "is \"changes\", which is for forecasts: add data.ahead"
                     : "must be \"changes\" in a forecast");
  rules.need(!changes || series.step == 1, {"data.window", "data.derive"},
             "must have step = 1 when data.derive is \"changes\": to get fewer samples, combine "
             "rows with data.interval");
  const bool running = series.derive == Derive::Running;
  rules.need(!running || job.model.loss == LossKind::Reconstruction, {"data.derive", "model.loss"},
             "is \"running\", which is for anomalies: set model.loss = \"reconstruction\"");
  rules.need(!running || !series.windows() || series.rows >= kRunningRowsMin,
             {"data.window", "data.derive"},
             "must have at least " + std::to_string(kRunningRowsMin) +
                 " rows with data.derive = \"running\"");
  rules.need(series.windows() || series.row_interval_ms == 0, {"data.row_interval", "data.window"},
             "has no effect without data.window, because each row is then a separate sample: "
             "remove this key, or add data.window");
  const std::int64_t combined_ms = job.data.table.interval_ms;
  rules.need(
      combined_ms == 0 || series.row_interval_ms == 0 || series.row_interval_ms == combined_ms,
      {"data.row_interval", "data.interval"}, "must equal data.interval");
}

void check_series(const Job& job, Rules& rules) {
  const SeriesSpec& series = job.data.series;
  check_derive(job, rules);
  check_curve(series, rules);
  check_known(job.data, rules);
  rules.need(!series.drifts || (series.derive == Derive::Changes &&
                                (job.normalise_follows || job.normalise == Normalise::Feature ||
                                 job.normalise == Normalise::Board)),
             {"data.drift", "data.derive", "data.normalise"},
             "needs data.derive = \"changes\", and a normalisation of each feature");
  rules.need(!series.whole_recordings || series.derive == Derive::Statistics,
             {"data.recordings", "data.derive"}, "needs data.derive = \"statistics\"");
  rules.need(!job.data.table.resamples() || !series.forecasts() ||
                 (series.derive == Derive::Changes && series.row_interval_ms > 0),
             {"data.resample", "data.derive", "data.row_interval"},
             "needs data.derive = \"changes\" and data.row_interval");
  rules.need(
      !resamples_without_forecast(job.data) ||
          (job.data.table.interval_ms > 0 && !series.whole_recordings &&
           job.data.table.label_from == LabelSource::Column),
      {"data.resample", "data.interval"},
      "needs data.interval or data.ahead, and is not for data.recordings or data.label_from");
  rules.need(series.known_file.empty() ||
                 (!series.known_columns.empty() && !job.data.feature_columns.empty()),
             {"data.known_file", "data.known", "data.features"},
             "needs data.known and data.features");
  rules.need(series.known_rules.empty() || !series.known_columns.empty(),
             {"data.known_rules", "data.known"}, "needs data.known");
  rules.need(series.stretch_ms == 0 || !series.windows() || series.derive == Derive::Statistics,
             {"data.stretch", "data.window"},
             "is for single rows and for data.derive = \"statistics\": remove this key");
  // A period may be limited to one group.
  const bool group_has_use = series.group_column.empty() || takes_labels_from_periods(job.data);
  rules.need(
      series.windows() || job.data.table.interval_ms > 0 || (group_has_use && series.gap_s == 0),
      {series.gap_s > 0 ? "data.gap_s" : "data.group", "data.window"},
      "has no effect without data.window, because each row is then a separate sample: "
      "remove this key, or add data.window");
  if (!series.keeps_windows() || job.model.input.empty()) return;
  const std::string rows = std::to_string(series.rows);
  std::size_t inputs = 1;
  for (const std::size_t size : job.model.input) inputs *= size;
  const bool is_flat = job.model.input.size() == 1;
  rules.need(inputs % series.rows == 0 && (is_flat || job.model.input.back() == series.rows),
             {"model.input", "data.window"},
             "does not fit windows of " + rows + " rows: give it as [features, " + rows + "]");
}

void check_logarithms(const Job& job, Rules& rules) {
  const DataSpec& data = job.data;
  if (data.table.logarithms.empty()) return;
  const bool answers_single_rows = !data.series.windows() && !data.series.forecasts() &&
                                   job.model.loss != LossKind::Reconstruction;
  rules.need(answers_single_rows || data.series.derive == Derive::Running,
             {"data.features", "data.window", "model.loss"},
             "has a logarithm, which is only for classifiers and regressions of single rows, and "
             "for data.derive = \"running\": list the column by its name");
  const std::vector<std::string> numbers = numeric_features(data);
  for (const std::string& column : data.table.logarithms)
    rules.need(std::ranges::count(numbers, column) > 0, {"data.features", "data.categories"},
               "has the logarithm of " + quoted_text(column) +
                   ", which is no column of numbers: list the column by its name");
}

void check_whitening(const Job& job, Rules& rules) {
  const auto first = std::ranges::find_if(job.model.layers, [](const LayerSpec& layer) {
    return layer.kind != LayerKind::Flatten && layer.kind != LayerKind::Dropout;
  });
  rules.need(first != job.model.layers.end() && first->kind == LayerKind::Dense &&
                 columns_count(job) <= kWhitenedMax,
             {"data.normalise", "model.layers", "model.input"},
             "is \"whiten\", which needs a model that begins with a dense layer of at most " +
                 std::to_string(kWhitenedMax) + " inputs: remove the key");
  rules.need(job.model.loss != LossKind::Reconstruction && !job.data.series.forecasts() &&
                 !job.data.series.keeps_windows() && !has_local_layers(job.model),
             {"data.normalise", "model.layers"},
             "is \"whiten\", which is not for anomalies, forecasts, raw windows or local layers: "
             "remove the key");
}

void check_faults(const Job& job, Rules& rules) {
  const DataSpec& data = job.data;
  const bool has_levels = job.normalise == Normalise::Level;
  rules.need(!has_levels || is_of_faults(data), {"data.normalise", "data.normal_class"},
             "is \"level\", which is taken from the normal samples: name their class in "
             "data.normal_class");
  rules.need(
      !has_levels || (!has_local_layers(job.model) && columns_count(job) <= kOwnStatisticsMax),
      {"data.normalise", "model.layers", "model.input"},
      "is \"level\", which is not for local layers, or more than " +
          std::to_string(kOwnStatisticsMax) + " inputs: remove the key");
  if (!is_of_faults(data)) return;
  rules.need(job.model.loss == LossKind::SoftmaxCrossEntropy && external_parameters(job.model) == 0,
             {"data.normal_class", "model.loss"},
             "is given, but only a classifier of model.layers has a normal class: remove the key");
  const auto label = label_named(data.normal_class, data.class_names);
  const bool is_class = label && static_cast<std::size_t>(*label) < data.classes;
  rules.need(data.gathers_classes || data.classes == 0 || is_class,
             {"data.normal_class", "data.classes"},
             "is " + quoted_text(data.normal_class) +
                 ", which is not among data.classes: correct the name, or set data.classes = "
                 "\"gather\"");
}

void check_model(const Job& job, Rules& rules) {
  check_faults(job, rules);
  const bool finds_anomalies =
      job.model.loss == LossKind::Reconstruction && external_parameters(job.model) == 0;
  rules.need(
      !job.alarms.false_alarms || finds_anomalies, {"alarms.false_alarms", "model.loss"},
      "is given, but it is only for an anomaly job: leave alarms.false_alarms out; a job for "
      "faults has alarms.probability");
  rules.need(
      !job.alarms.probability || (is_of_faults(job.data) && external_parameters(job.model) == 0),
      {"alarms.probability", "data.normal_class"},
      "is given, but it is only for a job for faults: leave alarms.probability out; an "
      "anomaly job has alarms.false_alarms");
  if (job.normalise == Normalise::Whiten) check_whitening(job, rules);
  const auto& layers = job.model.layers;
  const bool has_some = std::ranges::any_of(layers, has_parameters, &LayerSpec::kind);
  rules.need(has_some, {"model.layers"},
             "has no dense layer and no convolution: there is nothing to train");
  const bool learns = std::ranges::any_of(
      layers, [](const LayerSpec& layer) { return has_parameters(layer.kind) && layer.trainable; });
  rules.need(learns || !has_some, {"model.layers"},
             "has no shared parameters to train, because trainable is false or \"local\" in every "
             "layer with parameters: set trainable = true in at least one");
  const std::size_t features = columns_count(job);
  rules.need(job.normalise != Normalise::Feature || features <= kOwnStatisticsMax,
             {"data.normalise", "model.input"},
             "is \"feature\", which is for at most " + std::to_string(kOwnStatisticsMax) +
                 " features, and model.input has " + std::to_string(features) + ": use \"all\"");
}

void check_training(const Job& job, Rules& rules) {
  const auto& training = job.training;
  rules.need(training.micro_batches <= training.batch, {"training.micro_batches", "training.batch"},
             "is " + std::to_string(training.micro_batches) + ", more than training.batch = " +
                 std::to_string(training.batch) + ": each part needs a sample");
  rules.need(!training.balance_classes || (job.model.loss == LossKind::SoftmaxCrossEntropy &&
                                           external_parameters(job.model) == 0),
             {"training.balance_classes"},
             external_parameters(job.model) > 0
                 ? "is \"yes\", which does not work with an external model: leave "
                   "training.balance_classes out"
                 : "is \"yes\", which needs model.loss = \"softmax_cross_entropy\": leave "
                   "training.balance_classes out");
  const bool external = external_parameters(job.model) > 0;
  rules.need(!training.adapt || (!external && job.model.loss != LossKind::Reconstruction),
             {"training.adapt"},
             external ? "is \"yes\", but agents cannot train a copy of an external model: leave "
                        "training.adapt out"
                      : "is \"yes\", which would cause more false alarms with model.loss = "
                        "\"reconstruction\": leave training.adapt out");
  rules.need(job.normalise != Normalise::Board || !external, {"data.normalise"},
             "is \"board\", but Signet cannot normalise data that an external trainer reads "
             "itself: leave data.normalise out");
  const auto kind = job.rate.controller;
  const bool told = kind == ControllerKind::Fixed || kind == ControllerKind::Cosine;
  rules.need(!told || job.rate.value > 0, {"rate.value", "rate.controller"},
             std::string("is missing, but rate.controller = ") +
                 (kind == ControllerKind::Cosine ? "\"cosine\"" : "\"fixed\"") +
                 " needs a learning rate, such as 0.0003");
  rules.need(told || kind == ControllerKind::InverseSqrt || job.rate.value == 0,
             {"rate.value", "rate.controller"},
             "is given, but only rate.controller = \"fixed\", \"cosine\" and \"inverse_sqrt\" use "
             "it: leave it out");
}

void check_vote(const Job& job, Rules& rules) {
  for (const auto& [key, what] : rotated_conflicts(job))
    rules.need(false, {key, "vote.feedback"}, what);
  const VoteMethod method = vote_method(job);
  if (method.rule == RuleKind::Rotated) return;
  const auto& training = job.training;
  const auto kind = job.rate.controller;
  const bool carries = method.rule == RuleKind::Carry;
  rules.need(
      !carries || job.weights == VoteWeights::Equal, {"vote.weights", "vote.feedback"},
      "is \"mismatch\", which cannot be combined with vote.feedback = \"carry\": use \"equal\"");
  rules.need(!carries || training.zero == ZeroRule::Random, {"training.zero", "vote.feedback"},
             "is \"abstain\", but with vote.feedback = \"carry\" agents must vote on every "
             "parameter: use \"random\"");
  rules.need(!job.orthogonal || method.may_orthogonalise, {"vote.outcome"},
             "is \"orthogonal\", which needs an external model without privacy or "
             "another rule for the votes (docs/voting.md): remove the key");
  rules.need(!std::holds_alternative<BySecant>(job.rate.smoothness) ||
                 kind == ControllerKind::Paper || kind == ControllerKind::Guarded,
             {"rate.smoothness", "rate.controller"},
             "is \"secant\", which has no effect here: only rate.controller = \"guarded\" and "
             "\"paper\" use the smoothness");
}

void check_round(const Job& job, Rules& rules) {
  const auto& round = job.round;
  rules.need(round.quorum <= round.agents, {"round.quorum", "round.agents"},
             "is " + std::to_string(round.quorum) + ", more than round.agents = " +
                 std::to_string(round.agents) + ": no round could ever finish");
  rules.need(round.deadline_min <= round.deadline_max,
             {"round.deadline_min_s", "round.deadline_max_s"},
             "is " + seconds_text(round.deadline_min) +
                 ", more than round.deadline_max_s = " + seconds_text(round.deadline_max));
  // A round compares all pairs of voters, which needs memory for each pair.
  constexpr std::size_t kComparedMax = 1000;
  rules.need(job.weights == VoteWeights::Equal || round.agents <= kComparedMax,
             {"vote.weights", "round.agents"},
             "is \"mismatch\", which is for at most " + std::to_string(kComparedMax) +
                 " agents, and round.agents is " + std::to_string(round.agents) +
                 ": use \"equal\"");
  rules.need(round.silence >= 2 * round.heartbeat, {"round.silence_s", "round.heartbeat_s"},
             "is " + seconds_text(round.silence) +
                 "; it must be at least twice round.heartbeat_s = " +
                 seconds_text(round.heartbeat) + ", or healthy agents are dropped");
}

void check_stop(const Job& job, Rules& rules) {
  const auto needs_evaluations = [&](const std::string& key, bool given) {
    rules.need(!given || job.evaluate.every > 0, {key, "evaluate.every"},
               "is given, but evaluate.every = 0 measures the accuracy only at the end: set "
               "evaluate.every to 1 or more");
  };
  rules.need(!job.stop.target_accuracy || has_accuracy(job.model.loss),
             {"stop.target_accuracy", "model.loss"},
             "is given, but accuracy is measured only with model.loss = \"softmax_cross_entropy\": "
             "leave stop.target_accuracy out");
  if (!stops_by_result(job)) return;
  needs_evaluations("stop.target_accuracy", job.stop.target_accuracy.has_value());
  needs_evaluations("stop.patience", job.stop.patience.has_value());
}

}  // namespace job_checks_detail

void check_job(const Job& job, const config::Given& given, config::Problems& problems) {
  job_checks_detail::Rules rules(given, problems);
  job_checks_detail::check_labels(job, rules);
  job_checks_detail::check_columns(job, rules);
  job_checks_detail::check_formats(job, rules);
  job_checks_detail::check_tables(job.data, rules);
  job_checks_detail::check_series(job, rules);
  job_checks_detail::check_logarithms(job, rules);
  job_checks_detail::check_model(job, rules);
  job_checks_detail::check_training(job, rules);
  job_checks_detail::check_vote(job, rules);
  job_checks_detail::check_round(job, rules);
  job_checks_detail::check_stop(job, rules);
  for (const auto& [key, what] : privacy_conflicts(job))
    rules.need(false, {key, "privacy.epsilon"}, what);
  rules.report();
}

void check_keys_of_format(const DataSpec& data, const config::Given& given,
                          config::Problems& problems) {
  job_checks_detail::Rules rules(given, problems);
  for (const DataKey& key : data_keys())
    if (!key.is_for(data.format) && key.is_set(data))
      rules.need(false, {std::string(key.path), "data.format"},
                 "is given, but only data.format = " + job_checks_detail::formats_with(key.name()) +
                     " uses it: leave it out");
  rules.report();
}

}  // namespace signet

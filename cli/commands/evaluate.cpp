#include "cli/commands/commands.hpp"
#include "cli/commands/logging_io.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/evaluation_text.hpp"
#include "cli/outcome.hpp"
#include "cli/plot/plot.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/periods/period_table.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/threshold.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/evaluation/past_forecasts.hpp"
#include "core/predict/evaluation/trained_part.hpp"
#include "core/predict/evaluation/verdict.hpp"
#include "core/predict/evaluation/worst_part.hpp"
#include "core/predict/intervals/intervals.hpp"
#include "core/predict/predict.hpp"
#include "core/predict/predict_options.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {

namespace {

struct EvaluateCommand {
  std::string model, data;
  std::optional<std::string> job;
  bool json = false;
  std::optional<std::string> labels = {}, plot = {};
  PredictOptions alarms = {};  ///< the options for the threshold, the coverage and the encoding
};

PredictOptions model_options(const EvaluateCommand& command) {
  PredictOptions options = command.alarms;
  options.model = command.model;
  options.job = command.job;
  return options;
}

/// None if the model has no threshold.
Result<std::optional<double>> threshold_of(const EvaluateCommand& command, Predictor& predictor) {
  auto threshold =
      find_threshold(model_options(command), logging_io(command.alarms.encoding), predictor);
  const DataSpec& spec = predictor.card().data;
  if (!threshold || !command.labels || (*threshold && spec.format == "csv") || is_of_faults(spec))
    return threshold;
  return Error{ErrorKind::Mismatch, predictor.card().model.loss == LossKind::Reconstruction &&
                                            predictor.card().data.format == "csv"
                                        ? "--labels: the model has no anomaly threshold; give a "
                                          "file of normal data with --normal FILE"
                                        : "--labels: needs a model that finds anomalies in tables, "
                                          "or one from `signet init --faults`"};
}

/// Keeps the contents of pipes in memory, so that they can be read again.
DataFiles with_kept_pipes(DataFiles files) {
  const auto kept = std::make_shared<std::map<std::string, std::vector<Bytes>>>();
  files.open = [kept, open = files.open](const std::string& path) -> Result<OpenedFile> {
    if (!kept->contains(path)) {
      auto file = open(path);
      if (!file || (!file->idle && path != "-")) return file;
      for (std::vector<Bytes>& pieces = (*kept)[path]; pieces.empty() || !pieces.back().empty();) {
        auto piece = file->next();
        if (!piece) return piece.error();
        pieces.push_back(*std::move(piece));
      }
    }
    return OpenedFile{0, [&pieces = kept->at(path), next = std::size_t{0}]() mutable {
                        return Result(next < pieces.size() ? pieces[next++] : Bytes());
                      }};
  };
  return files;
}

/// With the checks of `predict`. A model of faults takes its labels from --labels, if it is given.
Result<Dataset> load_checked(const EvaluateCommand& command, const ModelCard& card, Sources sources,
                             const DataFiles& files) {
  DataSpec spec = input_settings(card);
  if (command.labels && is_of_faults(spec)) {
    if (!spec.label_column.empty()) spec.ignored_columns.push_back(spec.label_column);
    spec.table.label_from = LabelSource::Column;
    spec.label_column = names_period_table(*command.labels, spec, files) ? "" : *command.labels;
    for (Source& file : sources.files) file.period_tables = {*command.labels};
  }
  const auto has_tables = [](const Source& file) { return !file.period_tables.empty(); };
  if (takes_labels_from_periods(spec) && std::ranges::none_of(sources.files, has_tables))
    log_warning(
        "there is no {}, so all rows count as {}; give a table of periods with --labels",
        command.data == "-" ? "table of periods" : period_table_of_path(command.data, files.list),
        quoted_text(spec.normal_class));
  const auto trained = trained_inputs(card);
  Reading reading{spec, files, {.trained = trained ? &*trained : nullptr}};
  return load_dataset(reading, std::move(sources), Part::Any, {});
}

/// Without `forecasts`, the result is that of the network.
Result<Evaluation> evaluate_with_parts(const EvaluateCommand& command, Predictor& predictor,
                                       const Dataset& data, std::span<const float> forecasts) {
  auto evaluation = evaluate(predictor, data, forecasts);
  if (!evaluation) return evaluation;
  add_trained_part(predictor, data, forecasts, *evaluation);
  // The parts would be read with their own labels.
  const bool has_other_labels = command.labels && is_of_faults(predictor.card().data);
  if (!has_other_labels)
    evaluation->worst = find_worst_part(
        predictor, command.data, files_in_encoding(command.alarms.encoding), !forecasts.empty());
  return evaluation;
}

/// An anomaly model is meant to reconstruct faults badly, so the trivial answer is no yardstick for
/// data that have some.
void withdraw_verdict(Quality& quality) {
  Quality judged = quality;
  judged.warnings.clear();
  add_warnings(judged);
  for (const std::string& doubt : judged.warnings) std::erase(quality.warnings, doubt);
  quality.trivial = {};
  quality.trivial_answer.clear();
}

/// A model of faults has the alarms that a board would report, which `time_line` gets too.
Result<AlarmCounts> alarm_counts(const EvaluateCommand& command, Predictor& predictor,
                                 const Sources& sources, const DataFiles& files,
                                 std::optional<double> threshold, plot::TimeLine& time_line) {
  AlarmCounting counting{.answers = {{}, threshold, command.alarms.fixed_threshold},
                         .labels = command.labels};
  if (!threshold) {
    counting.rule = AlarmFinder::Rule::Calm;
    counting.uses_marks = true;
    if (command.plot)
      counting.visit = [&time_line](const JudgedSample& one) { time_line.add(one); };
  }
  const auto counts = count_alarms(predictor, sources, files, counting);
  if (!counts) return counts.error();
  time_line.set_counts(counts->front());
  // Those of a model of faults were logged when its samples were loaded.
  for (const std::string& line : counts->front().remarks)
    if (threshold) log_warning("{}", line);
  return counts->front();
}

ExitCode write_plot(const EvaluateCommand& command, Plot& plot, const PlotInput& input) {
  if (auto added = plot.add(input); !added) return failed_with(ExitCode::Data, added.error());
  const std::string svg = plot.svg(command.model + " on " + command.data, input.evaluation.quality);
  const Status written = write_file_atomically(*command.plot, view_bytes(svg));
  return written ? ExitCode::Done : failed_with(ExitCode::Other, written.error());
}

ExitCode run_evaluate(const EvaluateCommand& command) {
  auto model = load_model(model_options(command), logging_io(command.alarms.encoding));
  if (!model) return failed_with(ExitCode::Configuration, model.error());
  const std::optional<double> coverage = command.alarms.coverage;
  if (const Status usable =
          coverage ? check_coverage(model->card, *coverage, command.model) : Status();
      !usable)
    return failed_with(ExitCode::Configuration, usable.error());
  if (const Status writable = command.plot ? check_writable(*command.plot) : Status(); !writable)
    return failed_with(ExitCode::Configuration, writable.error());
  const DataFiles machine = files_in_encoding(command.alarms.encoding);
  const DataFiles files = model->card.forecasts_changes() || names_faults(model->card)
                              ? with_kept_pipes(machine)
                              : machine;
  const auto sources = find_log(input_settings(model->card), command.data, Part::Any, files);
  const auto data = sources ? load_checked(command, model->card, *sources, files) : sources.error();
  if (!data) return failed_with(ExitCode::Data, data.error());
  for (const std::string& line : reservations(data->notes())) log_warning("{}", line);
  Predictor predictor(std::move(*model));
  const auto threshold = threshold_of(command, predictor);
  if (!threshold) return failed_with(ExitCode::Data, threshold.error());
  const ModelCard& card = predictor.card();
  auto network = evaluate_with_parts(command, predictor, *data, {});
  if (!network)
    return failed_with(ExitCode::Data, with_prefix(command.data + ": ", network.error()));
  Evaluation evaluation = *network;
  plot::TimeLine time_line("", card);
  const PlotInput plotted{.predictor = predictor,
                          .samples = *data,
                          .evaluation = evaluation,
                          .sources = *sources,
                          .coverage = coverage,
                          .threshold = *threshold,
                          .fixed_threshold = command.alarms.fixed_threshold,
                          .labels = command.labels,
                          .encoding = command.alarms.encoding,
                          .time_line = &time_line};
  const auto plot = command.plot ? make_plot(card) : nullptr;
  const AnswerWatcher watcher =
      plot && card.forecasts_changes() ? plot->watch(plotted) : AnswerWatcher();
  const auto past = past_answers(predictor, *data, *sources, files,
                                 coverage ? coverage : watcher.coverage, watcher.visit);
  if (!past) return failed_with(ExitCode::Data, with_prefix(command.data + ": ", past.error()));
  // The same data have passed the checks above.
  if (!past->forecasts.empty())
    evaluation = *evaluate_with_parts(command, predictor, *data, past->forecasts);
  if (coverage) evaluation.intervals = past->inside;
  // The standard input cannot be read again.
  if ((*threshold || names_faults(card)) && card.data.format == "csv" && command.data != "-") {
    const auto counts = alarm_counts(command, predictor, *sources, files, *threshold, time_line);
    if (!counts) return failed_with(ExitCode::Data, counts.error());
    evaluation.alarms = *counts;
    if (*threshold && counts->faulty_samples > 0)
      for (Evaluation* one : {&evaluation, &*network}) {
        withdraw_verdict(one->quality);
        if (one->trained) withdraw_verdict(one->trained->others);
      }
  }
  const ExitCode shown = show_answer(command.json ? evaluation_json(card, evaluation, *network)
                                                  : evaluation_table(card, evaluation, *network));
  return plot && shown == ExitCode::Done ? write_plot(command, *plot, plotted) : shown;
}

}  // namespace

void add_evaluate_command(CommandLine& line) {
  const auto options = std::make_shared<EvaluateCommand>();
  Command command(line, "evaluate", "Evaluate a model on labelled data.");
  add_model_options(command, options->model, options->job);
  command.required("data", options->data, "DATA",
                   "A file, a file pattern or a folder; if the folder has test files (such as "
                   "test.csv), only those are used");
  command.flag("--json", options->json, "Print the metrics as JSON");
  command.option("--plot", options->plot, "FILE", kPlotHelp);
  const auto threshold = std::make_shared<PredictArguments>();
  command.option("--coverage", threshold->coverage, "SHARE",
                 "Count how often the prediction interval contains the true value; SHARE is the "
                 "intended coverage, such as 0.9");
  command.option("--normal", threshold->options.normal, "FILE", kNormalHelp);
  command.option("--encoding", threshold->options.encoding, "NAME", kEncodingHelp);
  command.heading("Anomalies and faults");
  command.option("--labels", options->labels, "LABELS",
                 "The true faults: a table of periods, or a column with 0 for a normal row and 1 "
                 "for a fault. For a model of faults, the column has their names");
  command.option("--false-alarms", threshold->false_alarms, "SHARE", kFalseAlarmsHelp);
  command.flag("--fixed-threshold", threshold->options.fixed_threshold, kFixedThresholdHelp);
  command.examples({"signet evaluate model.safetensors test.csv --plot result.svg",
                    "signet evaluate anomalies.pump.safetensors june.csv --labels june.labels"});
  command.on_parsed([options, threshold](std::string& errors) {
    const auto alarms = checked(*threshold);
    if (alarms) options->alarms = *alarms;
    if (!alarms) append_line(errors, alarms.error().message);
    const auto refuse_standard_input = [&](const std::string& option) {
      if (options->data == "-")
        append_line(
            errors,
            option +
                ": needs files as DATA, not the standard input; replace \"-\" with a data file");
    };
    if (options->labels) refuse_standard_input("--labels");
    if (threshold->coverage) refuse_standard_input("--coverage");
    if (options->plot) refuse_standard_input("--plot");
    check_plot_option(options->plot, errors);
    return Call(run_evaluate, *options);
  });
}

}  // namespace signet

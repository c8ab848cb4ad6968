#include "cli/commands/commands.hpp"
#include "cli/commands/logging_io.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/outcome.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/onnx/onnx.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/threshold.hpp"
#include "core/predict/predict.hpp"
#include "core/predict/predict_options.hpp"

namespace signet {

namespace {

struct ExportCommand {
  std::string model, to;
  std::optional<std::string> job;
  bool no_missing = false;  ///< ONNX: without the operators that replace missing values
  std::optional<std::string> normal = {};
  std::string encoding = {};  ///< of the file of `normal`
};

Status learn_normal_data(const std::string& path, const PredictIo& io, TrainedModel& model) {
  if (is_of_faults(model.card.data)) return {};  // load_model() has taken the levels
  if (model.card.model.loss != LossKind::Reconstruction)
    return Error{ErrorKind::Mismatch, "--normal: needs a model that finds anomalies or faults"};
  Predictor predictor(std::move(model));
  Status learned = learn_normal(path, io, predictor);
  model = std::move(predictor).release();
  return learned;
}

ExitCode run_export(const ExportCommand& command) {
  const PredictIo io = logging_io(command.encoding);
  auto model = load_model(
      {.model = command.model, .job = command.job, .normal = command.normal, .false_alarms = {}},
      io);
  if (!model) return failed_with(ExitCode::Configuration, model.error());
  if (!model->card.adapted_from.empty())
    log_info(
        "{} is adapted to the samples of one board, so the exported model may reveal those samples",
        command.model);
  if (command.normal)
    if (const Status learned = learn_normal_data(*command.normal, io, *model); !learned)
      return failed_with(ExitCode::Data, learned.error());
  Status written;
  if (command.to.ends_with(".onnx")) {
    if (const auto usable = check_for_onnx(model->card); !usable)
      return failed_with(ExitCode::Configuration,
                         with_prefix(command.model + ": ", usable.error()));
    if (model->card.data.series.drifts)
      log_warning(
          "ONNX does not blend the forecasts with the trivial answer, as `signet predict` does, so "
          "they may be worse than that answer; `signet evaluate` shows the error of the network "
          "alone");
    written = write_file_atomically(command.to, view_bytes(to_onnx(*model, !command.no_missing)));
  } else {
    Metadata metadata = to_metadata(model->card);
    // Required by transformers: weights have the layout of PyTorch.
    metadata.front().second = "pt";
    written = write_file_atomically(command.to, to_model_file(*model, metadata));
  }
  return written ? ExitCode::Done : failed_with(ExitCode::Other, written.error());
}

}  // namespace

void add_export_command(CommandLine& line) {
  const auto options = std::make_shared<ExportCommand>();
  Command command(line, "export", "Export a model for other programs.");
  add_model_options(command, options->model, options->job);
  command.required("--to", options->to, "FILE",
                   "Output file: .onnx, or .safetensors (readable by Hugging Face Transformers)");
  command.flag("--no-missing", options->no_missing,
               "Omit the ONNX operators that fill in missing values (some runtimes lack these "
               "operators); the inputs must then have no missing values");
  command.option("--normal", options->normal, "FILE", kNormalHelp);
  command.option("--encoding", options->encoding, "NAME", kEncodingHelp);
  command.examples({"signet export model.safetensors --to model.onnx"});
  command.on_parsed([options](std::string& errors) {
    if (!options->to.ends_with(".onnx") && !options->to.ends_with(".safetensors"))
      append_line(errors, "--to: is " + quoted_text(options->to) +
                              "; allowed: a file that ends in .onnx or .safetensors");
    check_encoding_option(options->encoding, errors);
    return Call(run_export, *options);
  });
}

}  // namespace signet

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/evaluation_text.hpp"
#include "cli/outcome.hpp"
#include "core/base/error.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/evaluation.hpp"
#include "core/predict/predict.hpp"
#include "core/predict/worst_part.hpp"

namespace signet {

namespace {

struct EvaluateCommand {
  std::string model, data;
  std::optional<std::string> job;
  bool json = false;
};

ExitCode run_evaluate(const EvaluateCommand& command) {
  auto model = load_model(command.model, command.job, read_file);
  if (!model) return failed_with(ExitCode::Configuration, model.error());
  const auto data =
      load_dataset(input_settings(model->card), command.data, Part::Any, machine_files());
  if (!data) return failed_with(ExitCode::Data, data.error());
  for (const std::string& line : reservations(data->notes())) log_warning("{}", line);
  Predictor predictor(std::move(*model));
  const ModelCard& card = predictor.card();
  auto evaluation = evaluate(predictor, *data);
  if (!evaluation)
    return failed_with(ExitCode::Data, with_prefix(command.data + ": ", evaluation.error()));
  evaluation->worst = find_worst_part(predictor, command.data, machine_files());
  return show_answer(command.json ? evaluation_json(card, *evaluation)
                                  : evaluation_table(card, *evaluation));
}

}  // namespace

void add_evaluate_command(CommandLine& line) {
  const auto options = std::make_shared<EvaluateCommand>();
  Command command(line, "evaluate", "Evaluate a model on labelled data.");
  add_model_options(command, options->model, options->job);
  command.required("data", options->data, "DATA",
                   "A file, a pattern or a folder; in a folder, only the test files are used");
  command.flag("--json", options->json, "Print the metrics as JSON");
  command.examples({"signet evaluate model.safetensors test.csv"});
  command.on_parsed([options](std::string& /*errors*/) { return Call(run_evaluate, *options); });
}

}  // namespace signet

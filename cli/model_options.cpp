#include "cli/model_options.hpp"

#include <CLI/CLI.hpp>

#include "core/config/command_line.hpp"
#include "core/config/text.hpp"
#include "core/predict/predict_options.hpp"

namespace signet {

struct ModelOptions::Raw {
  PredictArguments predict;
  EvaluateCommand evaluate;
  ExportCommand to_file;
  bool no_missing = false;
  const CLI::App* predicts = nullptr;
  const CLI::App* evaluates = nullptr;
  const CLI::App* exports = nullptr;
};

namespace model_options_detail {

void add_model(CLI::App& command, std::string& model, std::optional<std::string>& job) {
  command.add_option("model", model, "Trained model (.safetensors)")
      ->required()
      ->type_name("MODEL");
  command.add_option("--job", job, "Job file, for models without layer metadata")->type_name("JOB");
}

}  // namespace model_options_detail

ModelOptions::ModelOptions(CLI::App& app) : raw_(std::make_unique<Raw>()) {
  using model_options_detail::add_model;
  raw_->predicts = add_predict(app, raw_->predict);

  auto* evaluate = app.add_subcommand("evaluate", "Evaluate a model on labelled data.");
  add_model(*evaluate, raw_->evaluate.model, raw_->evaluate.job);
  evaluate
      ->add_option("data", raw_->evaluate.data,
                   "A file, a pattern or a folder; in a folder, only the test files are used")
      ->required()
      ->type_name("DATA");
  evaluate->add_flag("--json", raw_->evaluate.json, "Print the metrics as JSON");
  raw_->evaluates = evaluate;

  auto* to_file = app.add_subcommand("export", "Export a model for other programs.");
  add_model(*to_file, raw_->to_file.model, raw_->to_file.job);
  to_file
      ->add_option("--to", raw_->to_file.to,
                   "Output file: .onnx, or .safetensors (readable by Hugging Face Transformers)")
      ->required()
      ->type_name("FILE");
  to_file->add_flag("--no-missing", raw_->no_missing,
                    "Omit the ONNX operators that fill in missing values, for runtimes that lack "
                    "them; inputs must then be complete");
  raw_->exports = to_file;
}

ModelOptions::~ModelOptions() = default;

bool ModelOptions::asked() const {
  return raw_->predicts->parsed() || raw_->evaluates->parsed() || raw_->exports->parsed();
}

std::variant<ModelCommand, ExitNow> ModelOptions::command() const {
  if (raw_->evaluates->parsed()) return ModelCommand(raw_->evaluate);
  if (raw_->predicts->parsed()) {
    auto options = checked(raw_->predict);
    if (!options) return usage_error("signet", options.error().message);
    return ModelCommand(std::move(*options));
  }
  ExportCommand command = raw_->to_file;
  command.missing = !raw_->no_missing;
  if (!command.to.ends_with(".onnx") && !command.to.ends_with(".safetensors"))
    return usage_error("signet", "--to: is " + config::quoted(command.to) +
                                     "; allowed: a file that ends in .onnx or .safetensors");
  return ModelCommand(std::move(command));
}

}  // namespace signet

#include "cli/model_commands.hpp"

#include <string>
#include <utility>

#include "cli/evaluation_text.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/onnx/onnx.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/pipe.hpp"
#include "core/platform/log.hpp"
#include "core/predict/evaluation.hpp"
#include "core/predict/worst_part.hpp"

namespace signet {
namespace model_commands_detail {

ExitCode fail(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

ExitCode run(const PredictOptions& options) {
  return predict(options, {machine_files(), write_to_reader,
                           [](const std::string& text) { log_warning("{}", text); },
                           [](const std::string& text) { log_error_lines(text); }});
}

ExitCode run(const EvaluateCommand& command) {
  auto model = load_model(command.model, command.job, read_file);
  if (!model) return fail(ExitCode::Configuration, model.error());
  const auto data =
      load_dataset(input_settings(model->card), command.data, Part::Any, machine_files());
  if (!data) return fail(ExitCode::Data, data.error());
  for (const std::string& line : reservations(data->notes())) log_warning("{}", line);
  Predictor predictor(std::move(*model));
  const ModelCard& card = predictor.card();
  auto evaluation = evaluate(predictor, *data);
  if (!evaluation)
    return fail(ExitCode::Data,
                {evaluation.error().kind, command.data + ": " + evaluation.error().message});
  evaluation->worst = find_worst_part(predictor, command.data, machine_files());
  const std::string text =
      command.json ? evaluation_json(card, *evaluation) : evaluation_table(card, *evaluation);
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

ExitCode run(const ExportCommand& command) {
  const auto model = load_model(command.model, command.job, read_file);
  if (!model) return fail(ExitCode::Configuration, model.error());
  Status written;
  if (command.to.ends_with(".onnx")) {
    if (const auto usable = check_for_onnx(model->card); !usable)
      return fail(ExitCode::Configuration,
                  {usable.error().kind, command.model + ": " + usable.error().message});
    written = write_file_atomically(command.to, view_bytes(to_onnx(*model, command.missing)));
  } else {
    Metadata metadata = to_metadata(model->card);
    // Required by transformers: weights have the layout of PyTorch.
    metadata.front().second = "pt";
    written = write_file_atomically(command.to, to_model_file(*model, metadata));
  }
  return written ? ExitCode::Done : fail(ExitCode::Other, written.error());
}

}  // namespace model_commands_detail

ExitCode run_model_command(const ModelCommand& command) {
  return std::visit([](const auto& each) { return model_commands_detail::run(each); }, command);
}

}  // namespace signet

#include "cli/commands/commands.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/pipe.hpp"
#include "core/platform/log.hpp"
#include "core/platform/wall_clock.hpp"
#include "core/predict/predict_options.hpp"

namespace signet {

namespace {

ExitCode run_predict(const PredictOptions& options) {
  return predict(options, {files_in_encoding(options.encoding), write_to_reader,
                           [](const std::string& text) { log_warning("{}", text); },
                           [](const std::string& text) { log_error_lines(text); },
                           wall_clock().utc_ms, wall_clock().offset_ms});
}

}  // namespace

void add_predict_command(CommandLine& line) {
  const auto arguments = std::make_shared<PredictArguments>();
  Command command(line, add_predict(line.parser, *arguments));
  command.examples({"signet predict model.safetensors readings.csv --json"});
  command.on_parsed([arguments](std::string& errors) -> Action {
    auto options = checked(*arguments);
    if (options) return Call(run_predict, std::move(*options));
    append_line(errors, options.error().message);
    return {};
  });
}

}  // namespace signet

#include "agent/app/predict_command.hpp"

#include <string>

#include "core/platform/files/files.hpp"
#include "core/platform/files/pipe.hpp"
#include "core/platform/log.hpp"

namespace signet {

ExitCode run_predict(const PredictOptions& options) {
  auto input = InputPipe::open(options.data);
  if (!input) {
    log_error_lines(input.error().message);
    return ExitCode::Data;
  }
  return predict(options, {read_file, [&] { return input->read(); }, write_to_reader,
                           [](const std::string& text) { log_warning("{}", text); },
                           [](const std::string& text) { log_error_lines(text); }, list_folder});
}

}  // namespace signet

#include "agent/app/predict_command.hpp"

#include <string>

#include "core/platform/files/data_files.hpp"
#include "core/platform/files/pipe.hpp"
#include "core/platform/log.hpp"

namespace signet {

ExitCode run_predict(const PredictOptions& options) {
  return predict(options, {machine_files(), write_to_reader,
                           [](const std::string& text) { log_warning("{}", text); },
                           [](const std::string& text) { log_error_lines(text); }});
}

}  // namespace signet

#pragma once

#include <string>

#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/predict.hpp"

namespace signet {

/// For commands that prepare a model as `predict` does, but print no predictions.
inline PredictIo logging_io() {
  return {machine_files(), {}, [](const std::string& text) { log_warning("{}", text); }, {}};
}

}  // namespace signet

#pragma once

#include <string>

#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/predict.hpp"

namespace signet {

/// For commands that prepare a model as `predict` does, but print no predictions.
inline PredictIo logging_io(const std::string& encoding = "") {
  return {files_in_encoding(encoding),
          {},
          [](const std::string& text) { log_warning("{}", text); },
          {}};
}

}  // namespace signet

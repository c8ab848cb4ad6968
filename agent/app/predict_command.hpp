#pragma once

#include "core/predict/predict.hpp"

namespace signet {

/// `signet-agent predict`, with the files and pipes of this machine.
ExitCode run_predict(const PredictOptions& options);

}  // namespace signet

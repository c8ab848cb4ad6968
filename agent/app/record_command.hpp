#pragma once

#include "agent/config/options.hpp"

namespace signet {

/// `signet-agent record`.
ExitCode run_record(const RecordOptions& options);

}  // namespace signet

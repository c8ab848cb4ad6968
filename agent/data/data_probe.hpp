// Looks at a board's data without loading them.
#pragma once

#include <cstdint>
#include <string>

#include "agent/config/config.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// Whether a board can predict from its data.
enum class InputFit {
  Unknown,  ///< they cannot be read now
  NoData,   ///< there are none yet
  Fits,
  Lacks,  ///< they lack a column, or have another shape
};

/// Reads the first samples of the job's newest file as `inputs`, the settings of a model.
InputFit probe_inputs(const AgentConfig& config, const std::string& job, const DataSpec& inputs);

/// Whole days since the last change of the job's tables; 0 if it has none.
std::uint32_t table_age_days(const AgentConfig& config, const std::string& job);

}  // namespace signet

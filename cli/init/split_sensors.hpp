#pragma once

#include "cli/init/command.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// Fails with Mismatch if two logs of `sources` cover the same time, but share no sensor, or only
/// one has the label or target. Logs are read one after the other, so no sample would have both.
Status check_split_sensors(const InitCommand& command, const Sources& sources,
                           const DataFiles& files);

}  // namespace signet

#pragma once

#include "coordinator/config/config.hpp"
#include "core/config/key_table.hpp"

namespace signet {

/// All keys of the coordinator's configuration file.
const config::KeyTable<CoordinatorConfig>& coordinator_keys();

}  // namespace signet

// Keys that the sample configuration of 0.11 has, and that mean nothing any more.
#pragma once

#include <string>

#include "coordinator/config/config.hpp"
#include "core/config/document.hpp"

namespace signet {

/// Removes them from `document`, and returns them.
config::Table take_retired_keys(config::Table& document);

/// Keeps the encryption on if only such a key has turned it on. Returns the advice for the user.
std::string retire(const config::Entry& entry, CoordinatorConfig& config);

}  // namespace signet

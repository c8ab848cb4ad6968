#pragma once

#include <string>

#include "coordinator/config/config.hpp"
#include "core/base/result.hpp"

namespace signet {

/// An Avahi service file (avahi.service(5)) that announces the address and public key of a
/// coordinator with this configuration. Fails with Mismatch if other machines cannot reach it, or
/// its port is not fixed.
Result<std::string> announcement(const CoordinatorConfig& config, const std::string& public_key);

}  // namespace signet

#pragma once

#include <string>
#include <string_view>

#include "coordinator/deployment/deployments.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The file in the folder of `signet-coordinator serve` that has its DeploymentRecord as JSON.
inline constexpr const char* kDeploymentsFile = "signet.deployments";

std::string deployments_text(const DeploymentRecord& record);
/// Fails with Corrupt, or with Mismatch for a later version of the format.
Result<DeploymentRecord> read_deployments(std::string_view text);

}  // namespace signet

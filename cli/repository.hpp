#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "coordinator/upkeep/rollout.hpp"

namespace signet {

/// What boards need of an APT repository that `./dev cross` has written.
struct Repository {
  UpgradePackages packages;              ///< the latest agent of each architecture
  std::map<std::uint64_t, Bytes> files;  ///< by their digests
};

/// Checks that the files belong together, so that no board spends bytes on a half-copied folder.
/// Only the boards check the signature. Fails with Missing, Malformed, or like read_file().
Result<Repository> read_repository(const std::string& folder);

}  // namespace signet

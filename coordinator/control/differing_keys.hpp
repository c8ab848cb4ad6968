#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordinator/control/run_list.hpp"

namespace signet {

struct DifferingKey {
  std::string key;
  /// As TOML, one for each run; none if its job lacks the key.
  std::vector<std::optional<std::string>> values;
};

/// The keys that do not have the same value in the complete jobs of all `runs`, in the order in
/// which they first occur.
std::vector<DifferingKey> differing_keys(std::span<const RunResult> runs);

}  // namespace signet

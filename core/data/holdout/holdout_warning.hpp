#pragma once

#include <string>

#include "core/data/dataset.hpp"

namespace signet {

/// If split_holdout() holds out less than half or more than twice `share` of the samples: their
/// number, the cause and a remedy. Otherwise "".
std::string holdout_warning(const Dataset& data, double share);

}  // namespace signet

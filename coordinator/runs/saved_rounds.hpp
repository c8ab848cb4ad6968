#pragma once

#include <cstddef>

#include "coordinator/control/round_rows.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Figures of up to `count` rounds, starting with `first`. Fails like the store.
Result<RoundRows> saved_rounds(Store& store, RoundId first, std::size_t count);

}  // namespace signet

#pragma once

#include "coordinator/results/run_results.hpp"
#include "coordinator/store/store.hpp"

namespace signet {

/// Fails like the store, or with Corrupt.
Result<RunResults::Saved> recover_results(Store& store);

/// Performs an action of RunResults that saves something; other actions have no effect.
Status save_result(Store& store, const ResultAction& action);

}  // namespace signet

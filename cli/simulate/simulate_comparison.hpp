#pragma once

#include <string>

#include "simulation/comparison.hpp"

namespace signet {

/// A table for the test data and one for held-out samples, as far as there are results. They show
/// the accuracy, the mean absolute error, or else the loss.
std::string comparison_tables(const FleetComparison& comparison, const Trace& federated);

}  // namespace signet

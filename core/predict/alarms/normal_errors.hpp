#pragma once

#include <span>
#include <vector>

#include "core/model/file/model_card.hpp"

namespace signet {

/// Quantiles of the errors of normal samples, eight per factor of ten. They give the threshold for
/// each rate of false alarms that the number of samples can determine. Empty if there are no
/// errors.
std::vector<ErrorQuantile> quantiles_of(std::vector<double> errors);

/// The same for errors that were counted in ranges (core/data/anomaly/error_counts.hpp). The errors
/// of a range are assumed to be evenly spread.
std::vector<ErrorQuantile> quantiles_of_counts(std::span<const double> counts);

/// The error that a share `false_alarms` of normal samples exceeds. For smaller shares than known,
/// the largest known error. `quantiles` must not be empty.
double threshold_for(const std::vector<ErrorQuantile>& quantiles, double false_alarms);

}  // namespace signet

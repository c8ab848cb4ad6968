#pragma once

// The values from which levels and eras are found.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

class Dataset;

/// Values that are this much smaller than the running_size() are those of a machine at rest.
inline constexpr float kFarFactor = 10;

/// The 95th percentile of the sizes of some values, none of which is NaN. It is a running value,
/// unless the machine runs more rarely.
float running_size(std::vector<float> values);

inline float rest_limit(const std::vector<float>& values) {
  return running_size(values) / kFarFactor;
}

/// At most `most` of the samples, in their order. Evenly spaced ones could follow the rhythm of a
/// machine.
std::vector<std::size_t> thinned(std::vector<std::size_t> samples, std::size_t most);

/// The number of samples that the time and memory for a long log allow.
std::size_t level_samples_max(const Dataset& data);

std::vector<std::size_t> within_limits(const Dataset& data, std::vector<std::size_t> samples);

/// The values of each column; none if the rows cannot be read. A window gives its last row.
std::vector<std::vector<float>> values_of_columns(const Dataset& data,
                                                  std::span<const std::size_t> samples);

std::vector<float> without_missing(std::vector<float> values);

/// The median time between successive ones of these times that differ; 0 without any.
std::int64_t usual_step_ms(std::span<const std::int64_t> ms);

/// The values of a running machine among `values`, sorted.
std::vector<float> sorted_running(std::span<const float> values, float rest_limit);

/// The value with this share of the `sorted` ones below it. These must not be empty.
float sorted_quantile(std::span<const float> sorted, double share);

}  // namespace signet

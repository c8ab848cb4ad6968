#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// Sum over samples of -log softmax(outputs)[label], in nats.
///
/// Shapes: outputs and gradient [samples, classes], labels [samples] in [0, classes). Overwrites
/// `gradient` with `scale` times the gradient of the sum with respect to the outputs. `offsets`
/// ([classes], or empty) are added to the outputs first.
double softmax_cross_entropy(std::span<const float> outputs, std::span<const std::int32_t> labels,
                             float scale, std::span<float> gradient,
                             std::span<const float> offsets = {});

/// Offsets with which a model learns probabilities that are divided by the square root of the
/// classes' shares of the samples, so that it names rare classes more often. Dividing by the shares
/// themselves would give too many false alarms. Classes without samples get 0. They are multiples
/// of 1/16, so that a loss does not give exact counts away.
std::vector<float> balancing_offsets(std::span<const std::uint64_t> class_sizes);

/// Sum over samples of the mean over outputs of (y - t)^2.
///
/// Shapes: outputs, targets and gradient [samples, outputs_count]. Overwrites `gradient` with
/// `scale` times the gradient of the sum with respect to the outputs. `units` ([outputs_count], or
/// empty for 1) converts the sum to the units of the targets; it does not affect the gradient.
double squared_error(std::span<const float> outputs, std::span<const float> targets,
                     std::size_t outputs_count, float scale, std::span<float> gradient,
                     std::span<const float> units = {});

/// Sum over samples of the mean over outputs of |y - t|. Shapes and units as for squared_error().
double absolute_error(std::span<const float> outputs, std::span<const float> targets,
                      std::size_t outputs_count, std::span<const float> units);
/// Overwrites `gradient` with `scale` times the gradient of that sum without units.
void absolute_error_gradient(std::span<const float> outputs, std::span<const float> targets,
                             std::size_t outputs_count, float scale, std::span<float> gradient);

/// Converts outputs [samples, classes] to probabilities, in place.
void softmax(std::span<float> outputs, std::size_t classes);

/// The class of each sample's largest output: the first of equals counts. -1 where one is NaN.
void largest_outputs(std::span<const float> outputs, std::span<std::int32_t> found);

/// Number of samples whose label is the largest output; the first one of equal outputs, never NaN.
std::size_t count_hits(std::span<const float> outputs, std::span<const std::int32_t> labels);

}  // namespace signet

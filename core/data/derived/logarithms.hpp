#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {

// The inputs of TableSpec::logarithms. Samples, their summaries and the numbers of a model file all
// hold the logarithms; only the inputs of the library and of ONNX are in the original units.
// Running inputs are computed from the logarithms.

/// sign(x) ln(1 + |x|), which also takes 0 and negative values. NaN stays NaN.
float signed_log(float value);
/// The reverse.
float signed_exp(float logarithm);

/// The indices of the `columns` that are logarithms. Letter case is ignored as by spell_as().
std::vector<std::size_t> logarithm_places(const TableSpec& table, std::vector<std::string> columns);

/// Replaces the values at `places` in each sample of `samples`, [samples, width].
void take_logarithms(std::span<const std::size_t> places, std::size_t width,
                     std::span<float> samples);

}  // namespace signet

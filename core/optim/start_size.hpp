#pragma once

#include <span>

#include "core/model/frozen_part.hpp"

namespace signet {

/// The size of the starting values, from which the rates follow: the root mean square of the
/// trained parameters, in which a value counts as at most 40 times the 90th percentile of the
/// nonzero sizes. A few large values, such as an offset of 1013 hPa, thus do not set the step of
/// all others. The median would not do, because most weights of a trained model may be almost 0.
///
/// 0 if all are 0. Memory: at most 65,536 floats, and a copy of the trained part if some are
/// frozen.
double start_size(std::span<const float> x, const FrozenPart& frozen = {});

}  // namespace signet

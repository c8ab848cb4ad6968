#pragma once

#include "core/data/holdout/holdout.hpp"

namespace signet {

/// split_holdout() for the windows of Derive::Statistics.
///
/// Sections are held out by their hashes, up to 1.25 times `share` of the samples. If this gives
/// less than 0.8 times `share`, the last samples are added. Both limits also hold for each class
/// that is not small. The first kGroupMin windows of a class are always trained on, and at most
/// half of a class is held out.
///
/// Appended rows do not change the choice of sections, and move the limit of the last samples
/// forwards. Deleting old rows changes only the sections that these limits affect.
HoldoutSplit split_windows(const Dataset& windows, double share);

}  // namespace signet

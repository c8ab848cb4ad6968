#pragma once

// A repair or a new set point changes a machine's healthy readings for good. Its marked faults must
// then still be measured from the level that it had at their time. A log is therefore cut after
// each marked fault and before each normal mark, and a piece whose values lie apart from the
// earlier ones begins a new *era*. Older eras are moved to the level of the newest one.
//
// Only marks cut the log. A level that followed the rows by itself would hide a fault that grows
// slowly, and one that followed each mark would follow the weather.

#include <span>
#include <vector>

#include "core/data/era_shifts.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

class Dataset;

/// True if neither median lies within the middle 80 % of the other values. Both lists are sorted.
bool lie_apart(std::span<const float> a, std::span<const float> b);

/// The eras of a log that was loaded with `spec`; none unless that has periods. `is_named` is true
/// for the samples in unanswered alarms, or empty.
Eras find_eras(const Dataset& log, const DataSpec& spec, const std::vector<bool>& is_named = {});

/// Finds the eras, moves the values, and sets DataNotes::eras.
void move_to_newest_era(Dataset& log, const DataSpec& spec, const std::vector<bool>& is_named = {});

}  // namespace signet

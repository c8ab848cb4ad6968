#pragma once

#include <vector>

#include "core/input/sources.hpp"

namespace signet {

/// Divides tables into as few logs as their times allow, sorts the logs and their files by their
/// last rows, and sets Source::log, is_parallel and repeated. Tables that overlap in time are one
/// log only if they have the same rows there. Tables without dates come first, in their given
/// order. Nothing changes if the names are labels, and in a private job.
///
/// Reads only the first and last lines of a file, unless it is compressed or overlaps another.
void order_by_rows(const DataSpec& spec, const DataFiles& files, std::vector<Source>& sources);

}  // namespace signet

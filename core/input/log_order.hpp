#pragma once

#include <vector>

#include "core/input/sources.hpp"

namespace signet {

/// Sorts tables by the times of their rows, and sets Source::log. Tables that overlap in time are
/// those of several loggers: each group of similar names is then tried on its own. Files keep their
/// order if their rows have no dates, if their names are labels, and in a private job.
///
/// Reads all bytes, but parses only the first and last lines of each file.
void order_by_rows(const DataSpec& spec, const DataFiles& files, std::vector<Source>& sources);

}  // namespace signet

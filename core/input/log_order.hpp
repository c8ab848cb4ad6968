#pragma once

#include <vector>

#include "core/input/sources.hpp"

namespace signet {

/// Times of rows, with both ends, like those of SampleOrigins::ms. The default has none.
struct RowSpan {
  std::int64_t first_ms = 0, last_ms = -1;

  bool has(std::int64_t ms) const { return first_ms <= ms && ms <= last_ms; }
};

/// The span of each table, by its first and last lines.
std::vector<RowSpan> spans_of_tables(const DataSpec& spec, const DataFiles& files,
                                     const std::vector<Source>& sources);

/// Divides tables into as few logs as their times allow, sorts the logs and their files by their
/// last rows, and sets Source::log, is_parallel and repeated. Tables that overlap in time are one
/// log only if they have the same rows there. Tables without dates come first, in their given
/// order. Nothing changes if the names are labels, and in a private job.
///
/// Reads only the first and last lines of a file, unless it is compressed or overlaps another.
void order_by_rows(const DataSpec& spec, const DataFiles& files, std::vector<Source>& sources);

}  // namespace signet

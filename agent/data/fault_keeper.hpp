#pragma once

// Writes and deletes the kept rows of a log; see core/input/periods/kept_rows.hpp.

#include <cstdint>
#include <string>

#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

class Dataset;

/// The kept rows of one log take at most so many bytes.
inline constexpr std::uint64_t kKeptBytesMax = 64'000'000;

/// Copies the rows of the marked faults in `samples` that are not kept yet. These were loaded from
/// the log at `path` with `spec`. Logs a failure, because the board can train without the copies.
void keep_fault_rows(const Dataset& samples, const DataSpec& spec, const std::string& path,
                     const DataFiles& files);

/// Deletes the kept rows whose fault is no longer marked. Nothing is deleted while the log or one
/// of its tables of periods cannot be read.
void drop_unmarked_rows(const DataSpec& spec, const std::string& path, const DataFiles& files);

}  // namespace signet

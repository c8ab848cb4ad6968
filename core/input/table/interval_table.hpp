#pragma once

#include <cstdint>
#include <memory>

#include "core/input/table/table.hpp"

namespace signet {

/// A table with a column for each sensor and a row for each data.interval, from a long table or
/// from rows at any times. Memory is bounded, except for a pipe that never waits. A pipe gives a
/// row when a later interval has begun and each sensor of the model has had a reading.
std::unique_ptr<Table> open_interval_table(Reading& reading, ByteStream& bytes);

/// A round interval in ms near the usual one of a long table's sensors; 0 if the table is not long.
/// Fails like Table.
Result<std::int64_t> interval_of_long_table(const Source& source, const DataFiles& files);

}  // namespace signet

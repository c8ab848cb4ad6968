#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/input/reading.hpp"

namespace signet {

struct DatedRow {
  std::int64_t ms = 0;
  std::uint64_t digest =
      0;  ///< of its time and values, in any order of columns and form of numbers
  std::size_t line = 0;
};

/// What is known of a table's times from some of its rows.
struct DatedTable {
  std::string path;
  std::vector<DatedRow> ends = {};  ///< its first and last rows, in the order of the file
  std::int64_t first_ms = 0, last_ms = 0;
  std::size_t ambiguous = 0, undated = 0;  ///< rows that were not visited
  bool is_empty = false, is_long = false;
};

/// Visits the rows that have a date, while `visit` returns true. It does not fail, because reading
/// the samples reports all errors. The result has no `ends` and no times.
DatedTable visit_dated_rows(Reading& reading, const std::string& path,
                            const std::function<bool(const DatedRow&)>& visit);

/// The rows of `earlier` that `later` has, too. There are none unless the tables agree in 98 % of
/// their common time, because two loggers may also write equal rows, as inverters do at night.
///
/// Takes at most 24 MB and a bit for each line, and reads `later` once for each million rows.
RepeatedRows find_repeated_rows(Reading& reading, const DatedTable& earlier,
                                const DatedTable& later);

}  // namespace signet

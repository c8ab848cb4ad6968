#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "core/base/error.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// Counts the rows of intervals, and those among them that only repeat earlier readings.
struct HeldShare {
  std::uint64_t rows = 0, held = 0;

  bool is_large() const { return 3 * held > rows; }
  bool explodes() const { return held > 1'000'000 && 30 * (rows - held) < rows; }
  Error problem(const DataSpec& spec) const {
    const std::int64_t ms = std::max(spec.table.interval_ms, spec.series.row_interval_ms);
    return make_error(ErrorKind::Mismatch,
                      "at an interval of " + time_span_text(ms) + ", " +
                          std::to_string(100 * held / rows) + " % of the " + std::to_string(rows) +
                          " rows have no new reading and repeat earlier values",
                      "set a longer interval, or limit how long a reading holds with data.gap_s",
                      Cause::OtherInterval);
  }
};

}  // namespace signet

#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {

/// The times of a column, read with one order.
struct DateReading {
  std::uint64_t refuted = 0;          ///< cells that are no valid date in this order
  std::vector<std::int64_t> ms = {};  ///< of the others, in any order

  bool operator==(const DateReading&) const = default;
};

struct DateChoice {
  DateOrder order = DateOrder::Unknown;  ///< Unknown if the dates need none
  bool is_guess = false;  ///< another order fits as well; this one gives the shorter log
};

/// Chooses the order that the fewest dates refute, and then the one with the most even steps.
/// Calendar months count as even.
DateChoice choose_date_order(const std::function<DateReading(DateOrder)>& read);

/// The value of data.dates.
const char* to_string(DateOrder order);

}  // namespace signet

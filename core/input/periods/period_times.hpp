#pragma once

#include <string_view>

#include "core/input/periods/period.hpp"

namespace signet {

/// Parses an end of a period. It is stricter than the times of a log, because nothing shows that it
/// was misread. Fails with Malformed, without a place, if the text has no date, has the name of a
/// zone, or has day and month in an unknown order or in another than `order`.
Result<WrittenTime> parse_period_time(std::string_view text, DateOrder order);

/// A period without a place and label. An empty `to` leaves it open. Fails like
/// parse_period_time(), if it does not end after it begins, and if only one end has an offset.
Result<Period> parse_period(std::string_view from, std::string_view to, DateOrder order);

/// The order of day and month that a text such as 13/05/2026 proves; else Unknown.
DateOrder order_shown_by(std::string_view text);

}  // namespace signet

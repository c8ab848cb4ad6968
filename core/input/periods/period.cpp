#include "core/input/periods/period.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {

std::int64_t ms_between(const WrittenTime& start, const WrittenTime& end) {
  const bool are_instants = start.has_offset && end.has_offset;
  return (std::int64_t{end.day} - start.day) * kMsPerDay + end.clock_ms - start.clock_ms -
         (are_instants ? std::int64_t{end.offset_ms} - start.offset_ms : 0);
}

std::string group_name(std::string_view row_group) {
  const std::string_view name = trimmed(row_group);
  return name.empty() ? "(empty)" : printable(name, name.size());
}

bool Period::touches(const WrittenTime& first, const WrittenTime& last,
                     std::int64_t margin_ms) const {
  return ms_between(from, last) >= -margin_ms && (!to || ms_between(*to, first) < margin_ms);
}

bool Period::shares_clock(const WrittenTime& time) const {
  const bool is_utc = time.has_offset && time.offset_ms == 0;
  return from.has_offset ? time.has_offset : !is_utc;
}

Error conflict_of(const Period& period, const Period& other) {
  const auto label_of = [](const Period& one) {
    return one.label.empty() ? "no label" : "the label " + quoted_text(one.label);
  };
  const std::string where = other.place.file == period.place.file
                                ? "line " + std::to_string(other.place.line)
                                : place_text(other.place);
  return error_in(period.place, ErrorKind::Malformed,
                  "the period has " + label_of(period) + ", but overlaps that of " + where +
                      ", which has " + label_of(other),
                  "a row can have only one label, so end one period where the other begins",
                  Cause::UnreadablePeriods);
}

WrittenTime deciding_time(const DataSpec& spec, const WrittenTime& row_time) {
  return spec.table.interval_ms > 0 ? time_after(row_time, spec.table.interval_ms / 2) : row_time;
}

std::string period_time_text(const WrittenTime& time) {
  std::string text = iso_text(time);
  std::ranges::replace(text, 'T', ' ');
  return text;
}

}  // namespace signet

// Conversion between the times of tables and those of messages.
#pragma once

#include <string>

#include "core/base/log_time.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// `time` must have a date.
LogTime log_time(const WrittenTime& time);
/// `time` must be valid.
WrittenTime written_time(const LogTime& time);
/// True if a dated `time` is not before `start`; see ms_between().
inline bool is_from(const LogTime& start, const WrittenTime& time) {
  return ms_between(start, log_time(time)) >= 0;
}
/// As period_time_text() writes it.
std::string log_time_text(const LogTime& time);

}  // namespace signet

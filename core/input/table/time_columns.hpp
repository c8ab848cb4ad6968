#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/table/written_time.hpp"

namespace signet {

enum class TimeForm { None, Date, Clock, Moment };

/// Contents of a column, judged by its first values.
struct TimeColumn {
  TimeForm form = TimeForm::None;
  bool is_number = false;  ///< such as Unix seconds
};

/// Numbers are times only if the name of the column suggests it and they never decrease.
TimeColumn time_column(const std::string& name, const std::vector<std::string_view>& values,
                       DateOrder dates);

/// The first column with complete times, or the first ones with dates and times of day. None if
/// there are none.
std::vector<std::size_t> moments_among(const std::vector<TimeColumn>& columns);

/// The time of a row from these columns; none if it is invalid.
std::optional<WrittenTime> time_in(const std::vector<std::string_view>& fields,
                                   const std::vector<std::size_t>& columns, DateOrder dates);

}  // namespace signet

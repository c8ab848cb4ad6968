#pragma once

#include <cstddef>

#include "cli/init/table_survey.hpp"
#include "cli/init/table_times.hpp"

namespace signet {

/// How the values of a column develop within each board and group. A few bad rows do not count.
struct Course {
  enum class Way { Varies, Stays, Rises, Falls };

  Way way = Way::Varies;
  std::size_t steps = 0;  ///< in that direction

  /// True if it has so many steps that later rows will certainly be outside its range.
  bool is_steady() const { return steps >= 10; }
};

Course course_of(const TableSurvey& survey, const TableTimes& times, const SurveyedColumn& column);

/// True if all values are 0 or 1, except for a few bad rows.
bool is_switch(const SurveyedColumn& column);

/// True if the column begins anew several times, exactly where another column changes, like the
/// cycles of one engine after another. That other column is not `answer`.
bool restarts_in_groups(const TableSurvey& survey, const SurveyedColumn& column,
                        const SurveyedColumn* answer);

/// Warns if a meter that otherwise only rises falls to 0, as after a failed reading. 0 then means
/// "missing", unless another column has real zeros.
void find_meter_zeros(TableSurvey& survey, const TableTimes& times, std::size_t column);

}  // namespace signet

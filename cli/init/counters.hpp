#pragma once

#include "cli/init/table_survey.hpp"
#include "cli/init/table_times.hpp"

namespace signet {

/// True if nearly each change of the column is a new maximum of its series, as for a meter's total.
/// Later rows then lie outside the range that a model has learned.
bool only_rises(const TableSurvey& survey, const TableTimes& times, const SurveyedColumn& column);

/// True if the column begins anew several times, exactly where another column changes, like the
/// cycles of one engine after another. That other column is not `answer`.
bool restarts_in_groups(const TableSurvey& survey, const SurveyedColumn& column,
                        const SurveyedColumn* answer);

/// Warns if a meter that otherwise only rises falls to 0, as after a failed reading. 0 then means
/// "missing", unless another column has real zeros.
void find_meter_zeros(TableSurvey& survey, const TableTimes& times, std::size_t column);

}  // namespace signet

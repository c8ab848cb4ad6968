#pragma once

#include <span>
#include <vector>

#include "cli/init/command.hpp"
#include "cli/init/job_draft.hpp"
#include "cli/init/table_survey.hpp"

namespace signet {

/// Surveys the tables of the boards as the job will read them: with names for a missing header,
/// and with one row for each interval if the lines are single readings, or the command has an
/// interval. Fails like survey_tables(), and with Mismatch if that interval does not suit the data.
Result<TableSurvey> survey_in_layout(const InitCommand& command, std::span<const Sources> boards,
                                     const DataFiles& files);

/// The keys of [data] with which a job reads the rows of the survey, except for data.group.
std::vector<DraftKey> layout_keys(const TableSurvey& survey);

}  // namespace signet

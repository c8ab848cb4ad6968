#pragma once

#include <string>

#include "agent/label/period_survey.hpp"
#include "core/input/periods/answer_command.hpp"

namespace signet {

/// What the list of alarms needs to know of the board, and of the command that was typed.
struct AlarmListing {
  BoardModels models;
  LabelCall call;
  bool names_job = false;                 ///< a command needs --job to choose the log
  std::string remedy_without_model = {};  ///< if the command has not looked where the agent saves
};

/// For each job of the log, the alarms that no period covers: first those that the board reports,
/// and then the longest. The first alarm gets its unusual columns, and the commands that answer it.
/// Says where it has looked if there is no model, and warns if a model cannot read the log.
std::string unanswered_alarms_text(const AlarmListing& listing, const BoardLog& log,
                                   const PeriodSurvey& survey, const DataFiles& files);

}  // namespace signet

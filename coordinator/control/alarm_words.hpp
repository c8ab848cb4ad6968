// The boards' reports of alarms in words, for the health line and the tables.
#pragma once

#include <span>
#include <string>

#include "coordinator/control/model_answers.hpp"

namespace signet {

/// The command that lists a board's unanswered alarms and its periods.
inline constexpr const char* kListAlarms = "sudo signet-agent label";

/// Such as "'clog' on 'west' (3 of the last 7 days, the newest 2 days old)".
std::string alarms_text(const std::string& board, const ClassAlarms& alarms);

/// Such as "12 % on 'west', 3 % on 'east'", the largest share first; "" if no board has left out
/// rows of this job because of alarms.
std::string left_out_text(std::span<const BoardModelsAnswer> boards, const std::string& job);

}  // namespace signet

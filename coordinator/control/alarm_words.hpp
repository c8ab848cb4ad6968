// The boards' reports of alarms in words, for the health line and the tables.
#pragma once

#include <span>
#include <string>

#include "coordinator/control/model_answers.hpp"

namespace signet {

/// Such as "'clog' on 'west' (3 alarms)". `kind` is an alarm_kind().
std::string alarms_text(const std::string& board, const std::string& kind, std::uint32_t count);

/// A clause with each board's AlarmReport::unanswered_in_1000, the largest first; "" if no board
/// has reported one for this job.
std::string last_week_text(std::span<const BoardModelsAnswer> boards, const std::string& job);

/// Such as "12 % on 'west', 3 % on 'east'", the largest share first; "" if no board has left out
/// rows of this job because of alarms.
std::string left_out_text(std::span<const BoardModelsAnswer> boards, const std::string& job);

}  // namespace signet

// A board's state for people, and what its owner should do. Both follow from the answers that the
// commands print, so that all views of a board agree with them and with each other.
#pragma once

#include <array>
#include <span>
#include <string>
#include <vector>

#include "coordinator/control/answers.hpp"

namespace signet {

enum class Mood {
  Off,  ///< neither good nor a problem
  Good,
  Wait,
  Bad,
};
inline constexpr std::array kMoodWords{"off", "good", "wait", "bad"};
inline StateWords words_of(Mood /*any*/) {
  return kMoodWords;
}

struct BoardCondition {
  std::string text;  ///< a few words that also suit several boards, such as "not connected"
  Mood mood = Mood::Off;
};

/// The state of a board that has this problem.
BoardCondition condition_of(Problem problem);

/// The state of a board that is not connected.
BoardCondition condition_while_away(const std::string& board, const StatusAnswer& status);

/// The board's part in the run of `status`. After the last round, that is its attendance.
BoardCondition condition_in_run(const AgentAnswer& agent, const StatusAnswer& status);

/// True if the run is over and has never expected the board, which may have joined later.
bool was_no_part_of_run(const AgentAnswer& agent, const StatusAnswer& status);

/// The problems of boards that have a remedy, while the run of `status` trains: those in the health
/// of its job, and the loss of boards that this job does not know yet.
std::vector<JobProblem> problems_in_run(const StatusAnswer& status,
                                        std::span<const AgentAnswer> agents);

}  // namespace signet

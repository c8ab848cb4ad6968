#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "coordinator/control/alarm_silences.hpp"
#include "coordinator/control/job_health.hpp"

namespace signet {

/// The boards that have one kind of problem.
struct Affected {
  std::vector<std::string> boards = {};  ///< sorted
  std::string detail = {};               ///< of the first board that has one
  std::vector<std::string> urgent = {};  ///< those for which the owner has to act
  bool is_of_trainers = false;           ///< their trainers have data that are not finite
  /// Of Problem::AlarmsUnknown: each cause that needs action, and its boards.
  std::vector<std::pair<AlarmSilence, std::vector<std::string>>> silences = {};
  std::string command = {};  ///< of Problem::Drift: it accepts the first board's new level
};

/// The problems of a job's boards, and of other boards that use its models.
std::map<Problem, Affected> board_problems(const HealthFacts& facts, const std::string& name);

}  // namespace signet

#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "coordinator/control/alarm_answers.hpp"
#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/control/upkeep_answers.hpp"
#include "coordinator/page/answer_strips.hpp"
#include "coordinator/page/learning.hpp"
#include "coordinator/page/round_history.hpp"

namespace signet {

/// All data of the page and its metrics at one time. Immutable, so that all threads may read it.
struct PageSnapshot {
  std::uint64_t number = 0;  ///< increasing number
  bool is_final = false;     ///< no newer one follows while the run is open
  StatusAnswer status;
  std::uint64_t planned_rounds = 0;       ///< status.rounds before an early end has lowered it
  std::vector<AgentAnswer> agents;        ///< sorted by name
  SharedRuns runs;                        ///< null: not known
  std::vector<BoardModelsAnswer> models;  ///< all boards, also those that are away
  std::vector<AlarmSource> alarms;        ///< the same boards; none without `serve`
  std::vector<BoardUpgrade> upgrades;     ///< the same
  bool has_keys = false;                  ///< boards need a token to join
  std::string address;                    ///< at which boards without keys connect
  LearningVerdict learning;
  std::vector<HistoryPoint> points, newest;
  std::vector<Evaluated> evaluations;
  std::shared_ptr<const AnswerStrips> strips;
  std::uint64_t dimension = 0;           ///< number of parameters
  std::uint64_t rounds_since_start = 0;  ///< closed since the coordinator started
  std::optional<std::uint64_t>
      written;                         ///< bytes written to the disk since the coordinator started
  std::uint64_t writes_per_day = 0;    ///< limit of those bytes in 24 hours
  std::optional<double> seconds_left;  ///< estimated time until the last round
};
using SharedPageSnapshot = std::shared_ptr<const PageSnapshot>;

}  // namespace signet

#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "coordinator/control/answers.hpp"
#include "coordinator/enrolment/enrolment.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Figures of a run that are not in its round machine.
struct RunFigures {
  std::uint64_t bytes_up = 0, bytes_down = 0;
  std::uint64_t unframed = 0;  ///< messages with no or too many frames
  Duration uptime{};
  std::optional<std::uint64_t> written = {};  ///< bytes written to the disk; none: unknown
  std::uint64_t writes_per_day = 0;           ///< limit of those bytes in 24 hours
  // As in StatusAnswer:
  Quality quality = {};
  std::string model = {}, best_model = {};
  ModelScore best = {};
  RunStatus outcome = {};
  std::string problem = {}, id = {};
  bool serving = false;
  ClassResults tested = {};
  std::vector<ColumnDifference> differences = {};
  ModelOutcome model_outcome = {};
  std::string offered_model = {};
  BoardTraffic traffic = {};
};

/// Limit of the agents in an answer, so that it does not delay training.
inline constexpr std::size_t kAgentsPerAnswer = 256;

/// Cost: O(agents).
StatusAnswer answer_status(const RoundMachine& machine, const RunFigures& figures, Instant now);

/// Adds the boards that a run waits for before it begins to `awaited` and `waiting`.
void add_awaited(const AwaitedBoards& boards, Instant now, StatusAnswer& answer);

/// See StatusAnswer::slow_boards.
std::vector<std::string> slow_boards(const RoundMachine& machine, const RoundStatus& status);

/// The agents after the name `after`, at most kAgentsPerAnswer. With a `fleet`, includes enrolled
/// agents that have not connected, and revoked ones; null without keys. `for_saving`: remarks
/// name rounds in place of times, so that they stay true.
AgentsAnswer answer_agents(const RoundMachine& machine, const Enrolment* fleet,
                           std::string_view after, Instant now, bool for_saving = false);

/// Returns the agents after a name, like answer_agents().
using AgentPages = std::function<AgentsAnswer(std::string_view after)>;
std::vector<AgentAnswer> all_agents(const AgentPages& pages);

/// The columns in which a ready board's mean is at least two usual deviations away from the usual
/// mean; at most 32, the largest first. Boards only send these figures before a run begins.
std::vector<ColumnDifference> find_differences(const Roster& roster,
                                               const std::vector<std::string>& targets);

}  // namespace signet

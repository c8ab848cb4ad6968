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
  std::optional<double> test_accuracy;
  std::uint64_t bytes_up = 0, bytes_down = 0;
  std::uint64_t unframed = 0;  ///< messages with no or too many frames
  Duration uptime{};
  std::optional<double> test_loss = {};
  std::string model = {};                     ///< path of the last exported model; "": none
  std::optional<std::uint64_t> written = {};  ///< bytes written to the disk; none: unknown
  std::uint64_t writes_per_day = 0;           ///< limit of those bytes in 24 hours
  Quality quality = {};
  // As in StatusAnswer:
  std::string id = {};
  bool serving = false;
  std::vector<ClassAnswer> test_classes = {};
  std::vector<std::vector<std::uint64_t>> test_confusion = {};
  std::vector<ColumnDifference> differences = {};
  std::string best_model = {};
  std::optional<double> best_accuracy = {}, best_loss = {};
};

/// Limit of the agents in an answer, so that it does not delay training.
inline constexpr std::size_t kAgentsPerAnswer = 256;

/// Cost: O(agents).
StatusAnswer answer_status(const RoundMachine& machine, const RunFigures& figures, Instant now);

/// The agents after the name `after`, at most kAgentsPerAnswer. With a `fleet`, includes enrolled
/// agents that have not connected, and revoked ones; null without keys.
AgentsAnswer answer_agents(const RoundMachine& machine, const Enrolment* fleet,
                           std::string_view after, Instant now);

/// Returns the agents after a name, like answer_agents().
using AgentPages = std::function<AgentsAnswer(std::string_view after)>;
std::vector<AgentAnswer> all_agents(const AgentPages& pages);

/// `confusion` may be empty. Classes without a name in `names` have their number.
std::vector<ClassAnswer> class_answers(std::span<const ClassCounts> classes,
                                       std::span<const std::vector<std::uint64_t>> confusion,
                                       std::span<const std::string> names);

/// The columns in which a ready board's mean is at least one usual deviation away from the usual
/// mean; at most 32, the largest first. Boards only send these figures before a run begins.
std::vector<ColumnDifference> find_differences(const Roster& roster,
                                               const std::vector<std::string>& targets);

}  // namespace signet

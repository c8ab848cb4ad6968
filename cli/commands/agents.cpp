#include <algorithm>
#include <iterator>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/runs_tables.hpp"
#include "cli/watch.hpp"
#include "cli/watch_tables.hpp"
#include "coordinator/control/protocol.hpp"

namespace signet {

namespace {

Result<std::string> running_agents(const CoordinatorLink& coordinator, const Asked& asked) {
  std::vector<AgentAnswer> agents;
  for (bool more = true; more;) {
    const std::string after = agents.empty() ? "" : agents.back().name;
    auto part = coordinator.ask(agents_question(after), read_agents);
    if (!part) return part.error();
    std::ranges::move(part->agents, std::back_inserter(agents));
    more = part->more;
  }
  if (asked.json) return agents_json(agents);
  const auto status = coordinator.ask(status_question(), read_status);
  if (!status) return status.error();
  const TextLayout layout = asked.layout();
  const ScoreStyle measure = measure_in(layout, status->quality);
  const std::string table = is_open(status->state) ? agents_table(agents, layout, measure)
                                                   : saved_agents_table(agents, layout, measure);
  return table + agents_note(*status, agents, layout);
}

std::string saved_agents(const SavedRun& run, const Asked& asked) {
  if (asked.json) return agents_json(run.agents, AnswerOf::StateFile);
  const TextLayout layout = asked.layout();
  return saved_agents_table(run.agents, layout, measure_in(layout, run.status.quality)) +
         agents_note(run.status, run.agents, layout);
}

ExitCode run_agents(const Asked& asked) {
  return watch_run(asked, running_agents, saved_agents);
}

}  // namespace

void add_agents_command(CommandLine& line) {
  Command command(line, "agents", "List the agents and their status.");
  command.examples({"signet agents --state rooms.signet"});
  add_table_action(command, run_agents);
}

}  // namespace signet

#include "core/config/exit_code.hpp"

#include <array>

#include "core/base/check.hpp"

namespace signet {

std::span<const ExitCodeRow> exit_codes() {
  static constexpr std::array<ExitCodeRow, 13> rows = {{
      {ExitCode::Done, "done", "done, or stopped by a signal"},
      {ExitCode::Other, "other", "any other error"},
      {ExitCode::Usage, "usage", "the command line is wrong"},
      {ExitCode::Configuration, "configuration",
       "the configuration, the job or the model is wrong"},
      {ExitCode::Data, "data", "the data cannot be read or does not fit the job or the model"},
      {ExitCode::State, "state", "the state file cannot be used"},
      {ExitCode::Network, "network",
       "a networking error, such as an address that is already in use"},
      {ExitCode::Refused, "refused",
       "the coordinator refused this agent or the command, or an agent without keys found another "
       "user's coordinator"},
      {ExitCode::TrainingFailed, "training failed", "the training failed, for example it diverged"},
      {ExitCode::RunDone, "run done",
       "signet status or signet agents: no coordinator is running, and the run has finished"},
      {ExitCode::RunStopped, "run stopped",
       "signet status, signet agents or signet start --wait: the run was stopped and can be "
       "resumed"},
      {ExitCode::RunKilled, "run killed",
       "signet status or signet agents: the coordinator was killed; the run can be resumed"},
      {ExitCode::RunUseless, "run useless",
       "signet start --wait: the run is done, but is not good. Its model is not "
       "clearly better than the trivial answer, was declined by the boards, or is withheld because "
       "a board took no part, a "
       "class was lost, the loss has risen, or a backup was restored"},
  }};
  return rows;
}

const char* to_string(ExitCode code) {
  for (const auto& row : exit_codes())
    if (row.code == code) return row.name;
  SIGNET_CHECK(false, "every exit code has its row");
  return "";
}

std::string exit_code_markdown() {
  std::string out = "| code | name | meaning |\n| --- | --- | --- |\n";
  for (const auto& [code, name, meaning] : exit_codes())
    out += "| " + std::to_string(static_cast<int>(code)) + " | " + name + " | " + meaning + " |\n";
  return out;
}

}  // namespace signet

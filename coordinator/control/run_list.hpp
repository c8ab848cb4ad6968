#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/control/answers.hpp"
#include "coordinator/deployment/history.hpp"
#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The results by board and class that a run keeps in its state file.
struct SavedResults {
  std::int64_t time = 0;  ///< of the last training, in seconds since 1970; 0: unknown
  StatusAnswer status;    ///< only the fields that add_saved() reads are of use
  std::vector<BoardResult> boards;
};

Bytes pack_results(const SavedResults& results);
/// No bytes are results without figures. Fails with Corrupt.
Result<SavedResults> unpack_results(ByteView saved);

/// The agents that have taken part or tried to.
std::vector<BoardResult> board_results(std::span<const AgentAnswer> agents);

/// Adds the answers that the boards gave before the coordinator opened the run again. Both lists
/// are sorted by name.
void add_earlier_answers(std::span<const BoardResult> earlier, std::span<AgentAnswer> agents);

/// Fills in what is unknown in `status` or `agents`, for example after a restart. Classes and the
/// worst board are only taken from the evaluation in status.quality.
void add_saved(const SavedResults& saved, StatusAnswer& status);
void add_saved(const SavedResults& saved, std::span<AgentAnswer> agents);

/// A run in the list of runs. Fields are the keys of `signet runs --json`.
struct RunResult {
  std::string id;  ///< its number under `serve`, else the name of its state file without .signet
  std::string job = {}, run = {};
  RunStatus state = {};    ///< Unknown in the entry of an open run
  std::string ended = {};  ///< the reason, or the error
  RunStatus outcome = {};
  std::int64_t time = 0;  ///< see SavedResults
  std::uint64_t round = 0, rounds = 0, agents = 0;
  double training_s = 0;
  std::string rule = {};
  ModelScore score = {}, trivial = {};
  std::vector<std::string> targets = {};  ///< see Quality
  std::string verdict = {};               ///< to_string(Verdict)
  StandingAnswer judged = {};
  std::string worst_board = {};
  ModelScore worst = {};
  std::string model = {}, state_file = {};
  std::vector<std::string> warnings = {};           ///< see Quality
  std::vector<std::string> slow_boards = {};        ///< see StatusAnswer
  std::string result_model = {};                    ///< see result_model()
  bool is_untested = false, is_of_network = false;  ///< see Quality
  std::string continued = {};                       ///< see StatusAnswer
  WeakestClass weakest = {};
  FalseAlarms false_alarms = {};
  std::vector<std::string> new_classes = {};  ///< see Quality
  ModelScore adapted = {};                    ///< see Quality
  bool awaits_faults = false;  ///< it has not trained, because no board has marked a fault yet
  bool failed_without_faults = false;  ///< its marks are removed or unusable; this is not sent
  bool is_of_faults = false;           ///< see Quality
  BoardTraffic traffic = {};
  // Details, which are only sent for a single run:
  std::vector<BoardResult> boards = {};
  std::vector<ClassAnswer> classes = {};
  std::string settings = {};  ///< the complete job: canonical_text()
};
/// The oldest first.
using SharedRuns = std::shared_ptr<const std::vector<RunResult>>;

/// True if the run has ended with a model that may be offered. It is only *good* once that model is
/// neither withheld nor declined.
bool has_useful_model(const StatusAnswer& status);
/// The standing of a run by its own result. That is all there is to it outside of `serve`, where
/// the job's history has the last word.
StandingAnswer own_standing(const StatusAnswer& status);
/// The standing of a run in a history, unless the run is open again.
StandingAnswer standing_in(const JobHistory& job, std::uint64_t number, RunStatus state);

/// The file of the model that `status.quality` describes. "" while the run trains, and if it has
/// ended between two evaluations.
std::string result_model(const StatusAnswer& status);

/// True if the result for people is `run.adapted`, because the boards use their own models.
bool leads_with_adapted(const RunResult& run);

/// `run` with the figures of `status` and `agents`.
RunResult with_figures(RunResult run, const StatusAnswer& status,
                       std::span<const AgentAnswer> agents);

// Questions about runs:
//   {"version": 1, "ask": "runs"}                answered with {"runs": [...]}, without details
//   {"version": 1, "ask": "runs", "id": "3"}     answered with that run and its details, or none

std::string runs_question(std::string_view id);
/// For the coordinator: the id, or "" for all runs; nothing if this is another question.
std::optional<std::string> read_runs_question(std::string_view question);
/// The runs that a question selects. The figures of the open run are those of `status` and
/// `agents`.
std::vector<RunResult> select_runs(std::span<const RunResult> runs, std::string_view id,
                                   const StatusAnswer& status, std::span<const AgentAnswer> agents);
std::string runs_answer(std::span<const RunResult> runs, bool details);
/// For clients. Fails like read_status().
Result<std::vector<RunResult>> read_runs(std::string_view answer);

/// {"runs": [...]} with a final line break, for programs. With `details`, also "differing_keys".
std::string runs_json(std::span<const RunResult> runs, bool details);

}  // namespace signet

// Operators send *questions*, which change nothing, and *orders*. A running coordinator answers
// from its machines; without one, the same answers come from a state file. A job's *health* is a
// list of *problems*, each with a cause, and with a remedy if the owner can act.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/control/states.hpp"
#include "coordinator/round/board_findings.hpp"
#include "core/base/board_budget.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

// Answers from a running coordinator or a state file. Fields are the keys of `--json`, which
// docs/formats.md lists; nullopt means unknown.

/// Result of the model for one class.
struct ClassAnswer {
  std::string name;
  std::uint64_t samples = 0;
  std::optional<double> accuracy;  ///< none: no samples
  std::string taken_for;  ///< the class that it is taken for most often by mistake; "": none
};

/// A column whose mean on one board was far from that on the others when the run began.
struct ColumnDifference {
  std::string board, column;
  double mean = 0;
  double usual_mean = 0;       ///< median of the boards; of two boards, that of the other one
  double usual_deviation = 0;  ///< median of the standard deviations within the boards
};

struct JobProblem {
  Problem kind = {};
  std::string text = {};  ///< only the cause
  /// None for a problem of the whole job. The JSON has the first kAwaitedNamesMax.
  std::vector<std::string> boards = {};
  bool needs_action = true;
  /// A sentence, and the command that ends it. Both are "" if no action is needed, or if the remedy
  /// of another problem covers this one.
  std::string remedy = {}, command = {};
};

/// The state of a job between its runs. `problems` is the source of everything that reports on it.
/// The other lists repeat some of them, and have at most kAwaitedNamesMax names.
struct JobHealth {
  std::string name;
  bool healthy = true;                         ///< no problem needs action
  std::string text = {};                       ///< all of this in one line
  std::string good_run = {};                   ///< see JobHistory::good_run(); "": none
  std::optional<std::int64_t> good_time = {};  ///< its end, in seconds since 1970
  std::uint64_t boards = 0;
  std::vector<std::string> missing = {};  ///< not connected
  std::vector<std::string> absent = {};   ///< connected, but not in the last run
  std::vector<std::string> odd = {};      ///< data far from those of the others
  std::vector<std::string> stale = {};    ///< their logs no longer grow
  std::vector<JobProblem> problems = {};  ///< the worst first
  std::string deployed_run = {};     ///< the run last offered to all; not good_run after a rollback
  std::int64_t overdue_after_s = 0;  ///< see JobSchedule
  std::string last_run = {};         ///< the last one that is done or has failed; "": none
  std::string losses = {};           ///< losses_text() of that run, unless it was offered
};

/// The bytes that a run has cost one board: the mean of its boards, with the download of its model,
/// and without the headers of TCP/IP. None if the run has no round, or is of an earlier release.
struct BoardTraffic {
  std::optional<std::uint64_t> up = {}, down = {};  ///< sent and received by the board

  bool known() const { return up && down; }
  std::uint64_t total() const { return up.value_or(0) + down.value_or(0); }
};

/// The standing of a run, as all views show it.
struct StandingAnswer {
  Standing standing = {};
  std::string withheld = {};                  ///< why its model was withheld; otherwise ""
  std::string losses = {};                    ///< losses_text(), unless it was offered
  std::vector<std::string> declined_by = {};  ///< the first kAwaitedNamesMax, if it was declined
  bool good = false;                          ///< is_good()
  bool is_declined = false;

  bool operator==(const StandingAnswer&) const = default;
};

/// State of the run.
struct StatusAnswer {
  std::string job;
  std::string run;  ///< 16 hexadecimal digits
  RunStatus state = {};
  std::string waiting;              ///< what it waits for, as a sentence; "" for nothing
  std::uint64_t round = 0;          ///< closed rounds, and thus the number of the open one (from 0)
  std::uint64_t rounds = 0;         ///< total number
  std::uint64_t agents_wanted = 0;  ///< needed for the first round
  std::uint64_t agents_known = 0;   ///< have joined at least once
  std::uint64_t agents_live = 0;    ///< have sent a message within the silence limit
  std::uint64_t agents_ready = 0;   ///< live agents with loaded data
  // Open round:
  std::uint64_t quorum = 0, votes = 0;
  std::uint64_t answers = 0;         ///< votes and abstentions
  std::uint64_t awaited_count = 0;   ///< agents that it waits for
  std::vector<std::string> awaited;  ///< the first kAwaitedNamesMax of them by name
  std::optional<double> deadline_s;  ///< in seconds; 0 if it has passed without a quorum
  std::optional<double> rate;        ///< of the last round
  std::optional<double> train_loss;  ///< of the last round with votes
  ModelScore test;                   ///< of the last evaluation
  /// Ratio between the observed and the expected variance of the agents' mean losses in the last 50
  /// to 100 rounds: near 1 if their data are similar, above 6 if they differ.
  std::optional<double> loss_ratio;
  /// Number of refused messages by reason.
  std::map<std::string, std::uint64_t> refused;
  std::uint64_t bytes_up = 0, bytes_down = 0;  ///< all agents, since the start
  BoardTraffic traffic = {};
  double training_s = 0;   ///< training time over all restarts
  double uptime_s = 0;     ///< of the coordinator
  std::string ended;       ///< reason; "" while the run continues
  RunStatus outcome = {};  ///< in the state Ended, the next state once it is known
  std::string model;       ///< path of the exported model; "" if there is none
  /// Last evaluation of the model by boards, on the samples that they hold out:
  ModelScore holdout;
  std::uint64_t holdout_boards = 0;
  std::vector<ClassAnswer> holdout_classes;
  std::string holdout_worst_board;  ///< the board with the worst result
  ModelScore holdout_worst;
  std::optional<double> holdout_share;  ///< evaluate.holdout of the job
  Quality quality;                      ///< of the last evaluation
  std::string id;                       ///< the run's name in `signet runs`
  bool serving = false;                 ///< the answer is from `signet-coordinator serve`
  std::string problem;                  ///< why the run or its model cannot be saved; usually ""
  std::string rule;  ///< the voting rule in use, such as "majority"; "": not known yet
  std::vector<ClassAnswer> test_classes;  ///< of the last evaluation on test data
  /// [true class][predicted class], for test_classes if there are any, else for holdout_classes.
  /// Empty with more than kConfusedClassesMax classes.
  std::vector<std::vector<std::uint64_t>> confusion;
  std::vector<ColumnDifference> differences;  ///< the largest first
  std::string best_model;  ///< path of an earlier model with a better result than `model`, or ""
  ModelScore best;         ///< of best_model
  /// The limits of a private job, and the largest epsilon that a board has spent in this run.
  std::optional<double> privacy_epsilon, privacy_delta, privacy_spent;
  /// After the last round: a sentence for each board that set the pace or missed many rounds, and
  /// one for the job's boards that the run lacked.
  std::vector<std::string> slow_boards;
  std::vector<JobHealth> jobs;              ///< of `serve`, sorted by name
  std::vector<std::string> unknown_boards;  ///< see UnknownBoards::list()
  StandingAnswer judged;
  std::string continued;  ///< the run whose model it trains further; "": none
  ModelOutcome model_outcome = {};
  std::string offered_model;              ///< the file that boards get: `model` or `best_model`
  std::vector<std::string> retired_jobs;  ///< which `jobs` leaves out
  // Only within the coordinator, so `--json` lacks them:
  std::vector<std::string> silent_boards;  ///< those that the run has lost to silence, sorted
  bool awaits_reconnections = false;       ///< boards from before a restart are still expected
  ModelUse model_use = {};
};

inline constexpr std::size_t kAwaitedNamesMax = 16;

/// State of an agent. Numbers are since the coordinator opened the run, or from its BoardResult.
struct AgentAnswer {
  std::string name;
  KeyState key = {};
  AgentState state = {};
  std::optional<double> heard_s;  ///< seconds since its last message; none if there was none
  std::uint64_t votes = 0, abstentions = 0;
  std::string last_abstention;                   ///< reason; "" if it has never abstained
  std::uint64_t late = 0;                        ///< votes that arrived after their round
  std::map<std::string, std::uint64_t> refused;  ///< refused messages by reason
  std::uint64_t resyncs = 0;         ///< number of times that its replica differed and was replaced
  std::optional<double> response_s;  ///< smoothed time from the opening of a round to its answer
  /// Smoothed share of its signs that differ from the majority. Its own vote is part of the
  /// majority, so that random votes are below 0.5.
  std::optional<double> mismatch;
  /// Estimated share of its signs that are wrong, from the mismatches between voters.
  std::optional<double> wrong_signs;
  std::int64_t weight = 1;  ///< weight of its votes
  std::string remark;       ///< remarks for the operator; usually ""
  /// Its last evaluation of the model, on the samples that it holds out:
  ModelScore holdout;
  std::uint64_t holdout_samples = 0;
  ModelScore adapted;  ///< of its own copy of the final model
  // From its last heartbeat:
  std::optional<double> heat_c;  ///< temperature in degrees Celsius; none: no sensor
  std::optional<double> load;    ///< share of its processors in use
  bool paused = false;  ///< it leaves the board to other work: by its hours, heat, load or battery
  bool failed = false;  ///< it has left with an error, or its data were refused
  std::optional<double> epsilon_spent;  ///< in this run, if the job is private
  BoardBudget budget;                   ///< from its last report
  BoardFindings findings = {};

  /// For tables, which have one column for the state and a revoked key.
  const char* shown_state() const {
    return key == KeyState::Revoked ? to_string(key) : to_string(state);
  }
};

/// The saved result of one board.
struct BoardResult {
  std::string name;
  std::uint64_t holdout_samples = 0;
  ModelScore score;  ///< on the samples that it holds out
  std::string remark;
  ModelScore adapted = {};  ///< of its own copy, on the same samples
  BoardFindings findings = {};
  // As in AgentAnswer, but over all restarts. None if it gave no answer, or in a run of 0.11.
  std::optional<std::uint64_t> votes = {}, abstentions = {}, late = {};
  std::optional<double> mismatch = {};
};

/// Agents sorted by name.
struct AgentsAnswer {
  std::vector<AgentAnswer> agents;
  bool more = false;  ///< request the next ones after the last name
};

}  // namespace signet

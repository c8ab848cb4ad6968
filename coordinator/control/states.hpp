// The states of runs, agents and models, the problems of jobs, and their words in JSON, metrics and
// tables.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string_view>

#include "coordinator/deployment/standing.hpp"
#include "coordinator/round/attendance.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

// Each table has the words in the order of the values. The first value also stands for a word of a
// later release.

enum class RunStatus {
  Unknown,
  // The run is open:
  Waiting,  ///< it has not begun
  Collecting,
  Ending,
  Ended,
  // Only of `serve`:
  Idle,  ///< there is no run yet
  Starting,
  // No coordinator has the run open:
  Done,
  Stopped,
  Failed,
  Killed,
  Unreadable,  ///< only in the list of runs
};
inline constexpr std::array kRunStatusWords{"",        "waiting", "collecting", "ending",
                                            "ended",   "idle",    "starting",   "done",
                                            "stopped", "failed",  "killed",     "unreadable"};

inline bool is_open(RunStatus status) {
  return status >= RunStatus::Waiting && status <= RunStatus::Ended;
}

/// What a run has concluded about its model. Whether a useful one is withheld depends on the job's
/// boards and classes, which may change later; see history.hpp.
enum class ModelOutcome {
  None,  ///< the run is not done
  Useful,
  NotUseful,     ///< it does not clearly beat the trivial answer, or finds no fault
  LossHasRisen,  ///< it has no evaluation, and its training loss has risen
};
inline constexpr std::array kModelOutcomeWords{"", "useful", "not_useful", "loss_has_risen"};

inline constexpr std::array kStandingWords{
    "", "failed", "nothing_to_learn", "not_useful", "withheld", "in_review", "declined", "good"};

/// What `signet predict` needs for the coordinator's file of a model.
enum class ModelUse {
  Direct,
  NeedsLevels,   ///< those of one machine, from --normal
  OnlyOnBoards,  ///< it lacks the boards' own scales or layers
  External,      ///< only the user's program knows its layers
};
inline constexpr std::array kModelUseWords{"direct", "needs_levels", "only_on_boards", "external"};

/// State of an agent as seen by the coordinator.
enum class AgentState {
  Unknown,
  Loading,     ///< loads its data
  Ready,       ///< data loaded, but no round has waited for it yet
  Voting,      ///< rounds wait for its votes
  Abstaining,  ///< answers rounds, but its last answer was an abstention
  Late,        ///< sends heartbeats, but rounds do not wait for it any more
  Lost,        ///< disconnected, silent beyond the limit, or not back after a restart
  Left,        ///< left by itself or was removed
  Absent,      ///< has or had a key, and has not taken part in this run
  Idle,        ///< connected to a coordinator that has no open run
  Declined,    ///< the job does not fit it, and it waits for another
  NoTrainer,   ///< the run has not begun, and its trainer is not connected
};
inline constexpr std::array kAgentStateWords{"",           "loading", "ready",    "voting",
                                             "abstaining", "late",    "lost",     "left",
                                             "absent",     "idle",    "declined", "no_trainer"};

inline constexpr std::array kAbsenceWords{"",           "off",        "paused",      "too_slow",
                                          "no_trainer", "unfit_data", "shrunken_log"};

inline constexpr std::array kHindranceWords{
    "", "other", "rest", "heat", "missing_file", "unanswered_alarms", "trainer", "trainer_data"};
static_assert(kHindranceWords.size() == static_cast<std::size_t>(kLastHindrance) + 1);

inline constexpr std::array kOfferCheckWords{"", "not_compared", "data_not_finite", "worse_night"};
inline constexpr std::array kOfferReviewWords{"", "open", "passed", "declined"};

enum class KeyState { NoKeys, Enrolled, Revoked };
inline constexpr std::array kKeyStateWords{"", "enrolled", "revoked"};

/// State of the model of one job on one board.
enum class ModelState {
  Unknown,
  Current,    ///< the board has taken the newest offer, or there is none
  Pending,    ///< it has not decided on the newest offer yet
  Declined,   ///< it keeps its model, or has none
  OtherData,  ///< it is not one of the job's boards, and its data lack the model's inputs
  Failed,     ///< it could not take the offer, and will try again
  Private,    ///< it has received the offer, and does not say which model it uses
  NoFiles,    ///< its agent saves no models
  HeldBack,   ///< it does not get the newest offer, because its data are odd
};
inline constexpr std::array kModelStateWords{"",         "current",    "pending",
                                             "declined", "other_data", "failed",
                                             "private",  "no_files",   "held_back"};

/// What a job or a board needs attention for, the worst first; remedies.cpp has the words.
enum class Problem {
  Unknown,
  BadRun,          ///< the last run has failed, is withheld or declined, or gave no useful model
  WaitsForBoards,  ///< the first run has not begun
  CannotSave,      ///< the coordinator cannot write its files
  CannotNotify,    ///< the program of `notify` has failed
  FailedUpgrade,   ///< it has stopped the roll-out
  Overdue,         ///< no run has begun for longer than the owner expects
  Failed,          ///< the board could not take a model
  Absent,          ///< it is not connected
  Reconnecting,    ///< it is not connected, but its next attempt is not overdue
  // It is connected, and has missed the last run for this reason:
  NoTrainer,
  UnfitData,
  OnlyAlarms,  ///< its unanswered alarms leave no normal rows
  ShrunkenLog,
  TooSlow,
  Paused,
  SpentBudget,   ///< its privacy budget allows few votes or none
  MissesRuns,    ///< it was off for each run of a week
  NotInLastRun,  ///< any of them, or it was off
  NotInModel,    ///< the job needs all its boards, but its model was offered without this one
  OddData,
  WorseNight,  ///< it keeps its model, because its error is far above that of its last good night
  LostHold,    ///< it has lost the model that it kept after a worse night
  DeadColumn,
  WrongModel,  ///< the error on its newest rows is far above the usual one
  Drift,       ///< a column has left its level in the direction that hides a fault
  AlikeClasses,
  SlowRows,  ///< the job leaves out many of its rows
  UnreadableTimes,
  NoNewData,
  UnansweredAlarms,
  LostMarks,  ///< the coordinator's file of its marks was damaged
  LastingAnomaly,
  SharedKey,
  NoModel,
  NotArrived,     ///< it is connected, and has not answered an offer for long
  Declined,       ///< it has declined several models in a row
  Inaccurate,     ///< the trivial answer is clearly better than the model in use
  AlarmsUnknown,  ///< it cannot watch its machine, or its privacy forbids reports
};
inline constexpr std::array kProblemWords{"",
                                          "bad_run",
                                          "waits_for_boards",
                                          "cannot_save",
                                          "cannot_notify",
                                          "failed_upgrade",
                                          "overdue",
                                          "failed",
                                          "absent",
                                          "reconnecting",
                                          "no_trainer",
                                          "unfit_data",
                                          "only_alarms",
                                          "shrunken_log",
                                          "too_slow",
                                          "paused",
                                          "spent_budget",
                                          "misses_runs",
                                          "not_in_last_run",
                                          "not_in_model",
                                          "odd_data",
                                          "worse_night",
                                          "lost_hold",
                                          "dead_column",
                                          "wrong_model",
                                          "drift",
                                          "alike_classes",
                                          "slow_rows",
                                          "unreadable_times",
                                          "no_new_data",
                                          "unanswered_alarms",
                                          "lost_marks",
                                          "lasting_anomaly",
                                          "shared_key",
                                          "no_model",
                                          "not_arrived",
                                          "declined",
                                          "inaccurate",
                                          "alarms_unknown"};

using StateWords = std::span<const char* const>;
inline StateWords words_of(RunStatus /*any*/) {
  return kRunStatusWords;
}
inline StateWords words_of(ModelOutcome /*any*/) {
  return kModelOutcomeWords;
}
inline StateWords words_of(Standing /*any*/) {
  return kStandingWords;
}
inline StateWords words_of(ModelUse /*any*/) {
  return kModelUseWords;
}
inline StateWords words_of(AgentState /*any*/) {
  return kAgentStateWords;
}
inline StateWords words_of(Absence /*any*/) {
  return kAbsenceWords;
}
inline StateWords words_of(Hindrance /*any*/) {
  return kHindranceWords;
}
inline StateWords words_of(OfferCheck /*any*/) {
  return kOfferCheckWords;
}
inline StateWords words_of(OfferReview /*any*/) {
  return kOfferReviewWords;
}
inline StateWords words_of(KeyState /*any*/) {
  return kKeyStateWords;
}
inline StateWords words_of(ModelState /*any*/) {
  return kModelStateWords;
}
inline StateWords words_of(Problem /*any*/) {
  return kProblemWords;
}

template <typename T>
concept WordedState = requires(T state) { words_of(state); };

template <WordedState T>
const char* to_string(T state) {
  return words_of(state)[static_cast<std::size_t>(state)];
}

template <WordedState T>
T state_named(std::string_view word) {
  const StateWords words = words_of(T());
  const auto found = std::find(words.begin(), words.end(), word);
  return found == words.end() ? T() : static_cast<T>(found - words.begin());
}

}  // namespace signet

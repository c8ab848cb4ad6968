// The actions of Lifecycle, which its caller performs in order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/round/admission/awaited_boards.hpp"
#include "coordinator/round/attendance.hpp"
#include "coordinator/round/events.hpp"

namespace signet {

/// Read the job, and open the run unless it has open sizes. Answer with opened(), or else with
/// refused() or ended(). Before opened(), save an `ordered` run as unfinished, ahead of `others`.
struct OpenRun {
  std::uint64_t number = 0;  ///< 0: a new run
  bool ordered = false;      ///< an operator waits for the answer
  std::vector<std::uint64_t> others = {};
};
/// Close a connection that a board has replaced.
struct HangUp {
  PeerId peer;
};
/// Close the agents' connections, so that they say hello at once.
struct BeginSizing {};
/// Open the run with this job. Answer with completed() or fail().
struct CompleteRun {
  Job job;
  std::set<std::string> classes = {};               ///< the gathered ones
  std::map<std::string, std::uint64_t> marks = {};  ///< each board's DataSizes::marks_digest
};
/// Start the round machine, and pass it the events that Lifecycle::receive() leaves to it. Answer
/// with ended() when its results are saved.
struct BeginTraining {
  BoardWait wait;
  bool reconnects = true;  ///< first close the agents' connections
};
/// An event for the round machine.
struct TellRun {
  std::variant<StopRequested, WaitOver, Slept, RunAbandoned> event;
};
/// Record why a run without a round machine has failed.
struct SaveFailure {
  std::uint64_t number = 0;
  Error error;
  std::map<std::string, Attendance> boards = {};  ///< those of the job, if the run has asked them
  bool lacks_faults = false;                      ///< a job with periods has only its normal class
  bool awaits_faults = false;  ///< that is no failure: it has no model, and nothing is marked
};
/// Free the run and its files.
struct ReleaseRun {};
/// Offer the run's model if the run is good. Answer with offered().
struct OfferModel {
  std::uint64_t number = 0;
};
/// Save the runs that are to be continued after a restart, in this order.
struct SaveUnfinished {
  std::vector<std::uint64_t> numbers;
};
struct RunClosed {
  std::uint64_t number = 0;
  std::string problem = {};  ///< why it could not be opened or saved
  bool retries = false;
};
using LifecycleAction =
    std::variant<SendTo, Note, HangUp, OpenRun, BeginSizing, CompleteRun, BeginTraining, TellRun,
                 SaveFailure, ReleaseRun, OfferModel, SaveUnfinished, RunClosed>;

}  // namespace signet

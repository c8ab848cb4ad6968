#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/base/machine_events.hpp"
#include "core/base/model_score.hpp"
#include "core/base/shared_bytes.hpp"
#include "core/base/time.hpp"
#include "core/job/job.hpp"
#include "core/signs/sign_vector.hpp"
#include "core/wire/messages.hpp"

namespace signet {

// Events of a coordinator.

/// A decoded message. Its views must be valid during step().
struct PeerMessage {
  PeerId peer;
  Message message;
  std::string name = {};  ///< name by the peer's key; "" without keys
};
/// A message that could not be decoded.
struct PeerGarbage {
  PeerId peer;
  std::string why;
};
/// A message could not be sent, because the connection is closed.
struct PeerGone {
  PeerId peer;
};
/// An agent's key was revoked. Its votes stay valid.
struct AgentRevoked {
  std::string name;
};
/// An agent was renamed by an operator. No other agent of the run has the new name.
struct AgentRenamed {
  std::string from, to;
};
/// No round may close before `until`, to limit disk writes.
struct RoundsHeld {
  Instant until;
};
/// An operator has removed a board from the job's boards.
struct BoardReleased {
  std::string name;
};
/// round.wait_s has passed, and the run goes on without its absent boards.
struct WaitOver {};
/// The coordinator's machine has slept, or its process has stood still.
struct Slept {
  Duration time;
};
/// The run fails, because it lacks boards.
struct RunAbandoned {
  std::string why;
};
/// Evaluated is the result of the action Evaluate.
using CoordinatorEvent = std::variant<PeerMessage, PeerGarbage, PeerGone, AgentRevoked,
                                      AgentRenamed, TimePassed, RoundsHeld, Evaluated,
                                      StopRequested, BoardReleased, WaitOver, Slept, RunAbandoned>;

/// The result of a closed round; shared, because the log, the store and messages use it.
struct UpdateRecord {
  RoundId round;
  float rate = 0;
  std::uint64_t digest = 0;  ///< of x_k, the parameters before the step
  std::uint32_t voters = 0;
  SignVector signs, ties;  ///< ties: only for TieRule::Hold
  bool measure = false;    ///< boards evaluate x_{k+1}; not saved
  VoteTerms terms = {};    ///< of the next votes; not saved with the update
  bool merge = false;      ///< agents send their tensors for x_{k+1}; not saved
  RoundId best = {};       ///< see Update::best; not saved
};
using SharedUpdate = std::shared_ptr<const UpdateRecord>;

/// An immutable copy of the parameters x_k.
struct SnapshotRecord {
  RoundId next_round;
  std::uint64_t digest = 0;
  std::vector<float> parameters;
};
using SharedSnapshot = std::shared_ptr<const SnapshotRecord>;

/// Figures of a round for people.
struct RoundReport {
  RoundId round;
  std::uint64_t rounds = 0;
  float rate = 0;
  double train_loss = 0;  ///< NaN if nobody voted
  double margin = 0;
  std::uint32_t voters = 0, abstained = 0, refused = 0, live = 0;
  double elapsed_s = 0;
};

/// How the run ended.
struct RunSummary {
  bool diverged = false;
  bool stopped = false;  ///< by a signal, or because the run cannot go on
  std::string why;       ///< the stop condition
  RoundId next_round;
  std::uint64_t digest = 0;
  double elapsed_s = 0;
  std::size_t agents = 0;     ///< live at the end of the run
  std::size_t confirmed = 0;  ///< agents that reported the same digest
  std::size_t different = 0;  ///< agents that reported another digest
  bool declined = false;      ///< too few boards could take part
};

// Actions for the caller, to be performed in this order.

struct SendTo {
  PeerId peer;
  std::vector<Bytes> frames;
};
/// Sends the same message to all `peers`.
struct Publish {
  std::vector<Bytes> frames;
  std::vector<PeerId> peers = {};
};
struct SaveAgent {
  std::string name;
  AgentId id;
  std::uint64_t samples = 0;
};
/// The saved data of the agent `from` belong to the name `to` from now on.
struct RenameSavedAgent {
  std::string from, to;
};
struct SaveNormalisation {
  Normalisation normalisation;
};
/// Must be on the disk before the next action.
struct SaveRound {
  SharedUpdate update;
  SharedBytes controller;  ///< state for the next rates, weights and outcomes
  RoundReport report;
  std::vector<std::string> agents;
  Bytes votes = {};  ///< if there are any, they are saved in place of controller.rest()
};
/// `parameters` is a view of the machine's replica, valid until the next step().
struct SaveSnapshot {
  RoundId next_round;
  std::uint64_t digest = 0;
  std::span<const float> parameters;
  /// Set if the run ends or is stopped: SaveRound::controller of its last round.
  std::optional<SharedBytes> last_controller = {};
};
/// Evaluate the parameters on the test data, if there are any, then send the event Evaluated.
struct Evaluate {
  SharedSnapshot snapshot;
};
/// Boards have evaluated x_k on held-out samples.
struct BoardsJudged {
  RoundId next_round;
  SharedSnapshot snapshot;  ///< null where test data decide, and at the end of the run
  ModelScore score;
  bool best = false;   ///< so far, as far as the boards can tell
  bool enough = true;  ///< so many boards answered that the result can be compared with others
  std::vector<std::string> absent = {};  ///< boards of the run that can evaluate, but did not
};
/// State for comparisons with later evaluations by boards; see HoldoutBest.
struct SaveHoldout {
  Bytes state;
  bool of_early_end = false;  ///< it is that of EarlyEnd instead
};
/// Precedes a SaveRound with other voters than the last one; see vote_counts.hpp.
struct SaveVoteCounts {
  Bytes state;
};
/// See member_marks.hpp.
struct SaveMarks {
  Bytes state;
};
struct SaveTensors {
  SharedTensors tensors;
};
struct Report {
  RoundReport report;
};
struct FinishRun {
  RunSummary summary;
};
using CoordinatorAction =
    std::variant<SendTo, Publish, SaveAgent, RenameSavedAgent, SaveNormalisation, SaveRound,
                 SaveSnapshot, Evaluate, BoardsJudged, SaveHoldout, SaveVoteCounts, SaveMarks,
                 SaveTensors, Report, Note, FinishRun>;
using CoordinatorActions = std::vector<CoordinatorAction>;

}  // namespace signet

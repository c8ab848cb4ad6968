// The messages of a run, as plain structs. An agent sends a *hello* and its *votes*; the
// coordinator answers with a *welcome* and *updates*. codec.hpp turns them into frames, and checks
// each frame that arrives.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/data/summary.hpp"
#include "core/model/external_tensors.hpp"
#include "core/wire/agent_set.hpp"
#include "core/wire/reasons.hpp"

namespace signet {

/// Version of the messages; see schemas/README.md.
inline constexpr std::uint16_t kProtocol = 1;
inline constexpr std::uint16_t kProtocolOldest = 1;

/// Reason of a refused message. These numbers are part of the protocol and never change.
enum class RefusalReason : std::uint8_t {
  Protocol = 1,       ///< the agent's release is too old, or too new
  NameTaken = 2,      ///< another agent with this name is connected
  UnknownPeer = 3,    ///< the agent has not joined, or not any more: it has to send a hello
  WrongRun = 4,       ///< a message of another run
  LateVote = 5,       ///< the round is closed
  EarlyVote = 6,      ///< the round is not open yet
  RepeatedVote = 7,   ///< one vote per agent and round
  WrongDigest = 8,    ///< the vote was computed at other parameters than x_k
  Malformed = 9,      ///< the message breaks its format
  DataMismatch = 10,  ///< the agent's data do not fit the job
  NotBegun = 11,      ///< the run waits for more agents
  NameMismatch = 12,  ///< the sender's key has another name, or it is another user's
};
const char* to_string(RefusalReason reason);

/// Reason of an answer without signs. These numbers are part of the protocol and never change.
enum class Abstention : std::uint8_t {
  None = 0,
  NotFinite = 1,    ///< loss or gradient is NaN or infinite
  Paused = 2,       ///< the board needs its resources for other work (temperature, battery, load)
  BudgetSpent = 3,  ///< another vote would exceed the privacy budget of the run or of the board
};

/// Current activity of the sender. These numbers are part of the protocol and never change.
enum class Activity : std::uint8_t {
  Idle = 0,        ///< agent: waits for an update; coordinator: a round is open
  Loading = 1,     ///< agent: loads its data; coordinator: waits for the agent to be ready
  Training = 2,    ///< agent: computes a gradient
  CatchingUp = 3,  ///< agent: updates its replica
  Waiting = 4,     ///< coordinator: waits for enough agents
  Finished = 5,    ///< coordinator: the run is over
};

/// Reason of a goodbye. These numbers are part of the protocol and never change.
enum class GoodbyeReason : std::uint8_t {
  Finished = 1,  ///< the run is over; the sender's replica is final
  Stopped = 2,   ///< the sender was stopped
  Failed = 3,    ///< the sender cannot continue; `text` has the reason
  /// The agent cannot train this job, and waits for another. Only for a coordinator that is
  /// `serving`. Without a text, the reason is the coordinator's own refusal.
  Declined = 4,
};

/// How the rotated votes of a round were counted; see RotatedTally.
struct VoteReceipt {
  AgentSet counted = {};
  float unit = 0, worth = 0;

  bool operator==(const VoteReceipt&) const = default;
};

/// The settings of a round's votes that are not in the job.
struct VoteTerms {
  // For votes with a carry:
  bool compare = false;    ///< send Vote::agreement
  bool carry = false;      ///< vote with a carry; otherwise, `units` are only tried
  float weight_decay = 0;  ///< unless the job has one
  /// A board with fewer samples scales its gradient by its part of this number.
  std::uint64_t samples_full = 0;
  std::vector<std::uint8_t> units = {};  ///< see unit_of(); empty: the plain majority decides

  bool secant = false;  ///< send Vote::trainer_curvature

  // For rotated votes, besides weight_decay and samples_full:
  float step = 0;            ///< the planned rate of the round
  RoundId reset = {};        ///< the last round in which all carries began anew
  bool by_tensor = false;    ///< the rotation scales each tensor, and not the model as a whole
  VoteReceipt receipt = {};  ///< of the round before; only an update has it

  bool operator==(const VoteTerms&) const = default;
};

/// Increases with each release. A release works with the one before it, so a coordinator refuses
/// agents below kJobVersionOldest. New keys of jobs need no version: an agent declines a job with a
/// key that it does not know.
inline constexpr std::uint16_t kJobVersion = 12, kJobVersionOldest = 11;
inline constexpr const char* kReleaseOldest = "0.13";  ///< the one that sends kJobVersionOldest

/// The most seconds that Heartbeat::quiet_s may announce: less than the idle time of TCP
/// keep-alive.
inline constexpr std::uint16_t kQuietMaxS = 290;

/// Limit of Hello::job_digests: two jobs, each with and without its sizes.
inline constexpr std::size_t kJobDigestsMax = 4;
/// Never 0.
std::uint64_t job_digest(const std::string& text);

struct Hello {
  std::uint16_t protocol_min = kProtocolOldest, protocol_max = kProtocol;
  std::string name, software;  ///< name "": the coordinator knows it by the agent's key
  RunId run;                   ///< 0: no replica
  RoundId next_round;
  std::uint64_t digest = 0;
  bool ready = false;  ///< `data` is filled
  DataSummary data;
  bool late = false;  ///< `data` was made for a run that has begun: without moments and classes
  std::uint16_t job_version = kJobVersion;
  /// The answer to a job with open sizes; `ready` is false then.
  std::optional<DataSizes> sizes = {};
  bool takes_models = false;                    ///< see model_messages.hpp
  bool far = false;                             ///< see core/base/far_timers.hpp
  std::vector<std::uint64_t> job_digests = {};  ///< of the texts that need not be sent
  bool has_offers = false;  ///< over this connection, so that only changed ones need to be sent
};

struct Welcome {
  std::uint16_t protocol = kProtocol;
  AgentId agent;
  RunId run;
  std::string job;
  bool begun = false;  ///< the fields below are filled
  RoundId round;
  Normalisation normalisation;
  std::string name;  ///< name by the agent's key; "" without keys
  /// Digest of x_round if the run began with a given model; 0 if the initial model follows from the
  /// seed.
  std::uint64_t digest = 0;
  double holdout = 0;                           ///< evaluate.holdout, which `job` lacks
  VoteTerms terms;                              ///< of the open round
  std::optional<ExternalTensors> tensors = {};  ///< of an external model
  bool omit_moments = false;  ///< this run does not use the means and variances of a summary
  bool adapt = false;         ///< training.adapt, which `job` lacks
  bool serving = false;       ///< further runs follow, so an agent that the job does not fit stays
  std::uint64_t job_digest = 0;  ///< if not 0, one of Hello::job_digests, in place of `job`
  std::uint16_t job_version = kJobVersion;  ///< of the coordinator
};

/// Gives `welcome` the text of its job, or only the digest if that is among the `known` ones.
void put_job(const std::string& text, const std::vector<std::uint64_t>& known, Welcome& welcome);

struct Refuse {
  RefusalReason reason = RefusalReason::Malformed;
  std::string text;
  RoundId round;
  std::uint16_t protocol_min = kProtocolOldest, protocol_max = kProtocol;
  bool serving = false;                     ///< as in Welcome
  std::uint16_t quiet_max_s = 0;            ///< without a run: the limit of Heartbeat::quiet_s
  std::uint16_t job_version = kJobVersion;  ///< as in Welcome
};

/// What an agent's carry is made of, so that the coordinator notices when it was lost.
struct CarryHistory {
  RoundId reset = {};       ///< see VoteTerms
  std::uint32_t votes = 0;  ///< counted since then

  bool operator==(const CarryHistory&) const = default;
};

/// Signs are views: of the received frame after decoding, of the sender's vectors for encoding.
struct Vote {
  RunId run;
  RoundId round;
  std::uint64_t digest = 0;
  float local = 0, cross = 0, loss = 0;
  std::uint32_t samples = 0;
  Abstention abstention = Abstention::None;
  std::string reason;
  ByteView signs, abstained;
  std::optional<float> curvature = {};       ///< see agent/trainer/secant.hpp; none: not measured
  std::optional<float> agreement = {};       ///< see OwnAgreement
  std::vector<std::uint8_t> overflows = {};  ///< see Overflows; empty if the terms had no units
  std::uint32_t pattern = 0;                 ///< see pattern.hpp; 0: the signs have none
  std::optional<float> epsilon = {};  ///< that the board has spent in this run, if that is private
  /// The measured curvature of an external model, for which `curvature` holds a GradientDensity.
  std::optional<float> trainer_curvature = {};
  CarryHistory history = {};  ///< of a rotated vote
  Hindrance hindrance = {};   ///< the kind of `reason`
};

struct Update {
  RunId run;
  RoundId round;
  float rate = 0;
  std::uint64_t digest = 0;  ///< of x_k, the parameters before the step
  std::uint32_t deadline_ms = 0, voters = 0;
  ByteView signs, ties;
  bool measure = false;  ///< boards with held-out samples evaluate x_{k+1} on them
  VoteTerms terms = {};  ///< of the next round
  bool merge = false;    ///< agents send their Tensors for x_{k+1}
  RoundId best = {};     ///< with `measure` and training.adapt: the round of the best model so far
};

/// Result of x_k on the held-out samples of a board.
struct Holdout {
  RunId run;
  RoundId round;
  std::uint64_t digest = 0;  ///< of x_k
  HoldoutSums sums;
  /// A second result at the end of a run: that of a copy of x_k that the board has adapted.
  bool adapted = false;
};

/// Names and buffers of an external model for x_k: the report of an agent, or the merged answer.
struct Tensors {
  RunId run;
  RoundId round;
  std::uint64_t digest = 0;  ///< of x_k
  ExternalTensors tensors;
};

struct CatchUpRequest {
  RunId run;
  bool has_replica = false;
  RoundId next_round;
  std::uint64_t digest = 0;
  RoundId snapshot_round;
  std::uint32_t chunk = 0;
  RoundId end_round = {};                 ///< requests updates before this round; 0: all
  std::uint32_t skip = 0, bytes_max = 0;  ///< see piece_of()
  std::uint64_t snapshot_digest = 0;      ///< 0: not stated

  bool continues_snapshot() const { return chunk > 0 || skip > 0; }
};

struct SnapshotChunk {
  RunId run;
  RoundId next_round;
  std::uint64_t digest = 0;
  std::uint32_t chunk = 0, chunks = 0;
  ByteView data;
  std::uint32_t skip = 0;  ///< bytes of the chunk before `data`
};

/// Requests a part of a file that the job names by its digest: the backbone.
struct FileRequest {
  std::string digest;
  std::uint32_t chunk = 0;
  std::uint32_t skip = 0, bytes_max = 0;  ///< see piece_of()
};

struct FileChunk {
  std::string digest;
  std::uint32_t chunk = 0, chunks = 0;
  ByteView data;
  std::uint32_t skip = 0, rest = 0;  ///< bytes of the chunk before and after `data`
};

struct Heartbeat {
  RunId run;
  RoundId round;
  Activity activity = Activity::Idle;
  bool vote_received = false;
  std::optional<float> heat_c = {};  ///< temperature of the board in degrees Celsius
  std::optional<float> load = {};    ///< share of the board's processors in use, 0 to 1
  /// The seconds until a far agent's next heartbeat; 0: the usual time. From the coordinator: the
  /// most that the agent may announce, because nothing is about to happen in the run.
  std::uint16_t quiet_s = 0;
  bool is_empty = false;  ///< see empty_heartbeat()
};

/// The heartbeat of a far board outside a run, which travels as an empty frame.
Heartbeat empty_heartbeat();

struct Goodbye {
  RunId run;
  GoodbyeReason reason = GoodbyeReason::Stopped;
  std::string text;
  RoundId round;
  std::uint64_t digest = 0, bytes_sent = 0, bytes_received = 0;
  RoundId best = {};         ///< from the coordinator; see Update
  Hindrance hindrance = {};  ///< the kind of `text`, if an agent has failed or declines
};

using Message = std::variant<Hello, Welcome, Refuse, Vote, Update, CatchUpRequest, SnapshotChunk,
                             Heartbeat, Goodbye, Holdout, Tensors, FileRequest, FileChunk>;

/// Name of a message's kind for logs, such as "vote".
const char* kind_of(const Message& message);

}  // namespace signet

// A *member* is an agent that has joined this run. It is *live* while it sends messages, and
// *ready* once its data are loaded and suit the run. Members keep their names and numbers when they
// leave.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "coordinator/roster/key_returns.hpp"
#include "core/base/ids.hpp"
#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/rules/voter.hpp"
#include "core/vote/dissent.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// The sender of a message as identified by the transport: a routing id, unique per connection.
using PeerId = std::string;

/// Limit of the agents in a run: a tally counts up to 65,535 voters, and names are kept for the
/// whole run.
inline constexpr std::size_t kMembersMax = 65'535;
/// Limit of stored names of agents that have left and were never ready. Without keys, anybody who
/// reaches the port can create such names.
inline constexpr std::size_t kUnreadyMax = 1024;

/// The kinds of answers in a round.
enum class Answer {
  Vote,
  Abstention,
  Pause,  ///< no vote now, because the board does other work; a vote may follow in this round
};

/// An agent that has joined this run at least once.
struct Member : Voter {
  PeerId peer;  ///< empty if it was not connected since the coordinator started
  Instant last_heard{};
  std::optional<Instant> last_check;  ///< time of the last check whether it is still connected

  // Its presence. Only Roster changes these flags, because it counts them.
  bool live = false;          ///< a message has come within the silence limit
  bool ready = false;         ///< its data are loaded and suit the run
  bool known = false;         ///< it has been ready, possibly before a restart
  bool lost = false;          ///< not live because it fell silent, not because it left
  bool disconnected = false;  ///< the connection of `peer` is closed; it may reconnect

  // The open round. The same holds for these.
  bool awaited = false;   ///< the round waits for it until the deadline
  bool answered = false;  ///< has voted or abstained
  bool voted = false;
  bool paused = false;  ///< has answered with a pause, and may still vote

  /// What its agent has said in its hello.
  struct Abilities {
    bool one_connection = false;  ///< wants updates over the connection of `peer`
    bool sends_tensors = false;   ///< knows the message Tensors
    bool carries = false;         ///< knows votes with a carry
  };
  Abilities abilities;

  // Its identity:
  bool proven = false;  ///< by its key
  KeyReturns returns = {};
  /// Another agent that wants to join under this name, while it is taken.
  struct Rival {
    std::optional<Instant> claimed;  ///< time of the first request
    Instant last_claim{};            ///< time of the last request
    bool contested = false;          ///< this agent has shown itself long after the first request
  };
  Rival rival;

  /// What the run could not find out again after a restart; see member_marks.hpp.
  struct Marks {
    std::string outlying = {};  ///< how its data differed from the others' when the run began
    bool outvoted = false;      ///< those others were a majority
    bool of_job = false;        ///< it was one of the job's boards when it became ready
    bool released = false;      ///< it was revoked or forgotten, so no round is held for it

    bool operator==(const Marks&) const = default;
  };
  Marks marks;

  // Whole run:
  double response_s = 0;      ///< smoothed time from the opening of a round to the answer
  Duration delay{};           ///< the time for which rounds have waited only for this agent
  double mismatch = 0;        ///< smoothed share of signs that differ from the majority
  Dissent dissent;            ///< detects a share of clearly more than half
  std::uint64_t repeats = 0;  ///< successive votes with the same signs, early in the run
  std::uint64_t votes = 0, abstentions = 0, late = 0, resyncs = 0;
  std::uint64_t joins = 0, goodbyes = 0;       ///< since the coordinator started
  bool differs = false;                        ///< has requested a snapshot and not voted since
  std::optional<std::uint64_t> saved_samples;  ///< number in the state file; none if not saved
  std::array<std::uint64_t, 13> refusals{};    ///< number of refused messages by RefusalReason
  std::string last_abstention;
  std::string last_rest;  ///< why a round last waited through its rest: "slowed: ..."
  Abstention last_abstention_kind = Abstention::None;
  bool abstaining = false;            ///< its last answer was an abstention
  std::optional<float> heat_c, load;  ///< from its last heartbeat
  bool busy = false;                  ///< its last heartbeat reported a gradient or catching up
  bool asked_since_vote = false;      ///< has requested the update of the round in which it voted
  std::uint64_t fetched = 0;          ///< successive updates that were not broadcast to it
  Instant last_answer{};              ///< time of its last vote or abstention
  RoundId quiet_from;                 ///< the round after it; 0 if there was none
  std::uint64_t voted_rounds = 0;     ///< over all restarts; not those with a shrunken log
  RoundId voted_until;                ///< the round after the last of them
  std::uint64_t overtaken = 0;  ///< rounds that closed before it answered, though it was connected
  double lateness = 0;          ///< smoothed share of its votes that came too late
  std::string last_failure;     ///< error with which it left, if it could not continue
  bool declined = false;        ///< the job does not fit it, and it waits for another
  std::string misfit;           ///< why its data were last refused: "has other columns: ..."
  /// Its last evaluation of a model, on its held-out samples.
  struct Judged {
    RoundId round;
    std::uint64_t samples = 0;
    ModelScore score;
    ModelScore adapted = {};        ///< of its own copy of the final model
    bool loses_to_trivial = false;  ///< with that copy, if there is one
  };
  std::optional<Judged> judged;
};

/// The agents of a run: who is connected, who takes part in the open round, and who has answered.
/// Sorted by name, so that no result depends on the order in which agents joined.
///
/// Cost: O(log members) per vote, O(participants) per round. All counts are updated with each
/// change.
class Roster {
 public:
  /// Sorts by name.
  struct ByName {
    bool operator()(const Member* a, const Member* b) const { return a->name < b->name; }
  };
  using Participants = std::set<Member*, ByName>;

  explicit Roster(Duration silence) : silence_(silence) {}

  /// Adds a member of the saved run.
  void remember(std::string name, AgentId id, std::uint64_t samples);

  /// Assigns `peer` to `name` and adds a member if the name is new. If the peer had another name,
  /// that member leaves. Fails with Denied if another peer with this name has sent a message within
  /// `taken_for` and is still connected, Malformed if the name is invalid (is_name()), or Full if
  /// kMembersMax agents have joined. May remove members that have left and were never ready: the
  /// last kUnreadyMax of them are kept.
  Result<Member*> join(const PeerId& peer, const std::string& name, Instant now,
                       Duration taken_for);

  /// Renames a member, which keeps its address, id and statistics. Returns null if there is no
  /// member `from`. If there is a member `to`, it must be one that is only known from the saved
  /// run; it is removed.
  Member* rename(const std::string& from, const std::string& to);

  /// The live member with this peer, or null.
  Member* find(const PeerId& peer);
  Member* find_name(std::string_view name);
  /// Records a message from `member`, which must be live.
  void message_received(Member& member, Instant now);
  void leave(Member& member);
  /// The connection of `peer` is closed. Its member may reconnect over another one.
  void disconnect(const PeerId& peer);
  void mark_ready(Member& member);

  /// Rounds wait for `member` from now on, until give_up() or leave().
  void await(Member& member);
  void give_up(Member& member);
  /// Records an answer in the open round; a second one is allowed after a pause. Rounds wait for
  /// the member from now on.
  void answer(Member& member, Answer answer);
  /// Resets all answers for a new round.
  void open_round();

  /// Removes members whose silence exceeds the limit from the live ones, and returns them.
  std::vector<Member*> lose_silent(Instant now);
  /// Earliest time at which a member may exceed the limit; kNever without live members.
  Instant next_silence() const;

  std::size_t live_count() const { return by_silence_.size(); }
  std::size_t ready_count() const { return ready_; }  ///< live and ready
  // Answers in the open round, including those of members that have left since:
  std::size_t answered_count() const { return answered_; }
  std::size_t voted_count() const { return voted_; }
  std::size_t paused_count() const { return paused_; }
  /// Members that have paused, and are connected so that they may still vote.
  std::size_t pausing_count() const { return pausing_; }
  /// Members that the open round waits for.
  std::size_t missing_count() const { return missing_; }
  /// Members that are ready, or have left after answering in the open round.
  const Participants& participants() const { return participants_; }
  /// The participants that have voted in the open round, and those that rounds wait for.
  std::vector<Voter*> voters() const { return participants_with(&Member::voted); }
  std::vector<Voter*> awaited() const { return participants_with(&Member::awaited); }
  const std::map<std::string, Member, std::less<>>& members() const { return members_; }

 private:
  /// Sorted by the time of the last message.
  using BySilence = std::set<std::pair<Instant, Member*>>;

  static bool missing(const Member& member) {
    return member.live && member.awaited && !member.answered;
  }
  static bool takes_part(const Member& member) {
    return (member.live && member.ready) || member.answered;
  }
  std::vector<Voter*> participants_with(bool Member::*flag) const;
  void forget_peer(const Member& member);
  void forget_unready();
  /// Calls `change`, which may set flags of the member, and updates all counts.
  template <typename Change>
  void update(Member& member, Change change);

  Duration silence_;
  std::map<std::string, Member, std::less<>> members_;
  std::map<PeerId, Member*> peers_;  // of live members
  BySilence by_silence_;             // live members
  BySilence unready_;                // members that have left and were never ready
  Participants participants_;
  std::size_t ready_ = 0, answered_ = 0, voted_ = 0, paused_ = 0, pausing_ = 0, missing_ = 0;
  std::uint32_t next_id_ = 1;
};

}  // namespace signet

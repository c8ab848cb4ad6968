// A *member* is an agent that has joined this run. It is *live* while it sends messages, and
// *ready* once its data are loaded and suit the run. Members keep their names and numbers when they
// leave.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "coordinator/roster/member.hpp"
#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Limit of the agents in a run: a tally counts up to 65,535 voters, and names are kept for the
/// whole run.
inline constexpr std::size_t kMembersMax = 65'535;
/// Limit of stored names of agents that have left and were never ready. Without keys, anybody who
/// reaches the port can create such names.
inline constexpr std::size_t kUnreadyMax = 1024;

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
  /// The silence after each further message of this live member may be longer by `quiet`.
  void set_quiet(Member& member, Duration quiet);
  /// Ends that for the members that are ready, which have until `from` to notice it.
  void end_quiet(Instant from);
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
  /// Sorted by the start of their silence.
  using BySilence = std::set<std::pair<Instant, Member*>>;

  static bool takes_part(const Member& member) {
    return (member.live() && member.ready()) || member.answered();
  }
  std::vector<Voter*> participants_with(bool (Member::*holds)() const) const;
  void count_silence_from(Member& member, Instant from);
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
  bool has_quiet_ = false;  // false if no member is quiet
  std::uint32_t next_id_ = 1;
};

}  // namespace signet

// A voting rule has two sides. On each agent, a VoteEncoder turns a gradient into signs. On the
// coordinator, a VoteRule turns the signs of all voters into the round's outcome, and sets the
// terms of the next votes. table.hpp makes both for a job, and docs/voting.md has their formulas.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/machine_events.hpp"
#include "core/base/result.hpp"
#include "core/base/shared_bytes.hpp"
#include "core/optim/rate_controller.hpp"
#include "core/rules/voter.hpp"
#include "core/vote/majority_tally.hpp"
#include "core/vote/voter_trust.hpp"

namespace signet {

struct RoundOutcome {
  Majority majority;
  RoundStatistics statistics;  ///< for the rate controller
  std::vector<Note> notes = {};
  /// The plain majority of rotated votes, which cannot be compared with the outcome.
  std::optional<Majority> of_rotated = {};
};

/// The coordinator's side of a voting rule: it turns the votes of a round into the signs of a step.
/// A new or restored rule has an open round. The same votes give the same bits on all machines, in
/// any order of arrival.
class VoteRule {
 public:
  virtual ~VoteRule() = default;

  /// Removes all votes. The new round waits for `awaited`.
  virtual void open_round(Voters awaited) = 0;
  /// Announces the total weight of this round, so that its outcome can be prepared before the last
  /// vote. The default is round.agents. It affects only the speed.
  virtual void expect(std::uint64_t weight) = 0;
  /// Counts a vote when it arrives, with `weight` unless the rule has another, and sets
  /// its weight and verdict, unless close() does. The signs must not change until the next
  /// open_round().
  virtual void add(Voter& voter, int weight) = 0;
  /// False if the votes so far cannot decide a step, however many they are.
  virtual bool can_decide() const = 0;
  /// Closes the round of all `voters` that were added. Without a `step`, the outcome is not
  /// applied.
  virtual RoundOutcome close(RoundId round, Voters voters, bool step) = 0;
  /// The terms for the agents' encoders in the round after the last closed one.
  virtual VoteTerms terms(RoundId /*round*/) const { return {}; }

  /// A later agent with this name is another one.
  virtual void forget(const std::string& /*name*/) {}
  virtual void rename(const std::string& /*from*/, const std::string& /*to*/) {}

  /// `other` and the rule's state. Both are saved with each round.
  virtual SharedBytes state(Bytes other) const { return other; }
  /// Reads state(), and returns its part `other`. Fails with Corrupt.
  virtual Result<ByteView> restore(ByteView state) { return state; }

  /// The signs that the last close() has counted, one vote after another, if they may be saved in
  /// place of the much larger state().rest(). Otherwise empty.
  virtual Bytes take_votes() { return {}; }
  /// Given the state before `round` and the result of take_votes() after it, computes
  /// state().rest() again, and returns the signs of the step. Fails with Corrupt.
  virtual Result<SignVector> recount(RoundId round, ByteView votes);
};

/// Counts the verdicts of a closed round, and adds their lines for the log to `notes`. If the rule
/// has left out all votes, it has used them all, and their verdicts become Counted.
void record_verdicts(Voters voters, std::vector<Note>& notes);

/// [size of `other`, u32 | other | own]. split_state() fails with Corrupt.
Bytes join_state(ByteView other, ByteView own);
Result<std::pair<ByteView, ByteView>> split_state(ByteView state);

/// Views of the names and signs, to compare voters with each other.
std::vector<VoterTrust::Voter> named_signs(Voters voters);

}  // namespace signet

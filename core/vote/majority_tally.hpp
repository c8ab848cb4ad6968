// A vote is one sign for each parameter, which is called a coordinate here. The tally of a
// coordinate is the sum of its votes, and the outcome is the sign that all replicas apply. The
// plain outcome is the sign of the tally; vote_means.hpp and orthogonal.hpp have others.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/kernels/kernels.hpp"
#include "core/signs/sign_vector.hpp"
#include "core/vote/tie_rule.hpp"

namespace signet {

/// The outcome of a vote before ties are broken.
struct Majority {
  SignVector signs;   ///< set if the votes for +1 outweigh those for -1
  SignVector ties;    ///< set if both have the same weight, or nobody voted
  double margin = 0;  ///< mean of |votes for +1 - votes for -1| / total weight, in [0, 1]
};

/// Computes sign(sum_j s_j) of Algorithm 1, line 4, from votes that arrive one by one.
///
/// Up to kCountLate voters are counted together at the end. More voters are added in groups, while
/// they arrive, to bit-sliced counters (plane p holds bit p of each coordinate's counter). When
/// only one vote of weight 1 is missing, foresee() computes the outcome except for the coordinates
/// that this vote can change. This keeps the time after the last vote short.
///
/// A voter of weight w adds w for +1 and 0 for -1. After the first abstention all values are
/// doubled, and an abstention adds w (half of 2 w), which is exact. The sum is compared with half
/// of the total.
///
/// Keeps pointers to the rows, which must stay valid until clear() or the last call. Memory: with
/// more than kCountLate voters about log2(total weight) + 3 planes of d / 8 bytes, and d / 8 bytes
/// for each voter that abstains from some coordinates. Not thread-safe.
class MajorityTally {
 public:
  /// Up to this number, voters are counted at the end, directly from their rows.
  static constexpr std::size_t kCountLate = 16;

  /// `expected`: the total weight of a usual round. One vote before it is reached, the outcome is
  /// prepared. Fewer or more votes are allowed.
  MajorityTally(std::size_t dimension, std::uint64_t expected);

  /// Adds a voter. `abstained` may be empty. Both vectors must stay unchanged until clear() and
  /// have the tally's dimension; `weight` must be at least 1.
  void add(const SignVector& signs, const SignVector& abstained = {}, std::uint64_t weight = 1);

  std::uint64_t total_weight() const { return total_; }
  std::size_t dimension() const { return dimension_; }

  Majority majority();

  /// Removes all votes.
  void clear();
  /// Sets the expected total weight. Must be called before the first add().
  void expect(std::uint64_t total_weight);

 private:
  struct Voter {
    const SignVector* signs;
    const SignVector* abstained;  // null if it abstains from nothing
    std::uint64_t weight;
    SignVector cast;  // its signs without the abstained coordinates
  };
  using Rows = std::vector<const std::byte*>;

  std::uint64_t units() const { return (halves_ ? 2 : 1) * total_; }
  std::uint64_t most() const;  // units that the counters must be able to hold
  Counters counters() { return {words_.data(), dimension_, planes_}; }
  VoteRows view(const Rows& rows) const { return {rows.data(), rows.size(), dimension_}; }
  void queue(const std::byte* row, std::uint64_t units);
  void queue(const Voter& voter);
  void flush(std::size_t plane);
  void flush_all();
  Foreseen foreseen();
  void foresee();
  double margin_from(std::uint64_t sum) const;
  bool make_room();  // true if the counters are new and contain no votes
  void recount();

  std::size_t dimension_;
  std::uint64_t expected_, total_ = 0;
  std::vector<Voter> voters_;
  bool halves_ = false;        // somebody has abstained: a unit is half a weight
  std::vector<Rows> waiting_;  // by plane: rows that are not in the counters yet
  std::vector<Word> words_;    // the counters
  std::size_t planes_ = 0;
  std::uint64_t filled_ = 0;  // initial value of each counter
  bool counting_ = false;     // the counters contain votes of this round
  SignVector ahead_, open_;   // see Foreseen
  std::uint64_t foreseen_margin_ = 0;
  // ahead_ and open_ are valid: they cover the first expected_ - 1 votes, and at most one vote of
  // weight 1 has come since.
  bool foreseen_ = false;
};

/// Counts the votes for +1 among 1 to 65,535 `votes`. The counters lie in `memory`.
Counters count_votes(std::span<const SignVector* const> votes, std::vector<Word>& memory);

/// Number of coordinates in which `signs` and `outcome` differ, without those set in `ties` or
/// `abstained` (both may be empty).
std::uint64_t mismatch(const SignVector& signs, const SignVector& outcome, const SignVector& ties,
                       const SignVector& abstained);

/// Breaks the ties of `majority` in place and returns the plane of ties that must be sent
/// (non-empty only for TieRule::Hold). Random takes bit i of mix(coin, word); Previous takes the
/// bits of `previous`, or random ones if it is empty.
SignVector break_ties(Majority& majority, TieRule rule, std::uint64_t coin,
                      const SignVector& previous);

}  // namespace signet

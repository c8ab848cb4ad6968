#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/shared_bytes.hpp"
#include "core/kernels/kernels.hpp"

namespace signet {

/// Keeps what majorities leave out, and adds it to later rounds.
///
/// A majority says nothing about how clearly it was won. With r = 0 at first, v the sum of a
/// round's votes of +1 and -1 for a coordinate, and c the mean of |v| over all coordinates:
///     r += v;  the outcome is sign(r);  r -= c sign(r)
/// so that over many rounds the outcomes add up to the votes (error feedback as in EF-signSGD,
/// Karimireddy et al., arXiv:1901.09847, for the fleet instead of each agent).
///
/// c is the margin of the round before, times the weight of all votes; only the first round uses
/// its own. r is an integer in [-128, 127] for each coordinate, in units of a vote that suit the
/// size of the fleet: a unanimous vote counts 32 to 63 units. It begins at random as 0 or -1, which
/// stand for +1/2 and -1/2: no sum is 0, and there are no ties. A vote of weight w counts as w
/// votes, in every round alike: a round of half the fleet changes r by half as much.
///
/// After a usual round, c sign(r) is due until the next one computes r, so that little remains to
/// be done when the last vote arrives. The remainders of a closed round do not change: the next
/// ones are written to other memory, which is that of the round before if nobody has its state.
///
/// Agents with data of their own vote for much the same in each round. If all of them can
/// (remembers()), they vote on what their earlier votes have not said yet, and r grows by what they
/// have subtracted before the votes count. This takes away most of the noise that unequal data add
/// to single bits (gradient differences: DIANA, Mishchenko et al., arXiv:1901.09269), and an agent
/// that is missing keeps its influence for some rounds. See PastVotes.
///
/// Memory: 2.5 d bytes, and 2.75 d more where agents remember. Deterministic, and equal on all
/// machines.
class VoteFeedback {
 public:
  /// Limit of margin(), which the means of many agents exceed if few of them vote.
  static constexpr double kMarginMax = 8;

  /// `expected`: the total weight of a usual round.
  VoteFeedback(std::size_t dimension, std::uint64_t expected, std::uint64_t seed);

  /// Those of the next round, which has `count` votes. With `halves`, these are half votes.
  VoteUnits units(std::uint64_t count, bool halves);
  /// Binary logarithm of what a vote counts.
  int shift() const { return shift_; }
  /// What c is in the next round, as a share of a unanimous vote; none before the first.
  std::optional<double> margin() const { return margin_; }
  /// Must be called before units() in the first round.
  void set_margin(double margin) { margin_ = margin; }
  /// Must be called after each round, with the margin of its votes.
  void end_round(double margin);

  /// True if the next votes are differences to earlier ones.
  bool remembers() const { return remembers_; }
  /// After a round, for the next one. Agents begin anew if they did not remember before.
  void remember(bool next);
  /// What the agents have subtracted from their changes at coordinate i, in quarters.
  int mean(std::size_t i) const;
  /// The fleet's mean |change| in the last round; 0 where it is not known.
  float width() const { return width_; }
  void set_width(float width);
  /// The first width above 0, rounded down to 8 significant bits; 0 before it.
  float first_width() const;
  /// r of coordinate i.
  int remainder(std::size_t i) const;

  /// Those after the last round.
  Remainders remainders();
  /// Memory for the remainders after the next round, in one of their two forms.
  Word* next(bool due);
  /// The memory of next(true), if that was the last change of the remainders and nobody else has
  /// it; otherwise null.
  Word* foreseen() const;
  /// The round of `units` is closed, and its remainders are in next().
  void advance(const VoteUnits& units);

  /// The complete state, for restore(), which fails with Corrupt on invalid bytes:
  /// [margin, f64, negative before the first round | rounds, u64 | width, f32 | if the remainders
  /// are due: paid, u8, and up, u8, else 2 bytes of 0 | first width, bfloat16 | remainders, and
  /// means if agents remember, as described at Remainders], little-endian. Their form follows from
  /// the size.
  Bytes state() const { return shared_state({}).joined(); }
  /// `before` and the same, without a copy of the remainders.
  SharedBytes shared_state(Bytes before) const;
  Status restore(ByteView state);

 private:
  using Words = std::vector<Word>;

  std::size_t words_needed(bool due) const {
    return remainder_words(dimension_, due) + (remembers_ ? mean_words(dimension_) : 0);
  }
  std::uint64_t mean_dither() const;

  std::size_t dimension_;
  std::shared_ptr<Words> words_, next_;
  bool due_ = false, foresees_ = false, remembers_ = false;
  std::uint8_t up_ = 0, paid_ = 0;  // see Remainders
  int shift_;                       // a vote counts 2^shift_ units
  std::uint64_t seed_, rounds_ = 0;
  std::uint64_t rounds_before_ = 0;  // without the round that is being counted
  std::uint64_t mean_size_ = 0;      // of the round that is being counted
  double unanimous_ = 1;             // the same
  std::optional<double> margin_;
  float width_ = 0;
  std::uint16_t first_width_ = 0;  // the upper half of its bits
};

}  // namespace signet

// A *kernel* is an inner loop over packed signs, with one version for each instruction set. All
// versions give the same bits. Votes are added in *bit-sliced* counters: each plane holds one bit
// of the counts of 64 coordinates in a word.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace signet {

/// 64 coordinates: bit i of word w is coordinate 64 w + i.
using Word = std::uint64_t;

/// Packed votes of a round: `voters` rows of (dimension + 7) / 8 bytes at any addresses. Bits
/// beyond `dimension` may have any value, as they come from the sender.
struct VoteRows {
  const std::byte* const* rows;
  std::size_t voters;
  std::size_t dimension;
};

/// Memory for the outcome of a vote: planes of (dimension + 7) / 8 bytes at any addresses. Their
/// padding bits become 0.
struct Outcome {
  std::byte* majority;
  std::byte* ties;  ///< may be null; written only if ties are possible
  /// May be null. Otherwise, the sum over coordinates of |votes for +1 - votes for -1| is added.
  std::uint64_t* margin;
};

/// Bit-sliced counters modulo 2^planes, one per coordinate, in counter_words() words. The layout is
/// internal to the kernels: blocks of coordinates, each with its planes one after another.
struct Counters {
  Word* words;
  std::size_t dimension;
  std::size_t planes;  ///< 1 to kPlanesMax
};
inline constexpr std::size_t kPlanesMax = 32;
std::size_t counter_words(std::size_t dimension, std::size_t planes);

/// The outcome without the last vote of weight 1, and the coordinates which that vote can change.
/// Two planes of (dimension + 7) / 8 bytes at any addresses, padding bits 0.
struct Foreseen {
  std::byte* ahead;  ///< +1 wins if the last vote is +1: count >= floor(total / 2)
  /// The last vote decides between +1 and -1, or between one of them and a tie: count ==
  /// floor(total / 2), or, if the total is even, count == total / 2 - 1.
  std::byte* open;
  std::uint64_t* margin;  ///< sum over coordinates of |2 count - total|; may be null
};

/// Running means of the votes and remainders of their outcomes: for each coordinate an i16 with the
/// mean m in its upper nine bits and the remainder r in its lower seven, both in two's complement.
/// With the sum v of the votes of coordinate i, and divisions that round down:
///     n = (m keep + v gain + (dither + kDitherStep i) % kFactorOne) / kFactorOne
///     n = clamp(n, -kMeanMax, kMeanMax);  r += n + lead (n - m);  m = n
///     the outcome is +1 if r >= 0;  r = clamp(r - kMeanStep outcome, -kMeanStep, kMeanStep - 1)
struct MeanPass {
  const Word* before;         ///< packed_mean_words()
  Word* after;                ///< other memory of that size; the padding becomes 0
  std::int32_t keep;          ///< 0 to kFactorOne
  const std::int32_t* gains;  ///< for each 64 coordinates; times the votes at most 2^30
  std::uint32_t dither;
  std::uint32_t* squares;  ///< for each 64 coordinates: becomes the sum of the new m^2
  std::int16_t lead = 0;   ///< rounds that the outcome looks ahead, 0 or 1
};
inline constexpr std::uint32_t kFactorOne = 4096, kDitherStep = 2531;
inline constexpr std::int32_t kMeanMax = 255, kMeanStep = 64;
constexpr std::size_t packed_mean_words(std::size_t dimension) {
  return (dimension + 31) / 32 * 8;
}

/// Functions that have an implementation for each instruction set.
///
/// All implementations give the same bits; tests/core/kernels compares them with the definition. No
/// function reads or writes other memory than stated.
///
/// The interface consists of pointers and numbers, because these files are compiled with flags for
/// their instruction set: an std:: template that was instantiated there could be linked into code
/// for all machines.
///
/// A set bit is a vote for +1. A majority is count > total / 2, a tie 2 count == total.
struct Kernels {
  std::string_view name;  ///< "avx512", "avx2", "neon" or "portable"; logged by daemons
  bool (*available)();    ///< true if this machine supports the instruction set

  // --- votes that are counted at the end ------------------------------------------------------

  /// Majority of 1 to 65,535 rows, one vote each.
  void (*majority)(const VoteRows& votes, const Outcome& outcome);
  /// Number of coordinates in which two planes differ and neither mask is set. Masks may be null.
  std::uint64_t (*count_differences)(const std::byte* a, const std::byte* b, const std::byte* mask,
                                     const std::byte* other_mask, std::size_t dimension);

  // --- votes that are counted while they arrive -----------------------------------------------

  /// Sets each counter to `value`.
  void (*fill)(const Counters& counters, std::uint64_t value);
  /// Adds 2^first_plane to a counter for each row in which its bit is set. If `start` is not null,
  /// all counters have the value *start before, whatever the memory contains: fill() and
  /// add_votes() in one pass.
  void (*add_votes)(const Counters& counters, const VoteRows& votes, std::size_t first_plane,
                    const std::uint64_t* start);
  /// Writes the values of counters with at most 16 planes to `counts`, [dimension].
  void (*read_counters)(const Counters& counters, std::uint16_t* counts);
  /// The outcome of counters + rows (each of weight 2^first_plane) + addend. This sum must be count
  /// + 2^(planes - 1) - 1 - floor(total / 2), so that the highest plane is the majority, and a tie
  /// of an even total is 0 in the highest plane and 1 in all others. Does not change the counters.
  void (*finish)(const Counters& counters, const VoteRows& votes, std::size_t first_plane,
                 std::uint64_t addend, std::uint64_t total, const Outcome& outcome);
  /// Prepares the last of `total` votes: like finish() for all other votes, which are counters +
  /// rows (of weight 1) + addend. Writes all members of `foreseen`. If `start` is not null, all
  /// counters have the value *start; counters.words is not read then and may be null. `total` must
  /// be at least 1.
  void (*foresee)(const Counters& counters, const VoteRows& votes, const std::uint64_t* start,
                  std::uint64_t addend, std::uint64_t total, const Foreseen& foreseen);
  /// The outcome of foresee() and the last vote, a row at any address. If `last` is null, it is the
  /// outcome of the total - 1 other votes. Writes a margin only if foresee() did.
  void (*conclude)(const Foreseen& foreseen, const std::byte* last, std::size_t dimension,
                   std::uint64_t total, const Outcome& outcome);

  // --- votes with a carry ---------------------------------------------------------------------

  /// The outcome of a MeanPass. The counters hold the votes for +1 among `total`, 1 to 65,535.
  /// There are no ties, and outcome.ties is not written; the margin is that of the votes.
  void (*follow)(const Counters& counters, std::uint64_t total, const MeanPass& pass,
                 const Outcome& outcome);

  // --- gradients to signs --------------------------------------------------------------------

  /// positive = x > 0, and zero = neither x > 0 nor x < 0 (so that NaN counts as zero), for `count`
  /// floats. The planes have whole words; bits beyond `count` become 0. Returns true if a bit of
  /// `zero` is set.
  bool (*pack_signs)(const float* x, std::size_t count, Word* positive, Word* zero);
  /// m = beta m + (1 - beta) g, elementwise in float32 (two products, one sum), then pack_signs(m).
  bool (*pack_momentum)(float* momentum, const float* gradient, float beta, std::size_t count,
                        Word* positive, Word* zero);

  // --- signs to parameters -------------------------------------------------------------------

  /// x -= eta where the bit is 1, x += eta where it is 0; no change where `ties` (may be null) is
  /// 1. Exactly one IEEE 754 subtraction per coordinate, so that all machines agree.
  void (*apply_signs)(float* x, float eta, const Word* signs, const Word* ties, std::size_t count);
  /// Like apply_signs(), and returns the XXH3-64 digest of the result (little-endian floats in
  /// order), computed while each block is in the first-level cache.
  std::uint64_t (*apply_and_digest)(float* x, float eta, const Word* signs, const Word* ties,
                                    std::size_t count);

  // --- rotated votes -------------------------------------------------------------------------

  /// The Hadamard transform, without a normalising factor, of each column of `x`: [rows, columns],
  /// where `rows` is a power of two. For h = 1, 2, 4, ..., rows / 2 in this order, each row i
  /// without the bit h and its partner i + h become their sum and their difference.
  void (*hadamard)(float* x, std::size_t rows, std::size_t columns);
};

/// All tables that were compiled for this target, fastest first. The last one, "portable", is
/// always available.
std::span<const Kernels> all_kernels();

/// The fastest available table that passes its self-test (answers_rightly()). SIGNET_KERNELS=name
/// selects another one; the program ends if that is unknown or not available.
const Kernels& best_kernels();

}  // namespace signet

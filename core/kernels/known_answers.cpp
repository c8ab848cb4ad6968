#include <array>
#include <cstddef>
#include <cstdlib>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/kernels/tables.hpp"

namespace signet::kernels {

namespace {

bool bit_of(const std::byte* bytes, std::size_t i) {
  return ((std::to_integer<unsigned>(bytes[i / 8]) >> (i % 8)) & 1U) != 0;
}
bool bit_of(const Word* words, std::size_t i) {
  return ((words[i / 64] >> (i % 64)) & 1U) != 0;
}

// Votes of eight seeded voters, of which each is repeated `copies` times, and the votes for +1 of
// each coordinate, counted bit by bit. Rows have odd addresses and random padding.
struct KnownVotes {
  KnownVotes(std::size_t coordinates, const std::array<std::size_t, 8>& copies)
      : dimension(coordinates), memory(8 * stride() + 1), counts(coordinates) {
    Rng rng(20200211);
    for (auto& byte : memory) byte = static_cast<std::byte>(rng.next() >> 56);
    for (std::size_t v = 0; v < 8; ++v) {
      const std::byte* row = memory.data() + v * stride() + 1;
      rows.insert(rows.end(), copies[v], row);
      for (std::size_t i = 0; i < dimension; ++i)
        counts[i] += bit_of(row, i) ? static_cast<std::int64_t>(copies[v]) : 0;
    }
  }
  std::size_t stride() const { return (dimension + 7) / 8; }
  VoteRows first(std::size_t voters) const { return {rows.data(), voters, dimension}; }
  // Votes for +1 minus votes for -1.
  std::int64_t lead(std::size_t i) const {
    return 2 * counts[i] - static_cast<std::int64_t>(rows.size());
  }

  std::size_t dimension;
  std::vector<std::byte> memory;
  std::vector<const std::byte*> rows;
  std::vector<std::int64_t> counts;
};

// Planes for an outcome, initially all ones to detect what was not written.
struct Answered {
  explicit Answered(const KnownVotes& votes)
      : majority(votes.stride(), std::byte{0xff}), ties(votes.stride(), std::byte{0xff}) {}
  Outcome outcome() { return {majority.data(), ties.data(), &margin}; }
  bool is_of(const KnownVotes& votes) const {
    const bool even = votes.rows.size() % 2 == 0;
    for (std::size_t i = 0; i < 8 * majority.size(); ++i) {
      const bool inside = i < votes.dimension;
      if (bit_of(majority.data(), i) != (inside && votes.lead(i) > 0)) return false;
      if (even && bit_of(ties.data(), i) != (inside && votes.lead(i) == 0)) return false;
    }
    return true;
  }
  std::vector<std::byte> majority, ties;
  std::uint64_t margin = 0;
};

// Sum over coordinates of |votes for +1 - votes for -1|.
std::uint64_t margin_of(const KnownVotes& votes) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < votes.dimension; ++i)
    sum += static_cast<std::uint64_t>(std::abs(votes.lead(i)));
  return sum;
}

// Number of coordinates in which a row differs from the outcome, without ties.
std::uint64_t distance(const KnownVotes& votes, const std::byte* row, const Answered& outcome) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < votes.dimension; ++i)
    sum += votes.lead(i) != 0 && bit_of(row, i) != bit_of(outcome.majority.data(), i) ? 1U : 0U;
  return sum;
}

bool compares_rightly(const Kernels& table, const KnownVotes& votes, const Answered& outcome) {
  const std::byte* ties = votes.rows.size() % 2 == 0 ? outcome.ties.data() : nullptr;
  const std::byte* last = nullptr;
  for (const std::byte* row : votes.rows) {
    if (row == last) continue;  // a copy of the row before
    last = row;
    if (table.count_differences(row, outcome.majority.data(), nullptr, ties, votes.dimension) !=
        distance(votes, row, outcome))
      return false;
  }
  return true;
}

// Tests votes that are counted at the end. `copies` selects the code path of the table.
bool votes_rightly(const Kernels& table, std::size_t dimension,
                   const std::array<std::size_t, 8>& copies) {
  const KnownVotes votes(dimension, copies);
  const VoteRows rows = votes.first(votes.rows.size());
  Answered voted(votes);
  table.majority(rows, voted.outcome());
  return voted.is_of(votes) && voted.margin == margin_of(votes) &&
         compares_rightly(table, votes, voted);
}

// Tests votes that are counted while they arrive: four of weight 1 and one of weight 8, then two at
// the end.
bool counts_rightly(const Kernels& table) {
  constexpr std::size_t kPlanes = 6;
  const KnownVotes votes(8 * kCounterBlock + 77, {1, 1, 1, 1, 0, 8, 1, 1});
  const std::uint64_t total = votes.rows.size(), start = (1U << (kPlanes - 1)) - 1 - total / 2;
  std::vector<Word> words(counter_words(votes.dimension, kPlanes));
  const Counters counters{words.data(), votes.dimension, kPlanes};
  table.fill(counters, start - 5);
  table.add_votes(counters, votes.first(4), 0, nullptr);
  table.add_votes(counters, {&votes.rows[4], 1, votes.dimension}, 3, nullptr);
  const VoteRows last{&votes.rows[12], 2, votes.dimension};
  Answered finished(votes);
  table.finish(counters, last, 0, 5, total, finished.outcome());
  return finished.is_of(votes) && finished.margin == margin_of(votes);
}

// Tests a prepared last vote, both if it arrives and if it does not. `copies` selects an odd or
// even total; the last two voters must have one vote each.
bool foresees_rightly(const Kernels& table, const std::array<std::size_t, 8>& copies) {
  constexpr std::size_t kPlanes = 6, kEarly = 3;
  const KnownVotes votes(8 * kCounterBlock + 77, copies);
  std::array<std::size_t, 8> without_last = copies;
  without_last[7] = 0;
  const KnownVotes others(votes.dimension, without_last);
  const std::uint64_t total = votes.rows.size(), start = (1U << (kPlanes - 1)) - 1 - total / 2;
  std::vector<Word> words(counter_words(votes.dimension, kPlanes));
  const Counters counters{words.data(), votes.dimension, kPlanes};
  const std::uint64_t before = start - 3;
  table.add_votes(counters, votes.first(kEarly), 0, &before);
  Answered planes(votes), with_last(votes), alone(others);
  const Foreseen foreseen{planes.majority.data(), planes.ties.data(), &planes.margin};
  table.foresee(counters, {&votes.rows[kEarly], votes.rows.size() - 1 - kEarly, votes.dimension},
                nullptr, 3, total, foreseen);
  table.conclude(foreseen, votes.rows.back(), votes.dimension, total, with_last.outcome());
  table.conclude(foreseen, nullptr, votes.dimension, total, alone.outcome());
  return with_last.is_of(votes) && alone.is_of(others) && with_last.margin == margin_of(votes) &&
         alone.margin == margin_of(others);
}

constexpr std::size_t kFloats = 1100, kSignWords = (kFloats + 63) / 64;
using FloatArray = std::array<float, kFloats>;
using Signs = std::array<Word, kSignWords>;

FloatArray known_floats(std::uint64_t seed) {
  Rng rng(seed);
  FloatArray x{};
  for (float& value : x) value = rng.below(5) == 0 ? 0.0F : rng.uniform() - 0.5F;
  return x;
}

bool are_signs_of(const FloatArray& x, const Signs& positive, const Signs& zero) {
  for (std::size_t i = 0; i < 64 * kSignWords; ++i) {
    const bool inside = i < kFloats;
    if (bit_of(positive.data(), i) != (inside && x[i] > 0)) return false;
    if (bit_of(zero.data(), i) != (inside && !(x[i] > 0) && !(x[i] < 0))) return false;
  }
  return true;
}

bool packs_rightly(const Kernels& table) {
  const FloatArray x = known_floats(1), gradient = known_floats(2);
  FloatArray momentum = x, blended{};
  for (std::size_t i = 0; i < kFloats; ++i) {
    const float kept = 0.75F * x[i], added = (1.0F - 0.75F) * gradient[i];
    blended[i] = kept + added;
  }
  Signs positive{}, zero{};
  if (!table.pack_signs(x.data(), kFloats, positive.data(), zero.data())) return false;
  if (!are_signs_of(x, positive, zero)) return false;
  table.pack_momentum(momentum.data(), gradient.data(), 0.75F, kFloats, positive.data(),
                      zero.data());
  return momentum == blended && are_signs_of(blended, positive, zero);
}

bool steps_rightly(const Kernels& table) {
  const FloatArray x = known_floats(3);
  Rng rng(4);
  Signs signs{}, ties{};
  for (std::size_t w = 0; w < kSignWords; ++w) signs[w] = rng.next(), ties[w] = rng.next();
  FloatArray moved = x, digested = x, expected = x;
  for (std::size_t i = 0; i < kFloats; ++i)
    if (!bit_of(ties.data(), i)) expected[i] = x[i] - (bit_of(signs.data(), i) ? 3e-4F : -3e-4F);
  table.apply_signs(moved.data(), 3e-4F, signs.data(), ties.data(), kFloats);
  const std::uint64_t taken =
      table.apply_and_digest(digested.data(), 3e-4F, signs.data(), ties.data(), kFloats);
  return moved == expected && digested == expected && taken == digest(expected);
}

// From means of 0, each vote adds 1 to the mean, whose sign is then the outcome.
bool follows_rightly(const Kernels& table) {
  const KnownVotes votes(1101, {3, 2, 5, 1, 4, 2, 3, 1});
  const std::size_t groups = (votes.dimension + 63) / 64;
  std::vector<Word> counters(counter_words(votes.dimension, 5)), outcome(groups);
  std::vector<Word> before(packed_mean_words(votes.dimension)), after = before;
  const std::vector<std::int32_t> gains(groups, kFactorOne);
  std::vector<std::uint32_t> squares(groups), expected(groups);
  const std::uint64_t start = 0;
  table.add_votes({counters.data(), votes.dimension, 5}, votes.first(21), 0, &start);
  table.follow({counters.data(), votes.dimension, 5}, 21,
               {before.data(), after.data(), 0, gains.data(), 7, squares.data()},
               {reinterpret_cast<std::byte*>(outcome.data()), nullptr, nullptr});
  std::vector<std::uint16_t> counts(votes.dimension);
  table.read_counters({counters.data(), votes.dimension, 5}, counts.data());
  for (std::size_t i = 0; i < votes.dimension; ++i) {
    if (2 * counts[i] - 21 != votes.lead(i)) return false;
    if (bit_of(outcome.data(), i) != (votes.lead(i) > 0)) return false;
    expected[i / 64] += static_cast<std::uint32_t>(votes.lead(i) * votes.lead(i));
  }
  return squares == expected;
}

// Transforming twice multiplies by the number of rows, and small integers are not rounded.
bool transforms_rightly(const Kernels& table) {
  constexpr std::size_t kRows = 32, kColumns = 19;
  std::array<float, kRows * kColumns> x{}, expected{};
  Rng rng(5);
  for (std::size_t i = 0; i < x.size(); ++i) {
    x[i] = static_cast<float>(rng.below(1000));
    expected[i] = kRows * x[i];
  }
  table.hadamard(x.data(), kRows, kColumns);
  table.hadamard(x.data(), kRows, kColumns);
  return x == expected;
}

}  // namespace

bool answers_rightly(const Kernels& table) {
  return votes_rightly(table, 1101, {1, 1, 1, 1, 1, 0, 0, 0}) &&
         votes_rightly(table, 1101, {1, 1, 1, 1, 1, 1, 0, 0}) &&
         votes_rightly(table, 1101, {4, 9, 2, 7, 5, 3, 6, 4}) &&
         votes_rightly(table, 1101, {90, 160, 110, 170, 130, 140, 120, 120}) &&
         counts_rightly(table) && foresees_rightly(table, {3, 2, 5, 1, 4, 2, 3, 1}) &&
         foresees_rightly(table, {3, 2, 5, 1, 4, 3, 3, 1}) && follows_rightly(table) &&
         packs_rightly(table) && steps_rightly(table) && transforms_rightly(table);
}

}  // namespace signet::kernels

// follow(): the outcome of a running mean of the votes. Needs votes_counters.inc. The loops over the
// 32 coordinates of half a word are plain, so that the compiler vectorises them for each
// instruction set.

constexpr std::size_t kHalfWord = 32;

struct LaneBits {
  std::uint32_t of[kHalfWord];
  constexpr LaneBits() : of() {
    for (std::size_t i = 0; i < kHalfWord; ++i) of[i] = std::uint32_t{1} << i;
  }
};
constexpr LaneBits kLaneBits;

// The counters of the 32 coordinates that begin at byte `at` of a block.
SIGNET_INLINE void read_counts(const CounterBlock& block, std::size_t planes, std::size_t at,
                               std::int32_t* __restrict counts) {
  for (std::size_t i = 0; i < kHalfWord; ++i) counts[i] = 0;
  for (std::size_t p = planes; p-- > 0;) {
    std::uint32_t bits = 0;
    __builtin_memcpy(&bits, plane_of(block, p) + at, sizeof bits);
#pragma GCC unroll 1
    for (std::size_t i = 0; i < kHalfWord; ++i)
      counts[i] = 2 * counts[i] + ((bits & kLaneBits.of[i]) != 0 ? 1 : 0);
  }
}

struct HalfWordSums {
  std::uint32_t outcome = 0, squares = 0, margin = 0;
};

// `size`: coordinates that exist, at most 32. The others become 0.
SIGNET_INLINE HalfWordSums follow_half_word(const std::int32_t* __restrict counts,
                                            std::int32_t total_votes, std::int32_t keep,
                                            std::int32_t gain, std::uint32_t dither,
                                            std::int32_t size, std::int16_t* __restrict packed) {
  const auto bounded = [](std::int32_t value, std::int32_t low, std::int32_t high) {
    const std::int32_t above = value < low ? low : value;
    return above > high ? high : above;
  };
  constexpr std::int32_t kStep = signet::kMeanStep, kMeanMax = signet::kMeanMax;
  std::uint32_t outcome = 0, squares = 0, margin = 0;
#pragma GCC unroll 1
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(kHalfWord); ++i) {
    const std::int32_t exists = i < size ? -1 : 0;
    const std::int32_t sum = (2 * counts[i] - total_votes) & exists;
    const auto noise = static_cast<std::int32_t>(
        (dither + signet::kDitherStep * static_cast<std::uint32_t>(i)) % signet::kFactorOne);
    const std::int32_t before = packed[i];
    const std::int32_t mean =
        bounded(((before >> 7) * keep + sum * gain + noise) >> 12, -kMeanMax, kMeanMax);
    const std::int32_t owed = ((before & 127) ^ kStep) - kStep + mean;
    const std::int32_t left = bounded(owed + (owed >= 0 ? -kStep : kStep), -kStep, kStep - 1);
    packed[i] = static_cast<std::int16_t>((mean * 128 + (left & 127)) & exists);
    outcome |= kLaneBits.of[i] & static_cast<std::uint32_t>((owed >= 0 ? -1 : 0) & exists);
    squares += static_cast<std::uint32_t>((mean * mean) & exists);
    margin += static_cast<std::uint32_t>(sum < 0 ? -sum : sum);
  }
  return {outcome, squares, margin};
}

void follow(const Counters& counters, std::uint64_t total_votes, const signet::MeanPass& pass,
            const Outcome& outcome) {
  const auto* const before = reinterpret_cast<const std::byte*>(pass.before);
  auto* const after = reinterpret_cast<std::byte*>(pass.after);
  std::uint64_t margin = 0;
  for (std::size_t b = 0; b < blocks_of(counters); ++b) {
    const CounterBlock block = block_of(counters, b);
    for (std::size_t at = 0; at < block.bytes; at += kHalfWord / 8) {
      const std::size_t first = 8 * (block.at + at), rest = counters.dimension - first;
      std::int32_t counts[kHalfWord];
      std::int16_t packed[kHalfWord];
      read_counts(block, counters.planes, at, counts);
      __builtin_memcpy(packed, before + 2 * first, sizeof packed);
      const HalfWordSums sums = follow_half_word(
          counts, static_cast<std::int32_t>(total_votes), pass.keep, pass.gains[first / 64],
          pass.dither + signet::kDitherStep * static_cast<std::uint32_t>(first),
          static_cast<std::int32_t>(rest < kHalfWord ? rest : kHalfWord), packed);
      __builtin_memcpy(after + 2 * first, packed, sizeof packed);
      if (rest >= kHalfWord) {
        __builtin_memcpy(outcome.majority + first / 8, &sums.outcome, sizeof sums.outcome);
      } else {
        __builtin_memcpy(outcome.majority + first / 8, &sums.outcome, (rest + 7) / 8);
      }
      pass.squares[first / 64] = (first % 64 == 0 ? 0 : pass.squares[first / 64]) + sums.squares;
      margin += sums.margin;
    }
  }
  if (outcome.margin != nullptr) *outcome.margin += margin;
}

// remember(): the outcome of votes together with what earlier majorities left out. Needs
// votes_outcome.inc.

constexpr int kRemainderPlanes = static_cast<int>(signet::kRemainderPlanes);
constexpr int kDuePlanes = static_cast<int>(signet::kDuePlanes);
constexpr int kSumPlanes = kDuePlanes - 1;  // those of remainders and votes together
constexpr int kMeanPlanes = static_cast<int>(signet::kMeanPlanes);
// Bytes of a plane in a group of coordinates, whose planes follow each other.
constexpr std::size_t kRemainderLine = 64;

// Planes of the sums that are added to the remainders, and of the results before they are bounded.
// Fleets of up to 63 agents do with the usual numbers.
constexpr int kSumPlanesMax = static_cast<int>(signet::kPlanesMax) + 8;
constexpr int kUsualSumPlanes = 8, kUsualPlanes = 9;
constexpr int kUpMax = 6;

// The first plane of the coordinates that begin at byte `at` of a row.
constexpr std::size_t place_of(std::size_t at, int planes_count) {
  return at / kRemainderLine * kRemainderLine * static_cast<std::size_t>(planes_count) +
         at % kRemainderLine;
}
constexpr std::size_t line_of(int plane) {
  return static_cast<std::size_t>(plane) * kRemainderLine;
}

// Plane p of a number in two's complement: the highest of its planes continues.
SIGNET_INLINE Vec extended(const Vec* planes, int planes_count, int p) {
  return planes[p < planes_count ? p : planes_count - 1];
}

// Bounds numbers of `planes_count` planes to `kept` planes.
SIGNET_INLINE void bound(const Vec* planes, int planes_count, Vec* bounded, int kept) {
  const Vec sign = planes[planes_count - 1];
  Vec fits = ones();
#pragma GCC unroll 3
  for (int p = kept - 1; p < planes_count - 1; ++p) fits = both(fits, agree(planes[p], sign));
  const Vec nearest = without(without(ones(), fits), sign);
#pragma GCC unroll 7
  for (int p = 0; p < kept - 1; ++p)
    bounded[p] = differ(both(extended(planes, planes_count, p), fits), nearest);
  bounded[kept - 1] = sign;
}

// Takes what is paid out of the sums in `planes`, which it changes, and bounds the results to the
// planes of `settled`. Returns the outcome. There are K planes; if K is 0, `planes_count`.
template <int K>
SIGNET_INLINE Vec settle(Vec* planes, int planes_count, const Vec* paid, Vec* settled) {
  const int count = K != 0 ? K : planes_count;
  if (count < 1) __builtin_unreachable();  // else gcc warns of a negative index
  // Subtracts what is paid where the outcome is +1, and adds it where it is -1: -x is the
  // complement of x, plus 1.
  const Vec positive = without(ones(), planes[count - 1]);
  Vec carry = positive;
#pragma GCC unroll 9
  for (int p = 0; p < count; ++p)
    planes[p] = add3(planes[p], differ(positive, paid[p]), carry, carry);
  bound(planes, count, settled, kRemainderPlanes);
  return positive;
}

// Remainders of earlier rounds; see signet::Remainders.
struct Kept {
  const std::byte* words;
  bool due;
  Vec last[kSumPlanes];  // ones at the plane in which the last vote counts
  Vec paid[kSumPlanes];
};

void prepare(Kept& kept, const signet::Remainders& before) {
  kept.words = reinterpret_cast<const std::byte*>(before.words);
  kept.due = before.due;
  set_constant(kept.last, kSumPlanes, std::uint64_t{2} << before.up);
  set_constant(kept.paid, kSumPlanes, before.paid);
}

// The settled remainders of a column; the padding may have any. Returns the last vote, which their
// means need as well, or zeros. noinline, because each pass would repeat long code.
[[gnu::noinline]] Vec load_remainders(Vec* settled, const Kept& kept, std::size_t at) {
  if (!kept.due) {
    const std::byte* const first = kept.words + place_of(at, kRemainderPlanes);
#pragma GCC unroll 8
    for (int p = 0; p < kRemainderPlanes; ++p) settled[p] = load(first + line_of(p));
    return zeros();
  }
  const std::byte* const first = kept.words + place_of(at, kDuePlanes);
  const Vec last = load(first + line_of(kSumPlanes));
  Vec planes[kSumPlanes];
  Vec carry = zeros();
#pragma GCC unroll 9
  for (int p = 0; p < kSumPlanes; ++p) {
    const Vec old = load(first + line_of(p));
    carry = differ(carry, both(last, kept.last[p]));  // there is no carry before the last vote
    planes[p] = differ(old, carry);
    carry = both(old, carry);
  }
  settle<kSumPlanes>(planes, kSumPlanes, kept.paid, settled);
  return last;
}

constexpr int kMeanShift = 4, kQuarters = 2;  // binary logarithms of 16 and 4
constexpr int kMeanVotePlanes = 7;

// The means behind remainders; see signet::Remainders.
struct MeansPass {
  const std::byte* before;  // null: none
  std::byte* after;
  Vec last[kMeanPlanes];  // ones at the plane in which the last vote counts
  Vec dither[kMeanShift];
  MarginSums sizes;
};

// `after_due`: the form of the remainders in `after`.
void prepare(MeansPass& pass, const signet::Remainders& before, std::size_t dimension, Word* after,
             bool after_due) {
  pass.before = pass.after = nullptr;
  if (!before.means) return;
  pass.before = reinterpret_cast<const std::byte*>(
      before.words + signet::remainder_words(dimension, before.due));
  pass.after =
      reinterpret_cast<std::byte*>(after + signet::remainder_words(dimension, after_due));
  set_constant(pass.last, kMeanPlanes, std::uint64_t{2} << before.up);
  set_constant(pass.dither, kMeanShift, before.mean_dither);
  clear(pass.sizes);
}

// A column and its place.
struct MeansPlace {
  std::size_t at;  // byte of a row
  std::size_t bits;
  Vec mask;
};

// Adds the means of a column to its remainders, and the votes to the means. The votes have
// `votes_count` planes, and `carry` is added to them. Not inlined, because not all rounds have means.
[[gnu::noinline]] void use_means(Vec* remainders, Vec last, const Vec* votes, int votes_count,
                                 Vec carry, MeansPass& pass, const MeansPlace& place) {
  const std::size_t first = place_of(place.at, kMeanPlanes);
  Vec means[kMeanPlanes], vote[kMeanVotePlanes];
  bound(votes, votes_count, vote, kMeanVotePlanes);
  Vec over = zeros();  // there is no carry before the last vote
#pragma GCC unroll 11
  for (int p = 0; p < kMeanPlanes; ++p) {
    const Vec old = load(pass.before + first + line_of(p));
    over = differ(over, both(last, pass.last[p]));
    means[p] = differ(old, over);
    over = both(old, over);
  }
  // Counts |m| - 1 for negative numbers; see size_of().
  const Vec sign = means[kMeanPlanes - 1];
  means[kMeanPlanes - 1] = without(ones(), sign);
  add_margin(pass.sizes, means, kMeanPlanes, place.mask, place.bits);
  means[kMeanPlanes - 1] = sign;

  Vec quarter = zeros();
  for (int p = 0; p < kQuarters; ++p) add3(means[p], pass.dither[p], quarter, quarter);
  constexpr int wide = kRemainderPlanes + 2;
  Vec grown[wide];
#pragma GCC unroll 10
  for (int p = 0; p < wide; ++p)
    grown[p] = add3(extended(remainders, kRemainderPlanes, p),
                    extended(means, kMeanPlanes, p + kQuarters), quarter, quarter);
  bound(grown, wide, remainders, kRemainderPlanes);

  // 15 m = 16 m - m, and -m is the complement of m, plus 1.
  Vec rest = ones();
#pragma GCC unroll 15
  for (int p = 0; p < kMeanPlanes + kMeanShift; ++p) {
    const Vec sum = add3(p < kMeanShift ? pass.dither[p] : means[p - kMeanShift],
                         without(ones(), extended(means, kMeanPlanes, p)), rest, rest);
    if (p < kMeanShift) continue;
    const Vec next = add3(sum, extended(vote, kMeanVotePlanes, p - kMeanShift), carry, carry);
    store(pass.after + first + line_of(p - kMeanShift), both(place.mask, next));
  }
}

// The sum of |m| from what use_means() counted.
std::uint64_t size_of(const MarginSums& sizes) {
  std::uint64_t sum = sizes.columns - total(sizes.winners);  // the negative ones
  int shift = 0;
  for (const Vec& weighted : sizes.weighted) {
    sum += total(weighted) << shift;
    shift += MarginSums::kAtOnce;
  }
  return sum;
}

// The numbers of a round; see signet::VoteUnits. For - against, times 2^up, is twice the counter,
// times 2^up, plus the offset.
struct RemainderPass {
  int up, down;
  int sum_planes, planes;
  Vec offset[kSumPlanesMax];  // each bit as a plane
  Vec paid[kSumPlanesMax];
};

void prepare(RemainderPass& pass, const signet::VoteUnits& units, int count_planes,
             std::uint64_t total_weight) {
  pass.up = static_cast<int>(units.up);
  pass.down = static_cast<int>(units.down);
  const int widest = count_planes + pass.up;
  pass.sum_planes = (widest > pass.down ? widest : pass.down) + 2;
  if (pass.sum_planes < kUsualSumPlanes) pass.sum_planes = kUsualSumPlanes;
  const int left = pass.sum_planes - pass.down;
  pass.planes = (left > kRemainderPlanes ? left : kRemainderPlanes) + 1;
  const std::uint64_t odd = total_weight % 2;
  const std::uint64_t offset =
      ((2 - (std::uint64_t{1} << count_planes) - odd) << pass.up) + units.dither;
  set_constant(pass.offset, kSumPlanesMax, offset);
  set_constant(pass.paid, kSumPlanesMax, units.paid);
}

// Adds a finished column to its remainders, and takes the outcome out of them. Returns the outcome.
// There must be planes of 0 before and after those of `counts`. There are `Sums` planes of votes
// and `Planes` of results; where this is 0, the numbers of the pass.
template <int Sums, int Planes>
SIGNET_INLINE Vec remember_column(const Vec* counts, const RemainderPass& pass, Vec* remainders,
                                  Vec last, MeansPass& means, const MeansPlace& place) {
  const int sum_planes = Sums != 0 ? Sums : pass.sum_planes;
  const int planes_count = Planes != 0 ? Planes : pass.planes;
  const int down = Sums != 0 ? 0 : pass.down, left = sum_planes - down;
  const Vec* doubled = counts - pass.up - 1;
  Vec sum[Sums != 0 ? Sums : kSumPlanesMax];
  Vec carry = zeros();
#pragma GCC unroll 8
  for (int p = 0; p < sum_planes; ++p) sum[p] = add3(doubled[p], pass.offset[p], carry, carry);
  if (means.before != nullptr)
    use_means(remainders, last, sum + down, left, zeros(), means, place);
  Vec planes[Planes != 0 ? Planes : kSumPlanesMax];
  if constexpr (Planes == 0)  // the compiler does not know that there is one at least
    for (Vec& plane : planes) plane = zeros();
  carry = zeros();
#pragma GCC unroll 9
  for (int p = 0; p < planes_count; ++p)
    planes[p] = add3(remainders[p < kRemainderPlanes ? p : kRemainderPlanes - 1],
                     sum[(p < left ? p : left - 1) + down], carry, carry);
  return settle<Planes>(planes, planes_count, pass.paid, remainders);
}

// Counts the votes of a column: K planes; if K is 0, `planes_count`.
template <int K>
SIGNET_INLINE void count_column(Vec* column, int planes_count, const CounterBlock& block,
                                std::size_t o, const CounterPass& pass, std::uint64_t addend,
                                std::size_t bits) {
  const std::size_t at = block.at + o;
  if (pass.start != nullptr) {
    set_constant(column, planes_count, *pass.start);
  } else {
#pragma GCC unroll 16
    for (int p = 0; p < planes_count; ++p)
      column[p] = load(plane_of(block, static_cast<std::size_t>(p)) + o);
  }
  if (bits == 8 * kWidth) {
    add_to_column<K>(column, planes_count, Column{pass.votes.rows, at}, pass.votes.voters, 0);
  } else {
    add_all(column, 0, planes_count, PartColumn{pass.votes.rows, at, (bits + 7) / 8},
            pass.votes.voters);
  }
  if (addend != 0) add_value(column, planes_count, addend);
}

// Coordinates of the column at byte `at` of a row.
constexpr std::size_t bits_at(std::size_t at, std::size_t dimension) {
  const std::size_t left = dimension - 8 * at;
  return left < 8 * kWidth ? left : 8 * kWidth;
}

struct RememberPass {
  CounterPass counters;
  std::uint64_t addend;
  std::size_t dimension;
  Kept before;
  MeansPass means;
  std::byte* after;
  std::byte* majority;
  MarginSums* margin;
};

// The counters have K planes; if K is 0, any number.
template <int K, int Sums, int Planes>
void remember_block(const CounterBlock& block, RememberPass& pass, const RemainderPass& numbers) {
  const int planes_count = K != 0 ? K : static_cast<int>(pass.counters.planes);
  Vec memory[kUpMax + kSumPlanesMax + 8];
  for (Vec& plane : memory) plane = zeros();
  Vec* const planes = memory + kUpMax + 1;
  for (std::size_t o = 0; o < block.bytes; o += kWidth) {
    const std::size_t at = block.at + o, bits = bits_at(at, pass.dimension);
    if (pass.counters.far)
      fetch_column(block, pass.counters.start != nullptr ? 0 : pass.counters.planes,
                   pass.counters.votes, o);
    Vec column[K != 0 ? K : static_cast<int>(signet::kPlanesMax)];
    count_column<K>(column, planes_count, block, o, pass.counters, pass.addend, bits);
#pragma GCC unroll 16
    for (int p = 0; p < planes_count; ++p) planes[p] = column[p];
    const bool whole = bits == 8 * kWidth;
    const Vec mask = whole ? ones() : bit_range(0, bits);
    add_margin(*pass.margin, planes, planes_count, mask, bits);
    Vec remainders[kRemainderPlanes];
    const Vec last = load_remainders(remainders, pass.before, at);
    const Vec positive = both(mask, remember_column<Sums, Planes>(planes, numbers, remainders, last,
                                                                  pass.means, {at, bits, mask}));
    std::byte* const after = pass.after + place_of(at, kRemainderPlanes);
#pragma GCC unroll 8
    for (int p = 0; p < kRemainderPlanes; ++p) store(after + line_of(p), both(mask, remainders[p]));
    if (whole) {
      store(pass.majority + at, positive);
    } else {
      store_some(pass.majority + at, positive, (bits + 7) / 8);
    }
  }
}

void remember(const Counters& counters, const VoteRows& votes, const std::uint64_t* start,
              std::uint64_t addend, std::uint64_t total_weight, const signet::Remainders& before,
              const signet::VoteUnits& units, Word* after, const Outcome& outcome) {
  using Pass = void (*)(const CounterBlock&, RememberPass&, const RemainderPass&);
  RemainderPass numbers;
  prepare(numbers, units, static_cast<int>(counters.planes), total_weight);
  const bool usual = numbers.sum_planes == kUsualSumPlanes && numbers.down == 0;
  constexpr int sum = kUsualSumPlanes, all = kUsualPlanes;
  const Pass block_pass = numbers.planes != all  ? remember_block<0, 0, 0>
                          : counters.planes == 7 ? remember_block<7, 0, all>
                          : !usual               ? remember_block<0, 0, all>
                          : counters.planes == 5 ? remember_block<5, sum, all>
                          : counters.planes == 6 ? remember_block<6, sum, all>
                                                 : remember_block<0, sum, all>;
  MarginSums sums;
  clear(sums);
  RememberPass pass{{votes, counters.planes, 0, is_far(counters, votes), start},
                    addend,
                    counters.dimension,
                    {},
                    {},
                    reinterpret_cast<std::byte*>(after),
                    outcome.majority,
                    &sums};
  prepare(pass.before, before);
  prepare(pass.means, before, counters.dimension, after, false);
  for (std::size_t b = 0; b < blocks_of(counters); ++b)
    block_pass(block_of(counters, b), pass, numbers);
  if (before.means) *before.mean_size = size_of(pass.means.sizes);
  if (outcome.margin != nullptr) *outcome.margin += total_of(sums, total_weight);
}

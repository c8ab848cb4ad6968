#include <algorithm>
#include <cstdlib>

#include "tests/core/kernels/slow_votes.hpp"

namespace signet {

namespace {

using test::Answer;
using test::Ballots;
using test::Counts;
using test::Framed;

constexpr std::uint64_t kMeanDither = 11;

/// Remainders in one of their forms, perhaps with means, one coordinate at a time.
class Kept {
 public:
  explicit Kept(std::size_t dimension) : words(remainder_words(dimension)) {}
  /// `last_up` and `last_paid` are those of the last round.
  Kept(std::size_t dimension, unsigned last_up, std::uint64_t last_paid)
      : words(remainder_words(dimension, true)), due_(true), up_(last_up), paid_(last_paid) {}

  /// Any numbers that a round may leave.
  void fill(std::size_t dimension) {
    Rng rng(dimension);
    for (std::size_t i = 0; i < dimension; ++i) {
      set(i, 0, due_ ? 9 : 8, static_cast<int>(rng.below(due_ ? 383 : 256)) - (due_ ? 255 : 128));
      if (due_) set(i, 9, 1, static_cast<int>(rng.below(2)));
    }
  }
  /// The means of this or another form. `filled`: any that rounds may leave.
  void add_means(std::size_t dimension, bool filled) {
    means_at_ = words.size();
    words.resize(means_at_ + mean_words(dimension));
    Rng rng(dimension + 1);
    for (std::size_t i = 0; filled && i < dimension; ++i) {
      const auto value = static_cast<unsigned>(static_cast<int>(rng.below(1800)) - 900);
      for (std::size_t p = 0; p < kMeanPlanes; ++p)
        words[mean_place(i, p)] |= Word{value >> p & 1U} << i % 64;
    }
  }
  bool has_means() const { return means_at_ > 0; }
  int mean(std::size_t i) const {
    if (!has_means()) return 0;
    int value = due_ && (words[place(i, 9)] >> i % 64 & 1U) != 0 ? 2 << up_ : 0;
    for (std::size_t p = 0; p < kMeanPlanes; ++p) {
      const int bit = static_cast<int>(words[mean_place(i, p)] >> i % 64 & 1U) << p;
      value += p + 1 == kMeanPlanes ? -bit : bit;
    }
    return value;
  }
  /// With what its mean adds.
  int grown(std::size_t i) const {
    if (!has_means()) return at(i);
    return std::clamp(at(i) + ((mean(i) + static_cast<int>(kMeanDither % 4)) >> 2), -128, 127);
  }
  Remainders view(std::uint64_t* mean_size = nullptr) const {
    return {words.data(), due_, up_, paid_, has_means(), kMeanDither, mean_size};
  }
  int at(std::size_t i) const {
    if (!due_) return number(i, 8);
    const int last = (words[place(i, 9)] >> i % 64 & 1U) != 0 ? 2 << up_ : 0;
    return settled(number(i, 9) + last, paid_);
  }
  static int settled(std::int64_t sum, std::uint64_t paid) {
    const auto size = static_cast<std::int64_t>(paid);
    return static_cast<int>(
        std::clamp<std::int64_t>(sum >= 0 ? sum - size : sum + size, -128, 127));
  }

  std::vector<Word> words;

 private:
  std::size_t mean_place(std::size_t i, std::size_t plane) const {
    return means_at_ + i / 512 * 8 * kMeanPlanes + 8 * plane + i / 64 % 8;
  }
  std::size_t place(std::size_t i, std::size_t plane) const {
    return i / 512 * 8 * (due_ ? kDuePlanes : kRemainderPlanes) + 8 * plane + i / 64 % 8;
  }
  int number(std::size_t i, std::size_t planes) const {
    int value = 0;
    for (std::size_t p = 0; p < planes; ++p) {
      const int bit = static_cast<int>(words[place(i, p)] >> i % 64 & 1U) << p;
      value += p + 1 == planes ? -bit : bit;
    }
    return value;
  }
  void set(std::size_t i, std::size_t first, std::size_t planes, int value) {
    for (std::size_t p = 0; p < planes; ++p)
      words[place(i, first + p)] |= Word{static_cast<unsigned>(value) >> p & 1U} << i % 64;
  }

  std::size_t means_at_ = 0;  // 0: none
  bool due_ = false;
  unsigned up_ = 0;
  std::uint64_t paid_ = 0;
};

/// The definition of remember(), one coordinate at a time.
struct Remembered {
  Remembered(const Counts& counts, std::uint64_t total, const Kept& before, const VoteUnits& units)
      : majority((counts.size() + 7) / 8), margin(test::margin_of(counts, total)) {
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const auto sum = 2 * static_cast<std::int64_t>(counts[i]) - static_cast<std::int64_t>(total);
      const std::int64_t votes =
          ((sum << units.up) + static_cast<std::int64_t>(units.dither)) >> units.down;
      const std::int64_t value = before.grown(i) + votes;
      test::set_bit(majority.data(), i, value >= 0);
      after.push_back(Kept::settled(value, units.paid));
      if (!before.has_means()) continue;
      const int mean = before.mean(i);
      mean_size += static_cast<std::uint64_t>(std::abs(mean));
      means.push_back(((15 * mean + static_cast<int>(kMeanDither)) >> 4) +
                      static_cast<int>(std::clamp<std::int64_t>(votes, -64, 63)));
    }
  }
  bool is_left_in(const Kept& kept) const {
    for (std::size_t i = 0; i < after.size(); ++i)
      if (kept.at(i) != after[i]) return false;
    for (std::size_t i = 0; i < means.size(); ++i)
      if (kept.mean(i) != means[i]) return false;
    return true;
  }
  Bytes majority;
  std::uint64_t margin, mean_size = 0;
  std::vector<int> after, means;
};

/// True if the planes of the last group have no bit beyond `dimension`.
bool is_padded(const std::vector<Word>& words, std::size_t planes, std::size_t dimension) {
  for (std::size_t i = dimension; i % 512 != 0; ++i)
    for (std::size_t p = 0; p < planes; ++p)
      if ((words[i / 512 * 8 * planes + 8 * p + i / 64 % 8] >> i % 64 & 1U) != 0) return false;
  return true;
}

/// Votes of which `early` are in the counters; the others, but perhaps the last one, are rows.
struct Counted {
  Counted(const Kernels& table, const Ballots& ballots, std::size_t early, std::size_t late) {
    const VoteRows all = ballots.all();
    while ((std::uint64_t{1} << (planes - 1)) < all.voters / 2 + 1) ++planes;
    planes += early % 3;
    start = (std::uint64_t{1} << (planes - 1)) - 1 - all.voters / 2;
    words.resize(early > 0 ? counter_words(all.dimension, planes) : 0);
    const std::uint64_t before = start - start % 3;
    if (early > 0) {
      table.add_votes(counters(all.dimension), ballots.some(0, early), 0, &before);
      addend = start % 3;
    }
    rows = ballots.some(early, late);
  }
  Counters counters(std::size_t dimension) {
    return {words.empty() ? nullptr : words.data(), dimension, planes};
  }
  const std::uint64_t* first() const { return words.empty() ? &start : nullptr; }

  std::size_t planes = 1;
  std::uint64_t start = 0, addend = 0;
  std::vector<Word> words;
  VoteRows rows{};
};

void check_remember(const Ballots& ballots, std::size_t early, const Kept& before,
                    const VoteUnits& units) {
  const VoteRows all = ballots.all();
  const Remembered expected(test::counts_of(all), all.voters, before, units);
  test::for_each_table([&](const Kernels& table) {
    INFO("kernels " << table.name << ", " << all.voters << " voters (" << early << " early), "
                    << all.dimension << " coordinates, up " << units.up << " down " << units.down
                    << (before.view().due ? ", due" : ""));
    Counted counted(table, ballots, early, all.voters - early);
    Kept after(all.dimension);
    if (before.has_means()) after.add_means(all.dimension, false);
    Framed majority(expected.majority.size(), all.dimension % 64);
    std::uint64_t margin = 100, mean_size = 0;
    table.remember(counted.counters(all.dimension), counted.rows, counted.first(), counted.addend,
                   all.voters, before.view(&mean_size), units, after.words.data(),
                   {majority.data(), nullptr, &margin});
    CHECK(majority.holds(expected.majority));
    CHECK(expected.is_left_in(after));
    CHECK(is_padded(after.words, kRemainderPlanes, all.dimension));
    CHECK(margin == 100 + expected.margin);
    CHECK(mean_size == expected.mean_size);
  });
}

/// The last vote comes after the others were prepared.
void check_due(const Ballots& ballots, std::size_t early, const Kept& before, unsigned up,
               std::uint64_t paid) {
  const VoteRows all = ballots.all();
  const Remembered expected(test::counts_of(all), all.voters, before, {up, 0, 0, paid});
  const Counts others = test::counts_of(ballots.some(0, all.voters - 1));
  const Answer without_last(others, all.voters - 1);
  test::for_each_table([&](const Kernels& table) {
    INFO("kernels " << table.name << ", " << all.voters << " voters (" << early << " early), "
                    << all.dimension << " coordinates, up " << up
                    << (before.view().due ? ", due" : ""));
    Counted counted(table, ballots, early, all.voters - 1 - early);
    Kept after(all.dimension, up, paid);
    if (before.has_means()) after.add_means(all.dimension, false);
    std::uint64_t mean_size = 0;
    const std::size_t bytes = expected.majority.size();
    Framed ahead(bytes, 3), votes_open(bytes, 8), open(bytes, all.dimension % 64);
    Framed majority(bytes, all.dimension % 61);
    std::uint64_t foreseen_margin = 7, margin = 100;
    const ForeseenDue foreseen{
        {ahead.data(), votes_open.data(), &foreseen_margin}, open.data(), after.words.data()};
    table.foresee_due(counted.counters(all.dimension), counted.rows, counted.first(),
                      counted.addend, all.voters, before.view(&mean_size), up, foreseen);
    // Without remainders, the outcome is that of the votes.
    test::Outputs plain(all.dimension, 5);
    table.conclude(foreseen.votes, nullptr, all.dimension, all.voters, plain.all());
    plain.check(without_last, all.voters - 1);
    table.conclude_due(foreseen, all.rows[all.voters - 1], all.dimension, all.voters,
                       {majority.data(), nullptr, &margin});
    CHECK(majority.holds(expected.majority));
    CHECK(expected.is_left_in(after));
    CHECK(is_padded(after.words, kDuePlanes, all.dimension));
    CHECK(margin == 100 + expected.margin);
    CHECK(mean_size == expected.mean_size);
  });
}

/// `means`: with means in a half of the kinds.
Kept any_remainders(std::size_t dimension, std::size_t kind, bool means = true) {
  Kept kept = kind % 2 == 0 ? Kept(dimension)
                            : Kept(dimension, static_cast<unsigned>(kind % 6), kind * 31 % 128);
  kept.fill(dimension);
  if (means && kind % 4 >= 2) kept.add_means(dimension, true);
  return kept;
}

}  // namespace

TEST_CASE("remember() adds votes to remainders at every length up to 600", "[core][kernels]") {
  for (std::size_t dimension = 1; dimension <= 600; ++dimension) {
    const std::size_t voters = 1 + dimension % 40;
    const Ballots ballots(voters, dimension, test::pattern_of(dimension), {dimension % 64, 3});
    check_remember(ballots, dimension % 2 == 0 ? 0 : voters / 2,
                   any_remainders(dimension, dimension / 2),
                   {static_cast<unsigned>(dimension % 6), 0, 0, dimension % 128});
  }
}

TEST_CASE("remember() adds the votes of any fleet to remainders", "[core][kernels][slow]") {
  for (const std::size_t voters : {1U, 2U, 3U, 31U, 32U, 63U, 64U, 100U, 255U, 256U, 1000U, 2047U})
    for (const unsigned down : {0U, 1U, 5U}) {
      const Ballots ballots(voters, 4096 * 8 + 99, test::Pattern::EveryCount, {voters % 64, 1});
      check_remember(ballots, down % 2 == 0 ? 0 : voters / 2,
                     any_remainders(4096 * 8 + 99, voters + down),
                     {0, down, voters % (1U << down), voters % 128});
    }
}

TEST_CASE("a last vote that was foreseen leaves the remainders of remember()", "[core][kernels]") {
  for (std::size_t dimension = 1; dimension <= 600; ++dimension) {
    const std::size_t voters = 1 + dimension % 63;
    const Ballots ballots(voters, dimension, test::pattern_of(dimension), {dimension % 64, 3});
    unsigned most = 0;
    while (most < 6 && voters << (most + 1) <= 127) ++most;
    const unsigned up = most - static_cast<unsigned>(dimension % (most + 1));
    check_due(ballots, dimension % 4 == 0 ? voters / 2 : 0,
              any_remainders(dimension, dimension / 2, voters << up <= 63), up, dimension % 128);
  }
}

TEST_CASE("a last vote is foreseen with remainders for every fleet of 1 to 127",
          "[core][kernels]") {
  for (std::size_t voters = 1; voters <= 127; ++voters) {
    const std::size_t dimension = voters % 16 == 0 ? 4096 * 8 + 99 : 1100;
    const Ballots ballots(voters, dimension, test::Pattern::EveryCount, {voters % 64, 1});
    check_due(ballots, voters % 3 == 0 ? voters / 2 : 0,
              any_remainders(dimension, voters, voters <= 63), 0, voters);
  }
}

}  // namespace signet

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>

#include "tests/core/kernels/guarded.hpp"
#include "tests/core/kernels/slow_votes.hpp"

namespace signet {

namespace {

using test::Answer;
using test::Counts;
using test::Guarded;
using test::Place;

constexpr std::size_t kFenceBytes = 20'000, kDistinct = 5;

// Rows, outcome and counters that each touch a page nobody may touch. Five rows serve any number of
// voters: what is read twice is read within the same bounds.
struct Fenced {
  Fenced() {
    for (auto& row : rows) row = std::make_unique<Guarded>(kFenceBytes);
  }

  VoteRows place(std::size_t voters, std::size_t dimension, Place where) {
    bytes = (dimension + 7) / 8;
    std::array<std::byte*, kDistinct> distinct{};
    Rng rng(voters * 1000 + dimension);
    for (std::size_t r = 0; r < kDistinct; ++r) {
      // Rows at both ends, so that few agree on their address modulo 64.
      const bool other = dimension % 2 == 1 && r % 2 == 1;
      const Place opposite = where == Place::End ? Place::Start : Place::End;
      distinct[r] = rows[r]->place<std::byte>(bytes, other ? opposite : where);
      for (std::size_t i = 0; i < bytes; ++i) distinct[r][i] = static_cast<std::byte>(rng.next());
    }
    all.clear();
    for (std::size_t v = 0; v < voters; ++v) all.push_back(distinct[v * v % kDistinct]);
    outcome = {majority.place<std::byte>(bytes, where), ties.place<std::byte>(bytes, where),
               &margin};
    return {all.data(), voters, dimension};
  }

  // Nothing of another table's outcome may be left.
  void forget() {
    std::memset(outcome.majority, 0xa5, bytes);
    std::memset(outcome.ties, 0xa5, bytes);
    margin = 0;
  }

  bool holds(const Answer& answer) const {
    return bytes == 0 ||
           (std::memcmp(outcome.majority, answer.majority.data(), bytes) == 0 &&
            (all.size() % 2 == 1 || std::memcmp(outcome.ties, answer.ties.data(), bytes) == 0));
  }

  std::array<std::unique_ptr<Guarded>, kDistinct> rows;
  Guarded majority{kFenceBytes}, ties{kFenceBytes}, counters{16 * (kFenceBytes + 1024)};
  std::vector<const std::byte*> all;
  Outcome outcome{};
  std::size_t bytes = 0;
  std::uint64_t margin = 0;
};

template <typename Check>
void for_each_fence(Check check) {
  Fenced fenced;
  for (const std::size_t voters : {1U, 2U, 9U, 14U, 16U, 23U, 50U, 1100U})
    for (const std::size_t dimension :
         {0U,   1U,   8U,   9U,    63U,   64U,   65U,     130U,    255U,    257U,
          500U, 512U, 513U, 1000U, 1535U, 2111U, 32'767U, 32'768U, 33'405U, 66'001U}) {
      if (voters * dimension > 4'000'000) continue;
      for (const Place where : {Place::Start, Place::End}) {
        const VoteRows votes = fenced.place(voters, dimension, where);
        const Answer answer(test::counts_of(votes), voters);
        test::for_each_table([&](const Kernels& table) {
          INFO("kernels " << table.name << ", " << voters << " voters, " << dimension
                          << " coordinates");
          fenced.forget();
          check(table, fenced, votes, answer, where);
        });
      }
    }
}

// Rows that no cache holds, because a few long ones serve all voters; the definition is taken once
// for each of them.
struct FarVotes {
  FarVotes(std::size_t voters, std::size_t bytes, std::size_t step)
      : dimension(8 * bytes - 3),
        ballots(kDistinct, dimension, test::Pattern::Random, {1, step}),
        counts(dimension) {
    for (std::size_t v = 0; v < voters; ++v) rows.push_back(ballots.all().rows[v * v % kDistinct]);
    for (std::size_t r = 0; r < kDistinct; ++r)
      test::count_into(
          counts, ballots.some(r, 1),
          static_cast<std::uint64_t>(std::count(rows.begin(), rows.end(), ballots.all().rows[r])));
  }
  VoteRows some(std::size_t first, std::size_t count) const {
    return {rows.data() + first, count, dimension};
  }
  std::size_t dimension;
  test::Ballots ballots;
  std::vector<const std::byte*> rows;
  Counts counts;
};

void check_far(std::size_t voters, std::size_t step) {
  const std::size_t bytes = (std::size_t{26} << 20) / voters + 77;
  const FarVotes votes(voters, bytes, step);
  const Answer answer(votes.counts, voters);
  test::for_each_table([&](const Kernels& table) {
    INFO("kernels " << table.name << ", " << voters << " voters of " << bytes << " bytes");
    test::Outputs voted(votes.dimension, 5);
    table.majority(votes.some(0, voters), voted.all());
    voted.check(answer, voters);
  });
}

// The same for counters: `early` votes, as many again, and the rest at the end.
void check_far_counters(std::size_t voters, std::size_t early, std::size_t bytes) {
  const FarVotes votes(voters, bytes, 3);
  const Answer answer(votes.counts, voters);
  std::size_t planes = 1;
  while ((std::size_t{1} << (planes - 1)) < voters / 2 + 1) ++planes;
  const std::uint64_t start = (std::uint64_t{1} << (planes - 1)) - 1 - voters / 2;
  test::for_each_table([&](const Kernels& table) {
    INFO("kernels " << table.name << ", " << voters << " voters of " << bytes << " bytes");
    std::vector<Word> words(counter_words(votes.dimension, planes), 0x5a5a5a5a5a5a5a5aULL);
    const Counters counters{words.data(), votes.dimension, planes};
    test::Outputs finished(votes.dimension, 5);
    table.add_votes(counters, votes.some(0, early), 0, &start);
    table.add_votes(counters, votes.some(early, early), 0, nullptr);
    table.finish(counters, votes.some(2 * early, voters - 2 * early), 0, 0, voters, finished.all());
    finished.check(answer, voters);
  });
}

}  // namespace

TEST_CASE("majority and count_differences stay within rows and outcome", "[core][kernels]") {
  for_each_fence([](const Kernels& table, Fenced& fenced, const VoteRows& votes,
                    const Answer& answer, Place) {
    table.majority(votes, fenced.outcome);
    CHECK(fenced.holds(answer));
    CHECK(fenced.margin == answer.margin);
    const std::byte* ties = votes.voters % 2 == 0 ? fenced.outcome.ties : nullptr;
    CHECK(table.count_differences(votes.rows[0], fenced.outcome.majority, ties, nullptr,
                                  votes.dimension) ==
          test::differences_of(votes.rows[0], fenced.outcome.majority, ties, nullptr,
                               votes.dimension));
    CHECK(table.count_differences(votes.rows[0], fenced.outcome.majority, fenced.outcome.majority,
                                  votes.rows[0], votes.dimension) == 0);
  });
}

TEST_CASE("counting as votes arrive stays within rows, counters and outcome", "[core][kernels]") {
  for_each_fence([](const Kernels& table, Fenced& fenced, const VoteRows& votes,
                    const Answer& answer, Place where) {
    constexpr std::size_t kPlanes = 11;
    const std::size_t words = counter_words(votes.dimension, kPlanes), early = votes.voters * 2 / 3;
    const Counters counters{fenced.counters.place<Word>(words, where), votes.dimension, kPlanes};
    const std::uint64_t start = (1U << (kPlanes - 1)) - 1 - votes.voters / 2;
    table.fill(counters, start - 4);
    table.add_votes(counters, {votes.rows, early, votes.dimension}, 0, nullptr);
    const VoteRows late{votes.rows + early, votes.voters - early, votes.dimension};
    table.finish(counters, late, 0, 4, votes.voters, fenced.outcome);
    CHECK(fenced.holds(answer));
    CHECK(fenced.margin == answer.margin);
  });
}

// Above 24 MiB of votes the tables fetch ahead, and take many voters by blocks.
TEST_CASE("votes from memory give the same outcome as votes from a cache",
          "[core][kernels][slow]") {
  for (const std::size_t step : {0U, 5U})
    for (const std::size_t voters : {15U, 16U, 33U, 51U, 64U, 600U}) check_far(voters, step);
}

TEST_CASE("votes from memory are counted like votes from a cache", "[core][kernels]") {
  check_far_counters(97, 48, (std::size_t{24} << 20) / 48 + 77);
  check_far_counters(131, 64, (std::size_t{24} << 20) / 64 + 77);
  check_far_counters(514, 255, (std::size_t{24} << 20) / 255 + 77);
  check_far_counters(1022, 509, (std::size_t{24} << 20) / 509 + 4096);
  check_far_counters(2047, 1020, (std::size_t{24} << 20) / 1020 + 77);
}

}  // namespace signet

#include "coordinator/store/thinning.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/runs/saved_rounds.hpp"
#include "core/base/digest.hpp"
#include "tests/coordinator/store/store_samples.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace thinning_test {

// Shortly before a pass.
constexpr std::uint64_t kRounds = 37 * Thinning::kPassEvery - 2, kEvery = 10, kBest = 77'770;

/// A file of a release that kept all rounds, with its best evaluation after kBest rounds.
void write_whole_run(const std::string& path) {
  REQUIRE((*Store::open(path, Durability::Snapshot))->begin_run(sample_header()));
  auto file = SqliteHandle::open(path);
  REQUIRE(file);
  REQUIRE(
      file->run("WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < ?)"
                " INSERT INTO rounds SELECT i, 0.1, i, 0.5, i, 3, 0, 0 FROM n",
                kRounds));
  REQUIRE(
      file->run("INSERT INTO evaluations SELECT round, CASE round WHEN ?1 THEN 0.9 ELSE 0.5 END, 1"
                " FROM rounds WHERE round > 0 AND round % ?2 = 0",
                kBest, kEvery));
}

std::vector<std::uint64_t> rounds_of(Store& store) {
  std::vector<std::uint64_t> rounds;
  REQUIRE(store.figures_from(RoundId{0}, [&](const StoredRound& round) -> Status {
    rounds.push_back(round.round.value);
    return {};
  }));
  return rounds;
}

void snapshot_at(Store& store, std::uint64_t round) {
  const std::vector<float> x{1, 2};
  REQUIRE(store.save_snapshot({RoundId{round}, digest(std::span<const float>(x)), x}));
}

TEST_CASE("a long run opens whole, and is thinned evenly when it goes on",
          "[coordinator][store][slow]") {
  const TemporaryFolder folder;
  write_whole_run(folder / "run.signet");
  const auto opened = Store::open(folder / "run.signet", Durability::Snapshot);
  REQUIRE(opened);
  Store& store = **opened;
  snapshot_at(store, kRounds);
  CHECK(rounds_of(store).size() == kRounds);

  constexpr std::uint64_t kEnd = kRounds + 8;
  for (std::uint64_t k = kRounds; k < kEnd; ++k) {
    REQUIRE(store.save_round(sample_round(k)));
    snapshot_at(store, k + 1);
  }
  // 506,000 old rounds need spans of 16.
  constexpr std::uint64_t kSpan = 16;
  const std::vector<std::uint64_t> rounds = rounds_of(store);
  std::vector<std::uint64_t> wanted;
  for (std::uint64_t k = 0; k < kEnd; ++k)
    if (k % kSpan == 0 || k >= kEnd - Thinning::kWholeRounds) wanted.push_back(k);
  CHECK(std::ranges::includes(rounds, wanted));
  const auto evaluations = store.evaluations();
  REQUIRE(evaluations);
  const std::uint64_t thinned = kRounds - kEvery * Thinning::kWholeEvaluations;
  CHECK(evaluations->size() <= thinned / kSpan + Thinning::kWholeEvaluations + 200);
  CHECK(rounds.size() <= wanted.size() + evaluations->size());
  std::uint64_t before = 0, largest_gap = 0;
  for (const Evaluated& one : *evaluations)
    largest_gap =
        std::max(largest_gap, one.next_round.value - std::exchange(before, one.next_round.value));
  CHECK(largest_gap == 2 * kEvery);

  // Each evaluation stays with its round, also after a gap.
  const auto rows = saved_rounds(store, RoundId{kBest - 100}, 50);
  REQUIRE(rows);
  for (const RoundRow& row : rows->rounds) {
    CHECK(row.test.accuracy.has_value() == ((row.round + 1) % kEvery == 0));
    CHECK((row.test.accuracy == 0.9) == (row.round + 1 == kBest));
  }
  CHECK(std::ranges::count(rows->rounds, kBest - 1, &RoundRow::round) == 1);
}

}  // namespace thinning_test
}  // namespace signet::test

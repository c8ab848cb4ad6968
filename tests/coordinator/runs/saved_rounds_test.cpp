#include "coordinator/runs/saved_rounds.hpp"

#include "tests/coordinator/store/store_samples.hpp"
#include "tests/coordinator/store/store_sites.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

TEST_CASE("saved rounds are read in parts, with the evaluations after them",
          "[coordinator][runs]") {
  MemorySite site;
  const auto store = site.open();
  REQUIRE(store);
  REQUIRE((*store)->begin_run(sample_header()));
  for (std::uint64_t k = 0; k < 10; ++k) REQUIRE((*store)->save_round(sample_round(k)));
  for (const std::uint64_t next : {0U, 4U, 5U, 10U})
    REQUIRE((*store)->save_evaluation({RoundId{next}, {0.1 * static_cast<double>(next), 1}}));

  const auto part = saved_rounds(**store, RoundId{3}, 4);
  REQUIRE(part);
  CHECK(part->more);
  REQUIRE(part->rounds.size() == 4);
  CHECK(part->rounds.front().round == 3);
  CHECK(part->rounds.front().voters == sample_round(3).voters);
  CHECK(part->rounds[0].test.accuracy == 0.4);
  CHECK(part->rounds[1].test.accuracy == 0.5);
  CHECK_FALSE(part->rounds[2].test.accuracy);

  const auto rest = saved_rounds(**store, RoundId{7}, 4);
  REQUIRE(rest);
  CHECK_FALSE(rest->more);
  REQUIRE(rest->rounds.size() == 3);
  CHECK(rest->rounds.back().test.accuracy == 1);
  CHECK(saved_rounds(**store, RoundId{10}, 4)->rounds.empty());
}

}  // namespace signet::test

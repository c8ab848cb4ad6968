#include "coordinator/control/quality_watch.hpp"

#include <cmath>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace quality_watch_test {

TEST_CASE("a training loss that stays above the first one is reported, also after a restart",
          "[coordinator][control]") {
  test::RoundFixture fixture;
  QualityWatch before(fixture.job()), watch(fixture.job());
  before.add_round(RoundId{0}, 0.4);
  const auto saved = read_quality(saved_quality(before.quality(fixture.machine())));
  REQUIRE(saved);
  watch.restore(*saved);
  std::uint64_t round = 1;
  const auto after = [&](int rounds, double loss) {
    for (int i = 0; i < rounds; ++i) watch.add_round(RoundId{round++}, loss);
    return watch.quality(fixture.machine()).warnings;
  };
  CHECK(after(20, 0.69).empty());
  CHECK(after(9, 2.3).empty());
  CHECK(after(1, NAN).empty());
  CHECK(after(1, 2.3).at(0).find("the training loss rose from 0.4 to 2.3") != std::string::npos);
  CHECK(after(1, 0.3).empty());
}

TEST_CASE("the final table has no result of an earlier model", "[coordinator][control]") {
  test::RoundFixture fixture(test::round_job(), test::restarted_state(7, {}));
  QualityWatch watch(fixture.job());
  Quality result;
  result.accuracy = 0.5;
  watch.add_test(RoundId{5}, result);
  CHECK(watch.quality(fixture.machine()).accuracy == 0.5);
  CHECK_FALSE(watch.current_quality(fixture.machine()).accuracy);
  watch.add_test(RoundId{7}, result);
  CHECK(watch.current_quality(fixture.machine()).accuracy == 0.5);
}

TEST_CASE("a quality has no key round, and is also read with one", "[coordinator][control]") {
  Quality quality;
  quality.round = 7;
  std::string text = to_text(saved_quality(quality));
  CHECK(text.find("\"round\"") == std::string::npos);
  text.erase(text.find("evaluated_round"), std::string("evaluated_").size());
  const auto read = read_quality(view_bytes(text));
  REQUIRE(read);
  CHECK(read->round == 7);
}

TEST_CASE("a damaged saved quality is an error", "[coordinator][control]") {
  CHECK(read_quality({}));
  for (const std::string text : {"{", "[]", R"({"round": "x"})"}) {
    const auto read = read_quality(view_bytes(text));
    REQUIRE_FALSE(read);
    CHECK(read.error().kind == ErrorKind::Corrupt);
  }
}

}  // namespace quality_watch_test
}  // namespace signet

#include "coordinator/roster/member_statistics.hpp"

#include <chrono>

#include "tests/support/catch.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet::member_statistics_test {

void vote(MemberStatistics& statistics, std::uint64_t round, const SignVector& signs,
          const SignVector& before) {
  Vote arrived;
  arrived.round = RoundId{round};
  arrived.signs = signs.bytes();
  statistics.on_vote(arrived, before);
}

TEST_CASE("a member's equal votes are counted in a row, and only early in a run",
          "[coordinator][roster]") {
  const SignVector one = test::random_signs(100, 1), other = test::random_signs(100, 2);
  MemberStatistics statistics;
  vote(statistics, 0, one, SignVector());
  CHECK(statistics.repeats() == 0);
  vote(statistics, 1, one, one);
  vote(statistics, 2, one, one);
  CHECK(statistics.repeats() == 2);
  vote(statistics, 3, other, one);
  CHECK(statistics.repeats() == 0);
  vote(statistics, 64, other, other);
  CHECK(statistics.repeats() == 0);
  CHECK(statistics.votes() == 5);
}

TEST_CASE("a member's vote ends its abstaining and its resync", "[coordinator][roster]") {
  const SignVector signs = test::random_signs(100, 1);
  MemberStatistics statistics;
  Vote pause;
  pause.abstention = Abstention::Paused;
  pause.reason = "too hot";
  statistics.on_abstention(pause, false);
  statistics.on_abstention(pause, true);
  statistics.on_resync();
  statistics.on_missed_update();
  CHECK(statistics.abstentions() == 1);
  CHECK(statistics.is_abstaining());
  CHECK(statistics.is_resyncing());
  vote(statistics, 100, signs, signs);
  CHECK_FALSE(statistics.is_abstaining());
  CHECK_FALSE(statistics.is_resyncing());
  CHECK(statistics.last_abstention() == "too hot");
  CHECK(statistics.fetched() == 1);
  vote(statistics, 101, signs, signs);
  CHECK(statistics.fetched() == 0);
}

TEST_CASE("a member's speed is smoothed from its first response on", "[coordinator][roster]") {
  MemberStatistics statistics;
  statistics.on_response(std::chrono::seconds(2));
  CHECK(statistics.response_s() == Approx(2));
  statistics.on_late();
  CHECK(statistics.lateness() == Approx(0.2));
  statistics.on_response(std::chrono::seconds(7));
  CHECK(statistics.response_s() == Approx(3));
  CHECK(statistics.lateness() == Approx(0.16));
}

}  // namespace signet::member_statistics_test

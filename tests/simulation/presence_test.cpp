#include "simulation/presence.hpp"

#include <cstdint>
#include <set>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {

namespace presence_test {

/// Lengths of the agent's complete stretches with `there`, in the first `rounds` rounds.
std::set<std::uint64_t> stretches(const Presence& presence, std::size_t agent, bool there,
                                  std::uint64_t rounds) {
  std::set<std::uint64_t> lengths;
  std::uint64_t began = 0;
  bool complete = false;  // the first one may have begun before the run
  for (std::uint64_t k = 1; k < rounds; ++k) {
    if (presence.there(agent, k) == presence.there(agent, k - 1)) continue;
    if (complete && presence.there(agent, k - 1) == there) lengths.insert(k - began);
    complete = true;
    began = k;
  }
  return lengths;
}

}  // namespace presence_test

TEST_CASE("agents come and go in stretches, and about as many are there in each round",
          "[fleet][presence]") {
  struct Case {
    double share;
    std::uint64_t there, away;
    std::size_t least, most;  // of 20 agents
  };
  for (const Case& c : {Case{0.33, 5, 10, 6, 7}, Case{0.5, 5, 5, 10, 10}, Case{0.9, 45, 5, 18, 18},
                        Case{0.1, 5, 45, 2, 2}}) {
    const Presence presence({c.share, {}}, 20, 3);
    INFO(c.share);
    CHECK_FALSE(presence.always());
    for (std::size_t agent = 0; agent < 20; ++agent) {
      CHECK(presence_test::stretches(presence, agent, true, 300) == std::set{c.there});
      CHECK(presence_test::stretches(presence, agent, false, 300) == std::set{c.away});
    }
    for (std::uint64_t round = 0; round < 100; ++round) {
      CHECK(presence.count(round) >= c.least);
      CHECK(presence.count(round) <= c.most);
    }
  }
}

TEST_CASE("who is there depends on the seed alone", "[fleet][presence]") {
  const auto first_round = [](std::uint64_t seed) {
    const Presence presence({0.33, {}}, 20, seed);
    std::vector<bool> there;
    for (std::size_t agent = 0; agent < 20; ++agent) there.push_back(presence.there(agent, 0));
    return there;
  };
  CHECK(first_round(1) == first_round(1));
  CHECK(first_round(1) != first_round(2));
}

TEST_CASE("the first agent is away in the given rounds only", "[fleet][presence]") {
  const Presence presence({1, RoundRange{3, 5}}, 4, 1);
  CHECK_FALSE(presence.always());
  for (std::uint64_t round = 0; round < 10; ++round) {
    CHECK(presence.there(0, round) == (round < 3 || round > 5));
    CHECK(presence.there(1, round));
  }
  CHECK(Presence({}, 4, 1).always());
}

TEST_CASE("a round without enough agents is found before the run", "[fleet][presence]") {
  const Presence presence({0.33, {}}, 20, 1);
  CHECK(presence.check(6, 1000));
  const auto few = presence.check(7, 1000);
  REQUIRE_FALSE(few);
  CHECK(few.error().kind == ErrorKind::Mismatch);
  CHECK(few.error().message.find("6 of 20 boards are online, but the round needs 7") !=
        std::string::npos);
  // Runs that end for another reason may have any number of rounds.
  constexpr std::uint64_t kMany = 1'000'000'000'000;
  CHECK(presence.check(6, kMany));
  const Presence pair({1, RoundRange{kMany / 2, kMany}}, 2, 1);
  CHECK(pair.check(2, kMany / 2));
  CHECK_FALSE(pair.check(2, kMany));
  CHECK(pair.check(1, kMany));
}

TEST_CASE("shares and rounds that make no sense are refused", "[fleet][presence]") {
  CHECK(*parse_presence("0.33") == 0.33);
  CHECK(*parse_presence("1") == 1);
  for (const char* bad : {"", "0", "-0.5", "1.5", "nan", "0.5x", "1e-9"}) {
    INFO(bad);
    const auto refused = parse_presence(bad);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find("0.001 to 1") != std::string::npos);
  }
  CHECK(*parse_away("17-51") == RoundRange{17, 51});
  CHECK(*parse_away("4-4") == RoundRange{4, 4});
  for (const char* bad : {"", "5", "5-4", "-5", "a-b", "5-", "1-2-3"}) {
    INFO(bad);
    const auto refused = parse_away(bad);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find("FROM-TO") != std::string::npos);
  }
}

}  // namespace signet

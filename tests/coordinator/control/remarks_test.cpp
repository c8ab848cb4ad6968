#include "coordinator/control/remarks.hpp"

#include "coordinator/round/admission/data_comparison.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace control_remarks_test {

Conduct good() {
  Conduct conduct;
  conduct.heard_s = 0.5;
  conduct.answered_s = 0.5;
  conduct.dimension = 1000;
  conduct.opinion = {true, 0.4, 1, 0.9};
  return conduct;
}

TEST_CASE("an agent that does its work gets no remark", "[coordinator][control]") {
  CHECK(remark_on(good()) == "");
  CHECK(remark_on(Conduct{}) == "");
  for (const auto state : {AgentState::Loading, AgentState::Ready, AgentState::Left}) {
    Conduct conduct = good();
    conduct.state = state;
    CHECK(remark_on(conduct) == "");
  }
}

TEST_CASE("silence is remarked from two and a half heartbeats on", "[coordinator][control]") {
  Conduct conduct = good();
  conduct.heartbeat_s = 2;
  conduct.heard_s = kSilentHeartbeats * 2 - 0.01;
  CHECK(remark_on(conduct) == "");
  conduct.heard_s = kSilentHeartbeats * 2;
  CHECK(remark_on(conduct) == "silent for 5 s");
  conduct.state = AgentState::Left;
  CHECK(remark_on(conduct) == "");
}

TEST_CASE("a lost agent has a remark with the time of its silence", "[coordinator][control]") {
  Conduct conduct = good();
  conduct.state = AgentState::Lost;
  conduct.heard_s = 40;
  CHECK(remark_on(conduct) == "lost 40 s ago");
  conduct.heard_s = 119;
  CHECK(remark_on(conduct) == "lost 119 s ago");
  conduct.heard_s = 600;
  CHECK(remark_on(conduct) == "lost 10 min ago");
  conduct.heard_s = 7200;
  CHECK(remark_on(conduct) == "lost 2 h ago");
  conduct.heard_s.reset();
  CHECK(remark_on(conduct) == "has not reconnected since the coordinator started");
  conduct.failure = "the data are gone";
  CHECK(remark_on(conduct) == "gave up: the data are gone");
}

TEST_CASE("a liar is named by its first votes", "[coordinator][control]") {
  Conduct conduct = good();
  conduct.opinion = {true, 0.71, kAgainstStanding, 0.9};
  CHECK(remark_on(conduct) == "votes against the others (71 % of its signs are wrong)");
  conduct.opinion.standing = kAgainstStanding + 0.001;
  CHECK(remark_on(conduct) == "");
  conduct.opinion = {false, 0.71, -1, 0.9};
  CHECK(remark_on(conduct) == "");
}

TEST_CASE("signs are called coins where they agree neither with others nor with each other",
          "[coordinator][control]") {
  Conduct conduct = good();
  conduct.opinion = {true, 0.5, kCoinsStanding - 0.001, kCoinsSteadiness - 0.001};
  CHECK(remark_on(conduct) == "votes look random (50 % of its signs are wrong)");
  conduct.opinion.steadiness = kCoinsSteadiness;  // An honest board with data of another kind.
  CHECK(remark_on(conduct) == "");
  conduct.opinion = {true, 0.5, kCoinsStanding, 0};
  CHECK(remark_on(conduct) == "");
}

TEST_CASE("a board that casts one vote again and again is named, but for tiny models",
          "[coordinator][control]") {
  Conduct conduct = good();
  conduct.repeats = kSameVotes - 1;
  CHECK(remark_on(conduct) == "");
  conduct.repeats = kSameVotes;
  CHECK(remark_on(conduct) == "cast the same vote 49 times in a row");
  conduct.dimension = kSameDimension - 1;
  CHECK(remark_on(conduct) == "");
}

TEST_CASE("a board that agreed at first gets a remark on the difference, not an accusation",
          "[coordinator][control]") {
  Conduct conduct = good();
  for (std::uint64_t round = 0; round < 300; ++round)
    conduct.dissent.add(RoundId{round}, round < 100 ? 0.2 : 0.89);
  CHECK(remark_on(conduct) ==
        "89 % of its gradient signs differ from the vote's result since round 100: its data may "
        "differ from the others'");
  conduct.opinion = {true, 0.9, -1, 0.9};
  CHECK(remark_on(conduct) == "votes against the others (90 % of its signs are wrong)");
}

TEST_CASE("votes that were left out or inverted have a remark with their reason",
          "[coordinator][control]") {
  Conduct conduct = good();
  for (const auto verdict : {VoteVerdict::Counted, VoteVerdict::Unproven, VoteVerdict::NoCarry})
    conduct.verdicts.add(verdict, "ada");
  CHECK(remark_on(conduct) == "");
  for (const auto verdict : {VoteVerdict::Random, VoteVerdict::Damaged, VoteVerdict::Damaged})
    conduct.verdicts.add(verdict, "ada");
  CHECK(remark_on(conduct) ==
        "2 of its votes were left out, because they were damaged; 1 of its votes was left out, "
        "because it agrees with the other boards only by chance");
  conduct.verdicts = {};
  conduct.misfit = "has other columns";
  CHECK(remark_on(conduct) == "its data were refused: it has other columns");
}

TEST_CASE("several remarks are in one line, the most serious first", "[coordinator][control]") {
  Conduct conduct = good();
  conduct.state = AgentState::Lost;
  conduct.heard_s = 40;
  conduct.lateness = 1;
  conduct.verdicts.add(VoteVerdict::Reversed, "ada");
  conduct.opinion = {true, 0.9, -1, 0.9};
  CHECK(remark_on(conduct) ==
        "lost 40 s ago; votes against the others (90 % of its signs are wrong); 1 of its votes "
        "was inverted, because it disagrees with the other boards on most signs; always late");
}

TEST_CASE("an agent that misses updates, or with a shared key, is remarked on",
          "[coordinator][control]") {
  Conduct conduct = good();
  conduct.fetched = kFetchedInARow - 1;
  CHECK(remark_on(conduct) == "");
  conduct.fetched = kFetchedInARow;
  CHECK(remark_on(conduct) == "its connection is too slow for the rounds: it misses updates");
  conduct.shares_name = true;
  CHECK(remark_on(conduct) ==
        "another board has the same name and cannot join: rename one of them");
  conduct.shares_key = true;
  CHECK(remark_on(conduct) ==
        "another board uses the same key: enrol one of the two again, under another name");
}

}  // namespace control_remarks_test
}  // namespace signet

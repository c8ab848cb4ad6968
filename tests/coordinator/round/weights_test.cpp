#include <bit>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::kRoundDimension;
using test::random_signs;
using test::RoundFixture;

const std::vector<std::string> kHonest{"ada", "bob", "cid", "eve"};
const std::string kLiar = "mal";

Job weighted_job() {
  Job job = test::round_job(5);
  job.weights = VoteWeights::Mismatch;
  return job;
}

// What the honest nearly agree on in a round.
SignVector truth_of(RoundId round) {
  return random_signs(kRoundDimension, 1000 + round.value);
}

// One coordinate in ten is wrong, each voter's own.
SignVector honest_vote(std::size_t voter, RoundId round) {
  SignVector signs = truth_of(round);
  Rng rng(mix(voter, round.value));
  for (std::size_t i = 0; i < kRoundDimension; ++i)
    if (rng.below(10) == 0) signs.set(i, !signs.positive(i));
  return signs;
}

SignVector opposite_of(SignVector signs) {
  for (std::size_t i = 0; i < signs.dimension(); ++i) signs.set(i, !signs.positive(i));
  return signs;
}

struct Round {
  std::vector<SignVector> honest;
  SignVector liar;
};

Round vote_all(RoundFixture& fixture) {
  const RoundId round = fixture.open();
  Round votes;
  for (std::size_t j = 0; j < kHonest.size(); ++j) votes.honest.push_back(honest_vote(j, round));
  votes.liar = opposite_of(honest_vote(kHonest.size(), round));
  for (std::size_t j = 0; j < kHonest.size(); ++j) fixture.vote(kHonest[j], votes.honest[j]);
  fixture.vote(kLiar, votes.liar);
  return votes;
}

RoundFixture weighted_fixture() {
  RoundFixture fixture(weighted_job());
  fixture.join_all(kHonest);
  fixture.join(kLiar);
  REQUIRE(fixture.machine().begun());
  return fixture;
}

const SaveRound& saved_round(const RoundFixture& fixture) {
  for (const auto& action : fixture.actions)
    if (const auto* round = std::get_if<SaveRound>(&action)) return *round;
  FAIL("no round was saved");
  throw;
}

}  // namespace

TEST_CASE("RoundMachine weights votes by the agents' mismatches, and logs reversed ones",
          "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 30; ++k) {
    vote_all(fixture);
    CHECK(fixture.saved.back()->voters == 5);
  }
  CHECK(fixture.warned(
      "votes of agent mal are inverted (16 so far), because it disagrees with the other boards"));
  CHECK(fixture.warnings.size() == 5);
  CHECK(fixture.member(kLiar).weight < 0);
  for (const auto& name : kHonest) CHECK(fixture.member(name).weight > 0);

  std::vector<std::int64_t> weights;
  for (const auto& name : kHonest) weights.push_back(fixture.member(name).weight);
  const std::int64_t against = fixture.member(kLiar).weight;
  const Round votes = vote_all(fixture);
  const UpdateRecord& update = *fixture.saved.back();
  for (std::size_t i = 0; i < kRoundDimension; ++i) {
    std::int64_t sum = votes.liar.positive(i) ? against : -against;
    for (std::size_t j = 0; j < kHonest.size(); ++j)
      sum += votes.honest[j].positive(i) ? weights[j] : -weights[j];
    const bool tie = !update.ties.empty() && update.ties.positive(i);
    CHECK(tie == (sum == 0));
    if (sum != 0) CHECK(update.signs.positive(i) == (sum > 0));
  }
}

TEST_CASE("RoundMachine leaves all votes equal unless the job asks for weights",
          "[coordinator][round][weights]") {
  Job job = weighted_job();
  job.weights = VoteWeights::Equal;
  RoundFixture fixture(job);
  fixture.join_all(kHonest);
  fixture.join(kLiar);
  for (std::uint64_t k = 0; k < 10; ++k) vote_all(fixture);
  CHECK(fixture.member(kLiar).weight == 1);
  CHECK(fixture.warnings.empty());
  CHECK(saved_round(fixture).controller.empty());  // a fixed rate remembers nothing
}

TEST_CASE("a restarted RoundMachine weighs votes as if it had never stopped",
          "[coordinator][round][weights]") {
  RoundFixture one = weighted_fixture();
  for (std::uint64_t k = 0; k < 12; ++k) vote_all(one);

  std::vector<std::string> everybody = kHonest;
  everybody.push_back(kLiar);
  RunState state = test::restarted_state(one.open().value, everybody);
  state.controller = saved_round(one).controller.joined();
  RoundFixture other(weighted_job(), std::move(state));
  other.join_all(everybody);
  for (std::uint64_t k = 0; k < 5; ++k) {
    vote_all(one);
    vote_all(other);
    CHECK(other.saved.back()->signs == one.saved.back()->signs);
    CHECK(other.member(kLiar).weight == one.member(kLiar).weight);
    CHECK(saved_round(other).controller == saved_round(one).controller);
  }
}

TEST_CASE("RoundMachine gives new agents equal weights if no other agents vote",
          "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 12; ++k) vote_all(fixture);
  fixture.join("new");
  for (int k = 0; k < 120; ++k) {
    for (const auto& name : kHonest) fixture.pause(name);
    fixture.pause(kLiar);
    fixture.vote("new");
    fixture.pass(std::chrono::seconds(60));
    REQUIRE(fixture.saved.back()->voters == 1);
    REQUIRE(fixture.saved.back()->rate > 0);
  }
  CHECK_FALSE(fixture.machine().finished());
  // Beside one that is known it still weighs nothing.
  CHECK(fixture.member("new").weight == 0);
}

TEST_CASE("rounds do not run away while only agents are here whose votes count reversed",
          "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 12; ++k) vote_all(fixture);
  REQUIRE(fixture.member(kLiar).weight < 0);
  const std::size_t closed = fixture.saved.size();
  for (const auto& name : kHonest)
    fixture.tell(RoundFixture::peer_of(name), test::leaving("night"));
  fixture.vote(kLiar);
  for (int k = 0; k < 10; ++k) {
    fixture.pass(std::chrono::seconds(5));
    fixture.beat(kLiar);
  }
  CHECK(fixture.saved.size() == closed);
  // With the first who is right more often than wrong it goes on.
  fixture.join(kHonest[0]);
  fixture.vote(kHonest[0]);
  fixture.pass(std::chrono::seconds(30));
  CHECK(fixture.saved.size() == closed + 1);
  CHECK(fixture.saved.back()->rate > 0);
}

TEST_CASE("a board that was enrolled under the name of a revoked one begins like a new one",
          "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 12; ++k) vote_all(fixture);
  REQUIRE(fixture.member(kLiar).weight < 0);
  fixture.step(AgentRevoked{kLiar});
  fixture.join(kLiar);
  vote_all(fixture);
  CHECK(fixture.member(kLiar).weight == 0);
}

TEST_CASE("a renamed agent keeps the weight of its votes", "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 12; ++k) vote_all(fixture);
  const int weight = fixture.member(kLiar).weight;
  fixture.step(AgentRenamed{kLiar, "zoe"});
  for (const auto& name : kHonest) fixture.vote(name, honest_vote(0, fixture.open()));
  const SignVector signs = opposite_of(honest_vote(9, fixture.open()));
  fixture.tell(RoundFixture::peer_of(kLiar), fixture.vote_of(signs));
  CHECK(fixture.member("zoe").weight == weight);
}

TEST_CASE("an agent whose weight changes often is logged rarely", "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  std::size_t told = 0;
  for (std::uint64_t k = 0; k < 400; ++k) {
    const RoundId round = fixture.open();
    for (std::size_t j = 0; j < kHonest.size(); ++j)
      fixture.vote(kHonest[j], honest_vote(j, round));
    // For twenty rounds honest, for twenty not.
    const SignVector signs = honest_vote(kHonest.size(), round);
    fixture.vote(kLiar, k / 20 % 2 == 0 ? signs : opposite_of(signs));
    for (const auto& action : fixture.actions)
      if (const auto* note = std::get_if<Note>(&action))
        told += note->text.starts_with("votes of agent mal ") ? 1U : 0U;
  }
  CHECK(told >= 2);
  const VerdictCounts& verdicts = fixture.member(kLiar).verdicts;
  CHECK(told == static_cast<std::size_t>(std::bit_width(verdicts.of(VoteVerdict::Random)) +
                                         std::bit_width(verdicts.of(VoteVerdict::Reversed))));
}

TEST_CASE("RoundMachine refuses a saved memory of rates and weights that is cut off",
          "[coordinator][round][weights]") {
  RoundFixture fixture = weighted_fixture();
  for (std::uint64_t k = 0; k < 6; ++k) vote_all(fixture);
  const Bytes good = saved_round(fixture).controller.joined();
  for (const std::size_t size : {std::size_t{2}, good.size() - 1}) {
    RunState state = test::restarted_state(fixture.open().value, kHonest);
    state.controller.assign(good.begin(), good.begin() + static_cast<std::ptrdiff_t>(size));
    const auto machine = RoundMachine::create(weighted_job(), "job text", std::move(state),
                                              Instant{std::chrono::seconds(1)});
    REQUIRE_FALSE(machine);
    CHECK(machine.error().kind == ErrorKind::Corrupt);
  }
}

}  // namespace signet

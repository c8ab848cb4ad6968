#include <cmath>
#include <string>
#include <vector>

#include "coordinator/round/admission/agents_job.hpp"
#include "core/signs/noisy_signs.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::kRoundDimension;
using test::random_signs;
using test::RoundFixture;

const std::vector<std::string> kFeedbackVoters{"ada", "bob", "cid"};

Job feedback_job() {
  Job job = test::round_job(3);
  job.distribution = Distribution::Unequal;
  job.rate = {};
  job.stop.rounds = 100;
  return job;
}

/// A vote on a change whose mean size and root mean square are given.
void vote_change(RoundFixture& fixture, const std::string& name, const SignVector& signs,
                 float mean, float rms) {
  Vote vote = fixture.vote_of(signs);
  vote.local = mean;
  vote.cross = rms;
  fixture.tell(RoundFixture::peer_of(name), vote);
}

}  // namespace

TEST_CASE("with feedback, a minority wins a coordinate in a part of the rounds",
          "[coordinator][round][feedback]") {
  RoundFixture fixture(feedback_job());
  fixture.join_all(kFeedbackVoters);
  // Half of the coordinates are unanimous; in the others, cid is outvoted in each round.
  SignVector all(kRoundDimension), most(kRoundDimension);
  for (std::size_t i = 0; i < kRoundDimension; ++i) {
    all.set(i, true);
    most.set(i, i % 2 == 0);
  }
  std::size_t against = 0;
  constexpr int kRounds = 60;
  for (int round = 0; round < kRounds; ++round) {
    vote_change(fixture, "ada", all, 1, 1);
    vote_change(fixture, "bob", all, 1, 1);
    vote_change(fixture, "cid", most, 1, 1);
    REQUIRE(fixture.saved.size() == static_cast<std::size_t>(round) + 1);
    CHECK(fixture.saved.back()->ties.empty());
    for (std::size_t i = 0; i < kRoundDimension; ++i)
      against += fixture.saved.back()->signs.positive(i) ? 0 : 1;
  }
  // The mean vote is 1/3 there, and 2/3 on average: +1 in three quarters of the rounds.
  const double share = static_cast<double>(against) / (kRounds * kRoundDimension / 2.0);
  CHECK(share == Approx(0.25).margin(0.03));
}

TEST_CASE("the fleet's median change determines step and width of the next votes",
          "[coordinator][round][feedback]") {
  RoundFixture fixture(feedback_job());
  fixture.join_all(kFeedbackVoters);
  REQUIRE(fixture.last_to<Welcome>("cid") != nullptr);
  CHECK(fixture.last_to<Welcome>("cid")->terms.width == 0);
  CHECK(fixture.last_to<Welcome>("cid")->terms.local_rate == Approx(0.05));
  const SignVector signs = random_signs(kRoundDimension, 1);
  vote_change(fixture, "ada", signs, 0.001F, 0.002F);
  vote_change(fixture, "bob", signs, 0.003F, 0.004F);
  vote_change(fixture, "cid", signs, 1e30F, 1e30F);  // one liar changes neither
  const Update* update = fixture.last<Update>("*");
  REQUIRE(update != nullptr);
  CHECK(update->rate == Approx(4 * 0.004));
  CHECK(update->terms.width == Approx(0.003));
  CHECK(update->terms.local_rate == Approx(0.05));
  // Agents that join later are told the same.
  fixture.join("eve");
  REQUIRE(fixture.last_to<Welcome>("eve") != nullptr);
  CHECK(fixture.last_to<Welcome>("eve")->terms == fixture.saved.back()->terms);
}

TEST_CASE("one board keeps the step up, but only to a quarter of the first one",
          "[coordinator][round][feedback]") {
  Job job = feedback_job();
  job.stop.rounds = 400;  // begins with half of the local rate
  RoundFixture fixture(job);
  fixture.join_all(kFeedbackVoters);
  const SignVector signs = random_signs(kRoundDimension, 1);
  const auto width_after = [&](float most, float cid) {
    vote_change(fixture, "ada", signs, most, most);
    vote_change(fixture, "bob", signs, most, most);
    vote_change(fixture, "cid", signs, cid, cid);
    const UpdateRecord& update = *fixture.saved.back();
    CHECK(update.rate == Approx(4 * update.terms.width));
    return update.terms.width;
  };
  CHECK(width_after(0x1p-7F, 0x1p-7F) == Approx(0x1p-7));
  CHECK(width_after(0, 0.009F) == Approx(0.0015));
  CHECK(width_after(0, 1e30F) == Approx(0x1p-7 / 4));
  CHECK(width_after(0.001F, 0.002F) == Approx(0.001));
}

TEST_CASE("agents vote on differences once all of them can", "[coordinator][round][feedback]") {
  RoundFixture fixture(feedback_job());
  fixture.join_all(kFeedbackVoters);
  const SignVector signs = random_signs(kRoundDimension, 1);
  const auto vote_all = [&](bool cid_remembers) {
    for (const std::string& name : kFeedbackVoters) {
      Vote vote = fixture.vote_of(signs);
      vote.local = vote.cross = 1;
      vote.remembers = name != "cid" || cid_remembers;
      fixture.tell(RoundFixture::peer_of(name), vote);
    }
    return fixture.saved.back()->terms.remember;
  };
  REQUIRE(fixture.last_to<Welcome>("cid") != nullptr);
  CHECK_FALSE(fixture.last_to<Welcome>("cid")->terms.remember);
  CHECK_FALSE(vote_all(false));  // cid's version does not know how
  CHECK(vote_all(true));
  // The fleet agrees in all coordinates: each vote and what it left is paid back sooner or later.
  for (int round = 0; round < 40; ++round) {
    CHECK(vote_all(true));
    CHECK(fixture.saved.back()->signs == signs);
  }
  fixture.join("cid");
  REQUIRE(fixture.last_to<Welcome>("cid") != nullptr);
  CHECK(fixture.last_to<Welcome>("cid")->terms.remember);
  CHECK_FALSE(vote_all(false));
}

TEST_CASE("a vote above the size limit changes neither outcome nor feedback",
          "[coordinator][round][feedback]") {
  constexpr std::size_t kDimension = 4000;
  Job job = feedback_job();
  job.round.quorum = 2;
  RunState state = test::round_state();
  state.parameters.resize(kDimension);
  RoundFixture lied_to(job, state), without(job, state);
  const auto cast = [&](RoundFixture& fixture, const std::string& name, std::uint64_t round,
                        bool lies) {
    std::vector<float> change(kDimension, 0.25F);
    PackedSigns packed;
    NoisySigns(kDimension, 2, 0)
        .pack(change, ZeroRule::Random, round, packed,
              common_noise(job.seed, 3, fixture.machine().roster().members().at(name).id,
                           RoundId{round}, 1));
    if (lies) packed.signs = SignVector(kDimension);
    Vote vote = fixture.vote_of(packed.signs);
    vote.local = vote.cross = 1;
    vote.remembers = true;
    fixture.tell(RoundFixture::peer_of(name), vote);
  };
  for (RoundFixture* each : {&lied_to, &without}) each->join_all(kFeedbackVoters);
  for (std::uint64_t round = 0; round < 12; ++round) {
    for (RoundFixture* each : {&lied_to, &without})
      for (const char* name : {"ada", "bob"}) cast(*each, name, round, false);
    const bool lies = round > 0 && round < 9;
    cast(lied_to, "cid", round, lies);
    if (lies)
      without.abstain("cid");
    else
      cast(without, "cid", round, false);
    REQUIRE(lied_to.saved.size() == round + 1);
    CHECK(lied_to.saved.back()->signs == without.saved.back()->signs);
  }
  REQUIRE(lied_to.warnings.size() == 4);
  CHECK(lied_to.warnings.back().starts_with("votes of agent cid are left out (8 so far)"));
}

TEST_CASE("learned weights do not go together with votes on differences",
          "[coordinator][round][feedback]") {
  Job job = feedback_job();
  job.weights = VoteWeights::Mismatch;
  RoundFixture fixture(job);
  fixture.join_all(kFeedbackVoters);
  const SignVector signs = random_signs(kRoundDimension, 1);
  for (const std::string& name : kFeedbackVoters) {
    Vote vote = fixture.vote_of(signs);
    vote.local = vote.cross = 1;
    vote.remembers = true;
    fixture.tell(RoundFixture::peer_of(name), vote);
  }
  REQUIRE(fixture.saved.size() == 1);
  CHECK_FALSE(fixture.saved.back()->terms.remember);
}

TEST_CASE("a round without a step leaves the feedback as it is", "[coordinator][round][feedback]") {
  Job job = feedback_job();
  job.round.quorum = 2;
  RoundFixture fixture(job), other(job);
  for (RoundFixture* each : {&fixture, &other}) each->join_all(kFeedbackVoters);
  const auto vote_all = [](RoundFixture& each, std::uint64_t seed) {
    for (std::size_t j = 0; j < kFeedbackVoters.size(); ++j)
      vote_change(each, kFeedbackVoters[j], random_signs(kRoundDimension, 10 * seed + j), 1, 1);
  };
  vote_all(fixture, 1);
  vote_all(other, 1);
  fixture.abstain("ada");
  fixture.abstain("bob");
  vote_change(fixture, "cid", random_signs(kRoundDimension, 5), 1, 1);
  REQUIRE(fixture.saved.size() == 2);
  CHECK(fixture.saved.back()->rate == 0);
  vote_all(fixture, 2);
  vote_all(other, 2);
  CHECK(fixture.saved.back()->signs == other.saved.back()->signs);
}

}  // namespace signet

// The rate of an external model, from its job to the votes.
#include <cmath>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/round/admission/agents_job.hpp"
#include "core/job/vote_method.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::trainer_smoothness_test {

using Curvatures = std::vector<std::optional<float>>;

Job parsed(const std::string& text) {
  const auto job = parse_job(text, "job.toml");
  if (!job) FAIL(job.error().message);
  return *job;
}

/// Warm-up and anneal leave the first five rates alone, except for 0.8 of a measured second one.
Job external_job(const std::string& keys = "") {
  return parsed(
      "name = 'mine'\nmodel = { type = 'external', parameters = 70, start = 'start.safetensors' }\n"
      "round.agents = 3\nstop.rounds = 10\n" +
      keys);
}

/// Three boards whose votes say S = 1, for parameters that begin at 1.
struct Fleet {
  explicit Fleet(RunState state = test::round_state())
      : fixture(external_job(), at_one(std::move(state))) {
    for (const std::string& name : names)
      for (const bool ready : {false, true}) {
        Hello hello = test::RoundFixture::hello_of(name, false);
        hello.ready = ready;
        hello.data.samples = 10;
        fixture.tell(test::RoundFixture::peer_of(name), hello);
      }
  }
  static RunState at_one(RunState state) {
    std::ranges::fill(state.parameters, 1.0F);
    return state;
  }

  double rate(const Curvatures& curvatures, float loss = 100, std::optional<float> density = {}) {
    const SignVector signs = test::random_signs(test::kRoundDimension, fixture.open().value);
    for (std::size_t j = 0; j < names.size(); ++j) {
      Vote vote = fixture.vote_of(signs);
      vote.loss = loss;
      vote.curvature = density;
      if (j < curvatures.size()) vote.trainer_curvature = curvatures[j];
      fixture.tell(test::RoundFixture::peer_of(names[j]), vote);
    }
    return double{fixture.saved.back()->rate};
  }

  std::vector<std::string> names{"ada", "bob", "cid"};
  test::RoundFixture fixture;
};

Approx rate_for(double curvature, double warm_up = 1) {
  return Approx(warm_up * std::sqrt(1 / (70 * curvature) / std::sqrt(10.0)));
}

Approx unmeasured_rate(double density) {
  return Approx(std::sqrt(1 / (70 * density) / (2 * std::sqrt(10.0))));
}

TEST_CASE("an external job measures its smoothness, unless a key or a saved run says otherwise",
          "[coordinator][round]") {
  const Job job = external_job(), older = external_job("rate.smoothness = 'dimension'");
  CHECK(vote_method(job).probes());
  CHECK(vote_method(job).rule == RuleKind::MajorityThenCarry);
  CHECK(parsed(canonical_text(job)) == job);
  CHECK(text_for_agents(job) == text_for_agents(older));
  CHECK(continued(job, parsed(canonical_text(older))) == older);
  for (const char* key : {"rate.smoothness = 'dimension'", "rate.smoothness = 5",
                          "rate.controller = 'paper'", "vote.feedback = 'rotated'"})
    CHECK_FALSE(vote_method(external_job(key)).probes());
}

TEST_CASE("a measured curvature replaces the density at once", "[coordinator][round]") {
  Fleet fleet;
  CHECK(fleet.rate({}, 100, 0.5F) == unmeasured_rate(0.5));
  CHECK(fleet.rate({0.01F, 0.01F}, 100, 0.5F) == rate_for(0.01, 0.8));
  CHECK(fleet.rate({}, 100, 0.5F) == rate_for(0.01));
  CHECK(fleet.fixture.saved.back()->terms.secant);
}

TEST_CASE("one lying board does not set an external model's smoothness", "[coordinator][round]") {
  const float lie = GENERATE(1e30F, -1e30F, 1e-30F);
  Fleet fleet;
  CHECK(fleet.rate({lie}) == unmeasured_rate(1));
  CHECK(fleet.rate({lie, 4.0F, 4.0F}) == rate_for(4, 0.8));
  CHECK(fleet.rate({lie}) == rate_for(4));
}

TEST_CASE("the larger of the first and the present loss caps a measured rate, also after a restart",
          "[coordinator][round]") {
  Fleet first;
  first.rate({}, 2);
  CHECK(first.rate({1e-6F, 1e-6F}, 0.1F) == Approx(0.8 * 0.5));
  RunState state = test::restarted_state(2, first.names);
  state.normalisation = Normalisation{};
  for (const auto& action : first.fixture.actions)
    if (const auto* round = std::get_if<SaveRound>(&action))
      state.controller = round->controller.joined();
  Fleet second(std::move(state));
  CHECK(second.rate({}, 0.1F) == Approx(0.5));
  CHECK(second.rate({}, 8) == Approx(2));
  CHECK(second.rate({}, -1) == rate_for(1e-6));
}

TEST_CASE("without measurements, the present loss caps the rate, and the log says so",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.rate({}, 2);
  CHECK(fleet.rate({}, 0.1F) == Approx(0.025));
  for (int round = 2; round < 10; ++round) fleet.rate({});
  CHECK(fleet.fixture.warned("too few boards measure the smoothness"));
}

TEST_CASE("a round with probes has three times the usual deadline", "[coordinator][round]") {
  Fleet fleet;
  fleet.fixture.pass(std::chrono::milliseconds(100));
  for (int round = 0; round < 7; ++round) fleet.rate({});
  CHECK(fleet.fixture.machine().deadline() == fleet.fixture.now + std::chrono::seconds(2));
  for (int round = 7; round < 9; ++round) fleet.rate({});
  CHECK(fleet.fixture.machine().deadline() == fleet.fixture.now + std::chrono::seconds(6));
}

}  // namespace signet::trainer_smoothness_test

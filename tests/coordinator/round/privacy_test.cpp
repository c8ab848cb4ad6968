#include "coordinator/round/admission/agents_job.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace round_privacy_test {

using test::RoundFixture;

Job private_job() {
  const auto job = parse_job(R"(name = "private"
data = { format = "csv", label = "label", classes = 2 }
model.layers = [{ type = "dense" }]
privacy = { epsilon = 3, ranges = { a = [0, 12], b = [-1, 1] } }
round.agents = 2
stop.rounds = 100
)",
                             "job.toml");
  REQUIRE(job);
  return *job;
}

void join(RoundFixture& fleet, const std::string& name) {
  Hello hello = RoundFixture::hello_of(name, false);
  hello.ready = true;
  fleet.tell(RoundFixture::peer_of(name), hello);
}

void answer(RoundFixture& fleet, const std::string& name, Abstention abstention) {
  Vote none = fleet.vote_of(SignVector());
  none.abstention = abstention;
  none.epsilon = 2.5F;
  fleet.tell(RoundFixture::peer_of(name), none);
}

TEST_CASE("a private run begins without summaries", "[round]") {
  RoundFixture fleet(private_job());
  join(fleet, "ada");
  join(fleet, "bob");
  CHECK(fleet.last_to<Welcome>("bob")->normalisation.mean == std::vector<float>{6, 0});
  CHECK(parse_job(text_for_agents(fleet.job()), "job")->privacy == fleet.job().privacy);
  fleet.vote("ada");
  fleet.vote("bob");
  const RoundStatus status = fleet.machine().status(fleet.now);
  CHECK_FALSE(status.train_loss);
  CHECK(status.privacy_spent == privacy_plan(fleet.job()).value_or(PrivacyPlan()).epsilon_after(1));
}

TEST_CASE("a run ends when no board has any budget left, but waits for a repair", "[round]") {
  RoundFixture fleet(private_job());
  join(fleet, "ada");
  join(fleet, "bob");
  answer(fleet, "ada", Abstention::BudgetSpent);
  fleet.vote("bob");
  CHECK(fleet.open().value == 1);
  CHECK(fleet.machine().status(fleet.now).privacy_spent == 2.5);
  answer(fleet, "ada", Abstention::BudgetSpent);
  answer(fleet, "bob", Abstention::Paused);
  CHECK(fleet.machine().status(fleet.now).phase == RunPhase::Voting);
  answer(fleet, "bob", Abstention::BudgetSpent);
  CHECK(fleet.machine().status(fleet.now).why_ended ==
        "the boards have spent their privacy budget");
  CHECK(fleet.open().value == 1);
}

}  // namespace round_privacy_test
}  // namespace signet

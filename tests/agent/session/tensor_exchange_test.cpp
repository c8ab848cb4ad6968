#include "core/wire/tensors_codec.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace {

ExternalTensors tensors_with_mean(float mean, std::uint64_t round = 0) {
  return {{{"weight", {test::kAgentDimension}}}, {{"running_mean", {1}, {mean}}}, round};
}

std::vector<RawTensor> some_constants() {
  return {{"frozen", "U8", {3}, to_bytes(view_bytes("abc"))}};
}

Bytes constants_file() {
  return encode_constants(some_constants());
}

ExternalTensors naming_constants(ExternalTensors tensors) {
  tensors.state.emplace().constants_digest = to_hex(digest(ByteView(constants_file())));
  return tensors;
}

/// The session of an external model with held-out samples; in round 0, with its vote sent.
class ExchangingSession : public test::SessionFixture {
 public:
  explicit ExchangingSession(std::optional<ExternalTensors> start = tensors_with_mean(0),
                             std::shared_ptr<const Bytes> constants = nullptr) {
    job_text = "name = 'mine'\n[model]\ntype = 'external'\nparameters = 21\n";
    holdout = 0.25;
    held_out = 50;
    step(TimePassed{});
    welcome(0, false);
    load(std::move(constants));
    Welcome begun;
    begun.run = run;
    begun.job = job_text;
    begun.holdout = holdout;
    begun.begun = true;
    begun.tensors = std::move(start);
    hear(begun);
    welcomed = begun;
    if (training) trained();
  }
  /// The first welcome answers the hello, and the second the hello that says "ready".
  void join_again() {
    step(Connected{});
    hear(welcomed);
    hear(welcomed);
  }
  void hear_constants() {
    REQUIRE(last_sent<FileRequest>() != nullptr);
    hear(FileChunk{last_sent<FileRequest>()->digest, 0, 1, constants_file()});
  }
  void collected() {
    REQUIRE(collecting);
    step(TensorsCollected{collecting->replica, tensors_with_mean(2)});
    REQUIRE(last_sent<Tensors>() != nullptr);
  }
  void measured() {
    REQUIRE(portion);
    step(Measured{portion->parameters, {50, 0, 1, {}, {}, {}}});
  }

  Welcome welcomed;
};

TEST_CASE("an agent evaluates and stores a model with its merged buffers", "[agent][session]") {
  ExchangingSession agent;
  const SignVector signs = agent.other.signs_of(0);
  agent.hear(Update{agent.run,
                    {0},
                    test::kAgentRate,
                    agent.other.at(0).digest(),
                    2000,
                    3,
                    signs.bytes(),
                    {},
                    true,
                    {},
                    true});
  agent.collected();
  agent.trained();
  agent.update(1);
  CHECK_FALSE(agent.portion);
  agent.hear(Tensors{agent.run, {1}, agent.other.at(1).digest(), tensors_with_mean(5, 1)});
  CHECK(*agent.tensors == tensors_with_mean(5, 1));
  CHECK(agent.portion);
  const auto model = agent.session().exchange().model(&*agent.session().replica());
  CHECK(model.replica->digest() == agent.other.at(1).digest());
  CHECK(model.tensors == agent.tensors);
}

TEST_CASE("an agent downloads the constants once, and trains only with them", "[agent][session]") {
  ExchangingSession agent(naming_constants(tensors_with_mean(0)));
  CHECK(agent.last_sent<Vote>() == nullptr);
  CHECK(agent.session().model().replica == nullptr);
  CHECK(agent.session().status_line().starts_with("fetching the frozen part"));
  if (GENERATE(false, true)) {
    agent.join_again();
    CHECK_FALSE(agent.training);
  }
  agent.hear_constants();
  REQUIRE(agent.training);
  CHECK(agent.tensors->state == UntrainedState{.constants = some_constants()});
  agent.trained();
  agent.join_again();
  CHECK_FALSE(agent.session().exchange().lacks_constants());
}

TEST_CASE("an agent keeps the constants for the next run of its job", "[agent][session]") {
  const ExternalTensors start = naming_constants(tensors_with_mean(0));
  ExchangingSession first(start);
  first.hear_constants();
  REQUIRE(first.kept.size() == 1);
  const ExchangingSession next(start, first.kept[0].constants);
  CHECK(next.last_sent<Vote>() != nullptr);
  CHECK(next.tensors->state == first.tensors->state);
  CHECK(next.kept.empty());

  Bytes damaged = constants_file();
  damaged.back() ^= std::byte{1};
  CHECK(ExchangingSession(start, std::make_shared<const Bytes>(damaged)).last_sent<FileRequest>() !=
        nullptr);
}

TEST_CASE("an agent asks once for an external starting model on a slow link, and keeps it",
          "[agent][session]") {
  test::SessionFixture agent;
  agent.job_text = "name = 'mine'\n[model]\ntype = 'external'\nparameters = 21\n";
  const Replica given(std::vector<float>(test::kAgentDimension, 0.5F), RoundId{0});
  agent.step(TimePassed{});
  agent.welcome(0, false);
  agent.load();
  Welcome begun;
  begun.run = agent.run;
  begun.job = agent.job_text;
  begun.begun = true;
  begun.digest = given.digest();
  agent.hear(begun);
  CHECK(agent.count_sent<CatchUpRequest>() == 1);
  agent.pass(std::chrono::seconds(9));
  CHECK(agent.count_sent<CatchUpRequest>() == 0);
  agent.hear(
      SnapshotChunk{agent.run, {0}, given.digest(), 0, 1, std::as_bytes(given.parameters())});
  REQUIRE(agent.kept.size() == 1);
  CHECK(std::ranges::equal(*agent.kept[0].parameters, given.parameters()));
}

TEST_CASE("an evaluation waits for the constants that a merge has added", "[agent][session]") {
  ExchangingSession agent;
  agent.goodbye(GoodbyeReason::Finished, 0);
  agent.collected();
  agent.hear(Tensors{agent.run, {0}, 0, naming_constants(tensors_with_mean(5))});
  CHECK_FALSE(agent.portion);
  agent.hear_constants();
  CHECK(agent.tensors->state->constants == some_constants());
  agent.measured();
  REQUIRE(agent.exit);
  CHECK(agent.exit->ending == Ending::Finished);
}

TEST_CASE("an agent waits for the final merge, but not for ever", "[agent][session]") {
  ExchangingSession agent;
  agent.goodbye(GoodbyeReason::Finished, 0);
  agent.collected();
  CHECK_FALSE(agent.portion);
  SECTION("the coordinator is gone") {
    agent.pass(std::chrono::seconds(11));
  }
  SECTION("its answer is invalid") {
    agent.hear(Tensors{agent.run, {0}, 0, {{{"weight", {1}}}, {}}});
    CHECK(agent.warned("the tensors have 1 parameters, but the model has 21"));
  }
  agent.measured();
  REQUIRE(agent.exit);
  CHECK(agent.exit->ending == Ending::Finished);
  CHECK(*agent.tensors == tensors_with_mean(0));
}

TEST_CASE("an agent sends no tensors if its welcome has none", "[agent][session]") {
  ExchangingSession agent(std::nullopt);
  agent.goodbye(GoodbyeReason::Finished, 0);
  agent.measured();
  CHECK(agent.exit);
  CHECK_FALSE(agent.collecting);
}

}  // namespace
}  // namespace signet

#include <limits>

#include "core/model/untrained_state.hpp"
#include "core/wire/tensors_codec.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace {

Job merging_job(std::uint64_t rounds) {
  Job job = test::round_job();
  job.model.layers.emplace_back().kind = LayerKind::External;
  job.model.layers.back().units = test::kRoundDimension;
  job.stop.rounds = rounds;
  return job;
}

ExternalTensors batch_norm(float mean, float variance) {
  return {{{"bias", {1}}, {"weight", {test::kRoundDimension - 1}}},
          {{"running_mean", {1}, {mean}}, {"running_var", {1}, {variance}}}};
}

class MergingRun : public test::RoundFixture {
 public:
  explicit MergingRun(std::uint64_t rounds = 10, RunState state = test::round_state())
      : RoundFixture(merging_job(rounds), std::move(state)) {}

  void first_round() {
    for (const char* name : {"ada", "bob", "cy"}) join(name);
    vote_all();
  }
  void vote_all() {
    for (const char* name : {"ada", "bob", "cy"}) vote(name);
  }
  void report(const std::string& name, ExternalTensors tensors) {
    tell(peer_of(name),
         Tensors{test::kRoundRun, open(), machine().replica().digest(), std::move(tensors)});
  }
  bool answered(const std::string& name, float mean, float variance) const {
    const auto* answer = last_to<Tensors>(name);
    return answer != nullptr && answer->tensors.buffers == batch_norm(mean, variance).buffers;
  }
};

TEST_CASE("buffers are merged, saved and sent back after the last report", "[coordinator][round]") {
  MergingRun run(GENERATE(1U, 10U));
  run.first_round();
  run.report("ada", batch_norm(0, 1));
  run.report("bob", batch_norm(3, 2));
  CHECK(run.sent.empty());
  run.report("cy", batch_norm(6, 3));
  CHECK(run.count<SaveTensors>() == 1);
  for (const char* name : {"ada", "bob", "cy"}) CHECK(run.answered(name, 3, 2 + 6));
  CHECK(run.machine().merger().snapshot()->next_round == RoundId{1});
}

TEST_CASE("a board with unusable buffers is named and left out", "[coordinator][round]") {
  std::vector<ExternalTensors> bad(3, batch_norm(1, 1));
  bad[0].parameters[0].name = "other";
  bad[1].buffers.pop_back();
  bad[2].buffers.push_back({"large", {800'000}, std::vector<float>(800'000)});
  bad.push_back(batch_norm(std::numeric_limits<float>::quiet_NaN(), 1));
  bad.push_back(batch_norm(1, -1));
  bad.push_back(batch_norm(3e38F, 1));
  for (const ExternalTensors& tensors : bad) {
    RunState state = test::round_state();
    state.tensors = std::make_shared<const ExternalTensors>(batch_norm(0, 1));
    MergingRun run(10, state);
    run.first_round();
    run.report("ada", tensors);
    run.report("bob", batch_norm(2, 1));
    run.report("cy", batch_norm(4, 1));
    CHECK(run.warned("the tensors of agent ada are left out"));
    CHECK(run.answered("ada", 3, 2));
  }
  const auto frames = encode(Tensors{{}, {}, 0, bad[2]});
  CHECK_FALSE(decode(std::vector<ByteView>(frames.begin(), frames.end())));
}

TEST_CASE("a merge waits for a slow board until its deadline", "[coordinator][round]") {
  MergingRun run;
  run.first_round();
  run.report("ada", batch_norm(2, 1));
  for (int second = 0; second < 15; ++second) {
    CHECK_FALSE(run.machine().merger().has_buffers());
    run.pass(std::chrono::seconds(1));
    for (const char* name : {"ada", "bob", "cy"}) run.beat(name);
  }
  run.report("bob", batch_norm(9, 9));
  CHECK(run.answered("bob", 2, 1));
}

TEST_CASE("the names of a starting model count as confirmed once a trainer reports them",
          "[coordinator][round]") {
  RunState state = test::round_state();
  state.tensors = std::make_shared<const ExternalTensors>(batch_norm(0, 1));
  MergingRun run(10, state);
  run.join_all({"ada", "bob", "cy"});
  run.vote_all();
  for (const char* name : {"ada", "bob", "cy"}) run.report(name, batch_norm(2, 1));
  CHECK(run.answered("ada", 2, 1));
  CHECK(run.machine().merger().tensors()->matching == TensorMatching::ByName);
}

RawTensor raw(const std::string& name, float value) {
  return {name, "F32", {1}, to_bytes(std::as_bytes(std::span(&value, 1)))};
}

ExternalTensors with_state(UntrainedState state) {
  return {.parameters = batch_norm(0, 1).parameters, .buffers = {}, .state = std::move(state)};
}

RunState starting_with(UntrainedState untrained) {
  RunState state = test::round_state();
  state.tensors = std::make_shared<const ExternalTensors>(with_state(std::move(untrained)));
  return state;
}

TEST_CASE("constants stay, and agents get them only as a download", "[coordinator][round]") {
  const std::vector constants{raw("frozen", 7)};
  const bool is_in_start = GENERATE(false, true);
  MergingRun run(10,
                 starting_with({.constants = is_in_start ? constants : std::vector<RawTensor>()}));
  run.first_round();
  run.report("ada", with_state({.constants = {raw("frozen", is_in_start ? 1.0F : 7.0F)}}));
  run.report("bob", with_state({.constants = {raw("frozen", 2)}}));
  run.report("cy", with_state({.constants = {raw("frozen", 3), raw("of_another_model", 4)}}));
  CHECK(run.machine().merger().tensors()->state->constants == constants);
  CHECK_FALSE(run.machine().merger().has_buffers());
  const UntrainedState told = *run.last_to<Tensors>("bob")->tensors.state;
  CHECK(told.constants.empty());
  CHECK(*decode_constants(run.machine().merger().constants_file(told.constants_digest)) ==
        constants);
  run.tell(run.peer_of("bob"), FileRequest{told.constants_digest});
  CHECK(run.last_to<FileChunk>("bob") != nullptr);
  run.tell(run.peer_of("bob"), FileRequest{"0123"});
  CHECK(run.last_to<Refuse>("bob") != nullptr);
}

TEST_CASE("changing buffers come from one board with plausible values", "[coordinator][round]") {
  const float odd = GENERATE(1e6F, std::numeric_limits<float>::quiet_NaN());
  MergingRun run(10, starting_with({.constants = {raw("frozen", 7), raw("u", 0)}}));
  run.first_round();
  run.report("ada", with_state({.changing = {raw("u", odd)}, .first_loss = 1}));
  run.report("bob", with_state({.changing = {raw("u", 2)}, .first_loss = 3}));
  run.report("cy", with_state({.changing = {raw("u", -2)}, .keeps_statistics = true}));
  CHECK(run.warned("the tensors of agent ada are left out: its buffers are not finite, or"));
  CHECK(run.machine().merger().tensors()->state == UntrainedState{.constants = {raw("frozen", 7)},
                                                                  .changing = {raw("u", 2)},
                                                                  .first_loss = 3,
                                                                  .keeps_statistics = true});
  CHECK(run.machine().merger().has_buffers());
  CHECK(run.last_to<Tensors>("ada")->tensors.state->changing == std::vector{raw("u", 2)});
}

TEST_CASE("boards that withhold their buffers do not outvote another", "[coordinator][round]") {
  MergingRun run;
  run.first_round();
  ExternalTensors withheld = with_state({.changing = {raw("u", 1)}});
  CHECK(withhold_values(withheld));
  run.report("ada", withheld);
  run.report("bob", withheld);
  run.report("cy", with_state({.changing = {raw("u", 2)}}));
  CHECK(run.machine().merger().tensors()->state->changing == std::vector{raw("u", 2)});
}

TEST_CASE("the model has no constants that no trainer has taken", "[coordinator][round]") {
  const bool has_new_trainer = GENERATE(false, true);
  MergingRun run(10, starting_with({.constants = {raw("frozen", 7)}}));
  run.first_round();
  run.report("ada", has_new_trainer ? with_state({}) : batch_norm(1, 1));
  run.report("bob", batch_norm(1, 1));
  run.report("cy", batch_norm(1, 1));
  CHECK(run.warned("the trainer of agent cy uses its own frozen parameters"));
  CHECK(run.machine().merger().tensors()->state.has_value() == has_new_trainer);
}

TEST_CASE("a finished run that is started again keeps its buffers", "[coordinator][round]") {
  ExternalTensors saved = batch_norm(5, 7);
  saved.buffers_round = 10;
  RunState state = test::restarted_state(10, {"ada"});
  state.tensors = std::make_shared<const ExternalTensors>(saved);
  MergingRun run(10, state);
  run.step(TimePassed{});
  run.join("ada");
  run.report("ada", batch_norm(1, 1));
  CHECK(run.answered("ada", 5, 7));
}

}  // namespace
}  // namespace signet

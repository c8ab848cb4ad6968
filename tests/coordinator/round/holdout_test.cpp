#include "coordinator/round/admission/agents_job.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace round_holdout_test {

using test::kRoundRun;
using test::RoundFixture;

constexpr std::uint64_t kHeld = 20;

Job holdout_job() {
  Job job = test::round_job(3);
  job.evaluate.every = 2;
  job.evaluate.holdout = 0.1;
  job.data.classes = job.model.outputs = 2;
  return job;
}

RunState deciding(RunState state = test::round_state()) {
  state.boards_decide = true;
  return state;
}

/// A run without test data, of boards that hold out samples.
class HoldoutRun : public RoundFixture {
 public:
  explicit HoldoutRun(const Job& job = holdout_job(), RunState state = deciding())
      : RoundFixture(job, std::move(state)) {}

  void join_holding(const std::string& name, std::optional<std::uint64_t> held = kHeld) {
    tell(peer_of(name), hello_of(name, false));
    Hello ready = hello_of(name, true);
    ready.data.held_out = held;
    tell(peer_of(name), ready);
  }
  void join_three() {
    for (const char* name : {"ada", "bob", "eve"}) join_holding(name);
  }
  void one_round() {
    for (const char* name : {"ada", "bob", "eve"}) vote(name);
  }
  Holdout holdout_of(std::uint64_t correct) const {
    const auto right = static_cast<std::uint32_t>(correct), all = static_cast<std::uint32_t>(kHeld);
    return {kRoundRun,
            open(),
            machine_digest_,
            {kHeld, correct, 10, {all, 0}, {right, 0}, {right, all - right, 0, 0}}};
  }
  /// Of the parameters that are open now.
  void remember() { machine_digest_ = machine().replica().digest(); }
  void judge(const std::string& name, std::uint64_t correct) {
    tell(peer_of(name), holdout_of(correct));
  }
  void judge_adapted(const std::string& name, std::uint64_t correct) {
    Holdout result = holdout_of(correct);
    result.adapted = true;
    tell(peer_of(name), result);
  }
  const BoardsJudged* judged() const {
    for (const auto& action : actions)
      if (const auto* found = std::get_if<BoardsJudged>(&action)) return found;
    return nullptr;
  }
  /// Two rounds, and what the three boards get right of the model after them.
  void evaluation(std::uint64_t ada, std::uint64_t bob, std::uint64_t eve) {
    one_round();
    one_round();
    remember();
    judge("ada", ada);
    judge("bob", bob);
    judge("eve", eve);
  }

 private:
  std::uint64_t machine_digest_ = 0;
};

}  // namespace round_holdout_test

using round_holdout_test::deciding;
using round_holdout_test::holdout_job;
using round_holdout_test::HoldoutRun;
using round_holdout_test::kHeld;

TEST_CASE("boards evaluate the model after the configured number of rounds",
          "[coordinator][round]") {
  HoldoutRun run;
  run.join_three();
  CHECK(run.last_to<Welcome>("eve")->holdout == 0.1);
  run.one_round();
  CHECK_FALSE(run.last<Update>("*")->measure);
  run.one_round();
  CHECK(run.last<Update>("*")->measure);
  CHECK(run.count<Evaluate>() == 0);
  run.remember();
  run.judge("ada", 20);
  run.judge("bob", 10);
  CHECK(run.judged() == nullptr);
  run.judge("bob", 20);  // The first word counts.
  run.judge("eve", 0);
  const BoardsJudged* judged = run.judged();
  REQUIRE(judged != nullptr);
  CHECK(judged->next_round == RoundId{2});
  CHECK(judged->score.accuracy == Approx(0.5));
  CHECK(judged->score.loss == Approx(0.5));
  CHECK(judged->best);
  REQUIRE(judged->snapshot != nullptr);
  CHECK(judged->snapshot->next_round == RoundId{2});
  CHECK(run.count<SaveHoldout>() == 1);
  CHECK(run.machine().held_out()->boards == 3);
  CHECK(run.member("ada").judged->score.accuracy == 1);
}

TEST_CASE("a judgement that is late, of other parameters or of other classes does not count",
          "[coordinator][round]") {
  HoldoutRun run;
  run.join_three();
  run.one_round();
  run.remember();
  run.judge("ada", 20);  // Nobody asked.
  run.one_round();
  run.judge("ada", 20);  // The digest is of x_1.
  run.remember();
  Holdout other = run.holdout_of(20);
  other.sums.class_samples = {20};
  other.sums.class_correct = {20};
  other.sums.confusion = {20};
  run.tell(HoldoutRun::peer_of("ada"), other);
  CHECK(run.last_to<Refuse>("ada")->reason == RefusalReason::Malformed);
  run.judge("bob", 5);
  run.judge("eve", 5);
  CHECK(run.judged() == nullptr);
  run.judge("ada", 5);
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->score.accuracy == Approx(0.25));
}

TEST_CASE("the wait for a missing evaluation is a multiple of the time that others needed",
          "[coordinator][round]") {
  HoldoutRun run;
  run.join_three();
  run.one_round();
  run.one_round();
  run.remember();
  const Holdout ada = run.holdout_of(10), bob = run.holdout_of(10);
  run.now += std::chrono::seconds(3);
  run.tell(HoldoutRun::peer_of("ada"), ada);
  run.tell(HoldoutRun::peer_of("bob"), bob);
  run.pass(std::chrono::seconds(5));
  CHECK(run.judged() == nullptr);
  run.pass(std::chrono::seconds(2));
  REQUIRE(run.judged() != nullptr);
  CHECK(run.machine().held_out()->boards == 2);
}

TEST_CASE("evaluations by boards can stop a run", "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.patience = 2;
  HoldoutRun run(job);
  run.join_three();
  run.evaluation(10, 10, 10);
  run.evaluation(11, 10, 10);
  run.evaluation(10, 10, 10);
  CHECK(run.last<Goodbye>("*") == nullptr);
  run.evaluation(11, 10, 9);
  REQUIRE(run.last<Goodbye>("*") != nullptr);
  CHECK(run.last<Goodbye>("*")->text == "no better test accuracy in 2 evaluations");
}

TEST_CASE("one of three boards cannot reach the target accuracy alone", "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.target_accuracy = 0.9;
  job.round.silence = std::chrono::seconds(1000);
  HoldoutRun run(job);
  run.join_three();
  run.one_round();
  run.one_round();
  run.remember();
  run.judge("ada", kHeld);
  run.pass(std::chrono::seconds(21));
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->score.accuracy == 1);
  CHECK_FALSE(run.judged()->best);
  CHECK(run.last<Goodbye>("*") == nullptr);
  run.evaluation(kHeld, kHeld, kHeld - 3);
  CHECK(run.last<Goodbye>("*") != nullptr);
}

TEST_CASE("a restarted coordinator continues with earlier evaluations by boards",
          "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.patience = 1;
  HoldoutRun before(job);
  before.join_three();
  before.evaluation(10, 10, 10);
  Bytes saved;
  for (const auto& action : before.actions)
    if (const auto* save = std::get_if<SaveHoldout>(&action)) saved = save->state;
  RunState state = deciding(test::restarted_state(4, {"ada", "bob", "eve"}));
  state.holdout = saved;
  HoldoutRun after(job, std::move(state));
  after.join_three();
  after.evaluation(10, 10, 9);
  CHECK(after.last<Goodbye>("*") != nullptr);
}

TEST_CASE("the final model is judged before the agents leave", "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.rounds = 3;
  HoldoutRun run(job);
  run.join_three();
  run.evaluation(10, 10, 10);
  run.one_round();
  const Goodbye* end = run.last<Goodbye>("*");
  REQUIRE(end != nullptr);
  Goodbye goodbye = *end;
  run.remember();
  for (const char* name : {"ada", "bob"}) {
    run.judge(name, 16);
    run.tell(HoldoutRun::peer_of(name), goodbye);
  }
  CHECK(run.summaries.empty());
  run.tell(HoldoutRun::peer_of("eve"), goodbye);
  REQUIRE(run.summaries.size() == 1);
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->next_round == RoundId{3});
  CHECK(run.judged()->score.accuracy == Approx(0.8));
}

TEST_CASE("the results of adapted copies stand beside those of the final model",
          "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.rounds = 3;
  job.training.adapt = true;
  HoldoutRun run(job);
  run.join_three();
  run.one_round();
  run.one_round();
  run.remember();
  run.judge("ada", 10);
  run.judge_adapted("ada", 20);  // The run is not over.
  CHECK_FALSE(run.member("ada").judged->adapted.known());
  run.one_round();
  const Goodbye goodbye = *run.last<Goodbye>("*");
  run.remember();
  run.judge("ada", 10);
  run.judge_adapted("ada", 18);
  run.judge_adapted("ada", 20);  // The first word counts.
  run.judge("bob", 14);
  run.judge_adapted("eve", 20);  // There is nothing to compare it with.
  for (const char* name : {"ada", "bob", "eve"}) run.tell(HoldoutRun::peer_of(name), goodbye);
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->score.accuracy == Approx(0.6));
  const AdaptedResults& results = run.machine().adapted();
  REQUIRE(results.boards.size() == 2);
  CHECK(results.boards[0].board == "ada");
  CHECK(results.boards[0].shared.accuracy == Approx(0.5));
  CHECK(results.boards[0].adapted.accuracy == Approx(0.9));
  CHECK_FALSE(results.boards[1].adapted.known());
  CHECK(results.adapted_boards == 1);
  CHECK(results.all.samples == 2 * kHeld);
  CHECK(results.all.shared.accuracy == Approx(0.6));
  CHECK(results.all.adapted.accuracy == Approx(0.8));
  CHECK(run.member("ada").judged->adapted.accuracy == Approx(0.9));
}

TEST_CASE("the welcome tells agents to adapt, and their job does not", "[coordinator][round]") {
  Job job = holdout_job();
  const std::string plain = text_for_agents(job);
  job.training.adapt = true;
  CHECK(text_for_agents(job) == plain);
  HoldoutRun run(job);
  run.join_all({"ada", "bob", "eve"});
  CHECK(run.last_to<Welcome>("eve")->begun);
  CHECK(run.last_to<Welcome>("eve")->adapt);
}

TEST_CASE("with test data the boards' judgements are shown, and decide nothing",
          "[coordinator][round]") {
  Job job = holdout_job();
  job.stop.target_accuracy = 0.9;
  HoldoutRun run(job, test::round_state());
  run.join_three();
  run.one_round();
  run.one_round();
  CHECK(run.count<Evaluate>() == 1);
  run.remember();
  for (const char* name : {"ada", "bob", "eve"}) run.judge(name, kHeld);
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->snapshot == nullptr);
  CHECK(run.count<SaveHoldout>() == 0);
  CHECK(run.last<Goodbye>("*") == nullptr);
}

TEST_CASE("agents that state no held-out samples vote, and their results do not count",
          "[coordinator][round]") {
  HoldoutRun run;
  for (const char* name : {"ada", "bob"}) run.join_holding(name, std::nullopt);
  run.join_holding("eve");
  run.one_round();
  run.one_round();
  CHECK(run.open() == RoundId{2});
  run.remember();
  run.judge("ada", 20);
  run.judge("eve", 10);
  REQUIRE(run.judged() != nullptr);
  CHECK(run.judged()->score.accuracy == Approx(0.5));
}

}  // namespace signet

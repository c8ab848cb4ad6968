#include "coordinator/results/run_results.hpp"

#include "coordinator/results/result_store.hpp"
#include "coordinator/store/memory_store.hpp"
#include "core/base/cause.hpp"
#include "core/base/margins.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace run_results_test {

using How = StoredEnding::How;
using Words = std::vector<std::string>;

Job tested_job(std::uint64_t rounds) {
  Job job = test::round_job(1);
  job.stop.rounds = rounds;
  job.evaluate.every = 2;
  return job;
}

/// A run of one board with test data. Its actions are performed at once, and listed in words.
class TestedRun : public test::RoundFixture {
 public:
  explicit TestedRun(const Job& job, RunResults::Saved earlier = {})
      : RoundFixture(job),
        results(machine(), {true, "m.safetensors", 1'000'000'000, {}}, std::move(earlier), now) {
    join("ada");
    advance();
  }

  /// Two rounds, after which the model has this accuracy.
  Words train(double next_accuracy) {
    accuracy = next_accuracy;
    vote("ada");
    Words done = advance();
    vote("ada");
    for (std::string& word : advance()) done.push_back(std::move(word));
    return done;
  }
  /// The board does not confirm the end.
  Words finish() {
    pass(std::chrono::minutes(1));
    return advance();
  }
  Words advance() {
    for (const CoordinatorAction& action : std::exchange(actions, {})) results.follow(now, action);
    Words done;
    while (const auto action = results.next(now))
      if (std::string word = perform(*action); !word.empty()) done.push_back(std::move(word));
    return done;
  }

  RunResults results;
  double accuracy = 0;
  Status disk;
  RunResults::Saved stored;

 private:
  std::string perform(const ResultAction& action) {
    if (const auto* test = std::get_if<TestModel>(&action)) {
      TestResult result;
      result.quality.score = {accuracy, 1 - accuracy};
      results.tested(*test, result);
      return "test " + std::to_string(test->model.round.value);
    }
    if (const auto* write = std::get_if<WriteModel>(&action)) {
      results.written(now, disk, std::nullopt);
      return "write " + std::to_string(write->model.round.value);
    }
    if (const auto* save = std::get_if<SaveEvaluation>(&action)) {
      if (save->waits) step(save->evaluation);
      return "save " + std::to_string(save->evaluation.next_round.value);
    }
    if (const auto* quality = std::get_if<SavedQuality>(&action)) stored.quality = *quality;
    if (const auto* ending = std::get_if<StoredEnding>(&action)) stored.ending = *ending;
    return "";
  }
};

TEST_CASE("a best model is written before its evaluation is saved", "[coordinator][results]") {
  TestedRun run(tested_job(8));
  CHECK(run.train(0.5) == Words{"test 2", "write 2", "save 2"});
  CHECK(run.train(0.4) == Words{"test 4", "save 4"});
  CHECK(run.stored.quality.quality.score.accuracy == 0.4);
  CHECK(run.train(0.6) == Words{"test 6", "write 6", "save 6"});
  CHECK(run.stored.ending == StoredEnding{How::Open, "", {}, "m.safetensors"});
  CHECK(run.train(0.55).empty());
  CHECK_FALSE(run.results.over());
  CHECK(run.finish() == Words{"test 8", "write 8", "save 8"});
  CHECK(run.results.over());
  CHECK(run.stored.ending == StoredEnding{How::Done, "8 rounds done", RoundId{8}, "m.safetensors"});
}

TEST_CASE("a run without evaluations writes its final model once", "[coordinator][results]") {
  Job job = tested_job(4);
  job.evaluate.every = 0;
  job.state.snapshot_every = 2;
  Words first{"write 2"};
  SECTION("after an earlier snapshot") {}
  SECTION("without one") {
    job.state.snapshot_every = 100;
    first.clear();
  }
  TestedRun run(job);
  CHECK(run.train(0.5) == first);
  CHECK(run.train(0.5).empty());
  CHECK(run.finish() == Words{"test 4", "write 4", "save 4"});
}

TEST_CASE("a run whose final model is not written is not done", "[coordinator][results]") {
  TestedRun run(tested_job(2));
  run.train(0.5);
  StoredEnding expected{How::Stopped, "2 rounds done, but the model was not written", RoundId{2},
                        ""};
  run.disk = Error{ErrorKind::Full, "the disk is full"};
  SECTION("the disk is full") {}
  SECTION("the model has diverged") {
    run.disk = Error{ErrorKind::Mismatch, "the training has diverged", Cause::Diverged};
    expected = {How::Failed, "2 rounds done, but training has diverged", RoundId{2}, ""};
  }
  CHECK(run.finish() == Words{"test 2", "write 2", "save 2"});
  CHECK(run.stored.ending == expected);
  CHECK(run.results.write_error());
}

TEST_CASE("a best model that was not written is tried again", "[coordinator][results]") {
  TestedRun run(tested_job(6));
  run.disk = Error{ErrorKind::Full, "the disk is full"};
  CHECK(run.train(0.9) == Words{"test 2", "write 2", "save 2"});
  CHECK(run.results.write_error());
  CHECK(run.train(0.5) == Words{"test 4", "save 4"});
  SECTION("after a minute") {
    run.disk = {};
    run.now += std::chrono::minutes(1);
    CHECK(run.advance() == Words{"write 2"});
    CHECK_FALSE(run.results.write_error());
  }
  SECTION("once at the end") {
    run.train(0.5);
    run.pass(std::chrono::seconds(30));
    CHECK(run.advance() == Words{"test 6", "write 2", "write 6", "save 6"});
  }
  SECTION("when the state cannot be saved any more") {
    run.results.abandon();
    CHECK(run.advance() == Words{"write 2"});
    CHECK(run.results.over());
    CHECK(run.results.ending().how == How::Open);
  }
}

TEST_CASE("advice takes the evaluations before a restart into account", "[coordinator][results]") {
  const auto store = MemoryStore::open(std::make_shared<MemoryDisk>(), Durability::Round);
  REQUIRE((*store)->begin_run({test::kRoundRun, "job", test::kRoundDimension, {}}));
  SavedQuality last{{}, true, {0, 2}};
  last.quality.round = 900;
  last.quality.score = {0.4, 2};
  last.quality.classes = 2;
  last.quality.trivial.accuracy = 0.5;
  for (const ResultAction& action :
       std::vector<ResultAction>{SaveEvaluation{{RoundId{300}, {0.6, 1}}},
                                 SaveEvaluation{{RoundId{900}, {0.4, 2}}}, last})
    REQUIRE(save_result(**store, action));
  const auto saved = recover_results(**store);
  REQUIRE(saved);
  CHECK(saved->quality.comparable);
  CHECK(saved->quality.error_counts == last.error_counts);
  const TestedRun run(tested_job(1000), *saved);
  CHECK(run.results.quality().warnings.at(0).find("has risen since round 300") !=
        std::string::npos);
}

Job held_out_job(std::uint64_t rounds) {
  Job job = test::round_job(3);
  job.stop.rounds = rounds;
  job.evaluate.every = 1;
  job.evaluate.holdout = 0.1;
  job.data.classes = job.model.outputs = 2;
  job.round.silence = std::chrono::hours(1);
  return job;
}

/// A run of three boards, which evaluate the model after each round.
class HeldOutRun : public test::RoundFixture {
 public:
  explicit HeldOutRun(const Job& job) : RoundFixture(job, deciding_state()) {
    restart_results();
    for (const std::string& name : boards_) {
      Hello hello = hello_of(name, true);
      hello.job_version = kJobVersion;
      hello.data.held_out = 100;
      if (is_regression(job.model.loss)) hello.data.target_mean = hello.data.target_variance = {1};
      tell(peer_of(name), hello);
    }
  }

  /// The first `voters` boards vote, and the first `evaluators` send these sums.
  void round(const HoldoutSums& sums, std::size_t evaluators = 3, std::size_t voters = 3) {
    const RoundId voted = open();
    for (std::size_t i = 0; i < voters; ++i) vote(boards_[i]);
    while (open() == voted) pass(job().round.deadline_min);
    for (std::size_t i = 0; i < evaluators; ++i)
      tell(peer_of(boards_[i]),
           Holdout{test::kRoundRun, open(), machine().replica().digest(), sums});
    advance();
    pass(job().round.deadline_min);
    advance();
  }
  /// All boards but one vote and evaluate.
  void rounds_without(const std::string& board, int count, const HoldoutSums& sums) {
    std::iter_swap(std::ranges::find(boards_, board), boards_.rbegin());
    for (int done = 0; done < count; ++done) round(sums, 2, 2);
  }
  /// Replaces the results by what a state file would hold of them.
  void restart_results() {
    const auto quality = unpack_quality(saved_);
    REQUIRE(quality);
    results = std::make_unique<RunResults>(machine(),
                                           RunResults::Setup{false, "last", 1'000'000'000, best_},
                                           RunResults::Saved{{}, *quality, {}}, now);
  }
  /// Returns the offered file.
  std::string finish() {
    pass(std::chrono::minutes(10));
    advance();
    REQUIRE(results->over());
    return results->offered_model();
  }

  std::unique_ptr<RunResults> results;

 private:
  static RunState deciding_state() {
    RunState state = test::round_state();
    state.boards_decide = true;
    return state;
  }
  void advance() {
    for (const CoordinatorAction& action : std::exchange(actions, {})) results->follow(now, action);
    while (const auto action = results->next(now))
      if (const auto* write = std::get_if<WriteModel>(&*action)) {
        if (is_better(write->model.score, best_ ? best_->score : ModelScore()))
          best_ = KeptModel{"best", write->model.round.value, write->model.score};
        results->written(now, {}, best_);
      } else if (const auto* quality = std::get_if<SavedQuality>(&*action)) {
        saved_ = pack_quality(*quality);
      }
  }

  Words boards_{"ada", "bob", "cy"};
  std::optional<KeptModel> best_;
  Bytes saved_;
};

/// The numbers of correct samples in two classes of 100 samples in all.
HoldoutSums classified(std::uint32_t first, std::uint32_t second, std::uint32_t of_second = 50) {
  const std::uint32_t of_first = 100 - of_second;
  return {100,
          first + second,
          10,
          {of_first, of_second},
          {first, second},
          {first, of_first - first, of_second - second, second}};
}

/// The trivial answer has an error of 1.
HoldoutSums with_error(double error) {
  HoldoutSums sums{100, 0, 100 * error, {}, {}, {}};
  sums.error_sum = 100 * error;
  sums.trivial = {{}, 1, 1};
  return sums;
}

Job regression_job(std::uint64_t rounds) {
  Job job = held_out_job(rounds);
  job.model.loss = LossKind::MeanAbsoluteError;
  job.model.outputs = 1;
  job.data.classes = 0;
  return job;
}

TEST_CASE("a model that one board has not evaluated is not the best one",
          "[coordinator][results]") {
  using Evaluations = std::vector<std::pair<std::uint32_t, std::size_t>>;  // correct, boards
  const auto best_round = [](const Evaluations& evaluations) {
    HeldOutRun run(held_out_job(100));
    for (const auto& [correct, boards] : evaluations) run.round(classified(50, correct), boards);
    return run.results->better_model().value_or(KeptModel()).round;
  };
  CHECK(best_round({{15, 3}, {20, 2}, {18, 3}, {17, 3}}) == 3);
  CHECK(best_round({{15, 3}, {20, 2}}) == 1);
  CHECK(best_round({{20, 2}, {18, 2}}) == 0);
  CHECK(best_round({{20, 2}, {18, 3}}) == 2);
}

TEST_CASE("a regression offers the round with the lowest loss, however small its lead",
          "[coordinator][results]") {
  Job job = regression_job(2);
  std::string offered = "best";
  SECTION("usually") {}
  SECTION("but not with stop.patience") {
    job.stop.patience = 10;
    offered = "last";
  }
  HeldOutRun run(job);
  run.round(with_error(0.5));
  CHECK(run.results->outcome() == ModelOutcome::None);
  run.round(with_error(0.501));
  CHECK(run.finish() == offered);
  CHECK(run.results->outcome() == ModelOutcome::Useful);
}

TEST_CASE("a classifier offers its last round unless that does harm", "[coordinator][results]") {
  const bool does_harm = GENERATE(false, true);
  HeldOutRun run(held_out_job(2));
  run.round(classified(50, 44));
  run.round(classified(50, does_harm ? 40 : 41));
  CHECK(run.finish() == (does_harm ? "best" : "last"));
}

TEST_CASE("a job that balances its classes is judged by the balanced accuracy",
          "[coordinator][results]") {
  Job job = held_out_job(2);
  job.training.balance_classes = true;
  HeldOutRun run(job);
  run.round(classified(81, 10, 10));
  run.round(classified(90, 5, 10));
  CHECK(run.finish() == "best");
  const Quality quality = run.results->quality();
  CHECK(quality.score.accuracy.value_or(0) == Approx(0.91));
  CHECK(quality.score.balanced_accuracy.value_or(0) == Approx(0.95));
  CHECK(quality.trivial.balanced_accuracy == 0.5);
}

TEST_CASE("after incomplete evaluations, only a lost board makes a run offer an early model",
          "[coordinator][results]") {
  const bool is_lost = GENERATE(false, true);
  HeldOutRun run(regression_job(12));
  run.round(with_error(0.5));
  for (int round = 1; round < 12; ++round) run.round(with_error(0.2), 2, is_lost ? 2 : 3);
  CHECK(run.finish() == (is_lost ? "best" : "last"));
}

TEST_CASE("a weak early model is not offered if it lacks more votes than a board has missed",
          "[coordinator][results]") {
  const bool restarts = GENERATE(false, true);
  const auto [complete, turn, offered] = GENERATE(table<int, int, std::string>(
      {{1, 12, "last"}, {1, 6, "last"}, {1, 5, "best"}, {25, 0, "best"}, {25, 1, "best"}}));
  CAPTURE(restarts, complete, turn);
  HeldOutRun run(held_out_job(static_cast<std::uint64_t>(complete + 2 * turn) + 10));
  for (int round = 0; round < complete; ++round) run.round(classified(41, 41));
  run.rounds_without("ada", turn, classified(45, 45));
  run.rounds_without("bob", turn, classified(46, 46));
  if (restarts) run.restart_results();
  run.rounds_without("cy", 10, classified(47, 47));
  CHECK(run.finish() == offered);
}

TEST_CASE("boards that pause in turns get the last model only if it is much better",
          "[coordinator][results]") {
  const bool has_classes = GENERATE(false, true), has_patience = GENERATE(false, true);
  const std::uint32_t error = GENERATE(10U, 14U);
  CAPTURE(has_classes, has_patience, error);
  const auto sums = [&](std::uint32_t percent) {
    return has_classes ? classified(50, 50 - percent) : with_error(percent / 100.0);
  };
  Job job = has_classes ? held_out_job(34) : regression_job(34);
  if (has_patience) job.stop.patience = 100;
  HeldOutRun run(job);
  run.round(sums(20));
  for (const char* board : {"ada", "bob", "cy"}) run.rounds_without(board, 11, sums(error));
  CHECK(run.finish() == (error == 10 ? "last" : "best"));
}

TEST_CASE("a class that only the lost board has measured keeps the early model",
          "[coordinator][results]") {
  Job job = held_out_job(35);
  job.data.classes = job.model.outputs = 3;
  const HoldoutSums weak{100, 80, 10, {40, 40, 20}, {30, 30, 20}, {30, 10, 0, 10, 30, 0, 0, 0, 20}};
  const HoldoutSums all{100, 100, 1, {40, 40, 20}, {40, 40, 20}, {40, 0, 0, 0, 40, 0, 0, 0, 20}};
  const HoldoutSums two{100, 100, 1, {50, 50, 0}, {50, 50, 0}, {50, 0, 0, 0, 50, 0, 0, 0, 0}};
  const bool is_lost = GENERATE(false, true);
  HeldOutRun run(job);
  run.round(weak);
  run.rounds_without("ada", 12, weak);
  run.rounds_without("bob", 12, weak);
  run.rounds_without("cy", 10, is_lost ? two : all);
  CHECK(run.finish() == (is_lost ? "best" : "last"));
}

TEST_CASE("only a blended forecast is useful although the trivial answer beats it",
          "[coordinator][results]") {
  Job job = regression_job(1);
  job.data.series.derive = Derive::Changes;
  job.data.series.drifts = GENERATE(false, true);
  HeldOutRun run(job);
  run.round(with_error(1.2));
  run.finish();
  CHECK(run.results->outcome() ==
        (job.data.series.drifts ? ModelOutcome::Useful : ModelOutcome::NotUseful));
  CHECK(verdict_of(run.results->quality()) == Verdict::NoBetter);
  CHECK(run.results->quality().warnings.at(0).ends_with("except in ONNX.") ==
        job.data.series.drifts);
}

TEST_CASE("held-out rows of a labelled fault decide on the model", "[coordinator][results]") {
  Job job = held_out_job(2);
  job.data.normal_class = "0";
  job.data.label_column = "state";
  HeldOutRun run(job);
  run.round(classified(90, 0, 10));
  run.round(classified(85, 0, 10));
  CHECK(run.finish() == "best");
  CHECK(run.results->outcome() == ModelOutcome::NotUseful);
  CHECK(run.results->quality().false_alarms.count() == 0);
}

TEST_CASE("a job with periods says which stop conditions it ignores", "[coordinator][results]") {
  Job job = held_out_job(2);
  job.data.normal_class = "0";
  job.data.label_column = "";
  job.stop.patience = 5;
  std::string expected = "The run ignores stop.patience, because";
  SECTION("one") {}
  SECTION("both") {
    job.stop.target_accuracy = 0.9;
    expected = "The run ignores stop.target_accuracy and stop.patience, because";
  }
  HeldOutRun run(job);
  run.round(classified(50, 50));
  run.round(classified(50, 50));
  run.finish();
  const Words warnings = run.results->quality().warnings;
  REQUIRE(warnings.size() == 1);
  CHECK(warnings[0].starts_with(expected));
  CHECK(check_test_data(job, false));
}

}  // namespace run_results_test
}  // namespace signet

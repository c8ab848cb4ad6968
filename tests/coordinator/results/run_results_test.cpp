#include "coordinator/results/run_results.hpp"

#include "coordinator/results/result_store.hpp"
#include "coordinator/store/memory_store.hpp"
#include "core/base/cause.hpp"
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

TEST_CASE("a run is compared with the last one of its job that has trained",
          "[coordinator][results]") {
  std::vector<RunResult> runs{{"1", "room"}, {"2", "room"}, {"3", "other"},
                              {"4", "room"}, {"5", "room"}, {"6", "room"}};
  for (RunResult& run : runs) run.round = run.id == "4" ? 0 : 9;
  runs[1].boards = {{"ada", 100, 0, {}, ""}, {"bob", 300, 0, {}, ""}};
  CHECK(earlier_samples(runs, "1", "room").id.empty());
  SampleWatch watch(earlier_samples(runs, "5", "room"));
  CHECK_FALSE(watch.add("ada", 0));
  CHECK(watch.warnings().empty());
  CHECK_FALSE(watch.add("ada", 50));
  CHECK(watch.warnings().at(0).starts_with(
      "This run has far fewer samples than run 2: 50 instead of 400."));
  CHECK_FALSE(watch.add("bob", 150));
  CHECK(watch.warnings().empty());
  CHECK_FALSE(watch.add("new", 5));
  CHECK(watch.add("ada", 49));
  CHECK(watch.warnings() == Words{"Board ada has far fewer samples than in run 2: 49 instead of "
                                  "100. Check its data files with `signet-agent doctor`."});
}

TEST_CASE("the warnings about few samples are saved with the result", "[coordinator][results]") {
  RunResults::Saved saved;
  saved.earlier = {"7", {{"ada", 21}}};
  TestedRun run(tested_job(2), saved);
  run.train(0.5);
  run.finish();
  const Words& warnings = run.stored.quality.quality.warnings;
  REQUIRE(warnings.size() == 2);
  for (const std::string& warning : warnings)
    CHECK(warning.find("run 7: 10 instead of 21") != std::string::npos);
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

/// The round of the best model, after evaluations with these numbers of correct samples by board.
std::optional<std::uint64_t> best_round(
    const std::vector<std::vector<std::uint32_t>>& evaluations) {
  Job job = test::round_job(3);
  job.evaluate.every = 1;
  job.evaluate.holdout = 0.1;
  job.data.classes = job.model.outputs = 2;
  job.round.silence = std::chrono::hours(1);
  RunState state = test::round_state();
  state.boards_decide = true;
  test::RoundFixture f(job, std::move(state));
  RunResults results(f.machine(), {false, "m.safetensors", 1'000'000'000, {}}, {}, f.now);
  std::optional<KeptModel> best;
  const auto advance = [&] {
    for (const CoordinatorAction& action : std::exchange(f.actions, {}))
      results.follow(f.now, action);
    while (const auto action = results.next(f.now))
      if (const auto* write = std::get_if<WriteModel>(&*action)) {
        if (is_better(write->model.score, best ? best->score : ModelScore()))
          best = KeptModel{"m.best.safetensors", write->model.round.value, write->model.score};
        results.written(f.now, {}, best);
      }
  };
  const Words boards{"ada", "bob", "cy"};
  for (const std::string& name : boards) {
    Hello hello = test::RoundFixture::hello_of(name, true);
    hello.data.held_out = 20;
    f.tell(test::RoundFixture::peer_of(name), hello);
  }
  for (const auto& correct : evaluations) {
    for (const std::string& name : boards) f.vote(name);
    for (std::size_t i = 0; i < correct.size(); ++i)
      f.tell(test::RoundFixture::peer_of(boards[i]),
             Holdout{test::kRoundRun,
                     f.open(),
                     f.machine().replica().digest(),
                     {20, correct[i], 10, {20, 0}, {correct[i], 0}, {correct[i], 0, 0, 0}}});
    advance();
    f.pass(job.round.deadline_min);
    advance();
  }
  const auto kept = results.better_model();
  return kept ? std::optional(kept->round) : std::nullopt;
}

TEST_CASE("a model that one board has not evaluated is not the best one",
          "[coordinator][results]") {
  CHECK(best_round({{15, 15, 15}, {20, 20}, {18, 18, 18}, {17, 17, 17}}) == 3U);
  CHECK(best_round({{15, 15, 15}, {20, 20}}) == 1U);
  CHECK_FALSE(best_round({{20, 20}, {18, 18}}));
  CHECK(best_round({{20, 20}, {18, 18, 18}}) == 2U);
}

}  // namespace run_results_test
}  // namespace signet

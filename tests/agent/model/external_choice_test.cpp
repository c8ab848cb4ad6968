#include "agent/model/external_choice.hpp"

#include <limits>

#include "agent/model/board_labels.hpp"
#include "agent/model/score_keeper.hpp"
#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::external_choice_test {

constexpr float kBad = 1e6F;  // The trainer's loss is not finite for it.

/// The first parameter is the loss, to which a buffer is added. The second one counts the mistakes.
class Judge final : public Trainer {
 public:
  DataSummary summary() const override { return {}; }
  std::vector<float> initial_parameters() const override { return {}; }
  void set_normalisation(Normalisation /*normalisation*/) override {}
  const Contribution& learn(RoundId /*round*/, std::span<const float> /*at*/) override {
    return none_;
  }
  void use_tensors(const SharedTensors& given) override { tensors = given; }
  HoldoutSums measure(std::span<const float> parameters, std::size_t /*first*/) override {
    ++evaluations;
    const float buffer = tensors && !tensors->buffers.empty() ? tensors->buffers[0].values[0] : 0;
    HoldoutSums sums;
    sums.samples = samples;
    sums.correct = samples - static_cast<std::uint64_t>(parameters[1]);
    sums.loss_sum = parameters[0] >= kBad
                        ? std::numeric_limits<double>::infinity()
                        : double{parameters[0] + buffer + spoil} * static_cast<double>(samples);
    return sums;
  }

  SharedTensors tensors;
  std::uint64_t samples = 1000;
  int evaluations = 0;
  float spoil = 0;  // of the held-out samples

 private:
  Contribution none_;
};

SharedTensors with_buffer(float value, const std::string& name = "weight") {
  return std::make_shared<const ExternalTensors>(ExternalTensors{
      {{name, {3}}}, {{"norm.running_mean", {1}, {value}}}, 1, TensorMatching::ByName});
}

struct Board {
  explicit Board(const std::string& keys = "evaluate.holdout = 0.1\n") {
    REQUIRE(set_log_level("off"));
    const auto parsed = parse_job(
        "name = \"own\"\nmodel.type = \"external\"\nmodel.parameters = 3\n"
        "model.start = \"start.safetensors\"\n" +
            keys,
        "job");
    REQUIRE(parsed);
    job = *parsed;
  }
  ~Board() { static_cast<void>(bool{set_log_level("info")}); }

  /// A run that evaluates these models, each of which is a loss and a number of mistakes.
  void train(const std::vector<std::vector<float>>& models, const SharedTensors& merged = {}) {
    ++run;
    tensors = merged;
    ScoreKeeper scores(files, job);
    judge.use_tensors(tensors);
    scores.use_tensors(tensors);
    for (std::vector<float> model : models) {
      model.resize(3);
      scores.add(judge, model, judge.measure(model, 0), Instant());
    }
    scores.save();
  }
  Choice offer(std::vector<float> model, bool forced = false) const {
    model.resize(3);
    Candidate candidate{job, model_card(job), std::move(model), board_labels(job)};
    candidate.card.run = to_hex(run);
    candidate.card.tensors = tensors;
    candidate.forced = forced;
    candidate.may_be_held = true;
    candidate.review = review;
    return choose_model(std::move(candidate), files, {}, {});
  }
  Choice night(const std::vector<float>& model, const SharedTensors& merged = {}) {
    train({model}, merged);
    return offer(model);
  }

  TemporaryFolder folder;
  BoardModels files{{.file = folder / "m.safetensors"}, "ada"};
  Job job;
  Judge judge;
  SharedTensors tensors;
  std::uint64_t run = 0;
  OfferReview review = OfferReview::None;
};

constexpr auto kTaken = OfferOutcome::Taken, kDeclined = OfferOutcome::Declined;
constexpr const char* kClassifier =
    "evaluate.holdout = 0.1\nmodel.loss = \"softmax_cross_entropy\"\ndata.classes = 2\n";

TEST_CASE("an external model with a much higher loss is declined", "[agent][model]") {
  Board board;
  CHECK(board.night({2}).score.loss == 2);
  const Choice worse = board.night({3.25F});
  CHECK(worse.outcome == kDeclined);
  CHECK(worse.score.loss == 2);
  CHECK(worse.reason.starts_with(
      "it is worse than the old model, with a loss of 3.25 against the old model's 2 on 1000 "
      "held-out samples; if the trainer holds out other samples in each run"));
  const Choice similar = board.night({2.75F});
  CHECK(similar.outcome == kTaken);
  CHECK(similar.check == OfferCheck::Usual);
}

TEST_CASE("spoiled held-out samples do not make two bad results a good night", "[agent][model]") {
  Board board;
  board.night({2});
  board.judge.spoil = 10;
  const Choice held = board.night({2.5F});
  CHECK((held.outcome == kDeclined && held.check == OfferCheck::WorseNight && held.is_compared));
  CHECK(held.reason ==
        "the night is much worse than that of the old model, which then had 2; the new model "
        "has a loss of 12.5 against the old model's 12 on 1000 held-out "
        "samples");
  CHECK(board.offer({2.5F}, true).outcome == kTaken);
  CHECK(board.night({3}).outcome == kTaken);
}

TEST_CASE("a board decides on a best round, a rollback and a forced offer", "[agent][model]") {
  Board board;
  board.night({2});
  board.judge.evaluations = 0;
  board.train({{9}, {1}, {8}});
  CHECK(board.judge.evaluations == 4);
  CHECK(board.offer({8}).outcome == kDeclined);
  CHECK(board.offer({1}).outcome == kTaken);
  CHECK(board.offer({2}).outcome == kDeclined);
  CHECK(board.offer({2}, true).outcome == kTaken);
  CHECK(board.offer({9}).outcome == kDeclined);
}

TEST_CASE("classifiers are compared by mistakes if either has a correct answer", "[agent][model]") {
  Board board(kClassifier);
  board.night({1, 1000});
  CHECK(board.night({5, 1000}).outcome == kDeclined);
  CHECK(board.night({5, 100}).score == ModelScore{.accuracy = 0.9});
  CHECK(board.night({1, 160}).outcome == kDeclined);
  CHECK(board.night({50, 155}).outcome == kTaken);
}

TEST_CASE("the model in use is evaluated with its own buffers", "[agent][model]") {
  Board board;
  board.night({1}, with_buffer(1));
  const SharedTensors merged = with_buffer(10);
  const Choice choice = board.night({0.5F}, merged);
  CHECK(choice.outcome == kDeclined);
  CHECK(choice.score.loss == 2);
  CHECK(board.judge.tensors == merged);
}

TEST_CASE("a model with a fixed row is recognised in its file", "[agent][model]") {
  ExternalTensors padded{{{"words", {3, 1}, {7}, 2}}, {}, 0, TensorMatching::ByName};
  const auto tensors = std::make_shared<const ExternalTensors>(padded);
  Board board;
  board.night({1, 0, 3}, tensors);
  board.train({{5, 0, 4}}, tensors);
  padded.parameters[0].values.clear();
  board.tensors = std::make_shared<const ExternalTensors>(padded);
  CHECK(board.offer({5, 0, 7}).outcome == kDeclined);
}

TEST_CASE("a board that cannot compare follows the others, and says why", "[agent][model]") {
  Board board;
  board.night({1}, with_buffer(0));
  std::string why;
  SECTION("other tensors") {
    board.train({{9}}, with_buffer(0, "other"));
    why = "which has other tensors";
  }
  SECTION("a missed run") {
    ++board.run;
    why = "has missed its evaluation";
  }
  SECTION("few samples") {
    board.judge.samples = 19;
    board.train({{9}}, with_buffer(0));
    why = "holds out too few samples";
  }
  SECTION("no held-out samples") {
    ++board.run;
    board.job.evaluate.holdout.reset();
    why = "the job has no evaluate.holdout";
  }
  SECTION("a damaged file of scores") {
    board.train({{9}}, with_buffer(0));
    const std::string text = GENERATE("", "[]", R"({"pairs": [[["a", 1, 2, 0], 3]]})");
    REQUIRE(write_file_atomically(board.files.path_with(".own.scores"), view_bytes(text)));
    why = "has missed its evaluation";
  }
  board.review = OfferReview::Open;
  CHECK(board.offer({9}).outcome == OfferOutcome::Waiting);
  board.review = OfferReview::Declined;
  CHECK(board.offer({9}).outcome == kDeclined);
  board.review = OfferReview::Passed;
  const Choice choice = board.offer({9});
  CHECK(choice.outcome == kTaken);
  CHECK(choice.check == OfferCheck::NotCompared);
  CHECK(choice.reason.find(why) != std::string::npos);
}

TEST_CASE("a loss that is not finite blames the model or the data", "[agent][model]") {
  const bool classifies = GENERATE(false, true);
  Board board = classifies ? Board(kClassifier) : Board();
  board.night({1, 10});
  const Choice of_model = board.night({kBad, 10});
  CHECK(of_model.outcome == kDeclined);
  CHECK(of_model.check == OfferCheck::Usual);
  CHECK(of_model.reason == "the loss of only the new model is not finite on 1000 held-out samples");
  REQUIRE(board.offer({kBad, 10}, true).outcome == kTaken);
  CHECK(board.night({kBad, 500}).outcome == kDeclined);
  const Choice of_data = board.night({kBad, 11});
  CHECK(of_data.outcome == (classifies ? kTaken : kDeclined));
  CHECK(of_data.check == OfferCheck::DataNotFinite);
  CHECK(board.night({100, 10}).outcome == kTaken);
}

TEST_CASE("the scores of a long run stay small", "[agent][model]") {
  Board board;
  board.night({1});
  board.train(std::vector<std::vector<float>>(ScoreKeeper::kPairsMax + 5, {7}));
  CHECK(read_scores(board.files, "own").size() == ScoreKeeper::kPairsMax);
  CHECK(board.offer({7}).outcome == kDeclined);
}

}  // namespace signet::test::external_choice_test

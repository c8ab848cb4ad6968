#include <thread>

#include "agent/model/local_layers.hpp"
#include "agent/model/model_keeper.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/unfinished_model.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace adapted_files_test {

/// The arguments are further keys of these layers.
Job gathering_job(const std::string& last_layer = "", const std::string& first_layer = "") {
  const auto job =
      parse_job(R"(name = "doors"
data = { format = "csv", label = "state", classes = "gather" }
training.adapt = "yes"
rate.horizon = "open"
model.input = [2]
model.layers = [{ type = "dense", units = 2)" +
                    first_layer + R"( }, { type = "dense", units = 3)" + last_layer + " }]",
                "job");
  INFO((job ? "" : job.error().message));
  REQUIRE(job);
  return *job;
}

/// Its columns and classes have another order than those of the run.
Dataset door_samples(int each = 20, std::vector<std::string> classes = {"shut", "open"},
                     std::vector<std::string> columns = {"b", "a"}) {
  std::vector<float> features;
  std::vector<std::int32_t> labels;
  for (int i = 0; i < 2 * each; ++i) {
    features.insert(features.end(), {static_cast<float>(i % 2), static_cast<float>(i) / 10});
    labels.push_back(i % 2);
  }
  DataNotes notes;
  notes.columns = std::move(columns);
  notes.classes = std::move(classes);
  notes.classes_gathered = true;
  return {{2}, features, labels, {}, notes};
}

const Normalisation kScales{{2, 0.5F}, {1.5F, 0.25F}, {}, {}, {"a", "b"}, {"open", "shut"}};

/// A board in the 7th round of a run without a planned end. Each function is a process of its own.
class AdaptingBoard : public TemporaryFolder {
 public:
  explicit AdaptingBoard(Job of_run = gathering_job(), Dataset own = door_samples())
      : job(std::move(of_run)),
        data(std::move(own)),
        shared(Network::create(job.model)->initial_parameters(1)) {}

  Job job;
  Dataset data;
  std::vector<float> shared;

  /// Writes the files of an agent of 0.11 that ended before it had adapted its first model.
  void leave_unfinished() const {
    ModelCard card = model_card(job);
    card.run = to_hex(5);
    card.round = 7;
    add_data(kScales, card);
    const BoardModels files({.file = file()}, "ada");
    REQUIRE(files.write(own_model(card, shared, nullptr),
                        {.more = {{kJobToAdaptKey, canonical_text(job)}}},
                        BoardModels::Copy::Always));
  }
  void save_during_run() {
    ModelKeeper keeper = keeper_in_run();
    Worker worker(waker_);
    const Replica replica(shared, RoundId{7});
    for (const int minute : {1, 2})
      keeper.look(Instant(std::chrono::minutes(minute)), {&replica, {}, trainer()}, worker);
    while (!keeper.finish(true)) std::this_thread::yield();
  }
  /// Returns how often the data were loaded.
  int restart() {
    int loads = 0;
    ModelKeeper keeper({.file = file()});
    Worker worker(waker_);
    keeper.resume(
        "ada",
        [&](const Job& stored, const std::string& name) -> Result<std::unique_ptr<Trainer>> {
          ++loads;
          auto learner = Learner::create(stored, name, data);
          if (!learner) return learner.error();
          return std::unique_ptr<Trainer>(std::make_unique<Learner>(*std::move(learner)));
        },
        worker);
    while (!keeper.finish(true)) std::this_thread::yield();
    return loads;
  }

  std::string file() const { return *this / "m.safetensors"; }
  Bytes content() const { return *read_file(file()); }
  TrainedModel model() const { return *read_model_file(content()); }
  std::string label(const char* key) const { return read_labels(file())->text(key); }
  /// The result of adapt() for `shared`.
  std::vector<float> expected() const { return *adapt(job, shared, {*trainer()->data(), kScales}); }

 private:
  ModelKeeper keeper_in_run() const {
    ModelKeeper keeper({.file = file()}, [this](const Job& /*job*/) -> Result<BoardSamples> {
      return board_samples(data);
    });
    keeper.begin(job, "ada");
    keeper.use(RunId{5}, kScales);
    return keeper;
  }
  std::shared_ptr<const Trainer> trainer() const {
    auto learner = std::make_shared<Learner>(*Learner::create(job, "ada", data));
    learner->set_normalisation(kScales);
    learner->restore_own_layers(shared);
    return learner;
  }

  Waker waker_;
};

std::string digest_text(const std::vector<float>& parameters) {
  return to_hex(digest(std::span<const float>(parameters)));
}

TEST_CASE("the files of a board are adapted when a run renews them", "[agent][model]") {
  AdaptingBoard board;
  board.save_during_run();
  const TrainedModel model = board.model();
  CHECK(model.parameters == board.expected());
  CHECK(model.parameters != board.shared);
  CHECK(model.card.digest == digest_text(model.parameters));
  CHECK(model.card.adapted_from == digest_text(board.shared));
  CHECK(normalisation_of(model.card) == kScales);
  CHECK(*read_file(board / "m.doors.safetensors") == board.content());
  CHECK(names_in(board.path(), "")->size() == 2);
  CHECK(board.restart() == 0);
}

TEST_CASE("a board that cannot adapt keeps the shared model", "[agent][model]") {
  AdaptingBoard board(gathering_job(), door_samples(9));
  board.save_during_run();
  CHECK(board.model().parameters == board.shared);
  CHECK(board.model().card.adapted_from.empty());
  CHECK(board.restart() == 0);
}

TEST_CASE("a diverged model is not adapted, and replaces nothing", "[agent][model]") {
  AdaptingBoard board;
  board.save_during_run();
  const Bytes before = board.content();
  board.shared[0] = GENERATE(1e20F, NAN);
  board.save_during_run();
  CHECK(board.content() == before);
}

TEST_CASE("the next process completes an interrupted adaptation, with the same model",
          "[agent][model]") {
  const Job job = gathering_job(GENERATE("", ", trainable = false"));
  AdaptingBoard whole(job), interrupted(job);
  whole.save_during_run();
  interrupted.leave_unfinished();
  CHECK(interrupted.model().parameters == interrupted.shared);
  CHECK(interrupted.model().card.adapted_from.empty());
  CHECK(interrupted.restart() == 1);
  CHECK(interrupted.model().parameters == whole.model().parameters);
  CHECK(*read_file(interrupted / "m.doors.safetensors") == interrupted.content());
  CHECK(interrupted.restart() == 0);
}

TEST_CASE("an interrupted adaptation waits for data that fit its model", "[agent][model]") {
  AdaptingBoard board;
  board.leave_unfinished();
  const Bytes shared = board.content();
  for (const Dataset& other : {door_samples(0), door_samples(20, {"up", "down"}),
                               door_samples(20, {"shut", "open"}, {"b", "c"})}) {
    board.data = other;
    CHECK(board.restart() == 1);
    CHECK(board.content() == shared);
  }
  board.data = door_samples();
  board.restart();
  CHECK(board.model().parameters == board.expected());
}

TEST_CASE("a file with the text of another job is not adapted", "[agent][model]") {
  AdaptingBoard board;
  board.leave_unfinished();
  Job other = board.job;
  other.model.layers.front().units = 5;
  const auto error = [&](const std::string& text) {
    const auto model = load_unfinished(board.file(), text, "ada", {});
    return model ? "" : model.error().message;
  };
  CHECK(error(canonical_text(other)) == "the job settings in the file do not match the model");
  CHECK(error("name = ").starts_with("job_to_adapt:1"));
}

TEST_CASE("an adapted file has the local layers that the run continues with", "[agent][model]") {
  AdaptingBoard board(gathering_job("", R"(, trainable = "local")"));
  board.save_during_run();
  const std::vector<float> stored = board.model().parameters;
  CHECK(stored != board.shared);
  CHECK(std::equal(stored.begin(), stored.begin() + 6, board.shared.begin()));

  // The file as it is before the adaptation.
  const Bytes whole = board.content();
  TrainedModel before = board.model();
  before.parameters = board.shared;
  before.card.digest = std::exchange(before.card.adapted_from, "");
  const Metadata more{{kLocalStartKey, board.label(kLocalStartKey)},
                      {kJobToAdaptKey, canonical_text(board.job)}};
  REQUIRE(ModelFiles(board.file(), {}).write(before, {.more = more}));
  CHECK(board.restart() == 1);
  CHECK(board.content() == whole);
}

}  // namespace adapted_files_test
}  // namespace signet::test

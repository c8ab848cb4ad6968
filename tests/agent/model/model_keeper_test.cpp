#include "agent/model/model_keeper.hpp"

#include <algorithm>
#include <filesystem>
#include <future>
#include <thread>

#include "agent/model/stored_model.hpp"
#include "core/data/dataset.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace model_keeper_test {

using std::chrono::seconds;

/// The data of a board; it learns nothing.
class DataOnly final : public Trainer {
 public:
  const Dataset* data() const override { return &data_; }
  DataSummary summary() const override { return {}; }
  std::vector<float> initial_parameters() const override { return {}; }
  void set_normalisation(Normalisation /*normalisation*/) override {}
  const Contribution& learn(RoundId /*round*/, std::span<const float> /*at*/) override {
    return none_;
  }

 private:
  Dataset data_{{2}, std::vector<float>{1, 2, 3, 4, 5, 9}, {}, {}};
  Contribution none_;
};

Job small_autoencoder() {
  Job job;
  job.name = "normal";
  job.data.format = "csv";
  job.model.input = {2};
  job.model.loss = LossKind::Reconstruction;
  LayerSpec dense;
  dense.units = 2;
  job.model.layers = {dense};
  return job;
}

void store(ModelKeeper& keeper, const ModelKeeper::Current& current) {
  Waker waker;
  Worker worker(waker);
  keeper.store(current, worker);
  while (!keeper.finish(true)) std::this_thread::yield();
}

/// A keeper whose clock the test moves.
class Scene {
 public:
  explicit Scene(Horizon horizon = Horizon::Rounds)
      : kept_(folder_ /
              (horizon == Horizon::Open ? "m.safetensors" : "m.normal.training.safetensors")) {
    REQUIRE(set_log_level("off"));
    rules_.file = folder_ / "m.safetensors";
    rules_.onnx = true;
    Job job = small_autoencoder();
    job.rate.horizon = horizon;
    keeper_.emplace(rules_, [this](const Job& /*job*/) -> Result<BoardSamples> {
      return board_samples(*trainer_->data());
    });
    keeper_->begin(job, "ada");
  }
  ~Scene() { static_cast<void>(bool{set_log_level("info")}); }

  ModelKeeper& keeper() { return *keeper_; }
  /// Looks so many seconds after the beginning, at a replica that waits for round `round`.
  void look(int second, std::uint64_t round) {
    const Replica replica = at_round(round);
    worker_.emplace(waker_);
    keeper_->look(Instant(seconds(second)), {&replica, {}, trainer_}, *worker_);
    while (!worker_->idle()) std::this_thread::yield();
  }
  void finish(std::uint64_t round) {
    const Replica replica = at_round(round);
    store(*keeper_, {&replica, {}, trainer_});
  }
  std::optional<ModelCard> kept() const {
    const auto bytes = read_file(kept_);
    if (!bytes) return std::nullopt;
    auto model = read_model_file(*bytes);
    REQUIRE(model);
    return std::move(model->card);
  }
  std::uint64_t round_kept() const { return kept() ? kept()->round : 0; }
  bool has_onnx() const { return exists(folder_ / "m.onnx"); }
  bool uses_a_model() const { return !BoardModels(rules_, "ada").in_use().empty(); }

 private:
  static Replica at_round(std::uint64_t round) {
    return {{1, 0, 0, 1, 0, static_cast<float>(round) * 1e-6F}, RoundId{round}};
  }

  TemporaryFolder folder_;
  std::string kept_;
  ModelRules rules_;
  std::optional<ModelKeeper> keeper_;
  std::shared_ptr<const Trainer> trainer_ = std::make_shared<DataOnly>();
  Waker waker_;
  std::optional<Worker> worker_;
};

/// A board whose second layer, of 6 parameters, is its own.
class OwnLayer final : public Trainer {
 public:
  /// `value`: of these parameters; none if they were not trained.
  explicit OwnLayer(std::optional<float> value) : value_(value) {}
  DataSummary summary() const override { return {}; }
  std::vector<float> initial_parameters() const override { return {}; }
  void set_normalisation(Normalisation /*normalisation*/) override {}
  const Contribution& learn(RoundId /*round*/, std::span<const float> /*at*/) override {
    return none_;
  }
  bool put_own_layers(std::span<float> parameters) const override {
    if (value_) std::fill(parameters.begin() + 6, parameters.end(), *value_);
    return value_.has_value();
  }

 private:
  std::optional<float> value_;
  Contribution none_;
};

/// A board that takes part in runs of models with a local layer, each in a process of its own.
class Board : public TemporaryFolder {
 public:
  /// Replicas have `shared` in their shared layer, and `start` in their local one.
  struct Run {
    std::string job;
    std::uint64_t id = 0;
    float shared = 1, start = 1;
    Normalisation normalisation = {};
  };

  void train(const Run& run, std::optional<float> own) const {
    ModelKeeper keeper = keeper_of(run);
    const Replica replica = replica_of(run);
    store(keeper, {&replica, {}, std::make_shared<OwnLayer>(own)});
  }
  /// Like an offer, puts the saved model of the job's last run into use.
  void take(const std::string& job) const {
    const BoardModels files({.file = *this / "m.safetensors"}, "ada");
    const auto saved = read_stored(files.in_training(job));
    REQUIRE(saved);
    REQUIRE(files.write(saved->model, {.more = saved->more()}, BoardModels::Copy::Always));
  }
  /// The value that the local layer begins with; 0 if it is that of the replica.
  float finds(const Run& run, bool given_start) const {
    const auto parameters = keeper_of(run).own_layers(replica_of(run), given_start)();
    return parameters.empty() ? 0 : parameters.back();
  }
  /// The value of the local layer in a file; 0 without the file.
  float own_in(const std::string& name) const {
    const auto bytes = read_file(*this / (name + ".safetensors"));
    return bytes ? read_model_file(*bytes)->parameters.back() : 0;
  }
  std::size_t files() const { return names_in(path(), "")->size(); }

 private:
  static Replica replica_of(const Run& run) {
    std::vector<float> x(6, run.shared);
    x.resize(12, run.start);
    return {std::move(x), RoundId{3}};
  }
  ModelKeeper keeper_of(const Run& run) const {
    Job job = small_autoencoder();
    job.name = run.job;
    job.model.layers.push_back(job.model.layers.front());
    job.model.layers.back().trainable = false;
    job.model.layers.back().local = true;
    ModelKeeper keeper({.file = *this / "m.safetensors"});
    keeper.begin(job, "ada");
    keeper.use(RunId{run.id}, run.normalisation);
    return keeper;
  }
};

TEST_CASE("a run replaces no model of another run, but keeps its local layers", "[agent][model]") {
  const Board board;
  board.train({"doors", 1}, 10);
  board.train({"doors", 1}, 11);
  CHECK(board.files() == 1);
  board.take("doors");
  board.train({"pumps", 2}, 20);
  CHECK(board.own_in("m") == 11);
  CHECK(board.own_in("m.doors") == 11);
  CHECK(board.own_in("m.pumps.training") == 20);
  CHECK(board.files() == 3);
  board.train({"doors", 3}, 30);
  CHECK(board.own_in("m.doors") == 11);
  CHECK(board.own_in("m.doors.training") == 30);
  CHECK(board.files() == 4);
  CHECK(board.finds({"doors", 3}, false) == 30);
  CHECK(board.finds({"doors", 1}, false) == 11);
  CHECK(board.finds({"pumps", 2}, false) == 20);
  CHECK(board.finds({"doors", 4}, false) == 0);
}

TEST_CASE("the only file of an earlier version becomes that of its job", "[agent][model]") {
  const Board board;
  board.train({"doors", 1}, 10);
  board.take("doors");
  std::filesystem::remove(board / "m.doors.safetensors");
  CHECK(board.finds({"doors", 1}, false) == 10);
  board.train({"pumps", 2}, 20);
  board.take("pumps");
  CHECK(board.own_in("m.doors") == 10);
  CHECK(board.files() == 3);
}

TEST_CASE("a run that continues a model takes the local layers that belong to it",
          "[agent][model]") {
  const Board board;
  board.train({"doors", 1, 2}, 10);
  board.train({"doors", 2, 5}, 20);
  CHECK(board.finds({"next", 3, 2.1F}, true) == 10);
  CHECK(board.finds({"next", 3, 4.9F}, true) == 20);
  // The starting model has a trained layer of its own there, or needs other inputs.
  CHECK(board.finds({"next", 3, 2, 7}, true) == 0);
  CHECK(board.finds({"next", 3, 2, 1, {{4}, {2}}}, true) == 0);
}

TEST_CASE("local layers that are untrained or have diverged replace nothing", "[agent][model]") {
  const Board board;
  board.train({"doors", 1}, 10);
  board.take("doors");
  const std::uint64_t run = GENERATE(1U, 2U);
  board.train({"doors", run}, std::nullopt);
  board.train({"doors", run}, 5e21F);
  CHECK(board.own_in("m") == 10);
  CHECK(board.own_in("m.doors") == 10);
  CHECK(board.finds({"doors", run}, false) == (run == 1 ? 10 : 0));
}

TEST_CASE("the last model is written without the trainer while a gradient uses it",
          "[agent][model]") {
  Scene scene;
  scene.keeper().use(RunId{7}, {});
  Waker waker;
  Worker worker(waker);
  std::promise<void> gradient;
  worker.post([done = gradient.get_future().share()]() -> Worker::Completion {
    done.wait();
    return [] {};
  });
  const Replica replica({1, 0, 0, 1, 0, 0}, RoundId{4});
  scene.keeper().store({&replica, {}, std::make_shared<DataOnly>()}, worker);
  CHECK(scene.keeper().finish(false));
  gradient.set_value();
  const ModelCard card = scene.kept().value_or(ModelCard());
  CHECK(card.round == 4);
  CHECK(card.seen.high.empty());
}

TEST_CASE("a board keeps the model a minute after the start, then once an hour", "[agent][model]") {
  const bool has_end = GENERATE(true, false);
  Scene scene(has_end ? Horizon::Rounds : Horizon::Open);
  CHECK(scene.keeper().due() == kNever);
  scene.keeper().use(RunId{7}, {});
  scene.look(10, 0);
  CHECK(scene.round_kept() == 0);  // chance is no model
  scene.look(69, 5);
  CHECK(scene.round_kept() == 0);
  scene.look(70, 5);
  CHECK(scene.round_kept() == 5);
  CHECK(scene.uses_a_model() == !has_end);
  CHECK(scene.has_onnx() == !has_end);
  scene.look(70 + 3599, 900);
  CHECK(scene.round_kept() == 5);
  scene.look(70 + 3600, 900);
  CHECK(scene.round_kept() == 900);
}

TEST_CASE("a board saves the model at the end of a run, with statistics of its data",
          "[agent][model]") {
  Scene scene;
  scene.finish(7);
  CHECK_FALSE(scene.kept());  // it never began
  scene.keeper().use(RunId{7}, {{1, 2}, {3, 4}});
  scene.finish(7);
  const auto card = scene.kept();
  REQUIRE(card);
  CHECK_FALSE(scene.uses_a_model());
  CHECK(card->round == 7);
  CHECK(card->job == "normal");
  CHECK(card->normalisation == Normalisation{{1, 2}, {3, 4}});
  CHECK(card->seen.high == std::vector<float>{5, 9});
  CHECK_FALSE(card->normal_errors.empty());
}

}  // namespace model_keeper_test
}  // namespace signet::test

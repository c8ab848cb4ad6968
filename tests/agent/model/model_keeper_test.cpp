#include "agent/model/model_keeper.hpp"

#include <algorithm>
#include <thread>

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

/// A keeper whose clock the test moves.
class Scene {
 public:
  Scene() {
    REQUIRE(set_log_level("off"));
    rules_.file = folder_ / "m.safetensors";
    rules_.onnx = true;
    keeper_.emplace(rules_);
    keeper_->begin(small_autoencoder());
  }
  ~Scene() { static_cast<void>(bool{set_log_level("info")}); }

  ModelKeeper& keeper() { return *keeper_; }
  /// Looks so many seconds after the beginning, at a replica that waits for round `round`.
  void look(int second, std::uint64_t round) {
    const Replica replica = at_round(round);
    worker_.emplace(waker_);
    keeper_->look(Instant(seconds(second)), &replica, trainer_, *worker_);
    while (!worker_->idle()) std::this_thread::yield();
  }
  void finish(std::uint64_t round) {
    const Replica replica = at_round(round);
    keeper_->finish(&replica, trainer_);
  }
  std::optional<ModelCard> kept() const {
    const auto bytes = read_file(rules_.file);
    if (!bytes) return std::nullopt;
    auto model = read_model_file(*bytes);
    REQUIRE(model);
    return std::move(model->card);
  }
  std::uint64_t round_kept() const { return kept() ? kept()->round : 0; }
  bool has_onnx() const { return exists(folder_ / "m.onnx"); }

 private:
  static Replica at_round(std::uint64_t round) { return {{1, 0, 0, 1, 0, 0}, RoundId{round}}; }

  TemporaryFolder folder_;
  ModelRules rules_;
  std::optional<ModelKeeper> keeper_;
  std::shared_ptr<const Trainer> trainer_ = std::make_shared<DataOnly>();
  Waker waker_;
  std::optional<Worker> worker_;
};

/// A board whose second layer, of 6 parameters, is its own.
class OwnLayer final : public Trainer {
 public:
  DataSummary summary() const override { return {}; }
  std::vector<float> initial_parameters() const override { return {}; }
  void set_normalisation(Normalisation /*normalisation*/) override {}
  const Contribution& learn(RoundId /*round*/, std::span<const float> /*at*/) override {
    return none_;
  }
  void put_own_layers(std::span<float> parameters) const override {
    std::fill(parameters.begin() + 6, parameters.end(), 0.5F);
  }

 private:
  Contribution none_;
};

TEST_CASE("after a restart, a board finds its own layers in the model of the same run",
          "[agent][model]") {
  const TemporaryFolder folder;
  ModelRules rules;
  rules.file = folder / "m.safetensors";
  Job job = small_autoencoder();
  ModelKeeper without(rules);
  without.begin(job);
  without.use(RunId{7}, {});
  CHECK_FALSE(without.own_layers());

  job.model.layers.push_back(job.model.layers.front());
  job.model.layers.back().trainable = false;
  job.model.layers.back().local = true;
  const auto own_layers = [&](RunId run) {
    ModelKeeper keeper(rules);
    keeper.begin(job);
    keeper.use(run, {});
    return keeper.own_layers()();
  };
  CHECK(own_layers(RunId{7}).empty());
  ModelKeeper keeper(rules);
  keeper.begin(job);
  keeper.use(RunId{7}, {});
  const Replica replica(std::vector<float>(12, 1.0F), RoundId{3});
  keeper.finish(&replica, std::make_shared<OwnLayer>());
  CHECK(own_layers(RunId{7}) ==
        std::vector<float>{1, 1, 1, 1, 1, 1, 0.5F, 0.5F, 0.5F, 0.5F, 0.5F, 0.5F});
  CHECK(own_layers(RunId{8}).empty());
}

TEST_CASE("a board keeps the model a minute after the start, then once an hour", "[agent][model]") {
  Scene scene;
  CHECK(scene.keeper().due() == kNever);
  scene.keeper().use(RunId{7}, {});
  scene.look(10, 0);
  CHECK(scene.round_kept() == 0);  // chance is no model
  scene.look(69, 5);
  CHECK(scene.round_kept() == 0);
  scene.look(70, 5);
  CHECK(scene.round_kept() == 5);
  CHECK(scene.has_onnx());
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
  CHECK(card->round == 7);
  CHECK(card->job == "normal");
  CHECK(card->normalisation == Normalisation{{1, 2}, {3, 4}});
  CHECK(card->seen.high == std::vector<float>{5, 9});
  CHECK_FALSE(card->normal_errors.empty());
}

}  // namespace model_keeper_test
}  // namespace signet::test

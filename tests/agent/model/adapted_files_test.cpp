#include <thread>

#include "agent/model/local_layers.hpp"
#include "agent/model/model_keeper.hpp"
#include "agent/model/own_model.hpp"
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

/// A board in the 7th round of a run without a planned end.
class AdaptingBoard : public TemporaryFolder {
 public:
  explicit AdaptingBoard(Job of_run = gathering_job(), Dataset own = door_samples())
      : job(std::move(of_run)),
        data(std::move(own)),
        shared(Network::create(job.model)->initial_parameters(1)) {}

  Job job;
  Dataset data;
  std::vector<float> shared;

  void save_during_run() {
    ModelKeeper keeper = keeper_in_run();
    Worker worker(waker_);
    const Replica replica(shared, RoundId{7});
    for (const int minute : {1, 2})
      keeper.look(Instant(std::chrono::minutes(minute)), {&replica, {}, trainer()}, worker);
    while (!keeper.finish(true)) std::this_thread::yield();
  }

  std::string file() const { return *this / "m.safetensors"; }
  Bytes content() const { return *read_file(file()); }
  TrainedModel model() const { return *read_model_file(content()); }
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
}

TEST_CASE("a board that cannot adapt keeps the shared model", "[agent][model]") {
  AdaptingBoard board(gathering_job(), door_samples(9));
  board.save_during_run();
  CHECK(board.model().parameters == board.shared);
  CHECK(board.model().card.adapted_from.empty());
}

TEST_CASE("a diverged model is not adapted, and replaces nothing", "[agent][model]") {
  AdaptingBoard board;
  board.save_during_run();
  const Bytes before = board.content();
  board.shared[0] = GENERATE(1e20F, NAN);
  board.save_during_run();
  CHECK(board.content() == before);
}

TEST_CASE("an adapted file has the local layers that the run continues with", "[agent][model]") {
  AdaptingBoard board(gathering_job("", R"(, trainable = "local")"));
  board.save_during_run();
  const std::vector<float> stored = board.model().parameters;
  CHECK(stored != board.shared);
  CHECK(std::equal(stored.begin(), stored.begin() + 6, board.shared.begin()));
}

}  // namespace adapted_files_test
}  // namespace signet::test

#include <memory>

#include "agent/trainer/learner.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace renewal_test {

/// Softmax regression over two columns; classes are gathered.
Job two_columns() {
  Job job;
  job.name = "x";
  job.data.format = "csv";
  job.data.classes = 3;
  job.data.gathers_classes = true;
  job.model.input = {2};
  LayerSpec dense;
  dense.units = 3;
  job.model.layers = {dense};
  job.model.outputs = 3;
  job.training.batch = 8;
  job.normalise = Normalise::Feature;
  return job;
}

std::shared_ptr<const Dataset> data_of(std::vector<std::string> columns,
                                       std::vector<std::string> classes, std::vector<float> values,
                                       std::vector<std::int32_t> labels) {
  DataNotes notes;
  notes.columns = std::move(columns);
  notes.classes = std::move(classes);
  notes.classes_gathered = true;
  return std::make_shared<const Dataset>(std::vector<std::size_t>{2}, std::move(values),
                                         std::move(labels), std::vector<float>(), std::move(notes));
}

Learner learner_of(std::shared_ptr<const Dataset> data) {
  auto learner = Learner::create(two_columns(), "pi", std::move(data));
  if (!learner) FAIL(learner.error().message);
  return std::move(*learner);
}

Normalisation run_order() {
  Normalisation order{{0, 0}, {1, 1}};
  order.columns = {"a", "b"};
  order.classes = {"off", "on"};
  return order;
}

TEST_CASE("a learner goes on with new data as if it had begun with them", "[agent][trainer]") {
  Learner learner = learner_of(data_of({"a", "b"}, {"off", "on"}, {1, 10, 2, 20}, {0, 1}));
  CHECK_FALSE(learner.renews());
  learner.set_normalisation(run_order());
  REQUIRE(learner.renews());
  // With the columns in another order, and one sample more.
  const auto remark =
      learner.renew(data_of({"b", "a"}, {"off", "on"}, {10, 1, 20, 2, 30, 3}, {0, 1, 1}));
  REQUIRE(remark);
  CHECK(remark->empty());
  CHECK(learner.summary().samples == 3);
  CHECK(learner.summary().mean == std::vector<double>{2, 20});

  Learner other = learner_of(data_of({"a", "b"}, {"off", "on"}, {1, 10, 2, 20, 3, 30}, {0, 1, 1}));
  other.set_normalisation(run_order());
  const auto parameters = learner.initial_parameters();
  const Contribution& mine = learner.learn(RoundId{3}, parameters);
  const Contribution& others = other.learn(RoundId{3}, parameters);
  CHECK(mine.loss == others.loss);
  CHECK(mine.signs.signs == others.signs.signs);
}

TEST_CASE("samples of classes that a run did not begin with are left out", "[agent][trainer]") {
  Learner learner = learner_of(data_of({"a", "b"}, {"off", "on"}, {1, 10, 2, 20}, {0, 1}));
  learner.set_normalisation(run_order());
  const auto remark =
      learner.renew(data_of({"a", "b"}, {"broken", "on"}, {1, 1, 2, 2, 3, 3}, {0, 1, 1}));
  REQUIRE(remark);
  CHECK(remark->find("left out 1 sample ") == 0);
  CHECK(remark->find("'broken'") != std::string::npos);
  CHECK(learner.data()->size() == 2);
  CHECK(learner.data()->labels()[0] == 1);  // "on" has the run's number.
}

TEST_CASE("a learner that starts with a new class votes as if it had only the others",
          "[agent][trainer]") {
  Learner learner =
      learner_of(data_of({"a", "b"}, {"broken", "off", "on"}, {1, 10, 7, 7, 2, 20}, {1, 0, 2}));
  Learner clean = learner_of(data_of({"a", "b"}, {"off", "on"}, {1, 10, 2, 20}, {0, 1}));
  learner.set_normalisation(run_order());
  clean.set_normalisation(run_order());
  const auto x = clean.initial_parameters();
  CHECK(learner.data()->size() == 2);
  CHECK(learner.learn(RoundId{3}, x).loss == clean.learn(RoundId{3}, x).loss);
}

TEST_CASE("data that do not fit leave a learner as it is", "[agent][trainer]") {
  Learner learner = learner_of(data_of({"a", "b"}, {"off", "on"}, {1, 10, 2, 20}, {0, 1}));
  learner.set_normalisation(run_order());
  const auto renamed = learner.renew(data_of({"a", "c"}, {"off", "on"}, {1, 10}, {0}));
  REQUIRE_FALSE(renamed);
  CHECK(renamed.error().message.find("'c'") != std::string::npos);
  CHECK_FALSE(learner.renew(data_of({"a", "b"}, {"broken"}, {1, 10}, {0})));
  CHECK(learner.summary().samples == 2);
}

}  // namespace renewal_test
}  // namespace signet

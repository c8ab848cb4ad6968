#include "coordinator/results/model_file.hpp"

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("a model file describes its content", "[coordinator][results]") {
  Job job;
  job.name = "kites";
  job.model.input = {1};
  job.model.loss = LossKind::MeanSquaredError;
  job.model.outputs = 1;
  job.model.layers.emplace_back().units = 1;
  const test::TemporaryFolder folder;
  const ModelFile file(folder / "run.safetensors", job, RunId{0xab}, false);
  CHECK_FALSE(file.best());
  const std::vector<float> parameters{1, 2};
  REQUIRE(file.write({RoundId{50}, 7, parameters, {0.75, 0.5, 0.25}}, {{0.5F}, {2}}, nullptr));
  CHECK(file.best().value_or(KeptModel()).score == ModelScore{0.75, 0.5, 0.25});
  const ModelLabels labels = read_labels(file.path()).value_or(ModelLabels());
  CHECK(labels.path == folder / "run.safetensors");
  CHECK(labels.text("job") == "kites");
  CHECK(labels.text("run") == "00000000000000ab");
  CHECK(labels.text("round") == "50");
  CHECK(labels.text("digest") == "0000000000000007");
  CHECK(labels.text("test_accuracy") == "0.75");
  CHECK(labels.text("test_loss") == "0.5");
  CHECK(labels.text("mean") == "[0.5]");
  CHECK(read_model_file(*read_file(file.path()))->parameters == parameters);
}

}  // namespace signet

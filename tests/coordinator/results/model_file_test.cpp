#include "coordinator/results/model_file.hpp"

#include <filesystem>
#include <limits>

#include "coordinator/results/kept_file.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/platform/files/files.hpp"
#include "tests/coordinator/store/store_samples.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace model_file_test {

using test::files_in;
using test::TemporaryFolder;

/// One weight and one bias.
ModelCard card_of_kites() {
  ModelCard card;
  card.job = "kites";
  card.model.input = {1};
  card.model.loss = LossKind::MeanSquaredError;
  card.model.outputs = 1;
  LayerSpec layer;
  layer.kind = LayerKind::Dense;
  layer.units = 1;
  card.model.layers = {layer};
  return card;
}

std::vector<ParameterBlock> kite_blocks() {
  return Network::create(card_of_kites().model)->blocks();
}

std::string label(const Metadata& labels, const std::string& key) {
  for (const auto& [name, value] : labels)
    if (name == key) return value;
  return "";
}

/// The file of one run in a folder, and the models that it writes: all parameters are one number.
struct Run {
  Run(const TemporaryFolder& folder, std::uint64_t id)
      : file(folder / "run.safetensors", {RunId{id}, card_of_kites(), kite_blocks()}) {}

  Status write(float value, std::uint64_t round, std::optional<double> accuracy = {},
               std::optional<double> loss = {}) const {
    const std::vector<float> parameters{value, value};
    return file.write({RoundId{round}, 7, parameters, accuracy, loss}, {{0.5F}, {2}}, nullptr);
  }

  ModelFile file;
};

/// The number that a file's parameters are; none where there is no file.
std::optional<float> value_in(const std::string& path) {
  const auto file = read_file(path);
  if (!file) return std::nullopt;
  const auto parameters = parameters_from_safetensors(*file, kite_blocks());
  REQUIRE(parameters);
  return parameters->front();
}

TEST_CASE("a model file describes its content", "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 0xab);
  REQUIRE(run.write(1, 50, 0.75, 0.5));
  const auto labels = metadata_from_safetensors(*read_file(run.file.path()));
  REQUIRE(labels);
  CHECK(label(*labels, "job") == "kites");
  CHECK(label(*labels, "run") == "00000000000000ab");
  CHECK(label(*labels, "round") == "50");
  CHECK(label(*labels, "digest") == "0000000000000007");
  CHECK(label(*labels, "test_accuracy") == "0.75");
  CHECK(label(*labels, "test_loss") == "0.5");
  CHECK(label(*labels, "mean") == "[0.5]");
}

TEST_CASE("a newer model of the same run replaces the older one", "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 1);
  for (const float value : {1.0F, 2.0F, 3.0F})
    REQUIRE(run.write(value, static_cast<std::uint64_t>(value)));
  CHECK(value_in(run.file.path()) == 3);
  CHECK(files_in(folder.path()).size() == 1);
}

TEST_CASE("an ONNX file is written beside the model, and that of another run stays",
          "[coordinator][results]") {
  const TemporaryFolder folder;
  const std::vector<float> parameters{1, 2};
  for (const std::uint64_t run : {1U, 1U, 2U}) {
    const ModelFile file(folder / "run.safetensors",
                         {RunId{run}, card_of_kites(), kite_blocks(), true});
    CHECK(file.onnx_path() == folder / "run.onnx");
    REQUIRE(file.write({RoundId{5}, 7, parameters, {}, {}}, {{0.5F}, {2}}, nullptr));
    const auto written = read_file(file.onnx_path());
    REQUIRE(written);
    CHECK(to_text(*written).find("kites") != std::string::npos);
  }
  CHECK(files_in(folder.path()).size() == 4);
}

TEST_CASE("models of other runs, and other files, are not overwritten", "[coordinator][results]") {
  const TemporaryFolder folder;
  const std::string path = folder / "run.safetensors";
  REQUIRE(write_file_atomically(path, view_bytes(std::string("my diary"))));
  REQUIRE(Run(folder, 1).write(1, 1000));
  REQUIRE(Run(folder, 2).write(2, 1));
  REQUIRE(Run(folder, 1).write(3, 2000));
  // A state file that was restored from a copy begins behind its model.
  REQUIRE(Run(folder, 1).write(4, 500));
  CHECK(value_in(path) == 4);
  CHECK(files_in(folder.path()).size() == 5);
}

TEST_CASE("models behind a link are written where it leads, and none is lost there",
          "[coordinator][results]") {
  const TemporaryFolder folder, disk;
  std::filesystem::create_symlink(disk / "kites.safetensors", folder / "run.safetensors");
  REQUIRE(Run(folder, 1).write(1, 10, 0.9));
  REQUIRE(Run(folder, 1).write(2, 20, 0.8));
  CHECK(value_in(disk / "kites.safetensors") == 2);
  CHECK(value_in(disk / "kites.best.safetensors") == 1);
  REQUIRE(Run(folder, 2).write(3, 10));
  CHECK(value_in(folder / "run.safetensors") == 3);
  CHECK(files_in(disk.path()).size() == 3);
  CHECK(files_in(folder.path()).size() == 1);
}

TEST_CASE("the best model of a run stays beside a newer one that does worse",
          "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 1);
  CHECK(run.file.best_path() == folder / "run.best.safetensors");
  REQUIRE(run.write(1, 10, 0.9, 1));
  REQUIRE(run.write(2, 20, 0.8, 1));
  CHECK(value_in(run.file.path()) == 2);
  CHECK(value_in(run.file.best_path()) == 1);
  REQUIRE(run.write(3, 30, 0.7, 1));  // The best one is still the first.
  CHECK(value_in(run.file.best_path()) == 1);
  REQUIRE(run.write(4, 40, 0.95, 1));
  CHECK(value_in(run.file.path()) == 4);
  CHECK_FALSE(exists(run.file.best_path()));
  CHECK(files_in(folder.path()).size() == 1);
}

TEST_CASE("the best model is that of the smallest loss where there is no accuracy",
          "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 1);
  REQUIRE(run.write(1, 10, {}, 0.5));
  REQUIRE(run.write(2, 20, {}, 0.25));
  CHECK_FALSE(exists(run.file.best_path()));
  REQUIRE(run.write(3, 30, {}, 0.75));
  CHECK(value_in(run.file.best_path()) == 2);
}

TEST_CASE("a model whose loss is no number is worse than any other", "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 1);
  REQUIRE(run.write(1, 10, {}, 0.5));
  REQUIRE(run.write(2, 20, {}, std::numeric_limits<double>::quiet_NaN()));
  CHECK(value_in(run.file.path()) == 2);
  CHECK(value_in(run.file.best_path()) == 1);
}

TEST_CASE("a model that has diverged replaces nothing", "[coordinator][results]") {
  const TemporaryFolder folder;
  const Run run(folder, 1);
  REQUIRE(run.write(1, 10));
  const auto written = run.write(std::numeric_limits<float>::quiet_NaN(), 20);
  REQUIRE_FALSE(written);
  CHECK(written.error().message.find("has diverged") != std::string::npos);
  CHECK(value_in(run.file.path()) == 1);
}

TEST_CASE("a file that cannot be replaced stays under its own name alone",
          "[coordinator][results]") {
  const TemporaryFolder folder;
  REQUIRE(write_file_atomically(folder / "a", view_bytes(std::string("old"))));
  REQUIRE(write_keeping(folder / "a", view_bytes(std::string("new")), folder / "b"));
  CHECK(to_text(*read_file(folder / "a")) == "new");
  CHECK(to_text(*read_file(folder / "b")) == "old");
  CHECK_FALSE(write_keeping(folder / "missing/a", view_bytes(std::string("new")), folder / "c"));
  CHECK(files_in(folder.path()) == std::vector<std::string>{"a", "b"});
}

}  // namespace model_file_test
}  // namespace signet

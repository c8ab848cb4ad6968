#include "core/export/model_files.hpp"

#include <filesystem>
#include <limits>
#include <map>

#include "core/export/kept_file.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace model_files_test {

using Contents = std::map<std::string, std::string>;
constexpr double kNan = std::numeric_limits<double>::quiet_NaN();

/// A line, whose weight and bias are `value`.
TrainedModel line_model(const std::string& run, std::uint64_t round, float value = 1) {
  ModelCard card;
  card.job = "kites";
  card.run = run;
  card.round = round;
  card.digest = std::to_string(round);
  card.normalisation = {{0.5F}, {2}};
  card.model.input = {1};
  card.model.loss = LossKind::MeanSquaredError;
  card.model.outputs = 1;
  card.model.layers.emplace_back().units = 1;
  auto network = Network::create(card.model);
  REQUIRE(network);
  return {std::move(card), *std::move(network), {value, value}};
}

class Folder : public test::TemporaryFolder {
 public:
  ModelFiles files(ModelFiles::Options options = {}) const {
    return {*this / "m.safetensors", options};
  }
  void write(const std::string& run, std::uint64_t round, ModelScore score = {}) const {
    REQUIRE(files().write(line_model(run, round), {score}));
  }
  /// Run and round of each model by its name without the suffix, with "DATE" for a date.
  Contents contents() const {
    Contents found;
    const auto names = names_in(path(), kModelSuffix);
    REQUIRE(names);
    for (const std::string& file : *names) {
      std::string name = file.substr(0, file.size() - kModelSuffix.size());
      if (is_dated_name(file)) {
        const std::size_t date = name.find(".2") + 1;
        name.replace(date, name.find('.', date) - date, "DATE");
      }
      const auto labels = read_labels(*this / file);
      found[name] += labels ? labels->run() + std::to_string(labels->round()) : "?";
    }
    return found;
  }
};

TEST_CASE("a newer model of the same run replaces the older one", "[export]") {
  const Folder folder;
  for (const std::uint64_t round : {1U, 2U, 3U}) folder.write("a", round);
  CHECK(folder.contents() == Contents{{"m", "a3"}});
  CHECK_FALSE(folder.files().best("a"));
}

TEST_CASE("the best model of a run stays beside newer ones that are worse", "[export]") {
  const Folder folder;
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2, {0.8, 0.5});
  folder.write("a", 3, {0.85, 1});
  folder.write("a", 4, {0.7, 1});
  CHECK(folder.contents() == Contents{{"m", "a4"}, {"m.best", "a1"}});
  CHECK(folder.files().best("a")->path == folder / "m.best.safetensors");
  folder.write("a", 5, {0.95, 1});
  CHECK(folder.contents() == Contents{{"m", "a5"}});
  CHECK(folder.files().best("a")->score().accuracy == 0.95);
}

TEST_CASE("without an accuracy, the best model has the smallest loss", "[export]") {
  const Folder folder;
  folder.write("a", 1, {{}, 0.5});
  folder.write("a", 2, {{}, 0.25});
  CHECK(folder.contents() == Contents{{"m", "a2"}});
  folder.write("a", 3, {{}, GENERATE(0.75, kNan)});
  CHECK(folder.contents() == Contents{{"m", "a3"}, {"m.best", "a2"}});
}

TEST_CASE("a model without a result does not displace the best one", "[export]") {
  const Folder folder;
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2);
  folder.write("a", 3);
  CHECK(folder.contents() == Contents{{"m", "a3"}, {"m.best", "a1"}});
}

TEST_CASE("the files of a finished run stay when its model is written again", "[export]") {
  const Folder folder;
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2, {0.8, 1});
  folder.write("a", 2, GENERATE(ModelScore{}, ModelScore{1.0, 0}));
  CHECK(folder.contents() == Contents{{"m", "a2"}, {"m.best", "a1"}});
  CHECK(read_labels(folder.files().path())->score().accuracy == 0.8);
}

TEST_CASE("the best model of an earlier run moves with its last one", "[export]") {
  const Folder folder;
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2, {0.8, 1});
  folder.write("b", 1, {0.5, 1});
  CHECK(folder.contents() == Contents{{"m", "b1"}, {"m.DATE", "a2"}, {"m.DATE.best", "a1"}});
}

TEST_CASE("a best model without its run is kept under its own date", "[export]") {
  const Folder folder;
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2, {0.8, 1});
  std::filesystem::remove(folder.files().path());
  folder.write("b", 1);
  CHECK(folder.contents() == Contents{{"m", "b1"}, {"m.best.DATE", "a1"}});
}

TEST_CASE("a run that continues from an earlier round loses no model", "[export]") {
  const Folder folder;
  folder.write("a", 8, {0.9, 1});
  folder.write("a", 5, {0.6, 1});
  folder.write("a", 3);
  CHECK(folder.contents() == Contents{{"m", "a3"}, {"m.DATE", "a5"}, {"m.best", "a8"}});
}

TEST_CASE("a file that is no model is not overwritten", "[export]") {
  const Folder folder;
  REQUIRE(write_file_atomically(folder.files().path(), view_bytes(std::string("my diary"))));
  folder.write("a", 1);
  CHECK(folder.contents() == Contents{{"m", "a1"}, {"m.DATE", "?"}});
}

TEST_CASE("a diverged model replaces nothing", "[export]") {
  const Folder folder;
  folder.write("a", 1);
  const std::string run = GENERATE("a", "b");
  const auto refusal = [&](float value, bool diverged) {
    const Status written = folder.files().write(line_model(run, 2, value), {{}, diverged});
    REQUIRE_FALSE(written);
    return written.error().message;
  };
  CHECK(refusal(std::numeric_limits<float>::infinity(), false).find("not finite") !=
        std::string::npos);
  CHECK(folder.contents() == Contents{{"m", "a1"}});
  CHECK(refusal(1e7F, false).find("only in " + folder / "m.diverged.safetensors") !=
        std::string::npos);
  CHECK(refusal(1, true).find("has diverged") != std::string::npos);
  CHECK(folder.contents() == Contents{{"m", "a1"}, {"m.diverged", run + "2"}});
}

TEST_CASE("large outputs are no divergence if nothing is normalised", "[export]") {
  const Folder folder;
  TrainedModel model = line_model("a", 1, 1e9F);
  model.card.normalisation = {};
  CHECK(folder.files().write(model, {}));
}

TEST_CASE("a copy is only replaced if its original has the model", "[export]") {
  const Folder folder, other;
  folder.write("a", 2);
  other.write("a", 2);
  const auto original = read_labels(other.files().path());
  REQUIRE(folder.files().write_copy(line_model("b", 1), {}, original));
  CHECK(folder.contents() == Contents{{"m", "b1"}});
  REQUIRE(folder.files().write_copy(line_model("c", 1), {}, original));
  CHECK(folder.contents() == Contents{{"m", "c1"}, {"m.DATE", "b1"}});
}

TEST_CASE("an ONNX file is written beside the model, and moves with it", "[export]") {
  const Folder folder;
  const ModelFiles files = folder.files({.onnx = true});
  for (const char* run : {"a", "a", "b"}) REQUIRE(files.write(line_model(run, 5), {}));
  const auto onnx = names_in(folder.path(), ".onnx");
  REQUIRE(onnx->size() == 2);
  CHECK(onnx->back() == "m.onnx");
  CHECK(to_text(*read_file(files.onnx_path())).find("kites") != std::string::npos);
  const auto earlier =
      std::filesystem::path(folder / onnx->front()).replace_extension(kModelSuffix);
  CHECK(read_labels(earlier)->run() == "a");
}

TEST_CASE("models behind a link are written where it leads", "[export]") {
  const Folder folder, disk;
  std::filesystem::create_symlink(disk / "k.safetensors", folder / "m.safetensors");
  folder.write("a", 1, {0.9, 1});
  folder.write("a", 2, {0.8, 1});
  folder.write("b", 1);
  CHECK(folder.contents() == Contents{{"m", "b1"}});
  CHECK(disk.contents() == Contents{{"k", "b1"}, {"k.DATE", "a2"}, {"k.DATE.best", "a1"}});
}

TEST_CASE("a file that cannot be replaced stays under its own name alone", "[export]") {
  const Folder folder;
  folder.write("a", 1);
  const auto fails = [] { return Status(Error{ErrorKind::Full, "the disk is full"}); };
  CHECK_FALSE(replace_keeping(folder.files().path(), folder / "old.safetensors", fails));
  CHECK(folder.contents() == Contents{{"m", "a1"}});
}

}  // namespace model_files_test
}  // namespace signet

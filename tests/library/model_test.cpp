#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <vector>

#include <signet/model.hpp>
#include <unistd.h>

#include "core/model/file/trained_model.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"

namespace signet::library_test {

std::string error_of(const std::function<void()>& call) {
  try {
    call();
  } catch (const SignetError& error) {
    return error.what();
  }
  return "no error";
}

/// Writes a model and reads it with the library.
Model model_of(const ModelCard& card) {
  const auto network = Network::create(card.model);
  REQUIRE(network);
  const std::vector<float> zeros(network->dimension());
  const std::string path =
      std::filesystem::temp_directory_path() / ("signet-library-" + std::to_string(::getpid()));
  const Bytes bytes = to_model_file(card, network->blocks(), zeros);
  std::ofstream(path, std::ios::binary)
      .write(reinterpret_cast<const char*>(bytes.data()),
             static_cast<std::streamsize>(bytes.size()));
  Model model(path);
  std::filesystem::remove(path);
  return model;
}

ModelCard card_of(LossKind loss, std::size_t outputs) {
  ModelCard card;
  card.model.input = {2};
  card.model.layers = {LayerSpec{.kind = LayerKind::Dense, .units = outputs}};
  card.model.loss = loss;
  card.model.outputs = loss == LossKind::Reconstruction ? 0 : outputs;
  card.normalisation.mean = {1, 2};
  card.normalisation.deviation = {2, 4};
  card.digest = "0123456789abcdef";
  return card;
}

TEST_CASE("a reconstruction has the error of each sample as its output", "[library]") {
  Model model = model_of(card_of(LossKind::Reconstruction, 2));
  CHECK(model.inputs_count() == 2);
  CHECK(model.outputs_count() == 1);
  // All parameters are 0, so that the error is the mean square of (x - mean) / deviation.
  CHECK(model.predict(std::vector<float>{5, 2, 1, 2, 3, 6}) == std::vector<float>{2, 0, 1});
}

TEST_CASE("a code of data.missing is a missing value", "[library]") {
  ModelCard card = card_of(LossKind::Reconstruction, 2);
  card.data.missing_codes = {"off", "999.9"};
  CHECK(model_of(card).predict(std::vector<float>{5, 999.9F}) == std::vector<float>{2});
}

TEST_CASE("a regression has targets in their own units", "[library]") {
  ModelCard card = card_of(LossKind::MeanSquaredError, 1);
  card.target_normalisation.mean = {20};
  card.target_normalisation.deviation = {3};
  Model model = model_of(card);
  CHECK(model.predict(std::vector<float>(6000)) == std::vector<float>(3000, 20));
  CHECK(model.predict({}).empty());
  CHECK_THROWS_WITH(model.predict(std::vector<float>(3)),
                    "samples of this model have 2 values, and 3 is not a multiple of that");
}

TEST_CASE("a model file that cannot be used is refused with the reason", "[library]") {
  const std::string golden = std::string(test::kSourceFolder) + "/tests/golden/v1/";
  CHECK(error_of([] { Model("none.safetensors"); }) ==
        "none.safetensors: cannot be read: No such file or directory");
  CHECK(error_of([&] { Model{golden}; }).find("cannot be read") != std::string::npos);
  CHECK(error_of([&] { Model(golden + "job.toml"); }).find("job.toml: ") != std::string::npos);
  CHECK(error_of([&] { Model(golden + "model.safetensors"); }).find("signet export MODEL --job") !=
        std::string::npos);
}

}  // namespace signet::library_test

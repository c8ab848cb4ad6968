#include "core/onnx/onnx.hpp"

#include <cmath>
#include <cstdlib>
#include <fstream>
#include <limits>

#include <protozero/pbf_reader.hpp>

#include "core/data/dataset.hpp"
#include "core/predict/predictor.hpp"
#include "tests/core/model/layer_examples.hpp"

namespace signet::test {
namespace onnx_test {

struct Sample {
  std::string name;
  ModelSpec spec;
  std::size_t normalised = 1;  ///< entries of the normalisation: 0, 1 or (2) one for each input
  bool targets_normalised = false;
};

/// Each kind of layer and each loss, and the ways to normalise.
std::vector<Sample> samples() {
  constexpr auto kClasses = LossKind::SoftmaxCrossEntropy;
  constexpr auto kTargets = LossKind::MeanSquaredError;
  constexpr auto kInput = LossKind::Reconstruction;
  std::vector<Sample> all = {
      {"dense", model({7}, {dense(9), relu(), dense(4)}, 4, kClasses), 2},
      {"raw", model({3}, {dense(2)}, 2, kClasses), 0},
      {"tanh", model({5}, {dense(6), tanh_layer(), dropout(0.5), dense(3)}, 3, kClasses), 1},
      {"sigmoid", model({5}, {dense(6), sigmoid(), dense(3)}, 3, kClasses), 1},
      {"conv2d",
       model({2, 9, 8}, {conv(3, 3, 2, 1), relu(), conv(4, 2), flatten(), dense(5)}, 5, kClasses),
       1},
      {"max_pool", model({1, 7, 7}, {max_pool(3, 2), flatten(), dense(3)}, 3, kClasses), 2},
      {"average_pool",
       model({1, 8, 9}, {conv(2, 3), average_pool(2), flatten(), dense(3)}, 3, kClasses), 1},
      {"conv2d-last", model({1, 5, 5}, {conv(4, 5)}, 4, kClasses), 1},
      {"conv2d-tall",
       model({2, 9, 8},
             {tall(conv(3, 2, 2, 1), 4, 1, 0), tall(max_pool(1), 3), flatten(), dense(3)}, 3,
             kClasses),
       1},
      {"conv1d",
       model({3, 1, 20},
             {flat(conv(4, 5, 1, 2)), relu(), flat(max_pool(2)), flat(conv(3, 3)),
              flat(average_pool(3, 1)), flatten(), dense(3)},
             3, kClasses),
       2},
      {"regression", model({6}, {dense(8), tanh_layer(), dense(2)}, 2, kTargets), 2},
      {"regression-scaled", model({6}, {dense(8), relu(), dense(2)}, 2, kTargets), 2, true},
      {"reconstruction", model({6}, {dense(3), tanh_layer(), dense(6)}, 0, kInput), 2},
      {"reconstruction-image", model({1, 6, 6}, {conv(1, 3, 1, 1)}, 0, kInput), 1},
      {"reconstruction-raw", model({4}, {dense(2), dense(4)}, 0, kInput), 0},
      // As the one of docs/model.md.
      {"state", model({3}, {dense(16), relu(), dense(3)}, 3, kClasses), 2},
  };
  for (const auto& [name, spec] : layer_examples()) all.push_back({name, spec});
  return all;
}

TrainedModel trained(const Sample& sample) {
  ModelCard card;
  card.model = sample.spec;
  card.job = sample.name;
  card.data.format = "csv";
  const std::size_t inputs = card.inputs_count();
  const std::size_t entries = sample.normalised == 2 ? inputs : sample.normalised;
  for (std::size_t i = 0; i < entries; ++i) {
    card.normalisation.mean.push_back(20.0F + static_cast<float>(i));
    card.normalisation.deviation.push_back(0.5F + static_cast<float>(i % 5));
  }
  if (sample.name == "tanh") card.missing = {18, 19, 20, 21, 22};
  if (sample.name == "state") card.normalisation = {{27, 1007, 0.3F}, {7, 3, 0.25F}};
  if (sample.targets_normalised) card.target_normalisation = {{1013, -4}, {7.5F, 0.25F}};
  Network network = make(card.model);
  auto parameters = random_parameters(network, 5);
  return {std::move(card), std::move(network), std::move(parameters)};
}

/// Samples as their files have them: about where the normalisation expects them.
Dataset data_of(const ModelCard& card, std::size_t count, bool gaps) {
  const std::size_t width = card.inputs_count();
  auto values = random_values(count * width, 11);
  Rng rng(12);
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto& mean = card.normalisation.mean;
    const auto& deviation = card.normalisation.deviation;
    const std::size_t entry = mean.size() == 1 ? 0 : i % width;
    if (!mean.empty()) values[i] = values[i] * deviation[entry] + mean[entry];
    if (gaps && rng.below(10) == 0) values[i] = std::numeric_limits<float>::quiet_NaN();
  }
  return Dataset(card.model.input, std::move(values), {}, {});
}

void write(const std::string& path, const void* data, std::size_t size) {
  std::ofstream file(path, std::ios::binary);
  file.write(static_cast<const char*>(data), static_cast<std::streamsize>(size));
  REQUIRE(file.good());
}
void write(const std::string& path, const std::vector<float>& values) {
  write(path, values.data(), values.size() * sizeof(float));
}

void write_expected(const std::string& stem, Predictor& predictor, const Dataset& data) {
  const Predictions& found = predictor.predict(data, 0, data.size());
  const ModelCard& card = predictor.card();
  write(stem + ".input", std::get<std::vector<float>>(data.features()));
  if (card.model.loss == LossKind::SoftmaxCrossEntropy)
    return write(stem + ".probabilities", found.outputs);
  if (card.model.loss == LossKind::MeanSquaredError) return write(stem + ".targets", found.outputs);
  auto values = found.outputs;
  const auto& mean = card.normalisation.mean;
  const auto& deviation = card.normalisation.deviation;
  for (std::size_t i = 0; i < values.size() && !mean.empty(); ++i) {
    const std::size_t entry = mean.size() == 1 ? 0 : i % card.inputs_count();
    values[i] = values[i] * deviation[entry] + mean[entry];
  }
  write(stem + ".reconstruction", values);
  write(stem + ".score", std::vector<float>(found.errors.begin(), found.errors.end()));
}

/// Not a test of its own: readers_test.py calls it, and compares.
TEST_CASE("exported models and their expected outputs are written", "[.samples]") {
  const char* folder = std::getenv("SIGNET_ONNX_SAMPLES");
  REQUIRE(folder != nullptr);
  for (const Sample& sample : samples()) {
    const std::string stem = std::string(folder) + "/" + sample.name;
    TrainedModel model = trained(sample);
    const std::string with = to_onnx(model, true), without = to_onnx(model, false);
    write(stem + ".missing.onnx", with.data(), with.size());
    write(stem + ".onnx", without.data(), without.size());
    Predictor predictor(std::move(model));
    write_expected(stem, predictor, data_of(predictor.card(), 1000, false));
    write_expected(stem + ".missing", predictor, data_of(predictor.card(), 1000, true));
    if (sample.name != "state") continue;
    const Dataset page({3}, std::vector<float>{36.1F, 1004.2F, 0.12F, 22, 1004.2F, 0.61F}, {}, {});
    write(std::string(folder) + "/page", predictor.predict(page, 0, 2).outputs);
  }
}

/// Names of the operators, in order.
std::vector<std::string> operators_of(const std::string& file) {
  std::vector<std::string> found;
  protozero::pbf_reader model(file);
  while (model.next(7)) {
    auto graph = model.get_message();
    while (graph.next(1)) {
      auto node = graph.get_message();
      while (node.next(4)) found.push_back(node.get_string());
    }
  }
  return found;
}

TEST_CASE("an exported graph holds the normalisation, the layers and the loss", "[core][onnx]") {
  using Words = std::vector<std::string>;
  const auto all = samples();
  CHECK(operators_of(to_onnx(trained(all[0]), true)) ==
        Words{"Equal", "Where", "Sub", "Mul", "Gemm", "Relu", "Gemm", "Flatten", "Softmax"});
  CHECK(operators_of(to_onnx(trained(all[1]), false)) == Words{"Gemm", "Flatten", "Softmax"});
  TrainedModel bytes = trained(all[0]);
  bytes.card.data.format = "idx";
  CHECK(operators_of(to_onnx(bytes, true)).front() == "Sub");
}

TEST_CASE("an exported model has its card in the metadata", "[core][onnx]") {
  const TrainedModel model = trained(samples()[0]);
  const std::string file = to_onnx(model, true);
  Metadata found;
  protozero::pbf_reader reader(file);
  while (reader.next(14)) {
    auto entry = reader.get_message();
    std::string key, value;
    while (entry.next()) {
      std::string& part = entry.tag() == 1 ? key : value;
      part = entry.get_string();
    }
    found.emplace_back(key, value);
  }
  const Metadata expected = to_metadata(model.card);
  REQUIRE(found.size() == expected.size());
  for (std::size_t i = 0; i < found.size(); ++i) {
    CHECK(found[i].first == expected[i].first);
    CHECK(found[i].second == expected[i].second);
  }
}

}  // namespace onnx_test
}  // namespace signet::test

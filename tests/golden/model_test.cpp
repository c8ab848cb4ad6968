// A model that signet 0.1.0 exported, with its job beside it, serves every command of today.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/onnx/onnx.hpp"
#include "core/platform/files/files.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/predict.hpp"
#include "core/predict/predictor.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"

namespace signet {
namespace golden_model_test {

std::string path_of(const std::string& name) {
  return std::string(test::kSourceFolder) + "/tests/golden/v1/" + name;
}

TrainedModel golden_model() {
  auto model = load_model(path_of("model.safetensors"), path_of("job.toml"), read_file);
  if (!model) FAIL(model.error().message);
  return *std::move(model);
}

const std::vector<float> kSamples{1, 2, 3, 4, 5, 6, 1.5F, 4, -3, 4.05F, 9, 0, 0, 0, 0, 4, 0, 0};

/// Outputs by the formulas, with the numbers that the file was written with.
std::vector<double> probabilities_by_hand(std::size_t sample) {
  const std::vector<double> mean{1, 2, 3, 4, 5, 6}, deviation{0.5, 1, 2, 0.1F, 4, 3},
      bias{0.5, -0.25, 0};
  std::vector<double> found;
  double sum = 0;
  for (std::size_t c = 0; c < 3; ++c) {
    double z = bias[c];
    for (std::size_t i = 0; i < 6; ++i) {
      const double weight = (static_cast<double>((c * 6 + i) * 7 % 11) - 5) / 4;
      z += weight * (double{kSamples[sample * 6 + i]} - mean[i]) / deviation[i];
    }
    found.push_back(std::exp(z));
    sum += found.back();
  }
  for (double& p : found) p /= sum;
  return found;
}

TEST_CASE("the model of version 1 has the same predictions as before", "[golden][model]") {
  Predictor predictor(golden_model());
  const Dataset data({6}, kSamples, {}, {});
  const auto& outputs = predictor.predict(data, 0, 3).outputs;
  REQUIRE(outputs.size() == 9);
  for (std::size_t sample = 0; sample < 3; ++sample) {
    const auto expected = probabilities_by_hand(sample);
    for (std::size_t c = 0; c < 3; ++c)
      CHECK(double{outputs[sample * 3 + c]} == Approx(expected[c]).epsilon(1e-5));
  }
}

TEST_CASE("the model of version 1 is evaluated and exported", "[golden][model]") {
  std::vector<std::int32_t> labels;
  for (std::size_t sample = 0; sample < 3; ++sample) {
    const auto p = probabilities_by_hand(sample);
    labels.push_back(static_cast<std::int32_t>(std::ranges::max_element(p) - p.begin()));
  }
  const auto evaluation = evaluate(golden_model(), Dataset({6}, kSamples, labels, {}));
  REQUIRE(evaluation);
  CHECK(evaluation->quality.score.accuracy == 1);

  const TrainedModel model = golden_model();
  CHECK(to_onnx(model, true).find("0.dense.weight") != std::string::npos);
  // Written again it describes itself.
  const Bytes file = to_model_file(model.card, model.network.blocks(), model.parameters);
  const auto again = read_model_file(file);
  REQUIRE(again);
  CHECK(again->parameters == model.parameters);
  CHECK(again->card.round == 60);
  CHECK(again->card.digest == "3e77a7faa770d71b");
}

TEST_CASE("the model of version 1 requires its job", "[golden][model]") {
  const auto refused = load_model(path_of("model.safetensors"), std::nullopt, read_file);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("--job FILE") != std::string::npos);
}

}  // namespace golden_model_test
}  // namespace signet

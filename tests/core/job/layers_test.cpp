#include "core/job/layers.hpp"

#include <string>
#include <vector>

#include "core/job/job.hpp"
#include "core/model/layers/window.hpp"
#include "tests/core/config/source_tree.hpp"
#include "tests/core/job/some_jobs.hpp"
#include "tests/core/model/layer_examples.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace layers_test {

/// A job whose layers begin on line 5, one a line.
std::string job_with(const std::string& layers) {
  return "name = \"x\"\ndata.classes = 2\nmodel.input = [4]\nmodel.layers = [\n" + layers + "\n]\n";
}

std::string message_of(const std::string& layers) {
  const auto job = parse_job(job_with(layers), "x.toml");
  INFO(layers);
  REQUIRE_FALSE(job);
  return job.error().message;
}

}  // namespace layers_test

using layers_test::message_of;

TEST_CASE("layers are read in order, each with its keys and its line", "[core][job]") {
  const auto job = parse_job(test::unusual_job(), "x.toml");
  REQUIRE(job);
  const auto& layers = job->model.layers;
  REQUIRE(layers.size() == 8);
  CHECK(layers[0] == LayerSpec{LayerKind::Conv2d, 0, 4, 3, 2, 1, 0, 13});
  CHECK(layers[1] == LayerSpec{LayerKind::Tanh, 0, 0, 0, 0, 0, 0, 14});
  CHECK(layers[2] == LayerSpec{LayerKind::MaxPool, 0, 0, 2, 1, 0, 0, 15});
  CHECK(layers[3] == LayerSpec{LayerKind::AveragePool, 0, 0, 2, 0, 0, 0, 16});
  CHECK(layers[4] == LayerSpec{LayerKind::Sigmoid, 0, 0, 0, 0, 0, 0, 17});
  CHECK(layers[5] == LayerSpec{LayerKind::Flatten, 0, 0, 0, 0, 0, 0, 18});
  CHECK(layers[6] == LayerSpec{LayerKind::Dropout, 0, 0, 0, 0, 0, 0.30000000000000004, 19});
  CHECK(layers[7] == LayerSpec{LayerKind::Dense, 3, 0, 0, 0, 0, 0, 20});
}

TEST_CASE("every layer of the table is read as it is written", "[core][job]") {
  for (const auto& [name, spec] : test::layer_examples()) {
    INFO(name);
    const std::string text =
        "name = \"x\"\ndata.classes = 3\nmodel.input = [2, 1, 9]\nmodel.layers = ";
    auto job = parse_job(text + layers_text(spec.layers), "x.toml");
    REQUIRE(job);
    for (LayerSpec& layer : job->model.layers) layer.line = 0;
    CHECK(job->model.layers == spec.layers);
  }
}

TEST_CASE("sizes of two dimensions may differ", "[core][job]") {
  const std::string text =
      "name = \"x\"\ndata.classes = 2\nmodel.input = [1, 20, 20]\nmodel.layers = ["
      "{ type = \"conv2d\", channels = 4, kernel = [3, 1], stride = [2, 2], padding = [0, 1] }, "
      "{ type = \"max_pool\", kernel = [1, 2] }, { type = \"flatten\" }, "
      "{ type = \"dense\", units = 2 }]\n";
  const auto job = parse_job(text, "x.toml");
  REQUIRE(job);
  const LayerSpec& conv = job->model.layers[0];
  CHECK(kernel_of(conv) == HeightWidth{3, 1});
  CHECK(stride_of(conv) == HeightWidth{2, 2});
  CHECK(padding_of(conv) == HeightWidth{0, 1});
  CHECK(stride_of(job->model.layers[1]) == HeightWidth{1, 2});
  const auto again = parse_job(canonical_text(*job), "again");
  REQUIRE(again);
  CHECK(*again == *job);
  CHECK(message_of("{ type = \"conv2d\", channels = 4, kernel = [3, 1, 1] },") ==
        "x.toml:5: model.layers[0].kernel: has 3 sizes; allowed: a single number, or "
        "[height, width]");
  CHECK(message_of("{ type = \"conv1d\", channels = 4, kernel = [3, 1] },") ==
        "x.toml:5: model.layers[0].kernel: is a list; expected an integer");
}

TEST_CASE("a length is a width without a height", "[core][job]") {
  const auto job = parse_job(
      "name = \"x\"\ndata.classes = 2\nmodel.input = [6, 50]\nmodel.layers = ["
      "{ type = \"conv1d\", channels = 4, kernel = 5 }, { type = \"flatten\" }, "
      "{ type = \"dense\", units = 2 }]\n",
      "x.toml");
  REQUIRE(job);
  CHECK(job->model.input == std::vector<std::size_t>{6, 1, 50});
}

TEST_CASE("layers may be sections of their own", "[core][job]") {
  const auto job = parse_job(
      "name = \"x\"\n"
      "[data]\nclasses = 2\n"
      "[model]\ninput = [4]\n"
      "[[model.layers]]\ntype = \"relu\"\n"
      "[[model.layers]]\ntype = \"dense\"\nunits = 2\n",
      "x.toml");
  REQUIRE(job);
  REQUIRE(job->model.layers.size() == 2);
  CHECK(job->model.layers[0].kind == LayerKind::Relu);
  CHECK(job->model.layers[0].line == 6);
  CHECK(job->model.layers[1].units == 2);
  CHECK(job->model.layers[1].line == 8);
}

TEST_CASE("a layer with parameters can be frozen, and its text only then contains trainable",
          "[core][job]") {
  const std::string frozen = R"({ type = "dense", units = 3, trainable = false })";
  const auto job = parse_job(
      layers_test::job_with(frozen + R"(, { type = "dense", units = 2, trainable = true })"),
      "x.toml");
  REQUIRE(job);
  CHECK_FALSE(job->model.layers[0].trainable);
  CHECK(job->model.layers[1].trainable);
  CHECK(canonical_text(*job).find("[" + frozen + R"(, { type = "dense", units = 2 }])") !=
        std::string::npos);
  CHECK(message_of(R"({ type = "dense", units = 2, trainable = 0 })") ==
        "x.toml:5: model.layers[0].trainable: is an integer; allowed: true, false or \"local\"");
  CHECK(message_of(R"({ type = "relu", trainable = false })").find("unknown key of relu") !=
        std::string::npos);
  CHECK(message_of(R"({ type = "dense", units = 2, trainable = false })")
            .find("has no shared parameters to train, because trainable is false or") !=
        std::string::npos);
}

TEST_CASE("a layer can belong to each board", "[core][job]") {
  const std::string local = R"({ type = "dense", units = 2, trainable = "local" })";
  const auto job =
      parse_job(layers_test::job_with(R"({ type = "dense", units = 3 }, )" + local), "x.toml");
  REQUIRE(job);
  CHECK(job->model.layers[1].local);
  CHECK_FALSE(job->model.layers[1].trainable);
  CHECK(canonical_text(*job).find(local) != std::string::npos);
  CHECK(message_of(R"({ type = "dense", units = 2, trainable = "locally" })") ==
        "x.toml:5: model.layers[0].trainable: is 'locally'; allowed: true, false or \"local\"");
  CHECK(check_test_data(*job, false));
  CHECK(check_test_data(*job, true).error().message.find("evaluate.holdout = 0.1") !=
        std::string::npos);
}

TEST_CASE("an unknown key of a layer names the nearest of that layer's type", "[core][job]") {
  CHECK(message_of("{ type = \"dense\", units = 2 },\n"
                   "{ type = \"conv2d\", channels = 4, kernal = 5, kernel = 5 },") ==
        "x.toml:6: model.layers[1].kernal: unknown key of conv2d; did you mean kernel?");
  CHECK(message_of("{ type = \"dense\", units = 2, padding = 1 },") ==
        "x.toml:5: model.layers[0].padding: unknown key of dense; it has units, trainable");
  CHECK(message_of("{ type = \"dense\", units = 2 },\n{ type = \"relu\", units = 2 },") ==
        "x.toml:6: model.layers[1].units: unknown key of relu; its only key is type");
}

TEST_CASE("errors of layers name missing keys and values out of bounds", "[core][job]") {
  CHECK(message_of("{ type = \"dense\" }, { type = \"dense\" },") ==
        "x.toml:5: model.layers[0].units: is missing in this dense layer; only the last layer may "
        "leave it out; allowed: 1 to 1048576 units");
  CHECK(message_of("{ type = \"dense\", units = 0 },") ==
        "x.toml:5: model.layers[0].units: is 0; allowed: 1 to 1048576 units");
  CHECK(message_of("{ type = \"dense\", units = \"2\" },") ==
        "x.toml:5: model.layers[0].units: is a string; expected an integer");
  CHECK(message_of("{ type = \"conv2d\", channels = 1, kernel = 1, stride = 0 },") ==
        "x.toml:5: model.layers[0].stride: is 0; allowed: 1 to 1024 values");
  CHECK(message_of("{ type = \"dense\", units = 2 },\n{ type = \"dropout\", rate = 1.0 },") ==
        "x.toml:6: model.layers[1].rate: is 1; allowed: 0 to below 1");
  CHECK(message_of("{ type = \"dense\", units = 2 },\n{ type = \"dropout\" },") ==
        "x.toml:6: model.layers[1].rate: is missing in dropout; allowed: 0 to below 1");
}

TEST_CASE("an unknown or missing type of a layer names the types there are", "[core][job]") {
  const std::string types =
      "allowed: dense, conv1d, conv2d, max_pool1d, average_pool1d, max_pool, average_pool, relu, "
      "tanh, sigmoid, flatten, dropout, ramps, external";
  CHECK(message_of("{ type = \"dens\", units = 2 },") ==
        "x.toml:5: model.layers[0].type: is 'dens'; " + types + "; did you mean dense?");
  CHECK(message_of("{ units = 2 },") == "x.toml:5: model.layers[0].type: is missing; " + types);
  CHECK(message_of("\"relu\",") ==
        "x.toml:5: model.layers[0]: is a string; expected a layer such as { type = \"dense\", "
        "units = 10 }");
}

TEST_CASE("layers are a list with something to train", "[core][job]") {
  CHECK(message_of("") == "x.toml:4: model.layers: has 0 layers; allowed: 1 to 1000 layers");
  CHECK(message_of("{ type = \"relu\" },") ==
        "x.toml:4: model.layers: has no dense layer and no convolution: there is nothing to train");
  const auto job = parse_job(
      "name = \"x\"\ndata.classes = 2\nmodel.input = [4]\nmodel.layers = \"dense\"\n", "x.toml");
  REQUIRE_FALSE(job);
  CHECK(job.error().message == "x.toml:4: model.layers: is a string; expected a list of layers");
  std::string many;
  for (int i = 0; i < 1001; ++i) many += "{ type = \"dense\", units = 2 },\n";
  CHECK(message_of(many) == "x.toml:4: model.layers: has 1001 layers; allowed: 1 to 1000 layers");
}

}  // namespace signet

#include "core/model/file/trained_model.hpp"
#include "core/model/losses.hpp"
#include "tests/core/model/layer_examples.hpp"

namespace signet::test {
namespace layer_table_test {

/// The examples of the table, and sizes that take each method of Products.
std::vector<LayerExample> small_and_large() {
  auto all = layer_examples();
  all.push_back(
      {"large", model({531}, {dense(67), relu(), dense(45), tanh_layer(), dense(37)}, 37)});
  all.push_back(
      {"regression", model({50}, {dense(41), sigmoid(), dense(1)}, 1, LossKind::MeanSquaredError)});
  all.push_back(
      {"wide pool",
       model({2, 1, 75}, {flat(conv(3, 3)), flat(average_pool(35)), flatten(), dense(3)}, 3)});
  return all;
}

std::vector<float> outputs_of(Network& network, std::span<const float> parameters,
                              const Batch& batch) {
  std::vector<float> outputs(batch.size * network.outputs_count());
  network.predict(parameters, batch.features, outputs);
  return outputs;
}

TEST_CASE("every layer of the table is the same after saving and loading", "[core][model]") {
  for (const LayerExample& example : layer_examples()) {
    INFO(example.name);
    ModelCard card;
    card.model = example.spec;
    Network network = make(card.model);
    const auto parameters = random_parameters(network, 1);
    auto loaded = read_model_file(to_model_file(card, network.blocks(), parameters));
    REQUIRE(loaded);
    CHECK(loaded->card.model == card.model);
    const Batch batch = random_batch(card.model, 3, 2);
    CHECK(outputs_of(loaded->network, loaded->parameters, batch) ==
          outputs_of(network, parameters, batch));
  }
}

/// Output and gradients of a layer whose memory begins `offset` floats into each allocation.
std::vector<float> results_at(Layer& layer, std::size_t inputs, std::size_t samples,
                              std::size_t offset) {
  std::size_t parameters = 0;
  for (const LayerBlock& block : layer.blocks()) parameters += elements_of(block.shape);
  const std::size_t outputs = elements_of(layer.output_shape());
  auto memory = random_values(2 * (parameters + samples * (inputs + outputs)), 3);
  memory.insert(memory.begin(), offset, 0.0F);
  std::size_t used = offset;
  const auto take = [&](std::size_t count) {
    used += count;
    return std::span(memory).subspan(used - count, count);
  };
  const auto y = take(samples * outputs);
  const BackwardPass flow{take(parameters), take(samples * inputs), y,
                          take(y.size()),   take(samples * inputs), take(parameters)};
  const Pass pass{samples, 0, true, 4};
  layer.forward(pass, flow.parameters, flow.input, y);
  layer.backward(pass, flow);
  return {memory.data() + offset, memory.data() + used};
}

TEST_CASE("every layer of the table gives the same bits at any address", "[core][model]") {
  for (const LayerExample& example : small_and_large()) {
    Shape shape = example.spec.input;
    for (const LayerSpec& spec : example.spec.layers) {
      INFO(example.name << ": " << layer_kind_name(spec.kind));
      const auto layer = make_layer(spec, shape, 0);
      REQUIRE(layer);
      CHECK((*layer)->blocks().empty() != has_parameters(spec.kind));
      for (const std::size_t samples : {1U, 19U}) {
        const auto first = results_at(**layer, elements_of(shape), samples, 0);
        for (std::size_t offset = 1; offset < 8; ++offset)
          REQUIRE((results_at(**layer, elements_of(shape), samples, offset) == first));
      }
      shape = (*layer)->output_shape();
    }
  }
}

TEST_CASE("losses give the same bits at any address", "[core][model]") {
  constexpr std::size_t kSamples = 3, kOutputs = 37, kSize = kSamples * kOutputs;
  const auto y = random_values(kSize, 1), t = random_values(kSize, 2),
             units = random_values(kOutputs, 3);
  const std::vector<std::int32_t> labels{0, 36, 5};
  std::vector<float> memory(kSize + 8);
  const auto losses_at = [&](std::size_t offset) {
    const auto gradient = std::span(memory).subspan(offset, kSize);
    std::vector<double> all{squared_error(y, t, kOutputs, 1, gradient),
                            squared_error(y, t, kOutputs, 1, gradient, units),
                            softmax_cross_entropy(y, labels, 1, gradient)};
    all.insert(all.end(), gradient.begin(), gradient.end());
    return all;
  };
  for (std::size_t offset = 1; offset < 8; ++offset) CHECK(losses_at(offset) == losses_at(0));
}

TEST_CASE("a prediction has the same bits alone and in a batch", "[core][model]") {
  for (const LayerExample& example : small_and_large()) {
    INFO(example.name);
    Network network = make(example.spec);
    const auto parameters = random_parameters(network, 5);
    const Batch batch = random_batch(example.spec, 70, 6);
    const std::size_t inputs = elements_of(example.spec.input), outputs = network.outputs_count();
    std::vector<float> alone(batch.size * outputs);
    for (std::size_t i = 0; i < batch.size; ++i)
      network.predict(parameters, std::span(batch.features).subspan(i * inputs, inputs),
                      std::span(alone).subspan(i * outputs, outputs));
    CHECK(alone == outputs_of(network, parameters, batch));
  }
}

}  // namespace layer_table_test
}  // namespace signet::test

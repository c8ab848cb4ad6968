#include "core/model/file/model_card.hpp"

#include <algorithm>

#include "core/model/file/trained_model.hpp"
#include "core/model/layers/window.hpp"
#include "tests/core/model/model_samples.hpp"

namespace signet::test {
namespace model_card_test {

/// A card with a value in every field that a classifier has.
ModelCard sample_card() {
  ModelCard card;
  card.model = model({1, 6, 6},
                     {conv(2, 3, 1, 1), relu(), max_pool(2, 2), average_pool(1, 1), tanh_layer(),
                      dropout(0.25), flatten(), dense(4), sigmoid(), dense(3)},
                     3);
  card.data.format = "csv";
  card.data.classes = 3;
  card.data.label_column = "species";
  card.data.ignored_columns = {"time", "=1+2"};
  card.data.input = {1, 6, 6};
  for (int i = 0; i < 36; ++i) card.feature_names.push_back("pixel \"" + std::to_string(i));
  card.class_names = {"caf\xc3\xa9", "b, c", ""};
  card.normalisation = {{0.1F}, {1e-20F}};
  card.missing = {0.5F};
  card.seen = {{-1.5F}, {3e38F}};
  card.job = "digits";
  card.round = 18446744073709551615U;
  card.digest = "084310730dde3b13";
  return card;
}

void check_equal(const ModelCard& a, const ModelCard& b) {
  CHECK(a.model == b.model);
  CHECK(a.data.format == b.data.format);
  CHECK(a.data.classes == b.data.classes);
  CHECK(a.data.label_column == b.data.label_column);
  CHECK(a.data.target_columns == b.data.target_columns);
  CHECK(a.data.ignored_columns == b.data.ignored_columns);
  CHECK(a.data.input == b.data.input);
  CHECK(a.feature_names == b.feature_names);
  CHECK(a.class_names == b.class_names);
  CHECK(a.normalisation == b.normalisation);
  CHECK(a.target_normalisation == b.target_normalisation);
  CHECK(a.missing_values() == b.missing_values());
  CHECK(a.seen == b.seen);
  CHECK(a.normal_errors == b.normal_errors);
  CHECK(a.job == b.job);
  CHECK(a.round == b.round);
  CHECK(a.digest == b.digest);
}

ModelCard require_card(const Metadata& metadata, const ModelCard* known = nullptr) {
  auto card = card_from_metadata(metadata, known);
  if (!card) FAIL(card.error().message);
  return *card;
}

std::string value_of(const Metadata& metadata, const std::string& key) {
  for (const auto& [name, value] : metadata)
    if (name == key) return value;
  return "(missing)";
}

Metadata with(Metadata metadata, const std::string& key, const std::string& value) {
  for (auto& [name, old] : metadata)
    if (name == key) {
      old = value;
      return metadata;
    }
  metadata.emplace_back(key, value);
  return metadata;
}

TEST_CASE("a model's card comes back from its metadata", "[core][model]") {
  const ModelCard classifier = sample_card();
  check_equal(require_card(to_metadata(classifier)), classifier);

  ModelCard regression;
  regression.model = model({2}, {dense(2)}, 2, LossKind::MeanSquaredError);
  regression.data.format = "npy";
  regression.data.target_columns = {"inside", "outside"};
  regression.data.input = {2};
  regression.target_normalisation = {{20, 1013}, {3, 7.5F}};
  check_equal(require_card(to_metadata(regression)), regression);

  ModelCard detector;
  detector.model = model({2}, {dense(2)}, 2, LossKind::Reconstruction);
  detector.data.input = {2};
  detector.normalisation = {{1, 2}, {3, 4}};
  detector.normal_errors = {{1, 0.01}, {0.1, 0.5}, {0.01, 0.5}};
  check_equal(require_card(to_metadata(detector)), detector);
}

TEST_CASE("metadata have the keys and texts that other programs read", "[core][model]") {
  const Metadata metadata = to_metadata(sample_card());
  CHECK(value_of(metadata, "format") == "signet");
  CHECK(value_of(metadata, "job") == "digits");
  CHECK(value_of(metadata, "mean") == "[0.1]");
  CHECK(value_of(metadata, "deviation") == "[1e-20]");
  CHECK(value_of(metadata, "missing") == "[0.5]");
  CHECK(value_of(metadata, "input") == "[1,6,6]");
  CHECK(value_of(metadata, "loss") == "softmax_cross_entropy");
  CHECK(value_of(metadata, "label") == "species");
  CHECK(
      value_of(metadata, "layers")
          .find(
              R"([{"type":"conv2d","channels":2,"kernel":3,"stride":1,"padding":1},{"type":"relu"},)"
              R"({"type":"max_pool","kernel":2,"stride":2},)") == 0);
  CHECK(value_of(metadata, "layers").find(R"({"type":"dropout","rate":0.25})") !=
        std::string::npos);
}

TEST_CASE("a stride that a job leaves out is written out", "[core][model]") {
  ModelCard card;
  card.model = model({1, 4, 4}, {conv(1, 2), max_pool(3), flatten(), dense(2)}, 2);
  const ModelCard read = require_card(to_metadata(card));
  CHECK(read.model.layers[0].stride == 1);
  CHECK(read.model.layers[1].stride == 3);
}

TEST_CASE("sizes that differ along height and width are a list", "[core][model]") {
  ModelCard card;
  card.model = model(
      {3, 9, 20}, {tall(conv(4, 3, 1, 1), 5, 2, 0), tall(max_pool(2), 1), flatten(), dense(3)}, 3);
  const Metadata metadata = to_metadata(card);
  CHECK(
      value_of(metadata, "layers")
          .find(R"([{"type":"conv2d","channels":4,"kernel":[5,3],"stride":[2,1],"padding":[0,1]},)"
                R"({"type":"max_pool","kernel":[1,2],"stride":[1,2]})") == 0);
  const ModelCard read = require_card(metadata);
  for (std::size_t i = 0; i < 2; ++i) {
    CHECK(kernel_of(read.model.layers[i]) == kernel_of(card.model.layers[i]));
    CHECK(stride_of(read.model.layers[i]) == stride_of(card.model.layers[i]));
    CHECK(padding_of(read.model.layers[i]) == padding_of(card.model.layers[i]));
  }
  card.model = model({3, 1, 20}, {flat(conv(4, 5)), flat(max_pool(2)), flatten(), dense(3)}, 3);
  CHECK(value_of(to_metadata(card), "layers")
            .find(R"([{"type":"conv1d","channels":4,"kernel":5,"stride":1,"padding":0},)"
                  R"({"type":"max_pool1d","kernel":2,"stride":2})") == 0);
}

TEST_CASE("a file of signet 0.1.0 is read with its job, and asks for it", "[core][model]") {
  const Metadata old{{"format", "signet"}, {"job", "digits"},       {"round", "60"},
                     {"digest", "00ff"},   {"mean", "[33.3, 0.5]"}, {"deviation", "[78.5, 1.0]"}};
  const auto alone = card_from_metadata(old, nullptr);
  REQUIRE_FALSE(alone);
  CHECK(alone.error().kind == ErrorKind::Missing);
  CHECK(alone.error().message.find("--job") != std::string::npos);

  ModelCard known;
  known.model = model({2}, {dense(3)}, 3);
  known.data.classes = 3;
  const ModelCard card = require_card(old, &known);
  CHECK(card.model == known.model);
  CHECK(card.normalisation == Normalisation{{33.3F, 0.5F}, {78.5F, 1}});
  CHECK(card.job == "digits");
  CHECK(card.round == 60);
}

TEST_CASE("metadata that are wrong are refused with their key", "[core][model]") {
  const Metadata good = to_metadata(sample_card());
  const std::pair<const char*, std::vector<std::string>> cases[] = {
      {"layers",
       {"[", "{}", "[3]", R"([{"type":"lstm"}])", R"([{"type":"dense"}])",
        R"([{"type":"dense","units":0}])", R"([{"type":"dense","units":-1}])",
        R"([{"type":"dense","units":1e9}])", R"([{"type":"dense","units":99999999999999999999}])",
        R"([{"type":"dropout"}])", R"([{"type":"dropout","rate":1}])"}},
      {"input", {"[]", "[1,2]", "[0]", "[65537]", "[65536,65536,65536]", "[\"1\"]", "5"}},
      {"loss", {"hinge", ""}},
      {"outputs", {"-1", "3 ", "three"}},
      {"mean", {"[1,2]", "[null]", "[1e99]", "1", "[\"1\"]"}},
      {"deviation", {"[]", "[0]", "[-1]", "[1,2]"}},
      {"features", {"[\"a\"]", "[1]"}},
      {"classes", {"[\"a\",\"b\"]"}},
      {"lowest", {"[]", "[1,2]"}},
      {"normal_errors", {"[1]", "[[1]]", "[[0,1]]", "[[2,1]]", "[[0.5,1],[0.6,2]]"}},
      {"round", {"x"}},
  };
  for (const auto& [key, values] : cases)
    for (const std::string& value : values) {
      INFO(key << " = " << value);
      const auto card = card_from_metadata(with(good, key, value), nullptr);
      REQUIRE_FALSE(card);
      INFO(card.error().message);
      // The length of `lowest` is compared with that of `highest`.
      CHECK((card.error().message.find(key) != std::string::npos || value == "[]"));
    }
}

TEST_CASE("keys of later versions are passed over", "[core][model]") {
  check_equal(require_card(with(to_metadata(sample_card()), "colour", "[[[")), sample_card());
}

TEST_CASE("a trained model comes back from its file, and predicts the same", "[core][model]") {
  const ModelCard card = sample_card();
  const Network network = make(card.model);
  const auto parameters = random_parameters(network, 3);
  const Bytes file = to_model_file(card, network.blocks(), parameters);
  const auto read = read_model_file(file);
  if (!read) FAIL(read.error().message);
  check_equal(read->card, card);
  CHECK(read->parameters == parameters);
  CHECK(read->network.dimension() == network.dimension());
}

TEST_CASE("a model file that is none says which file it is", "[core][model]") {
  const ModelCard card = sample_card();
  const Network network = make(card.model);
  auto parameters = random_parameters(network, 3);
  const auto message_of = [](const Bytes& file) {
    const auto read = read_model_file(file);
    return read ? std::string("(read)") : read.error().message;
  };
  const auto bytes = [](std::string_view text) { return to_bytes(view_bytes(text)); };
  using namespace std::string_view_literals;
  CHECK(message_of(bytes("\x08\x08\x12\x06signet\x3a\x00"sv)).find("ONNX") != std::string::npos);
  CHECK(message_of(bytes("PK\x03\x04 and so on"sv)).find("PyTorch") != std::string::npos);
  CHECK(message_of(bytes("")).find("too few") != std::string::npos);
  Bytes cut = to_model_file(card, network.blocks(), parameters);
  cut.resize(cut.size() - 4);
  CHECK(message_of(cut).find("data") != std::string::npos);
  parameters[5] = std::numeric_limits<float>::infinity();
  CHECK(message_of(to_model_file(card, network.blocks(), parameters))
            .find("parameter 5 is not finite") != std::string::npos);
}

TEST_CASE("a long header whose length looks like another format is read", "[core][model]") {
  // 0x12??08 bytes: the length begins as an ONNX model does.
  const std::vector<float> parameters{1};
  const std::vector<ParameterBlock> blocks{{"0.dense.bias", {1}, 0, 1}};
  const std::size_t empty = to_safetensors(blocks, parameters, {{"note", ""}}).size() - 12;
  const std::size_t wanted = 0x120008;
  const Bytes file =
      to_safetensors(blocks, parameters, {{"note", std::string(wanted - empty, 'x')}});
  REQUIRE(file[0] == std::byte{0x08});
  REQUIRE(file[2] == std::byte{0x12});
  CHECK(metadata_from_safetensors(file));
}

}  // namespace model_card_test
}  // namespace signet::test

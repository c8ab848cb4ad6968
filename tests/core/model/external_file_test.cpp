#include "core/model/file/external_file.hpp"

#include <limits>

#include "core/base/random.hpp"
#include "core/model/untrained_state.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace {

using Floats = std::vector<float>;

Bytes tensor_file(const std::string& header, const Floats& values) {
  const std::uint64_t size = header.size();
  const std::string file = to_text(std::as_bytes(std::span(&size, 1))) + header +
                           to_text(std::as_bytes(std::span(values)));
  return to_bytes(view_bytes(file));
}

TEST_CASE("a state_dict is divided into parameters and statistics", "[core][model]") {
  const Bytes file = tensor_file(R"({
      "n.weight": {"dtype": "F32", "shape": [1, 2], "data_offsets": [16, 24]},
      "n.num_batches_tracked": {"dtype": "I64", "shape": [], "data_offsets": [0, 8]},
      "n.bias": {"dtype": "F32", "shape": [1], "data_offsets": [8, 12]},
      "n.running_var": {"dtype": "F32", "shape": [1], "data_offsets": [12, 16]}})",
                                 {0, 0, 5, 9, 6, 7});
  const auto model = read_external_file(file, 3);
  REQUIRE(model);
  CHECK(model->parameters == Floats{5, 6, 7});
  CHECK(model->tensors ==
        ExternalTensors{{{"n.bias", {1}}, {"n.weight", {1, 2}}}, {{"n.running_var", {1}, {9}}}});
  const auto fewer = read_external_file(file, 2);
  REQUIRE_FALSE(fewer);
  CHECK(fewer.error().message.starts_with("has 3 values, but model.parameters is 2; correct"));
}

TEST_CASE("an external model's file has names unless its trainers ignore them", "[core][model]") {
  ExternalTensors tensors{{{"scale", {}}, {"words", {2, 2}, {0, 0}, 1}},
                          {{"running_mean", {1}, {8}}}};
  const auto written = [&] {
    const Bytes file =
        safetensors_parts({{"0.external.parameters", {5}, 0, 5}}, Floats{1, 2, 3, 4, 5}, {},
                          std::make_shared<const ExternalTensors>(tensors))
            .joined();
    auto model = read_external_file(file, 5);
    REQUIRE(model);
    return *model;
  };
  CHECK(written().parameters == Floats{1, 2, 3, 0, 0});
  CHECK(same_layout(written().tensors.parameters, tensors.parameters));
  CHECK(written().tensors.buffers == tensors.buffers);
  tensors.matching = TensorMatching::ByPosition;
  CHECK(written().parameters == Floats{1, 2, 3, 4, 5});
  CHECK(written().tensors == ExternalTensors{});
}

UntrainedState some_state() {
  const Floats mask{-std::numeric_limits<float>::infinity(), 0};
  return {.constants = {{"mask", "F32", {2}, to_bytes(std::as_bytes(std::span(mask)))},
                        {"frozen.running_var", "U8", {3}, to_bytes(view_bytes("abc"))}},
          .changing = {{"count", "I64", {}, to_bytes(view_bytes("\xff\xfe-large"))}},
          .frozen_digest = "0af3",
          .first_loss = 2.25F,
          .keeps_statistics = true};
}

TEST_CASE("the untrained state survives a model file and JSON bit for bit", "[core][model]") {
  const ExternalTensors tensors{
      .parameters = {{"w", {2}}}, .buffers = {{"running_mean", {1}, {8}}}, .state = some_state()};
  const Bytes file = safetensors_parts({{"0.external.parameters", {2}, 0, 2}}, Floats{1, 2}, {},
                                       std::make_shared<const ExternalTensors>(tensors))
                         .joined();
  const auto model = read_external_file(file, 2);
  REQUIRE(model);
  CHECK(model->parameters == Floats{1, 2});
  CHECK(model->tensors == tensors);
  CHECK(*count_external_parameters(file) == 2);
  CHECK(tensors_in_safetensors(file)->back().dtype == "I64");
  CHECK(*tensors_from_json(tensors_to_json(tensors)) == tensors);
  for (const char* state : {"3", R"({"frozen_digest": 1})", R"({"changing": [{"shape": []}]})",
                            R"({"constants": [{"name": "a", "data": "0g"}]})",
                            R"({"constants": [{"name": "a", "data": "012"}]})"})
    CHECK_FALSE(tensors_from_json(std::string(R"({"state": )") + state + "}"));
}

TEST_CASE("an invalid untrained state is refused with the reason", "[core][model]") {
  const auto why = [](auto spoil) {
    UntrainedState state = some_state();
    spoil(state);
    const Status valid =
        check_tensors({.parameters = {{"w", {2}}}, .buffers = {}, .state = state}, 2);
    return valid ? "" : valid.error().message;
  };
  const std::string unfit = "tensor 'count' has data that do not fit its type and shape";
  CHECK(why([](auto& /*state*/) {}).empty());
  CHECK(why([](auto& state) { state.changing[0].name = "w"; }) == "two tensors have the name 'w'");
  CHECK(why([](auto& state) { state.changing[0].dtype = "I63"; }) == unfit);
  CHECK(why([](auto& state) { state.changing[0].data.pop_back(); }) == unfit);
  CHECK(why([](auto& state) { state.frozen_digest = "no"; }).ends_with("digest or first loss"));
  CHECK(why([](auto& state) { state.first_loss = -1; }).ends_with("digest or first loss"));
  CHECK(why([](auto& state) { state.changing[0].data.resize(3 << 20); }).ends_with("is 3145728"));
}

TEST_CASE("a run can evaluate only a file whose untrained tensors it knows", "[core][model]") {
  UntrainedState file = some_state();
  std::swap(file.constants, file.changing);
  CHECK(fits_run(file, some_state()));
  CHECK(fits_run({}, some_state()));
  file.frozen_digest = "11";
  CHECK_FALSE(fits_run(file, some_state()));
  CHECK_FALSE(fits_run({.constants = {{"other", "U8", {0}, {}}}}, some_state()));
}

TEST_CASE("invalid tensors are refused with the reason", "[core][model]") {
  const auto why = [](const ExternalTensors& tensors) {
    const Status valid = check_tensors(tensors, 2);
    return valid ? "" : valid.error().message;
  };
  const NamedTensor w{"w", {2}};
  CHECK(why({{w}, {}}).empty());
  CHECK(why({{w, w}, {}}) == "two tensors have the name 'w'");
  CHECK(why({{{"w", {3}}}, {}}) == "the tensors have 3 parameters, but the model has 2");
  CHECK(why({{{"w", {2}, {0}, 2}}, {}}) == "tensor 'w' has values that do not fit its shape");
  CHECK(why({{w}, {{"b", {2}, {0}}}}) == "tensor 'b' has values that do not fit its shape");
  CHECK(why({{{"w", {65536, 65536}}}, {}}) == "tensor 'w' is too large");
  CHECK(why({{{"__metadata__", {2}}}, {}}).starts_with("the name of a tensor"));
  CHECK(why({{w}, {{"running_var", {1}, {-1}}}}).ends_with("has a negative variance"));
  CHECK(why({{w}, {{"b", {1}, {std::numeric_limits<float>::infinity()}}}}).ends_with("not finite"));
  CHECK(why({{w}, {{"b", {800'000}, Floats(800'000)}}}).ends_with("the limit is 3145728"));
}

TEST_CASE("tensors survive JSON, and damaged JSON is refused or valid", "[core][model]") {
  const ExternalTensors tensors{{{"a\"b", {2, 1}, {0.1F}, 1}}, {{"c", {}, {-3e-20F}}}};
  const std::string text = tensors_to_json(tensors);
  CHECK(*tensors_from_json(text) == tensors);
  CHECK_FALSE(tensors_from_json(std::string(1'000'000, '[')));
  CHECK_FALSE(tensors_from_json(R"({"buffers": [1]})"));
  Rng rng(3);
  for (int trial = 0; trial < 3000; ++trial) {
    std::string damaged = text;
    damaged[static_cast<std::size_t>(rng.below(text.size()))] =
        text[static_cast<std::size_t>(rng.below(text.size()))];
    if (const auto read = tensors_from_json(damaged); read && check_tensors(*read, 2))
      CHECK(*tensors_from_json(tensors_to_json(*read)) == *read);
  }
}

TEST_CASE("merged statistics are those of the pooled samples", "[core][model]") {
  const auto statistics = [](const Floats& samples) -> std::vector<NamedTensor> {
    const auto count = static_cast<float>(samples.size());
    float mean = 0, variance = 0;
    for (const float x : samples) mean += x / count;
    for (const float x : samples) variance += (x - mean) * (x - mean) / count;
    return {{"n.running_var", {1}, {variance}}, {"n.running_mean", {1}, {mean}}};
  };
  Rng rng(5);
  for (std::size_t count = 1; count < 20; ++count) {
    std::vector<std::vector<NamedTensor>> buffers(count);
    std::vector<BoardBuffers> boards;
    Floats pooled;
    for (auto& own : buffers) {
      Floats samples(static_cast<std::size_t>(2 + rng.below(50)), 10 * rng.uniform());
      for (float& x : samples) pooled.push_back(x += rng.uniform());
      own = statistics(samples);
      boards.push_back({&own, static_cast<double>(samples.size())});
    }
    const auto merged = merge_buffers(boards), expected = statistics(pooled);
    for (std::size_t t = 0; t < 2; ++t)
      CHECK(merged[t].values[0] == Approx(expected[t].values[0]).epsilon(1e-4));
  }
}

}  // namespace
}  // namespace signet

#include "core/model/file/starting_point.hpp"

#include <algorithm>
#include <cstring>
#include <limits>
#include <map>

#include "core/model/file/safetensors.hpp"
#include "tests/core/model/model_samples.hpp"

namespace signet::test {
namespace {

/// A tensor as PyTorch has it, and its values as a file has them.
struct TorchTensor {
  std::string shape;
  std::vector<float> values;
  std::string dtype = "F32";
};

template <typename T>
void append(Bytes& into, const T& value) {
  const auto bytes = std::as_bytes(std::span(&value, 1));
  into.insert(into.end(), bytes.begin(), bytes.end());
}

/// A file as safetensors.torch.save_file() writes it: tensors in the order of their names (a map's,
/// so "10." comes before "2."), row by row, and "format": "pt" in the metadata. Values that are not
/// F32 must be whole numbers up to 2^7, so that a few bits hold them.
Bytes torch_file(const std::map<std::string, TorchTensor>& tensors) {
  std::string header = R"({"__metadata__":{"format":"pt"})";
  Bytes data;
  for (const auto& [name, tensor] : tensors) {
    const std::size_t begin = data.size();
    for (const float value : tensor.values) {
      if (tensor.dtype == "F32") append(data, value);
      if (tensor.dtype == "I64") append(data, static_cast<std::int64_t>(value));
      if (tensor.dtype == "BF16") {
        std::uint32_t bits = 0;
        std::memcpy(&bits, &value, 4);
        append(data, static_cast<std::uint16_t>(bits >> 16U));
      }
    }
    header += ",\"" + name + R"(":{"dtype":")" + tensor.dtype + R"(","shape":)" + tensor.shape +
              ",\"data_offsets\":[" + std::to_string(begin) + "," + std::to_string(data.size()) +
              "]}";
  }
  header += "}";
  header.append((8 - header.size() % 8) % 8, ' ');
  Bytes file;
  append(file, static_cast<std::uint64_t>(header.size()));
  const auto text = std::as_bytes(std::span(header));
  file.insert(file.end(), text.begin(), text.end());
  file.insert(file.end(), data.begin(), data.end());
  return file;
}

std::vector<float> counting(std::size_t count, float first, float step = 1) {
  std::vector<float> values(count);
  for (std::size_t i = 0; i < count; ++i) values[i] = first + step * static_cast<float>(i);
  return values;
}

std::string text_of(const std::vector<StartingPoint::Taken>& taken) {
  std::string text;
  for (const auto& [layer, source] : taken) text += layer + "<" + source + " ";
  return text;
}

StartingPoint begun(const ModelSpec& spec, const Bytes& file) {
  const Network network = make(spec);
  auto start = begin_with(file, network.blocks(), network.initial_parameters(1));
  if (!start) FAIL(start.error().message);
  return std::move(*start);
}

std::string refusal(const ModelSpec& spec, const Bytes& file) {
  const Network network = make(spec);
  const auto start = begin_with(file, network.blocks(), network.initial_parameters(1));
  REQUIRE_FALSE(start);
  return start.error().message;
}

/// What torch.nn.Conv2d(2, 3, kernel_size=2) makes of one image of 2x3x3, by its documentation:
/// out[o][y][x] = bias[o] + sum over c, i, j of weight[o][c][i][j] * in[c][y + i][x + j].
std::vector<double> torch_conv(const std::vector<float>& weight, const std::vector<float>& bias,
                               const std::vector<float>& in) {
  std::vector<double> out;
  for (std::size_t o = 0; o < 3; ++o)
    for (std::size_t y = 0; y < 2; ++y)
      for (std::size_t x = 0; x < 2; ++x) {
        double sum = double{bias[o]};
        for (std::size_t c = 0; c < 2; ++c)
          for (std::size_t i = 0; i < 2; ++i)
            for (std::size_t j = 0; j < 2; ++j)
              sum += double{weight[((o * 2 + c) * 2 + i) * 2 + j]} *
                     double{in[(c * 3 + y + i) * 3 + x + j]};
        out.push_back(sum);
      }
  return out;
}

/// torch.nn.Linear: y = x A' + b, A [out_features, in_features].
std::vector<double> torch_linear(const std::vector<float>& weight, const std::vector<float>& bias,
                                 const std::vector<double>& x) {
  std::vector<double> out;
  for (std::size_t o = 0; o < bias.size(); ++o) {
    out.push_back(double{bias[o]});
    for (std::size_t i = 0; i < x.size(); ++i)
      out.back() += double{weight[o * x.size() + i]} * x[i];
  }
  return out;
}

TEST_CASE("a network of PyTorch gives here what it gives there", "[core][model]") {
  const TorchTensor conv_weight{"[3,2,2,2]", counting(24, -0.5F, 0.125F)},
      conv_bias{"[3]", {0.5F, -0.25F, 1}}, weight{"[2,12]", counting(24, 1, -0.0625F)},
      bias{"[2]", {2, -3}};
  const Bytes file = torch_file({{"conv1.weight", conv_weight},
                                 {"conv1.bias", conv_bias},
                                 {"fc1.weight", weight},
                                 {"fc1.bias", bias}});
  const ModelSpec spec = model({2, 3, 3}, {conv(3, 2), flatten(), dense(2)}, 2);
  const StartingPoint start = begun(spec, file);
  CHECK(text_of(start.taken) == "0.conv2d<conv1 2.dense<fc1 ");
  CHECK(start.random.empty());
  CHECK(start.not_needed.empty());

  Network network = make(spec);
  const auto image = random_values(18, 6);
  std::vector<float> outputs(2);
  network.predict(start.parameters, image, outputs);
  const auto expected = torch_linear(weight.values, bias.values,
                                     torch_conv(conv_weight.values, conv_bias.values, image));
  for (std::size_t i = 0; i < 2; ++i)
    CHECK(double{outputs[i]} == Approx(expected[i]).epsilon(1e-5));
}

TEST_CASE("layers of a torch.nn.Sequential are taken in the order of their numbers",
          "[core][model]") {
  const Bytes file = torch_file({{"0.weight", {"[4,4]", counting(16, 100)}},
                                 {"0.bias", {"[4]", counting(4, 200)}},
                                 {"2.weight", {"[4,4]", counting(16, 300)}},
                                 {"2.bias", {"[4]", counting(4, 400)}},
                                 {"10.weight", {"[4,4]", counting(16, 500)}},
                                 {"10.bias", {"[4]", counting(4, 600)}}});
  const StartingPoint start =
      begun(model({4}, {dense(4), relu(), dense(4), relu(), dense(4)}, 4), file);
  CHECK(text_of(start.taken) == "0.dense<0 2.dense<2 4.dense<10 ");
  for (const std::size_t layer : {0U, 1U, 2U}) {
    CHECK(start.parameters[20 * layer] == 100.0F + 200.0F * static_cast<float>(layer));
    CHECK(start.parameters[20 * layer + 16] == 200.0F + 200.0F * static_cast<float>(layer));
  }
}

TEST_CASE("a model goes on with another class: its last layer begins at random", "[core][model]") {
  const ModelSpec before = model({3}, {dense(16), relu(), dense(3)}, 3);
  const ModelSpec now = model({3}, {dense(16), relu(), dense(4)}, 4);
  const Network old = make(before);
  const auto learned = random_parameters(old, 9);
  const StartingPoint start = begun(now, to_safetensors(old.blocks(), learned, {}));
  CHECK(text_of(start.taken) == "0.dense<0.dense ");
  CHECK(start.random == std::vector<std::string>{"2.dense"});
  CHECK(start.not_needed == std::vector<std::string>{"2.dense.weight", "2.dense.bias"});
  const auto random = make(now).initial_parameters(1);
  const auto taken = static_cast<std::ptrdiff_t>(old.blocks()[2].offset);
  CHECK(std::equal(learned.begin(), learned.begin() + taken, start.parameters.begin()));
  CHECK(std::equal(random.begin() + taken, random.end(), start.parameters.begin() + taken));
}

TEST_CASE("names go before the order", "[core][model]") {
  const Bytes file = torch_file({{"2.dense.weight", {"[2,2]", counting(4, 10)}},
                                 {"2.dense.bias", {"[2]", counting(2, 20)}},
                                 {"1.dense.weight", {"[2,2]", counting(4, 30)}}});
  const StartingPoint start = begun(model({2}, {dense(2), relu(), dense(2)}, 2), file);
  CHECK(text_of(start.taken) == "2.dense<2.dense 0.dense<1.dense ");
  // A layer without a bias adds nothing.
  CHECK(start.parameters == std::vector<float>{30, 31, 32, 33, 0, 0, 10, 11, 12, 13, 20, 21});
}

TEST_CASE("half precision is read, other dtypes are refused by name where they are needed",
          "[core][model]") {
  const ModelSpec spec = model({3}, {dense(2)}, 2);
  const auto with = [](const std::string& dtype) {
    return torch_file(
        {{"fc.weight", {"[2,3]", counting(6, -2), dtype}}, {"steps", {"[1]", {7}, "I64"}}});
  };
  const StartingPoint start = begun(spec, with("BF16"));
  CHECK(start.parameters == std::vector<float>{-2, -1, 0, 1, 2, 3, 0, 0});
  CHECK(start.not_needed == std::vector<std::string>{"steps"});
  CHECK(refusal(spec, with("I64")) ==
        "tensor 'fc.weight' has dtype I64, but F32, F16 or BF16 is needed; convert it");
}

TEST_CASE("halves are read as IEEE 754 has them", "[core][model]") {
  const std::vector<std::uint16_t> bits{0x3c00, 0xc000, 0x3555, 0x7bff, 0x0400,
                                        0x0001, 0x83ff, 0x8000, 0x7c00};
  const std::vector<float> expected{1,
                                    -2,
                                    0.333251953125F,
                                    65504,
                                    0x1p-14F,
                                    0x1p-24F,
                                    -1023 * 0x1p-24F,
                                    0,
                                    std::numeric_limits<float>::infinity()};
  const auto read = floats_of({"x", "F16", {bits.size()}, std::as_bytes(std::span(bits))});
  REQUIRE(read);
  CHECK(*read == expected);
}

TEST_CASE("a file that a run cannot begin with is refused with its reason", "[core][model]") {
  const ModelSpec spec = model({3}, {dense(2)}, 2);
  const Bytes other = torch_file({{"fc1.weight", {"[5,7]", counting(35, 0)}}});
  CHECK(refusal(spec, other) ==
        "no layer in this file (fc1 5x7) has the same shape as any layer in the job (0.dense 2x3)");
  Bytes cut = torch_file({{"fc1.weight", {"[2,3]", counting(6, 0)}}});
  cut.pop_back();
  CHECK(refusal(spec, cut).find("tensor 'fc1.weight' has data_offsets 0 to 24 for 2x3 values of "
                                "F32 within 23 bytes; the file is damaged") != std::string::npos);
  const float infinite = std::numeric_limits<float>::infinity();
  const Bytes broken = torch_file({{"fc1.weight", {"[2,3]", {0, 1, 2, infinite, 4, 5}}}});
  CHECK(refusal(spec, broken).find("'fc1.weight' has values that are not finite") !=
        std::string::npos);
  Bytes onnx(32, std::byte{0});
  onnx[0] = std::byte{8};
  onnx[1] = std::byte{8};
  onnx[2] = std::byte{0x12};
  CHECK(refusal(spec, onnx).find("ONNX") != std::string::npos);
}

}  // namespace
}  // namespace signet::test

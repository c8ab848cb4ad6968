#include "core/backbone/backbone.hpp"

#include "core/backbone/external_weights.hpp"
#include "core/backbone/trimmed_file.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace backbone_test {

using Sizes = MadeNetwork::Sizes;

/// Compares the features of a file with the means of the value `name` of `net`.
void check_features(const MadeNetwork& net, const std::string& name, const Bytes& file,
                    std::int64_t height = 13, std::int64_t width = 17) {
  const auto graph = read_backbone_graph(file);
  if (!graph) FAIL(graph.error().message);
  const auto backbone = Backbone::create(*graph, static_cast<std::size_t>(height),
                                         static_cast<std::size_t>(width), PixelScale::Symmetric);
  if (!backbone) FAIL(backbone.error().message);
  AlignedFloats memory;
  // The second picture finds the values of the first one in the memory.
  for (const std::uint64_t seed : {1U, 2U}) {
    Rng rng(seed);
    std::vector<std::uint8_t> picture;
    MadeNetwork::Map input{{3, height, width}, {}};
    for (std::int64_t i = 0; i < 3 * height * width; ++i) {
      picture.push_back(static_cast<std::uint8_t>(rng.below(256)));
      input.values.push_back(picture.back() / 127.5 - 1);
    }
    const auto found = backbone->compute(picture, memory);
    const auto expected = net.means(name, input);
    REQUIRE(found.size() == expected.size());
    for (std::size_t i = 0; i < found.size(); ++i)
      CHECK(found[i] == Approx(expected[i]).margin(1e-5).epsilon(1e-5));
  }
}

void check_features(const MadeNetwork& net, const std::string& name) {
  check_features(net, name, net.file());
}

/// Makes the means depend on the places of the values.
std::string mixed(MadeNetwork& net, const std::string& x, std::int64_t channels) {
  return net.node("Relu", {net.conv(x, {5, channels, 2, 2})});
}

TEST_CASE("convolutions of a backbone follow their definition", "[core][backbone]") {
  // Inputs, outputs and groups: plain, grouped, depthwise, and with two outputs for each input.
  const Sizes channels = GENERATE(Sizes{8, 16, 1}, Sizes{5, 43, 1}, Sizes{12, 18, 3},
                                  Sizes{75, 75, 75}, Sizes{4, 8, 4}, Sizes{1, 1, 1});
  // Kernel, strides and pads.
  const Sizes window = GENERATE(Sizes{1, 1, 1, 1, 0, 0, 0, 0}, Sizes{1, 1, 2, 2, 0, 0, 0, 0},
                                Sizes{3, 3, 2, 2, 0, 0, 1, 1}, Sizes{5, 2, 1, 3, 2, 3, 1, 0});
  CAPTURE(channels, window);
  MadeNetwork net;
  const std::string x = net.conv(net.conv("picture", {channels[0], 3, 1, 1}),
                                 {channels[1], channels[0] / channels[2], window[0], window[1]},
                                 {{"group", channels[2]},
                                  {"strides", Sizes(window.begin() + 2, window.begin() + 4)},
                                  {"pads", Sizes(window.begin() + 4, window.end())}});
  check_features(net, mixed(net, x, channels[1]));
}

TEST_CASE("a convolution with more weights than a cache holds is right", "[core][backbone][slow]") {
  MadeNetwork net;
  const std::string x = net.conv(net.conv("picture", {130, 3, 1, 1}), {70, 130, 3, 3});
  check_features(net, x, net.file(), 9, 8);
}

TEST_CASE("activations are right alone and as part of a convolution", "[core][backbone][slow]") {
  const std::string op = GENERATE("Relu", "Sigmoid", "HardSigmoid", "HardSwish");
  const std::int64_t groups = GENERATE(0, 1, 19);
  const bool gates = GENERATE(false, true);
  CAPTURE(op, groups, gates);
  MadeNetwork net;
  std::string x = net.node("Mul", {net.conv("picture", {19, 3, 1, 1}), net.constant({}, {4})});
  if (groups > 0) x = net.conv(x, {19, 19 / groups, 3, 3}, {{"group", groups}});
  const std::string y = net.node(op, {x});
  check_features(net, gates ? net.node("Mul", {x, y}) : y);
}

TEST_CASE("a sigmoid is right for extreme values", "[core][backbone]") {
  MadeNetwork net;
  const std::string extremes = net.constant({3, 1, 1}, {-1e30, 1e30, 90});
  check_features(net, net.node("Sigmoid", {net.node("Add", {"picture", extremes})}));
}

TEST_CASE("a convolution whose result is used twice keeps it", "[core][backbone]") {
  MadeNetwork net;
  const std::string x = net.conv("picture", {8, 3, 1, 1}), gate = net.node("Sigmoid", {x});
  const std::string y = net.node("Add", {net.node("Mul", {x, gate}), gate});
  check_features(net, net.node("Add", {y, net.node("Relu", {x})}));
}

TEST_CASE("maxima of a backbone follow their definition", "[core][backbone]") {
  const std::int64_t pad = GENERATE(0, 1), rounds_up = GENERATE(0, 1);
  MadeNetwork net;
  const std::string x = net.node("MaxPool", {net.conv("picture", {11, 3, 2, 1})},
                                 {{"kernel_shape", Sizes{3, 3}},
                                  {"strides", Sizes{2, 2}},
                                  {"pads", Sizes(4, pad)},
                                  {"ceil_mode", rounds_up}});
  check_features(net, mixed(net, x, 11));
}

TEST_CASE("averages of a backbone follow their definition", "[core][backbone]") {
  const std::int64_t pad = GENERATE(0, 1), rounds_up = GENERATE(0, 1), counts = GENERATE(0, 1);
  CAPTURE(pad, rounds_up, counts);
  MadeNetwork net;
  const std::string x = net.node("AveragePool", {net.conv("picture", {11, 3, 2, 1})},
                                 {{"kernel_shape", Sizes{3, 4}},
                                  {"strides", Sizes{2, 2}},
                                  {"pads", Sizes(4, pad)},
                                  {"ceil_mode", rounds_up},
                                  {"count_include_pad", counts}});
  check_features(net, mixed(net, x, 11));
}

TEST_CASE("automatic padding suits pictures of each size", "[core][backbone]") {
  const std::string op = GENERATE("Conv", "MaxPool", "AveragePool");
  const std::string word = GENERATE("SAME_UPPER", "SAME_LOWER", "VALID");
  // Kernel and strides.
  const Sizes window = GENERATE(Sizes{3, 3, 2, 2}, Sizes{2, 5, 1, 3}, Sizes{1, 1, 2, 2});
  CAPTURE(op, word, window);
  const MadeNetwork::Attributes attributes{{"auto_pad", word},
                                           {"kernel_shape", Sizes{window[0], window[1]}},
                                           {"strides", Sizes{window[2], window[3]}}};
  MadeNetwork net;
  std::string x = net.conv("picture", {9, 3, 2, 2}, {{"strides", Sizes{1, 2}}});
  x = net.node("Mul", {net.node("GlobalAveragePool", {x}), x});
  x = op == "Conv" ? net.conv(x, {9, 9, window[0], window[1]}, attributes)
                   : net.node(op, {x}, attributes);
  x = mixed(net, x, 9);
  for (const std::int64_t more : {0, 1, 2})
    check_features(net, x, net.file(), 8 + more, 16 + 2 * more);
}

TEST_CASE("a network that flattens an average is cut before it", "[core][backbone]") {
  const MadeNetwork::Attributes twos{{"kernel_shape", Sizes{2, 2}}, {"strides", Sizes{2, 2}}};
  MadeNetwork net;
  const std::string inner = net.node("AveragePool", {net.conv("picture", {8, 3, 3, 3})}, twos);
  MadeNetwork without_average = net;
  const std::string x = net.node("Sum", {inner, net.node("Relu", {net.conv(inner, {8, 8, 1, 1})})});
  const std::string pooled = net.node("AveragePool", {x}, {{"kernel_shape", Sizes{7, 7}}});
  net.node("Gemm",
           {net.node("Reshape", {pooled, net.integers({1, 8})}), net.random({8, 5}, -1, 1)});
  check_features(net, x);
  check_features(net, pooled, *without_classifier(net.file()), 16, 16);

  without_average.node("Flatten", {without_average.conv(inner, {8, 8, 1, 1})});
  CHECK(read_backbone_graph(without_average.file()).error().message.find("'Flatten'") !=
        std::string::npos);
}

TEST_CASE("a picture with its channels last may be scaled before its Transpose",
          "[core][backbone]") {
  const auto scaled = [](MadeNetwork& net, const Sizes& per_channel) {
    const std::string x =
        net.node("Mul", {net.constant({}, {0.5}), net.node("Identity", {"picture"})});
    return net.node("Div", {net.node("Sub", {x, net.constant(per_channel, {0.1, -0.2, 0.7})}),
                            net.constant(per_channel, {1, 2, 3})});
  };
  MadeNetwork first, last({0, 0, 0, 3});
  const std::string expected = mixed(first, scaled(first, {3, 1, 1}), 3);
  const std::string x = scaled(last, GENERATE(Sizes{3}, Sizes{1, 1, 1, 3}));
  mixed(last, last.node("Transpose", {x}, {{"perm", Sizes{0, 3, 1, 2}}}), 3);
  check_features(first, expected, last.file());
}

TEST_CASE("constants and batch normalisation scale the channels", "[core][backbone]") {
  MadeNetwork net;
  std::string x = net.node("Sub", {"picture", net.random({1, 3, 1, 1}, -1, 1)});
  x = net.node("Div", {x, net.node("Identity", {net.random({3, 1, 1}, 1, 2)})});
  x = net.node("Add", {net.constant({1}, {0.5}), net.node("Identity", {x})});
  x = net.node("BatchNormalization", {x, net.random({3}, 1, 2), net.random({3}, -1, 1),
                                      net.random({3}, -1, 1), net.random({3}, 1, 2)});
  check_features(net, mixed(net, x, 3));
}

TEST_CASE("a network is cut after its last global mean", "[core][backbone]") {
  std::string features;
  const MadeNetwork net = small_backbone(1, &features);
  check_features(net, features, net.file(), 32, 24);
}

TEST_CASE("a file without its classifier gives the same features", "[core][backbone]") {
  std::string features;
  const MadeNetwork net = small_backbone(1, &features);
  const Bytes trimmed = *without_classifier(net.file());
  check_features(net, features, trimmed);
  CHECK(trimmed.size() < net.file().size() - sizeof(float) * 24 * 5);
  CHECK(to_text(trimmed).find("Gemm") == std::string::npos);
  CHECK(*without_classifier(trimmed) == trimmed);
}

TEST_CASE("the mean and the classifier of PyTorch's newer exporter are known", "[core][backbone]") {
  MadeNetwork net;
  const std::string x = net.conv("picture", {8, 3, 3, 3});
  const std::string mean = GENERATE(false, true)
                               ? net.node("ReduceMean", {x, net.integers({-1, -2})})
                               : net.node("ReduceMean", {x}, {{"axes", Sizes{2, 3}}});
  net.node("Reshape", {mean, net.node("Shape", {"picture"})});
  check_features(net, mean);
}

TEST_CASE("a mean inside a network is not taken for its end", "[core][backbone]") {
  MadeNetwork net;
  const std::string x = net.conv("picture", {8, 3, 3, 3});
  const std::string y = net.node("Mul", {x, net.node("GlobalAveragePool", {x})});
  check_features(net, mixed(net, y, 8));
}

TEST_CASE("weights in a second file are merged into the first", "[core][backbone]") {
  std::string features;
  const MadeNetwork net = small_backbone(1, &features);
  Bytes weights;
  const Bytes file = net.file(&weights);
  const ReadFile beside = [&](const std::string& name) -> Result<Bytes> {
    if (name == "weights.data" && !weights.empty()) return weights;
    return Error{ErrorKind::Missing, "no such file"};
  };
  check_features(net, features, *with_external_weights(file, beside));
  CHECK(*with_external_weights(net.file(), {}) == net.file());

  std::string elsewhere = to_text(file);
  elsewhere.replace(elsewhere.find("weights.data"), 3, "../");
  CHECK(with_external_weights(to_bytes(view_bytes(elsewhere)), beside).error().message ==
        "keeps its weights in '../ghts.data', which is not in the same folder; export the network "
        "with external_data=False");
  weights.pop_back();
  CHECK(with_external_weights(file, beside).error().message.ends_with("its weights file again"));
  weights.clear();
  CHECK(with_external_weights(file, beside).error().message ==
        "keeps its weights in 'weights.data': no such file");
}

TEST_CASE("the size of pictures and the likely pixels come from the file", "[core][backbone]") {
  MadeNetwork torch({1, 1, 96, 64}), flow({0, 20, 30, 3}), padded;
  torch.conv("picture", {4, 1, 3, 3}, {{"pads", Sizes{1, 1, 1, 1}}});
  flow.conv(flow.node("Transpose", {"picture"}, {{"perm", Sizes{0, 3, 1, 2}}}), {4, 3, 1, 1});
  padded.conv("picture", {4, 3, 3, 3}, {{"pads", Sizes{0, 0, 1, 1}}});
  const auto facts = [](const MadeNetwork& net) {
    const Bytes file = net.file();
    const BackboneGraph graph = *read_backbone_graph(file);
    return std::tuple(std::vector{graph.channels, graph.height, graph.width}, graph.likely_pixels);
  };
  using Shape = std::vector<std::size_t>;
  CHECK((facts(torch) == std::tuple(Shape{1, 96, 64}, PixelScale::Imagenet)));
  CHECK((facts(flow) == std::tuple(Shape{3, 20, 30}, PixelScale::Symmetric)));
  CHECK((facts(padded) == std::tuple(Shape{3, 0, 0}, PixelScale::Symmetric)));
}

TEST_CASE("a network that scales its pixels itself gets them unscaled", "[core][backbone]") {
  using Steps = std::vector<std::pair<const char*, std::vector<double>>>;
  const auto guess = [](const Steps& steps, std::int64_t stride = 2) {
    MadeNetwork net;
    std::string x = "picture";
    for (const auto& [op, values] : steps)
      x = net.node(op, {x, net.constant({std::ssize(values), 1, 1}, values)});
    net.conv(x, {4, 3, 3, 3},
             {{"auto_pad", std::string("SAME_UPPER")}, {"strides", Sizes(2, stride)}});
    return read_backbone_graph(net.file())->likely_pixels;
  };
  const std::vector means{0.485, 0.456, 0.406}, deviations{0.229, 0.224, 0.225};
  CHECK(guess({{"Mul", {1 / 127.5}}, {"Add", {-1}}}) == PixelScale::Raw);
  CHECK(guess({{"Div", {255}}, {"Sub", means}, {"Div", deviations}}) == PixelScale::Raw);
  CHECK(guess({{"Sub", {103.9, 116.8, 123.7}}}) == PixelScale::Raw);
  CHECK(guess({{"Sub", means}, {"Div", deviations}}) == PixelScale::Unit);
  CHECK(guess({{"Mul", {2}}, {"Sub", {1}}}) == PixelScale::Unit);
  CHECK(guess({{"Mul", {0.01, 1, 1}}}) == PixelScale::Symmetric);
  CHECK(guess({{"Mul", {0.458}}, {"Add", {-0.03}}}, 1) == PixelScale::Imagenet);
}

TEST_CASE("pixels get the values that their scale names", "[core][backbone]") {
  const auto white = [](PixelScale scale) {
    return 255 * pixel_map(scale, 2, 3).factor + pixel_map(scale, 2, 3).offset;
  };
  CHECK(white(PixelScale::Imagenet) == Approx((1 - 0.406) / 0.225));
  CHECK(white(PixelScale::Unit) == Approx(1));
  CHECK(white(PixelScale::Raw) == 255);
}

}  // namespace backbone_test
}  // namespace signet::test

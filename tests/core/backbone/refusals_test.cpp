#include <cmath>
#include <functional>

#include "core/backbone/backbone.hpp"
#include "core/data/settings/media_words.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace backbone_refusals_test {

using Sizes = MadeNetwork::Sizes;

std::string refusal(const Bytes& file, std::size_t side = 8) {
  const auto graph = read_backbone_graph(file);
  const auto backbone =
      graph ? Backbone::create(*graph, side, side, PixelScale::Unit) : graph.error();
  return backbone ? "" : backbone.error().message;
}

void check_refusal(const std::string& part, const std::function<void(MadeNetwork&)>& make,
                   std::size_t side = 8) {
  MadeNetwork net;
  make(net);
  const std::string message = refusal(net.file(), side);
  CAPTURE(part, message);
  CHECK(message.find(part) != std::string::npos);
}

TEST_CASE("all unsupported operators of a backbone are named", "[core][backbone]") {
  MadeNetwork net;
  const std::string x = net.node("Erf", {net.node("Slice", {net.node("Erf", {"picture"})})});
  net.node("Softmax", {net.node("GlobalAveragePool", {x})});
  CHECK(refusal(net.file()) ==
        "has unsupported operators before its last global average pooling: 'Erf', 'Slice'; "
        "docs/sound.md lists the networks and operators that work");
}

TEST_CASE("unsupported forms of operators are refused", "[core][backbone]") {
  const auto conv = [](const char* part, const MadeNetwork::Attributes& attributes) {
    check_refusal(part, [&](auto& net) { net.conv("picture", {4, 3, 3, 3}, attributes); });
  };
  conv("the operator Conv that computes 'value0' has dilations", {{"dilations", Sizes{2, 2}}});
  conv("has an unknown auto_pad", {{"auto_pad", std::string("SAME")}});
  conv("each at most 64", {{"strides", Sizes{0, 1}}});
  conv("weights that do not fit its input", {{"group", std::int64_t{2}}});
  const auto node = [](const char* part, const char* op, const MadeNetwork::Attributes& more = {}) {
    check_refusal(part, [&](auto& net) { net.node(op, {"picture", "picture"}, more); });
  };
  node("should be constant", "Conv");
  node("has no constant as its second input", "Div");
  node("does not concatenate along the channels", "Concat", {{"axis", std::int64_t{2}}});
  node("is not a mean over all pixels", "ReduceMean", {{"axes", Sizes{1}}});
  node("only the input picture may be transposed", "Transpose", {{"perm", Sizes{0, 1, 3, 2}}});
  node("pads as large as its kernel", "MaxPool",
       {{"kernel_shape", Sizes{2, 2}}, {"pads", Sizes{2, 0, 0, 0}}});
  check_refusal("does not have two inputs",
                [](auto& net) { net.node("Sum", {"picture", "picture", "picture"}); });
  check_refusal("differ between pixels",
                [](auto& net) { net.node("Add", {"picture", net.random({3}, 0, 1)}); });
  check_refusal("not float32", [](auto& net) { net.node("Add", {"picture", net.integers({1})}); });
  check_refusal("different channels",
                [](auto& net) { net.node("Add", {"picture", net.conv("picture", {4, 3, 1, 1})}); });
  MadeNetwork last({1, 3, 8, 3});
  last.node("Transpose", {last.node("Mul", {"picture", last.random({3, 1, 1}, 1, 2)})},
            {{"perm", Sizes{0, 3, 1, 2}}});
  CHECK(refusal(last.file()).find("differ between pixels") != std::string::npos);
  MadeNetwork table({0, 10});
  table.node("Relu", {"picture"});
  CHECK(refusal(table.file()).starts_with("has unsupported inputs: it must have exactly one"));
}

TEST_CASE("a damaged backbone is refused", "[core][backbone]") {
  const Bytes whole = small_backbone().file();
  REQUIRE(refusal(whole).empty());
  for (std::size_t size = 0; size < whole.size(); size += 7)
    CHECK(refusal(to_bytes(ByteView(whole).first(size))).starts_with("is damaged, incomplete or"));
  // A length of 3 GiB, which is negative as a difference of 32-bit pointers.
  CHECK(refusal(to_bytes(view_bytes("\x3a\x80\x80\x80\x80\x0c...."))).starts_with("is damaged"));
  check_refusal("not finite; the file is damaged",
                [](auto& net) { net.node("Mul", {"picture", net.constant({}, {std::nan("")})}); });
  check_refusal("does not match their shape",
                [](auto& net) { net.node("Conv", {"picture", net.constant({9, 3, 1, 1}, {1})}); });
  check_refusal("not a feature map", [](auto& net) { net.node("Relu", {"value0"}); });
}

TEST_CASE("a backbone that needs too much is refused", "[core][backbone]") {
  CHECK(refusal(Bytes(kBackboneBytesMax + 1)) ==
        "is too large for a backbone: it has more than 128 MiB; use a smaller network");
  check_refusal("more than 200000 operators", [](auto& net) {
    net.node("Concat", std::vector<std::string>(200'000, "picture"));
  });
  check_refusal("exceeds the limit on channels", [](auto& net) {
    net.node("Concat", std::vector<std::string>(30'000, "picture"), {{"axis", std::int64_t{1}}});
  });
  const auto conv = [](const Sizes& weights) {
    return [weights](MadeNetwork& net) { net.conv("picture", weights); };
  };
  check_refusal("needs more than 256 MiB for pictures of 2048 x 2048", conv({64, 3, 1, 1}), 2048);
  check_refusal("more than 50 billion multiplications", conv({8, 3, 64, 64}), 1024);
  check_refusal("give a larger size in model.backbone_input", conv({4, 3, 9, 9}));
  check_refusal("output sizes do not match",
                [](auto& net) { net.node("Add", {"picture", net.conv("picture", {3, 3, 3, 3})}); });
}

}  // namespace backbone_refusals_test
}  // namespace signet::test

// Sound files and backbones.
#include <cmath>

#include "core/backbone/backbone.hpp"
#include "core/backbone/external_weights.hpp"
#include "core/backbone/trimmed_file.hpp"
#include "core/base/check.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/sound/made_sounds.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

void fuzz_sound(ByteView input) {
  DataSpec spec;
  spec.format = "audio";
  spec.media.sound = {.seconds = 0.05,
                      .step_s = 0.5,
                      .rate = 4000,
                      .bands = 4,
                      .removes_offset = input.size() % 2 == 1};
  const Streamed read(spec, "fuzz.wav", files_of({{"fuzz.wav", to_bytes(input)}}, 101, true));
  SIGNET_CHECK(read.values.size() == read.lines.size() * 4, "one frame of each clip");
  for (const float value : read.values) SIGNET_CHECK(std::isfinite(value), "finite features");
}

std::vector<Bytes> sound_seeds() {
  const auto samples = tone(440, 0.06, 8000);
  const std::string au = au_header_of_arecord(3) + "some samples";
  std::string rf64 = to_text(wav_of(samples, {.stated_bytes = UINT32_MAX}));
  rf64.replace(0, 4, "RF64")
      .insert(12, std::string("ds64\x10\0\0\0........\x80", 17) + std::string(7, '\0'));
  return {to_bytes(view_bytes(au + au)), to_bytes(view_bytes(rf64)), wav_of(samples),
          wav_of(samples, {.rate = 4000, .bits = 8, .stated_bytes = 0}),
          wav_of(samples, {.channels = 2, .bits = 32, .floats = true, .extensible = true})};
}

void fuzz_backbone(ByteView input) {
  constexpr std::size_t side = 8, operations_max = 1'000'000;
  auto file = without_classifier(to_bytes(input));
  if (file)
    file = with_external_weights(*std::move(file),
                                 [](const std::string& /*name*/) { return Result(Bytes(4096)); });
  const auto graph = file ? read_backbone_graph(*file) : file.error();
  const auto plan = graph ? plan_backbone(*graph, side, side) : graph.error();
  if (!plan || plan->operations > operations_max) return;
  const auto backbone = Backbone::create(*graph, side, side, graph->likely_pixels);
  if (!backbone) return;
  AlignedFloats memory;
  const std::vector<std::uint8_t> picture(graph->channels * side * side, 200);
  SIGNET_CHECK(backbone->compute(picture, memory).size() == graph->features(), "all features");
}

std::vector<Bytes> backbone_seeds() {
  using Sizes = MadeNetwork::Sizes;
  MadeNetwork other({1, 8, 8, 1});
  std::string x = other.node("Div", {"picture", other.constant({1}, {255})});
  x = other.node("Transpose", {x}, {{"perm", Sizes{0, 3, 1, 2}}});
  x = other.conv(other.conv(x, {4, 1, 1, 1}), {6, 2, 2, 3}, {{"group", std::int64_t{2}}});
  const std::string ones = other.random({6}, 1, 2);
  x = other.node("BatchNormalization", {x, ones, ones, ones, ones}, {{"epsilon", 0.1F}});
  other.node("ReduceMean", {x, other.integers({2, 3})});
  MadeNetwork pooled;
  const MadeNetwork::Attributes same{{"auto_pad", std::string("SAME_LOWER")},
                                     {"kernel_shape", Sizes{2, 3}},
                                     {"strides", Sizes{2, 1}},
                                     {"count_include_pad", std::int64_t{1}}};
  x = pooled.conv(pooled.node("AveragePool", {"picture"}, same), {4, 3, 2, 3}, same);
  pooled.node("Flatten", {pooled.node("AveragePool", {x}, same)});
  Bytes weights;
  return {small_backbone().file(), other.file(), other.file(&weights), pooled.file()};
}

}  // namespace signet::test

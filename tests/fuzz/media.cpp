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
  spec.media.sound = {.seconds = 0.05, .step_s = 0.5, .rate = 4000, .bands = 4};
  const Streamed read(spec, "fuzz.wav", files_of({{"fuzz.wav", to_bytes(input)}}, 101, true));
  SIGNET_CHECK(read.values.size() == read.lines.size() * 4, "one frame of each clip");
  for (const float value : read.values) SIGNET_CHECK(std::isfinite(value), "finite features");
}

std::vector<Bytes> sound_seeds() {
  const auto samples = tone(440, 0.06, 8000);
  return {wav_of(samples), wav_of(samples, {.rate = 4000, .bits = 8, .stated_bytes = 0}),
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
  std::string x = other.node("Transpose", {"picture"}, {{"perm", Sizes{0, 3, 1, 2}}});
  x = other.conv(other.conv(x, {4, 1, 1, 1}), {6, 2, 2, 3}, {{"group", std::int64_t{2}}});
  const std::string ones = other.random({6}, 1, 2);
  x = other.node("BatchNormalization", {x, ones, ones, ones, ones}, {{"epsilon", 0.1F}});
  other.node("ReduceMean", {x, other.integers({2, 3})});
  Bytes weights;
  return {small_backbone().file(), other.file(), other.file(&weights)};
}

}  // namespace signet::test

// For backbone.py: backbone_timer NETWORK SIDE PIXELS. Prints the processor time of a picture in
// seconds, the best of 10, and then its features.
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <string>

#include "core/input/media/backbone_file.hpp"
#include "core/platform/files/files.hpp"

int main(int count, char** arguments) {
  if (count != 4) return 2;
  const std::size_t side = std::stoul(arguments[2]);
  signet::MediaSpec media{.backbone_input = {3, side, side},
                          .backbone_pixels = signet::PixelScale::Symmetric};
  if (const auto read = attach_backbone(media, arguments[1], signet::read_file); !read) {
    std::puts(read.error().message.c_str());
    return 1;
  }
  const signet::Backbone backbone = *backbone_of(media);
  const signet::Bytes pixels = *signet::read_file(arguments[3]);
  const std::span picture(reinterpret_cast<const std::uint8_t*>(pixels.data()), pixels.size());
  signet::AlignedFloats memory;
  double best = 1e9;
  for (int i = 0; i < 10; ++i) {
    const std::clock_t start = std::clock();
    backbone.compute(picture, memory);
    best = std::min(best, static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
  }
  std::printf("%g\n", best);
  for (const float value : backbone.compute(picture, memory)) std::printf("%.9g\n", double{value});
}

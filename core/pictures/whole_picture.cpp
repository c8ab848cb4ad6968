#include "core/pictures/whole_picture.hpp"

#include "core/base/error.hpp"
#include "core/pictures/pixels.hpp"

namespace signet {

Status check_whole_size(const std::string& file, std::size_t width, std::size_t height,
                        std::size_t row_bytes) {
  if (row_bytes <= kWholeBytesMax / height) return {};
  return error_in({file}, ErrorKind::Mismatch,
                  std::to_string(width) + "x" + std::to_string(height) + " pixels need more than " +
                      std::to_string(kWholeBytesMax >> 20) + " MB of memory",
                  "save the picture with fewer pixels, or as JPEG");
}

void blend_with_white(std::vector<std::uint8_t>& values, std::size_t channels) {
  const std::size_t colours = channels - 1, pixels = values.size() / channels;
  for (std::size_t i = 0; i < pixels; ++i) {
    const unsigned cover = values[i * channels + colours];
    for (std::size_t c = 0; c < colours; ++c)
      values[i * colours + c] = static_cast<std::uint8_t>(
          (values[i * channels + c] * cover + 255 * (255 - cover) + 127) / 255);
  }
  values.resize(pixels * colours);
}

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace signet {

/// A decoded picture, row by row. The values of a pixel are adjacent.
struct Pixels {
  std::size_t width = 0, height = 0;
  std::size_t channels = 1;  ///< 1: grey; 3: red, green, blue
  std::vector<std::uint8_t> values;
};

/// The form of pictures that a model needs.
struct PictureForm {
  std::size_t channels = 1;  ///< 1: grey; 3: red, green, blue
  std::size_t height = 0, width = 0;

  std::size_t values() const { return channels * height * width; }
};

/// Limit of the pixels, checked before memory is allocated: twice the resolution of current
/// telephones.
inline constexpr std::size_t kPixelsMax = std::size_t{1} << 29;
/// Memory limit for pictures that cannot be decoded row by row (PNG, WebP, progressive JPEG).
inline constexpr std::size_t kWholeBytesMax = std::size_t{128} << 20;

}  // namespace signet

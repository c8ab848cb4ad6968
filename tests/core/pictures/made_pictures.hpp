#pragma once

#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/pictures/pixels.hpp"

namespace signet::test {

enum class PngKind { Plain, Palette, Alpha, Deep };

/// Variants of PNG that cameras, telephones and drawing programs write: 8 bits of grey or colour,
/// with a palette, with an alpha channel (the pixels of `clear` are transparent), or 16 bits.
struct PngOptions {
  PngKind kind = PngKind::Plain;
  bool interlaced = false;
  int orientation = 0;  ///< 0: not in the file
  std::vector<std::size_t> clear = {};
};
Bytes png_of(const Pixels& pixels, const PngOptions& options = {});

/// The beginning of a PNG file whose header has this width and height.
Bytes png_that_claims(std::uint32_t side);

struct JpegOptions {
  bool progressive = false, cmyk = false;
  int orientation = 0;
  int quality = 95;
};
/// A JPEG file without subsampled colours. `cmyk`: as CMYK with inverted values, like print
/// programs write it.
Bytes jpeg_of(const Pixels& pixels, const JpegOptions& options = {});

struct WebpOptions {
  bool lossy = false;
  int orientation = 0;
  std::vector<std::size_t> clear = {};  ///< transparent pixels; only if it is not lossy
  bool animated = false;                ///< only in the header
};
/// `pixels` must have colours.
Bytes webp_of(const Pixels& pixels, const WebpOptions& options = {});

/// EXIF data with the name of a camera and the orientation.
std::string exif_of(int orientation, bool big_endian = false);

/// A picture of one colour: {grey} or {red, green, blue}.
Pixels plain_picture(std::size_t width, std::size_t height, std::vector<std::uint8_t> colour);

}  // namespace signet::test

#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/pictures/exif.hpp"
#include "core/pictures/pixels.hpp"

namespace signet {

bool is_jpeg(ByteView bytes);

/// A picture as it is stored, and how to turn it upright.
struct JpegPicture {
  Pixels pixels;
  Orientation turned;
};

/// Decodes a JPEG file: baseline or progressive; grey, colour or CMYK. Pictures that are much
/// larger than `wanted` are reduced to a half, a quarter or an eighth, but to no less than twice
/// its size. Fails like read_picture(); truncated files count as damaged.
Result<JpegPicture> decode_jpeg(ByteView bytes, const std::string& file, const PictureForm& wanted);

}  // namespace signet

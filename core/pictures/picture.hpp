#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/pictures/pixels.hpp"

namespace signet {

/// True if the bytes begin like a JPEG, PNG or WebP file.
bool is_picture(ByteView bytes);

/// Decodes such a file and converts it to `form`: turned upright by its EXIF data, cropped
/// around its centre, and scaled (see fit.hpp). The result is [channels, height, width].
/// Transparent parts become white.
///
/// `file` is only used in errors. Fails with Malformed (another format, damaged, truncated)
/// or Mismatch (too large, see pixels.hpp).
Result<std::vector<std::uint8_t>> read_picture(ByteView bytes, const std::string& file,
                                               const PictureForm& form);

}  // namespace signet

#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/pictures/pixels.hpp"

namespace signet {

bool is_webp(ByteView bytes);

/// Decodes a lossy or lossless WebP file to colour. Transparent parts become white. Fails like
/// read_picture(), and with Malformed for an animation.
Result<Pixels> decode_webp(ByteView bytes, const std::string& file);

}  // namespace signet

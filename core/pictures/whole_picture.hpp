#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.hpp"

// The common code of the PNG and WebP decoders. Both hold all pixels of a picture at once.

namespace signet {

/// Fails with Mismatch if the rows need more than kWholeBytesMax. `height` is at least 1.
Status check_whole_size(const std::string& file, std::size_t width, std::size_t height,
                        std::size_t row_bytes);

/// Removes the alpha channel, the last of the `channels` of each pixel, by blending with white.
void blend_with_white(std::vector<std::uint8_t>& values, std::size_t channels);

}  // namespace signet

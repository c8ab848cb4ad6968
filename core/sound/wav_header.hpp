#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "core/base/bytes.hpp"

namespace signet {

/// The start of a WAV file. libsndfile needs a file's length and seeks in it, which a recorder's
/// pipe does not allow.
struct WavHeader {
  /// The code in the format chunk: 1 for integers, 3 for floats, 6 for A-law, 7 for u-law.
  std::uint16_t encoding = 0;
  std::size_t channels = 0, rate = 0, bits = 0, frame_bytes = 0;
  std::size_t data_offset = 0;
  /// None if the recorder did not know it: the samples then end with the file.
  std::optional<std::uint64_t> data_bytes = {};
};

bool is_wav(ByteView start);

/// None if `start`, which is_wav(), ends before the samples begin.
std::optional<WavHeader> read_wav_header(ByteView start);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "core/base/bytes.hpp"

namespace signet {

/// How the bytes of a sample give its value.
enum class SampleCoding {
  Other,  ///< such as ADPCM, whose samples depend on each other
  Signed,
  Unsigned,
  LowBits,  ///< a signed integer in the three low bytes of four
  Float,
  ALaw,
  MuLaw,
};

/// The start of a WAV, RF64 or AU file. libsndfile needs a file's length and seeks in it, which a
/// recorder's pipe does not allow.
struct SoundHeader {
  SampleCoding coding = SampleCoding::Other;
  bool big_endian = false;
  std::size_t channels = 0, rate = 0;
  std::size_t sample_bytes = 0;  ///< of one channel
  std::size_t data_offset = 0;
  /// None if the recorder did not know it: the samples then end with the file.
  std::optional<std::uint64_t> data_bytes = {};

  std::size_t frame_bytes() const { return channels * sample_bytes; }
};

/// True if the bytes begin like a WAV, RF64 or AU file.
bool has_sound_header(ByteView start);

/// None if `start`, which has_sound_header(), ends before the samples begin.
std::optional<SoundHeader> read_sound_header(ByteView start);

}  // namespace signet

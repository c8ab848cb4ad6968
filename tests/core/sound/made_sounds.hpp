#pragma once

#include <cmath>
#include <cstdint>
#include <numbers>
#include <optional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"

namespace signet::test {

inline std::vector<float> tone(double hertz, double seconds, std::size_t rate,
                               double amplitude = 0.5) {
  const auto per_second = static_cast<double>(rate);
  std::vector<float> samples(static_cast<std::size_t>(std::lround(seconds * per_second)));
  for (std::size_t i = 0; i < samples.size(); ++i)
    samples[i] = static_cast<float>(
        amplitude * std::sin(2 * std::numbers::pi * hertz * static_cast<double>(i) / per_second));
  return samples;
}

struct WavOptions {
  std::size_t rate = 8000, channels = 1, bits = 16;
  bool floats = false, extensible = false;
  std::optional<std::uint32_t> stated_bytes = {};  ///< in place of the true length
};

/// `values` has the channels in turn.
inline Bytes wav_of(const std::vector<float>& values, const WavOptions& options = {}) {
  const auto number = [](std::uint64_t value, std::size_t bytes) {
    return std::string(reinterpret_cast<const char*>(&value), bytes);
  };
  const std::size_t width = options.bits / 8, encoding = options.floats ? 3 : 1;
  std::string data;
  for (const float value : values) {
    const auto whole = std::llround(std::ldexp(value, static_cast<int>(options.bits) - 1));
    data += number(options.floats ? std::bit_cast<std::uint32_t>(value)
                                  : static_cast<std::uint64_t>(whole + (width == 1 ? 128 : 0)),
                   width);
  }
  std::string format = number(options.extensible ? 0xfffe : encoding, 2) +
                       number(options.channels, 2) + number(options.rate, 4) +
                       number(options.rate * options.channels * width, 4) +
                       number(options.channels * width, 2) + number(options.bits, 2);
  if (options.extensible)
    format +=
        number(22, 2) + number(options.bits, 2) + number(0, 4) + number(encoding, 8) + number(0, 8);
  const std::uint64_t stated = options.stated_bytes.value_or(data.size());
  const std::string head =
      "WAVEfmt " + number(format.size(), 4) + format + "data" + number(stated, 4);
  return to_bytes(view_bytes("RIFF" + number(head.size() + stated, 4) + head + data));
}

/// The header of `arecord -t au` for one channel at 8000 Hz. Encoding 2 has 8 bits, and 3 has 16.
inline std::string au_header_of_arecord(char encoding) {
  return std::string(".snd\0\0\0\x18\xff\xff\xff\xfe\0\0\0", 15) + encoding +
         std::string("\0\0\x1f\x40\0\0\0\1", 8);
}

}  // namespace signet::test

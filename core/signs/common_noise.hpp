#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "core/base/ids.hpp"
#include "core/base/random.hpp"

namespace signet {

/// Noise that fits together with that of other agents. All have the same `seed` for a round; agent
/// j of M adds j / M of the noise's range to it, with wrap-around, and thus the noise of their
/// votes nearly cancels in the sum (correlated quantisation: Suresh et al., arXiv:2203.04925).
struct CommonNoise {
  std::uint64_t seed = 0;
  std::uint32_t shift = 0;  ///< j 2^32 / M
  double scale = 0;         ///< takes the place of the vector's own mean absolute value

  /// The noise of the coordinates 2 `pair` and 2 `pair` + 1, in units of 2^-31 of its range.
  std::array<std::int32_t, 2> at(std::size_t pair) const {
    constexpr std::uint64_t kStream = 0x6e6f697365;  // differs from the stream that decides zeros
    const std::uint64_t bits = mix(mix(seed, kStream), pair);
    return {static_cast<std::int32_t>(static_cast<std::uint32_t>(bits) + shift),
            static_cast<std::int32_t>(static_cast<std::uint32_t>(bits >> 32U) + shift)};
  }
};

/// The noise of one agent in one round. `seed` and `agents` are those of the job.
inline CommonNoise common_noise(std::uint64_t seed, std::size_t agents, AgentId agent,
                                RoundId round, double scale) {
  constexpr std::uint64_t kStream = 0x636f6d6d6f6e;
  const std::uint64_t places = agents > 0 ? agents : 1, place = agent.value % places;
  return {mix(mix(seed, kStream), round.value), static_cast<std::uint32_t>((place << 32U) / places),
          scale};
}

}  // namespace signet

#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "core/data/settings/media_spec.hpp"

// The words and limits of MediaSpec, which job files and model files share.

namespace signet {

inline constexpr std::string_view kAudioFormat = "audio";

inline constexpr double kClipMinS = 0.05, kClipMaxS = 60;
inline constexpr double kClipStepMinS = 0.01, kClipStepMaxS = 3600;
inline constexpr std::size_t kSoundRateMin = 1000, kSoundRateMax = 96'000, kBandsMax = 128;
/// For SoundSpec::keeps_loudness: false, true.
inline constexpr std::array<std::string_view, 2> kLoudnessWords{"ignore", "keep"};

/// Limit of a backbone's file with all its weights.
inline constexpr std::size_t kBackboneBytesMax = std::size_t{128} << 20;
/// Limit of the height and width of its pictures.
inline constexpr std::size_t kBackboneSideMax = 2048;

/// In the order of PixelScale.
inline constexpr std::array<std::string_view, 4> kPixelScaleWords{"imagenet", "-1 to 1", "0 to 1",
                                                                  "0 to 255"};

inline std::string_view pixel_scale_name(PixelScale scale) {
  return kPixelScaleWords[static_cast<std::size_t>(scale)];
}

}  // namespace signet

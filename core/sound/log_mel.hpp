#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/data/derived/spectrum.hpp"
#include "core/data/settings/media_spec.hpp"

namespace signet {

/// How recordings are divided into clips, and clips into frames. Lengths are in samples.
struct SoundFrames {
  std::size_t clip = 0, clip_step = 0;
  std::size_t frame = 0, frame_step = 0;  ///< 32 and 20 ms
  std::size_t frames = 0;                 ///< in a clip
  std::size_t transform = 0;              ///< a frame with zeros up to a power of two

  std::size_t bins() const { return transform / 2 + 1; }
};

/// `spec` must be within the limits of core/data/settings/media_words.hpp, here and below.
SoundFrames frames_of(const SoundSpec& spec);

/// The periodic Hann window, scaled so that a sine of amplitude 1 has the power 1.
std::vector<float> frame_window(const SoundSpec& spec);

/// The weights of consecutive bins of the transform in one band.
struct MelBand {
  std::size_t first_bin = 0;
  std::vector<float> weights = {};
};

/// Triangles of height 1 from 20 Hz to half the rate, evenly spaced in 2595 log10(1 + f / 700).
std::vector<MelBand> mel_bands(const SoundSpec& spec);

/// A feature is log(max(power / max(peak, kPeakMin), kShareMin)), where `peak` is the largest power
/// of a band in the clip. If loudness is kept, it is log(max(power, kPowerMin)).
inline constexpr float kPeakMin = 1e-9F, kShareMin = 6.1442124e-6F, kPowerMin = 1e-12F;

/// Computes log-mel spectrograms. Use one object per thread.
class LogMel {
 public:
  explicit LogMel(const SoundSpec& spec);

  /// The features of a whole clip, [bands, frames]. They are valid until the next call.
  std::span<const float> compute(std::span<const float> clip);
  /// The number of bands that lie between two bins of the transform, and so have no power.
  std::size_t empty_bands() const;

 private:
  void add_frame(std::span<const float> samples, std::size_t frame);
  std::span<const float> centred(std::span<const float> samples);

  SoundFrames frames_;
  bool keeps_loudness_, removes_offset_;
  std::vector<float> window_, features_, centred_;
  std::vector<MelBand> bands_;
  PowerSpectrum spectrum_;
};

}  // namespace signet

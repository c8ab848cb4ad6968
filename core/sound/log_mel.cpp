#include "core/sound/log_mel.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numbers>

#include "core/base/check.hpp"

namespace signet {
namespace {

double mel_of(double hertz) {
  return 2595 * std::log10(1 + hertz / 700);
}

double hertz_of(double mel) {
  return 700 * (std::pow(10, mel / 2595) - 1);
}

}  // namespace

SoundFrames frames_of(const SoundSpec& spec) {
  const auto samples = [&](double seconds) {
    return static_cast<std::size_t>(std::llround(seconds * static_cast<double>(spec.rate)));
  };
  SoundFrames sizes{.clip = samples(spec.seconds),
                    .clip_step = samples(spec.step_s > 0 ? spec.step_s : spec.seconds),
                    .frame = samples(0.032),
                    .frame_step = samples(0.020)};
  SIGNET_CHECK(sizes.frame_step > 0 && sizes.clip_step > 0 && sizes.clip >= sizes.frame,
               "settings of sounds within their limits");
  sizes.frames = (sizes.clip - sizes.frame) / sizes.frame_step + 1;
  sizes.transform = std::bit_ceil(sizes.frame);
  return sizes;
}

std::vector<float> frame_window(const SoundSpec& spec) {
  std::vector<float> window(frames_of(spec).frame);
  const auto length = static_cast<double>(window.size());
  for (std::size_t i = 0; i < window.size(); ++i)
    window[i] = static_cast<float>(
        (1 - std::cos(2 * std::numbers::pi * static_cast<double>(i) / length)) * 2 / length);
  return window;
}

std::vector<MelBand> mel_bands(const SoundSpec& spec) {
  const SoundFrames sizes = frames_of(spec);
  const auto rate = static_cast<double>(spec.rate);
  const double lowest = mel_of(20);
  const double spacing = (mel_of(rate / 2) - lowest) / static_cast<double>(spec.bands + 1);
  // The position of a corner in bins.
  const auto corner = [&](std::size_t i) {
    return hertz_of(lowest + spacing * static_cast<double>(i)) / rate *
           static_cast<double>(sizes.transform);
  };
  std::vector<MelBand> bands;
  for (std::size_t band = 0; band < spec.bands; ++band) {
    const double left = corner(band), top = corner(band + 1), right = corner(band + 2);
    MelBand triangle{static_cast<std::size_t>(left) + 1};
    for (std::size_t bin = triangle.first_bin; bin < sizes.bins(); ++bin) {
      const auto at = static_cast<double>(bin);
      if (at >= right) break;
      triangle.weights.push_back(
          static_cast<float>(std::min((at - left) / (top - left), (right - at) / (right - top))));
    }
    bands.push_back(std::move(triangle));
  }
  return bands;
}

LogMel::LogMel(const SoundSpec& spec)
    : frames_(frames_of(spec)),
      keeps_loudness_(spec.keeps_loudness),
      removes_offset_(spec.removes_offset),
      window_(frame_window(spec)),
      features_(spec.bands * frames_.frames),
      bands_(mel_bands(spec)),
      spectrum_(frames_.transform) {}

std::span<const float> LogMel::compute(std::span<const float> clip) {
  SIGNET_CHECK(clip.size() == frames_.clip, "a whole clip");
  for (std::size_t frame = 0; frame < frames_.frames; ++frame)
    add_frame(centred(clip.subspan(frame * frames_.frame_step, frames_.frame)), frame);
  const float peak = keeps_loudness_ ? 1 : std::max(std::ranges::max(features_), kPeakMin);
  const float least = keeps_loudness_ ? kPowerMin : kShareMin;
  for (float& value : features_) value = std::log(std::max(value / peak, least));
  return features_;
}

void LogMel::add_frame(std::span<const float> samples, std::size_t frame) {
  const std::span<const float> powers = spectrum_.compute(samples, window_);
  for (std::size_t band = 0; band < bands_.size(); ++band) {
    float power = 0;
    std::size_t bin = bands_[band].first_bin;
    for (const float weight : bands_[band].weights) power += weight * powers[bin++];
    features_[band * frames_.frames + frame] = power;
  }
}

/// Subtracts the mean under the window. A plain mean would leak tones into the lowest band.
std::span<const float> LogMel::centred(std::span<const float> samples) {
  if (!removes_offset_) return samples;
  double sum = 0, weights = 0;
  for (std::size_t i = 0; i < samples.size(); ++i) {
    sum += double{samples[i]} * double{window_[i]};
    weights += double{window_[i]};
  }
  centred_.assign(samples.begin(), samples.end());
  for (float& sample : centred_) sample -= static_cast<float>(sum / weights);
  return centred_;
}

std::size_t LogMel::empty_bands() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(bands_, [](const MelBand& band) { return band.weights.empty(); }));
}

}  // namespace signet

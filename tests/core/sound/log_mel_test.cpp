#include "core/sound/log_mel.hpp"

#include <algorithm>
#include <complex>

#include "core/base/random.hpp"
#include "core/sound/resampler.hpp"
#include "tests/core/sound/made_sounds.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace log_mel_test {

/// The definition of docs/sound.md.
std::vector<double> defined_features(const SoundSpec& spec, const std::vector<float>& clip,
                                     std::size_t frame, std::size_t step, std::size_t transform) {
  const auto real = [](std::size_t value) { return static_cast<double>(value); };
  const double rate = real(spec.rate), turn = 2 * std::numbers::pi;
  const double low = 2595 * std::log10(1 + 20.0 / 700), high = 2595 * std::log10(1 + rate / 1400);
  const auto corner = [&](std::size_t i) {
    return 700 * (std::pow(10, (low + (high - low) * real(i) / real(spec.bands + 1)) / 2595) - 1);
  };
  const std::size_t frames = (clip.size() - frame) / step + 1;
  std::vector<double> powers(spec.bands * frames);
  const auto hann = [&](std::size_t i) {
    return 0.5 - 0.5 * std::cos(turn * real(i) / real(frame));
  };
  for (std::size_t t = 0; t < frames; ++t) {
    double mean = 0;
    for (std::size_t i = 0; spec.removes_offset && i < frame; ++i)
      mean += double{clip[t * step + i]} * hann(i) / (real(frame) / 2);
    for (std::size_t bin = 0; bin <= transform / 2; ++bin) {
      std::complex<double> sum;
      for (std::size_t i = 0; i < frame; ++i)
        sum += std::polar(1.0, turn * real(bin * i) / real(transform)) *
               (double{clip[t * step + i]} - mean) * hann(i);
      const double hertz = real(bin) * rate / real(transform);
      for (std::size_t b = 0; b < spec.bands; ++b)
        powers[b * frames + t] +=
            std::norm(sum * 4.0 / real(frame)) *
            std::max(0.0, std::min((hertz - corner(b)) / (corner(b + 1) - corner(b)),
                                   (corner(b + 2) - hertz) / (corner(b + 2) - corner(b + 1))));
    }
  }
  const double peak = std::ranges::max(powers);
  for (double& power : powers)
    power = spec.keeps_loudness ? std::log(power) : std::max(-12.0, std::log(power / peak));
  return powers;
}

std::vector<float> noisy_tone(const SoundSpec& spec, float gain) {
  std::vector<float> clip = tone(700, spec.seconds, spec.rate);
  Rng rng(1);
  for (float& value : clip) value = gain * (value + static_cast<float>(rng.below(1000)) / 1e5F);
  return clip;
}

TEST_CASE("log-mel features follow their definition", "[core][sound]") {
  using Sizes = std::array<std::size_t, 4>;
  const auto [rate, frame, step, transform] =
      GENERATE(Sizes{8000, 256, 160, 256}, Sizes{11025, 353, 221, 512});
  const SoundSpec spec{.seconds = 0.1,
                       .rate = rate,
                       .bands = 20,
                       .keeps_loudness = GENERATE(false, true),
                       .removes_offset = GENERATE(false, true)};
  const std::vector<float> clip = noisy_tone(spec, 1);
  LogMel log_mel(spec);
  const auto found = log_mel.compute(clip);
  const auto expected = defined_features(spec, clip, frame, step, transform);
  REQUIRE(found.size() == expected.size());
  for (std::size_t i = 0; i < found.size(); ++i)
    CHECK(found[i] == Approx(expected[i]).margin(2e-3));
}

TEST_CASE("the gain of a microphone only counts if loudness is kept", "[core][sound]") {
  const SoundSpec spec{.seconds = 0.1, .keeps_loudness = GENERATE(false, true)};
  LogMel loud(spec), quiet(spec);
  const auto a = loud.compute(noisy_tone(spec, 1)), b = quiet.compute(noisy_tone(spec, 0.125F));
  for (std::size_t i = 0; i < a.size(); ++i)
    CHECK(a[i] - b[i] == Approx(spec.keeps_loudness ? std::log(64.0) : 0).margin(1e-4));
}

TEST_CASE("silence has the lowest features", "[core][sound]") {
  LogMel log_mel({.seconds = 0.05});
  for (const float value : log_mel.compute(std::vector<float>(800))) CHECK(value == Approx(-12));
}

std::vector<float> resampled(const std::vector<float>& samples, std::size_t from, std::size_t to) {
  auto resampler = Resampler::create(from, to);
  std::vector<float> all = *resampler->convert(samples);
  const std::vector<float> rest = *resampler->convert({});
  all.insert(all.end(), rest.begin(), rest.end());
  return all;
}

TEST_CASE("resampling keeps low tones, and removes those above half the rate", "[core][sound]") {
  const std::size_t from = GENERATE(8000U, 16000U, 44100U);
  const auto low = resampled(tone(440, 2, from), from, 16000), expected = tone(440, 2, 16000);
  const auto high = resampled(tone(10000, 2, 44100), 44100, 16000);
  REQUIRE(low.size() == 32000);
  float error = 0;
  for (std::size_t i = 1000; i < 31000; ++i)
    error = std::max({error, std::abs(low[i] - expected[i]), std::abs(high[i])});
  CHECK(error < 1e-3);
}

}  // namespace log_mel_test
}  // namespace signet::test

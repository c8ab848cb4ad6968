#include "core/data/derived/spectrum.hpp"

#include <complex>

#include <unsupported/Eigen/FFT>

#include "core/base/check.hpp"

namespace signet {

struct PowerSpectrum::Transform {
  Eigen::FFT<float> fft;
  std::vector<std::complex<float>> bins;
};

PowerSpectrum::PowerSpectrum(std::size_t length)
    : transform_(std::make_unique<Transform>()), frame_(length), powers_(length / 2 + 1) {
  transform_->fft.SetFlag(Eigen::FFT<float>::HalfSpectrum);
  transform_->bins.resize(powers_.size());
}

PowerSpectrum::~PowerSpectrum() = default;

std::span<const float> PowerSpectrum::compute(std::span<const float> samples,
                                              std::span<const float> taper) {
  SIGNET_CHECK(samples.size() == taper.size() && samples.size() <= frame_.size(),
               "a frame that fits the taper and the transform");
  for (std::size_t i = 0; i < samples.size(); ++i) frame_[i] = samples[i] * taper[i];
  transform_->fft.fwd(transform_->bins.data(), frame_.data(),
                      static_cast<Eigen::Index>(frame_.size()));
  for (std::size_t bin = 0; bin < powers_.size(); ++bin) {
    const std::complex<float> value = transform_->bins[bin];
    powers_[bin] = value.real() * value.real() + value.imag() * value.imag();
  }
  return powers_;
}

}  // namespace signet

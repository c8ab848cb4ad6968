#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <vector>

namespace signet {

/// Computes squared magnitudes of the discrete Fourier transform. Use one object per thread.
class PowerSpectrum {
 public:
  /// `length` is a power of two, and at least 4.
  explicit PowerSpectrum(std::size_t length);
  ~PowerSpectrum();
  PowerSpectrum(const PowerSpectrum&) = delete;
  PowerSpectrum& operator=(const PowerSpectrum&) = delete;

  /// The bins 0 to length / 2 of `samples` times `taper`, with zeros up to the length. Both have
  /// the same size in all calls. The result is valid until the next call.
  std::span<const float> compute(std::span<const float> samples, std::span<const float> taper);

 private:
  struct Transform;
  std::unique_ptr<Transform> transform_;
  std::vector<float> frame_, powers_;
};

}  // namespace signet

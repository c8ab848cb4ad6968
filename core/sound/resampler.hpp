#pragma once

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "core/base/result.hpp"

struct soxr;

namespace signet {

/// Changes the sample rate of one channel while its samples arrive (libsoxr).
class Resampler {
 public:
  /// Rates are in Hz. Equal ones leave the samples as they are. Fails with Full (memory).
  static Result<Resampler> create(std::size_t from, std::size_t to);

  /// The samples that are ready. No samples end the recording, and give the rest. Fails with Full.
  Result<std::vector<float>> convert(std::vector<float> samples);

 private:
  explicit Resampler(std::shared_ptr<soxr> state) : state_(std::move(state)) {}

  std::shared_ptr<soxr> state_;  // null: the rates are equal
};

}  // namespace signet

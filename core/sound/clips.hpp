#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace signet {

/// A part of a recording. The view is valid until the next call of its cutter.
struct Clip {
  std::uint64_t start = 0;  ///< in samples
  std::span<const float> samples;
};

/// Divides a recording into clips while its samples arrive. If the length of the recording is
/// known, the clips lie around its middle; else the first one starts with it.
class ClipCutter {
 public:
  /// All lengths are in samples.
  ClipCutter(std::size_t clip, std::size_t step, std::optional<std::uint64_t> recording);

  void add(std::span<const float> samples);
  /// The recording has ended. If it is too short for a clip, it becomes the middle of a silent one.
  /// Silence is 0, or with `pads_with_mean` the mean of the recording.
  void finish(bool pads_with_mean = false);
  /// None until more samples are added.
  std::optional<Clip> next();

 private:
  std::size_t clip_, step_;
  std::vector<float> held_;
  std::uint64_t held_from_ = 0, next_start_ = 0;  // positions in the recording
  bool begun_ = false;
};

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace signet {

/// Floats that begin at a cache line, so that no vector of the processor spans two. Initially 0.
class AlignedFloats {
 public:
  AlignedFloats() = default;
  explicit AlignedFloats(std::size_t count) : memory_(count + kLine) {}
  AlignedFloats(AlignedFloats&&) = default;
  AlignedFloats& operator=(AlignedFloats&&) = default;

  bool empty() const { return memory_.empty(); }
  float* data() { return memory_.data() + first(); }
  const float* data() const { return memory_.data() + first(); }

 private:
  static constexpr std::size_t kLine = 64 / sizeof(float);
  std::size_t first() const {
    return kLine - reinterpret_cast<std::uintptr_t>(memory_.data()) / sizeof(float) % kLine;
  }

  std::vector<float> memory_;
};

}  // namespace signet

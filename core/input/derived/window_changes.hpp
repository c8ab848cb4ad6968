#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/data/derived/changes.hpp"

namespace signet {

/// Computes those inputs of data.derive = "changes" that follow from the rows of a window alone.
class WindowChanges {
 public:
  WindowChanges(const DataSpec& spec, const std::vector<std::string>& columns);

  static bool computes(const ChangeInput& input) {
    return input.ms_back == 0 && input.ms_ahead == 0;
  }

  /// `rows` are those of the window since its last gap, the newest last. The other inputs stay as
  /// they are.
  void fill(std::span<const float> rows, std::span<float> inputs) const;

 private:
  /// The values of an input are `last` and `earlier` places before the end of the rows.
  struct Input {
    std::size_t place, last, earlier;
  };

  std::vector<Input> levels_, changes_;
  std::vector<std::size_t> without_level_;
  std::size_t first_change_ = 0;
};

}  // namespace signet

#pragma once

#include <cstdint>
#include <string>

#include "core/base/result.hpp"

namespace signet {

/// A coordinator needs a descriptor for the connection of each board. It keeps the last ones below
/// its limit of open files for its own files and for operators.
struct OpenFiles {
  std::uint64_t limit = 0;

  /// The soft limit of this process.
  static OpenFiles of_process();

  /// No board gets this descriptor or a higher one; see reserved_files.cpp.
  std::uint64_t first_reserved() const;
  std::uint64_t boards_max() const;
  /// Fails with Full if the limit is too low for this number of boards.
  Status check(std::uint64_t boards) const;
  /// How to raise the limit so that it suffices for this number of boards.
  static std::string remedy(std::uint64_t boards);
};

}  // namespace signet

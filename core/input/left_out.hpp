#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// Counts the unusable lines of a table, or pictures of a folder, and returns an error if there are
/// too many.
class LeftOut {
 public:
  /// `share` of `all` may be unusable. `things` is their description in the error: "about 50
  /// lines".
  LeftOut(double share, std::size_t all, std::string things)
      : things_(std::move(things)),
        allowed_(static_cast<std::size_t>(share * static_cast<double>(all))) {}

  /// Returns an error if the limit is exceeded.
  std::optional<Error> add(Error cause);

  std::size_t count = 0;
  std::vector<std::string> causes;  ///< errors of the first ones

 private:
  std::string things_;
  std::size_t allowed_;
  std::optional<Error> first_;
};

}  // namespace signet

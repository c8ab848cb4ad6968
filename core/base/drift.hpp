#pragma once

#include <string>

#include "core/base/log_time.hpp"

namespace signet {

/// A column that has left its level in the direction that hides a fault.
struct Drift {
  std::string column = {};
  LogTime from = {}, to = {};  ///< marking this period as normal accepts the new level

  bool operator==(const Drift&) const = default;
};

}  // namespace signet

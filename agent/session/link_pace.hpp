#pragma once

#include <cstddef>

#include "core/base/time.hpp"

namespace signet {

/// Estimates the transfer time of messages over this agent's link, so that messages on their way
/// are not requested again. libzmq delivers only complete messages, so the estimate uses earlier
/// ones. Initially it assumes a slow link.
class LinkPace {
 public:
  /// A far link may delay even the smallest message by seconds.
  void set_far(bool is_far) { is_far_ = is_far; }
  /// The transfer of `bytes` took `took`.
  void measured(std::size_t bytes, Duration took);
  /// The transfer of `bytes` took at most `took`, which includes other delays.
  void bounded(std::size_t bytes, Duration took);
  /// A message was requested or sent again although it was on its way.
  void was_hasty();
  /// Time after which a message of `bytes` counts as lost: twice its expected transfer time.
  Duration patience(std::size_t bytes) const;

 private:
  double us_per_byte_ = 64;  // 16 kB/s
  bool is_far_ = false;
};

}  // namespace signet

#pragma once

#include "core/platform/threads/waker.hpp"

namespace signet {

/// Effect of SIGHUP. A service reloads its configuration. Other programs end as by SIGTERM, unless
/// they were started to ignore it (nohup).
enum class Hangup { Ends, Reloads };

/// While it exists, SIGINT, SIGTERM and, with Hangup::Ends, SIGHUP set a flag and wake the process;
/// a write to a closed pipe, or past the limit of a file's size, is an ordinary error. A second
/// SIGINT ends the process immediately with status 130. Only one object may exist at a time.
class StopSignals {
 public:
  /// `waker` must outlive the object.
  explicit StopSignals(Waker& waker, Hangup hangup = Hangup::Ends);
  ~StopSignals();  ///< restores the previous handlers
  StopSignals(const StopSignals&) = delete;
  StopSignals& operator=(const StopSignals&) = delete;

  /// The first signal that requested a stop, or 0.
  int received() const;
  /// True if SIGHUP has arrived since the last call; never with Hangup::Ends.
  bool take_reload() const;
};

}  // namespace signet

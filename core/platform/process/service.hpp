#pragma once

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

#include "core/base/time.hpp"

namespace signet {

/// Reports the state of this process to its service manager by sd_notify(3). Without a service
/// manager (NOTIFY_SOCKET is not set), nothing is sent. For one thread.
///
/// For the probes of containers, alive() also writes the status line every few seconds into the
/// file that SIGNET_STATUS_FILE names.
class ServiceManager {
 public:
  ServiceManager();  ///< reads NOTIFY_SOCKET, WATCHDOG_USEC, WATCHDOG_PID and SIGNET_STATUS_FILE

  bool present() const { return present_; }

  /// The process has started, or has finished reloading().
  void ready() const;
  void reloading(Instant now) const;  ///< `now` must be steady_now(), as systemd compares it
  void stopping() const;

  /// True if say() would send a line; at most once a second.
  bool listens(Instant now) const {
    return (present_ || !status_file_.empty()) && now >= next_status_;
  }
  /// Sets the line for `systemctl status`; sends it only if it has changed.
  void say(Instant now, const std::string& status);

  /// Requests more time for starting or stopping. Must be called at least every ten seconds until
  /// that is finished; otherwise the service manager kills the process.
  void extend(Instant now);

  /// Resets the watchdog. Must only be called by the event loop, in each turn, so that the watchdog
  /// detects a blocked loop.
  void alive(Instant now);
  /// Deadline for the next turn of the loop; kNever without a watchdog or status file.
  Instant due() const { return std::min(due_, file_due_); }

 private:
  void write_status_file(Instant now);

  bool present_ = false;
  Duration feed_every_ = Duration::zero();  // a third of the watchdog's timeout; zero: none
  Instant due_ = kNever;
  Instant next_status_ = Instant::min(), next_extension_ = Instant::min();
  std::string said_ = "starting";
  std::string status_file_;
  Instant file_due_ = kNever;
  bool file_failed_ = false;
};

/// Calls extend() from a thread while it exists: for starts that load data, open a state file and
/// replay rounds before the event loop runs.
class LongStart {
 public:
  LongStart();
  ~LongStart();
  LongStart(const LongStart&) = delete;
  LongStart& operator=(const LongStart&) = delete;

 private:
  void run();

  std::mutex mutex_;
  std::condition_variable over_changed_;
  bool over_ = false;
  std::thread thread_;  // last, because it uses the members above
};

}  // namespace signet

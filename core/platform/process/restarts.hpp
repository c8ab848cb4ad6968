#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"

namespace signet {

/// Successive starts of a service that all ended early.
struct ShortRuns {
  unsigned count = 0;
  Instant started{};  ///< time of the last start, including its wait

  bool operator==(const ShortRuns&) const = default;
};

/// Counts a start at `now`. The count begins again if the previous start ran for at least a minute
/// after its wait, or is later than `now`: then the machine has booted since.
ShortRuns after_another_start(const ShortRuns& before, Instant now, bool is_far = false);
/// Wait before the last start: 0, then 1, 2, 4, ... seconds, up to five minutes. On a far board,
/// where each start costs a connection, it grows to kFarRetryMax.
Duration pause_of(const ShortRuns& runs, bool is_far = false);

std::string to_text(const ShortRuns& runs);
/// None if the text was not written by to_text().
std::optional<ShortRuns> parse_short_runs(std::string_view text);

/// Counts the short runs of a service in a file of its runtime folder, to wait longer after each.
/// Before version 254, systemd restarts services at a fixed interval, so that a program with a
/// permanent error would start all day, and so do containers. systemd keeps the folder during
/// restarts, but not when the service is stopped or the machine boots.
class Restarts {
 public:
  /// RUNTIME_DIRECTORY, which the service manager sets for RuntimeDirectory=; "" if it is not set.
  static std::string folder();

  /// Counts a start. With an empty `folder`, nothing is counted; an unreadable file counts as none.
  Restarts(const std::string& folder, Instant now, bool is_far = false);

  Duration pause() const { return pause_of(runs_, is_far_); }
  unsigned count() const { return runs_.count; }
  /// Fails like write_file_atomically(); the next start then does not know about this one.
  const Status& saved() const { return saved_; }
  /// Resets the count, after an orderly stop or a finished task.
  void forget() const;

 private:
  bool is_far_;
  std::string file_;
  ShortRuns runs_;
  Status saved_;
};

/// Waits as long as the short runs require and reports the reason to the service manager. Returns
/// false if a signal ended the wait.
bool wait_out(const Restarts& restarts, ServiceManager& service, Waker& waker,
              const StopSignals& signals);

}  // namespace signet

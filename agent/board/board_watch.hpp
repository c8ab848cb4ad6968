#pragma once

#include <optional>
#include <string>

#include "agent/board/board_files.hpp"
#include "agent/guest/guest.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// Checks the board every few seconds and reports changes of what training may use. Sensors and
/// D-Bus may be slow: all checks except the first run on a separate thread.
class BoardWatch {
 public:
  /// `root`: folder that contains /sys and /proc of the board; "" for this machine. `waker` is
  /// woken after each check, and must outlive the object.
  BoardWatch(GuestRules rules, std::string root, Waker& waker);

  /// Checks immediately on the calling thread, and logs the result.
  Allowance first(Instant now);
  /// Starts a check if it is due. Called in each turn of the event loop.
  void look(Instant now);
  /// The new allowance, if it has changed.
  std::optional<Allowance> change(Instant now);
  /// Results of the last check, for the coordinator.
  const BoardHealth& health() const { return health_; }
  /// Time of the next look().
  Instant due() const { return next_look_; }
  /// Replaces the rules and checks immediately.
  void set_rules(GuestRules rules, Instant now);

 private:
  BoardState see(const GuestRules& rules);
  void remark_on_metered(const Status& known);

  Guest guest_;
  std::string root_;
  Instant next_look_;
  std::optional<BoardState> seen_;  // result that has not been evaluated yet
  Allowance last_;
  BoardHealth health_;
  bool described_ = false;
  // Used by the thread that checks:
  std::optional<ProcessorTicks> ticks_;
  bool metered_warned_ = false;
  Worker worker_;  // last, because its thread uses the members above
};

}  // namespace signet

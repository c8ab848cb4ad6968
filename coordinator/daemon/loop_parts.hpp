#pragma once

#include <cstdint>
#include <functional>

#include "coordinator/daemon/operators.hpp"
#include "coordinator/page/page_feed.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"

namespace signet {

/// The parts that both event loops use: CoordinatorDaemon during a run, and IdleDaemon without one.
struct LoopParts {
  CoordinatorTransport& transport;
  Operators& operators;
  ModelServer& models;
  Waker& waker;
  const StopSignals& signals;
  PageFeed* page = nullptr;            ///< null without a page for browsers
  std::function<void()> reload;        ///< the action for SIGHUP, if that does not end the process
  std::function<bool()> stop_ordered;  ///< true after `signet stop`
  Instant started{};                   ///< of the process
  bool serving = false;                ///< the command is `serve`

  bool must_stop() const { return signals.received() != 0 || stop_ordered(); }
  /// Number of enrolled boards; 0 without keys.
  std::size_t enrolled() const;
  void reload_if_asked(const ServiceManager& service) const;
  /// Passes the agents' messages to `step`, until it returns false or one turn has had enough.
  /// Those about models go to `models`. Returns true if no unread message is left.
  bool receive(const std::function<bool(const CoordinatorEvent&)>& step) const;
  /// Only answers messages about models. Unread messages would end each wait immediately.
  void drop_messages() const;
};

void log_note(const Note& note);

/// Drops all connections if the process has far more memory than it can need.
class MemoryGuard {
 public:
  /// libzmq does not wake the loop before a message is complete.
  static constexpr Duration kEvery = std::chrono::milliseconds(100);

  /// Takes the current memory as the usual one.
  void begin();
  bool due(Instant now) const { return usual_ != 0 && now >= next_; }
  /// `allowance`: see memory_allowance(). Fails like CoordinatorTransport::reopen().
  Status check(Instant now, std::uint64_t allowance, CoordinatorTransport& transport,
               const std::function<void()>& before_log);

 private:
  std::uint64_t usual_ = 0;  // bytes
  Instant next_{};
};

}  // namespace signet

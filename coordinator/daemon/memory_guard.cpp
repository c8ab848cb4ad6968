#include "coordinator/daemon/memory_guard.hpp"

#include <algorithm>

#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

void MemoryGuard::begin() {
  if (const auto memory = resident_memory()) usual_ = memory->now;
}

Status MemoryGuard::check(Instant now, std::uint64_t allowance, CoordinatorTransport& transport,
                          const std::function<void()>& before_log) {
  next_ = now + kEvery;
  const auto memory = resident_memory();
  if (!memory || memory->now <= usual_ + allowance) return {};
  before_log();
  log_warning(
      "the coordinator is using {} MB of memory, more than this run should need. A peer may be "
      "sending an endless message, so all connections are dropped; agents will reconnect",
      memory->now / 1'000'000);
  return_freed_memory();
  Status opened = transport.reopen();
  return_freed_memory();
  keep_freed_memory();
  // Memory that remains was needed after all, and must not count as an attack again.
  if (const auto left = resident_memory())
    usual_ = std::max(usual_, left->now - std::min(left->now, allowance / 2));
  return opened;
}

}  // namespace signet

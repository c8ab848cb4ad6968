#include "coordinator/daemon/loop_parts.hpp"

#include <algorithm>
#include <utility>

#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr int kFramesPerTurn = 256;

}  // namespace

std::size_t LoopParts::enrolled() const {
  return operators.fleet() == nullptr ? 0 : operators.fleet()->names().size();
}

void LoopParts::reload_if_asked(const ServiceManager& service) const {
  if (!signals.take_reload()) return;
  service.reloading(steady_now());
  reload();
  service.ready();
}

bool LoopParts::receive(const std::function<bool(const CoordinatorEvent&)>& step) const {
  Received received;
  for (int n = 0; n < kFramesPerTurn; ++n) {
    if (!transport.receive(received)) return true;
    std::string name;
    if (const Enrolment* fleet = operators.fleet()) {
      // The transport only accepts messages with a known key.
      const std::string* found = fleet->name_of(received.key);
      if (found == nullptr) continue;
      name = *found;
    }
    std::vector<ByteView> frames;
    for (const auto& frame : received.frames) frames.push_back(frame->bytes());
    if (is_model_frame(frames.front())) {
      const Status taken = models.receive(steady_now(), received.peer, name, frames.front());
      if (taken || step(PeerGarbage{received.peer, taken.error().message})) continue;
      return false;
    }
    auto message = decode(frames);
    if (message) models.note(steady_now(), received.peer, name, *message);
    const bool more = message
                          ? step(PeerMessage{received.peer, std::move(*message), std::move(name)})
                          : step(PeerGarbage{received.peer, message.error().message});
    if (!more) return false;
  }
  return false;
}

void LoopParts::drop_messages() const {
  receive([](const CoordinatorEvent& /*event*/) { return true; });
  if (operators.fleet() == nullptr) return;
  Received unread;
  for (int n = 0; n < kFramesPerTurn && transport.receive_enrolment(unread); ++n) continue;
}

void log_note(const Note& note) {
  if (note.level == NoteLevel::Debug) return log_debug("{}", note.text);
  log_at(note.level == NoteLevel::Info ? LogLevel::Info : LogLevel::Warning, "{}", note.text);
}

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

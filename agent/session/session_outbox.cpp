#include "agent/session/session_outbox.hpp"

#include "core/wire/codec.hpp"

namespace signet {

void SessionOutbox::send(const Message& message) {
  out_->emplace_back(Send{std::make_shared<const std::vector<Bytes>>(encode(message))});
}

void SessionOutbox::note(NoteLevel level, std::string text) {
  out_->emplace_back(Note{level, std::move(text)});
}

Duration SessionOutbox::jittered(Duration wait) {
  // Between 0.75 and 1.25 of the wait, so that the agents of a fleet do not reconnect at the same
  // time.
  return Duration(wait.count() * 3 / 4 + static_cast<Duration::rep>(rng_.below(
                                             static_cast<std::uint64_t>(wait.count()) / 2 + 1)));
}

}  // namespace signet

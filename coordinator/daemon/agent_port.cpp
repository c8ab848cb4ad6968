#include "coordinator/daemon/agent_port.hpp"

#include "core/platform/clock.hpp"
#include "core/wire/codec.hpp"

namespace signet {

void AgentPort::receive() {
  constexpr int kMessagesPerTurn = 256;
  Received received;
  int count = 0;
  for (; count < kMessagesPerTurn && transport_.receive(received); ++count) handle(received);
  // An agent's last message says why it has exited, and is ignored after PeerGone. The limit bounds
  // the memory if messages never stop arriving.
  if (count < kMessagesPerTurn || closed_.size() >= kAgentsMax)
    for (const PeerId& peer : std::exchange(closed_, {})) handler_(PeerGone{peer});
}

void AgentPort::handle(const Received& received) {
  std::string name;
  if (fleet_ != nullptr) {
    // The transport only accepts messages with a known key.
    const std::string* found = fleet_->name_of(received.key);
    if (found == nullptr) return;
    name = *found;
  }
  std::vector<ByteView> frames;
  frames.reserve(received.frames.size());
  for (const auto& frame : received.frames) frames.push_back(frame->bytes());
  if (is_model_frame(frames.front())) {
    const Status taken = models_.receive(steady_now(), received.peer, name, frames.front());
    if (!taken) handler_(PeerGarbage{received.peer, taken.error().message});
    return;
  }
  auto message = decode(frames);
  if (!message) return handler_(PeerGarbage{received.peer, message.error().message});
  handler_(PeerMessage{received.peer, std::move(*message), std::move(name)});
}

void AgentPort::send(const SendTo& action) {
  if (transport_.deliver(action.peer, action.frames) == Sent::NoPeer) closed_.insert(action.peer);
}

void AgentPort::look_for_closed_connections() {
  const auto open = transport_.open_peers();
  for (const auto& [name, connection] : connections_.by_name())
    if (!open.contains(connection.peer)) connections_.close(connection.peer);
}

}  // namespace signet

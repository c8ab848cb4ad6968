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
  const PeerId& peer = received.peer;
  if (is_model_frame(frames.front()) || is_upkeep_frame(frames.front())) {
    const Status taken =
        is_model_frame(frames.front())
            ? models_.receive(steady_now(), peer, name, frames.front())
            : upkeep_.receive(steady_now(), peer, name_of(peer, name), frames.front());
    if (!taken) handler_(PeerGarbage{peer, taken.error().message});
    return;
  }
  auto message = decode(frames);
  // A board of any release can be upgraded, even if its hello is not understood.
  const bool may_be_hello = !message || std::holds_alternative<Hello>(*message);
  if (message) {
    handler_(PeerMessage{peer, std::move(*message), name});
  } else {
    handler_(PeerGarbage{peer, message.error().message});
  }
  if (may_be_hello) upkeep_.hear(peer, name_of(peer, name));
}

/// Without keys, it is that of the hello; "" before one.
std::string AgentPort::name_of(const PeerId& peer, const std::string& key_name) {
  if (!key_name.empty()) return key_name;
  const Connections::Entry* sender = connections_.sender(peer, "");
  return sender == nullptr ? "" : sender->first;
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

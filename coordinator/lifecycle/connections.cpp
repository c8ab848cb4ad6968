#include "coordinator/lifecycle/connections.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/round/admission/release_check.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/name.hpp"

namespace signet {

Connections::Entry* Connections::sender(const PeerId& peer, const std::string& key_name) {
  const auto name = names_.find(peer);
  // A new connection may have the routing id of a closed one.
  if (name == names_.end() || (!key_name.empty() && key_name != name->second)) return nullptr;
  return &*by_name_.find(name->second);
}

const Connection* Connections::find(const std::string& name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : &found->second;
}

bool Connections::may_return(const Connection& connection, Instant now) const {
  if (connection.is_connected(now)) return false;
  if (now < connection.upgrades_until) return true;
  const bool was_heard = !connection.peer.empty();
  if (!connection.is_far && !was_heard) return connection.is_returning(now);
  if (!connection.is_far)
    return connection.heard < awake_since_ && now < awake_since_ + Connection::kReturnTime;
  // The coordinator cannot tell when within the silence the board has lost its connection.
  return now < awake_since_ + kFarReturn ||
         (was_heard && now < connection.heard + connection.silence() + kFarReturn);
}

bool Connections::may_return(const std::string& name, Instant now) const {
  const Connection* connection = find(name);
  return connection != nullptr && may_return(*connection, now);
}

bool Connections::awaits_returns(Instant now) const {
  return std::ranges::any_of(by_name_,
                             [&](const Entry& board) { return may_return(board.second, now); });
}

Connections::Entry* Connections::note(Instant now, const PeerMessage& message, Duration taken_for) {
  if (const auto* hello = std::get_if<Hello>(&message.message))
    return greet(now, message, *hello, taken_for);
  Entry* entry = sender(message.peer, message.name);
  if (entry == nullptr) return nullptr;
  Connection& connection = entry->second;
  connection.heard = now;
  if (const auto* heartbeat = std::get_if<Heartbeat>(&message.message))
    connection.quiet = std::chrono::seconds(std::min(heartbeat->quiet_s, kQuietMaxS));
  const auto* goodbye = std::get_if<Goodbye>(&message.message);
  if (goodbye == nullptr) return entry;
  connection.idle = false;
  connection.stays_out = goodbye->reason == GoodbyeReason::Declined;
  if (goodbye->reason == GoodbyeReason::Finished) {
    connection.returns_until = now + Connection::kReturnTime;
    if (connection.takes_offers) connection.stage = AgentStage::Fetching;
  }
  return entry;
}

Connections::Entry* Connections::greet(Instant now, const PeerMessage& message, const Hello& hello,
                                       Duration taken_for) {
  const bool has_key = !message.name.empty();
  const std::string& name = has_key ? message.name : hello.name;
  if (!is_name(name)) return nullptr;
  if (const Entry* former = sender(message.peer, ""); former != nullptr && former->first != name)
    forget(former->first);
  const Connection* holder = find(name);
  if (holder == nullptr && !has_key) {
    forget_gone(now);
    if (by_name_.size() >= kMembersMax) return nullptr;
  }
  const bool is_same = holder != nullptr && holder->peer == message.peer;
  if (!has_key && holder != nullptr && !is_same && holder->is_open(now) &&
      now - holder->heard < taken_for)
    return nullptr;
  Connection connection{message.peer, Connection::State::Open, now};
  connection.takes_offers = hello.takes_models && !refusal_of_release(hello, name);
  connection.since = now;
  connection.is_far = hello.far;
  if (is_same && holder->state == Connection::State::Open) {
    connection.report_digest = holder->report_digest;
    connection.since = holder->since;
    connection.quiet = holder->quiet;
    if (hello.has_offers) connection.offers_digest = holder->offers_digest;
  }
  displaced_.erase(message.peer);
  if (has_key && holder != nullptr) {
    connection.returns = holder->returns;
    // The board compares this digest with its own before it requests anything.
    if (holder->state == Connection::State::Dropped)
      connection.report_digest = holder->report_digest;
    if (!is_same && holder->is_open(now)) connection.returns.note(now, holder->peer, message.peer);
    if (!is_same && holder->state == Connection::State::Open &&
        !connection.returns.is_shared(now)) {
      // Long enough for a modem to wake, and for a round trip over any link.
      displaced_[holder->peer] = now + kAttemptMax / 2;
      to_ask_.push_back(holder->peer);
    }
  }
  forget(name);
  names_[message.peer] = name;
  return &*by_name_.emplace(name, std::move(connection)).first;
}

std::vector<PeerId> Connections::take_dead(Instant now) {
  std::vector<PeerId> dead;
  std::erase_if(displaced_, [&](const auto& one) {
    if (now >= one.second) dead.push_back(one.first);
    return now >= one.second;
  });
  return dead;
}

bool Connections::note_second_board(Instant now, const PeerMessage& message) {
  const auto holder = by_name_.find(message.name);
  if (holder == by_name_.end() || !holder->second.is_open(now) ||
      !holder->second.returns.is_shared(now))
    return false;
  holder->second.returns.note(now, holder->second.peer, message.peer);
  return true;
}

/// Without keys, anybody can invent names.
void Connections::forget_gone(Instant now) {
  if (by_name_.size() < kUnreadyMax || now < next_sweep_) return;
  next_sweep_ = now + std::chrono::seconds(1);
  for (auto next = by_name_.begin(); next != by_name_.end();)
    if (const auto& [name, one] = *next++; !one.is_open(now) && !one.is_returning(now))
      forget(name);
}

void Connections::close(const PeerId& peer) {
  if (Entry* entry = sender(peer, "")) entry->second.state = Connection::State::Closed;
}

void Connections::drop_all(Instant now) {
  names_.clear();
  displaced_.clear();
  for (auto& [name, connection] : by_name_) {
    if (connection.state != Connection::State::Open) continue;
    if (connection.is_open(now)) connection.returns_until = now + Connection::kReturnTime;
    connection.state = Connection::State::Dropped;
  }
}

void Connections::expect(Instant now, const std::string& name) {
  by_name_[name].returns_until = now + Connection::kReturnTime;
}

void Connections::rename(const std::string& from, const std::string& to) {
  forget(to);
  auto entry = by_name_.extract(from);
  if (!entry) return;
  if (const auto name = names_.find(entry.mapped().peer);
      name != names_.end() && name->second == from)
    name->second = to;
  by_name_[to] = std::move(entry.mapped());
}

void Connections::forget(const std::string& name) {
  const auto found = by_name_.find(name);
  if (found == by_name_.end()) return;
  if (sender(found->second.peer, name) != nullptr) names_.erase(found->second.peer);
  by_name_.erase(found);
}

}  // namespace signet

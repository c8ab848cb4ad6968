// The network of the simulation.
#include <algorithm>
#include <array>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/wire/codec.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {

namespace {

// Directions of a partition.
constexpr std::uint64_t kCutVotes = 1, kCutAnswers = 2;

std::uint64_t bytes_in(const std::vector<Bytes>& frames) {
  std::uint64_t sum = 0;
  for (const Bytes& frame : frames) sum += frame.size();
  return sum;
}

/// Replaces a rogue agent's vote by an invalid one; `which` selects the violation. Uses only the
/// agent's own signs.
std::vector<Bytes> broken(Vote vote, std::uint64_t which) {
  Bytes other = to_bytes(vote.signs);
  switch (which % 8) {
    case 0:  // a second vote
      for (std::byte& byte : other) byte = ~byte;
      vote.signs = other;
      break;
    case 1: vote.round = vote.round.next(); break;
    case 2: vote.round.value -= vote.round.value > 0 ? 1 : 0; break;
    case 3: vote.digest ^= 1; break;
    case 4: vote.run.value ^= 1; break;
    case 5:  // of another model
      other.push_back(std::byte{0xff});
      vote.signs = other;
      vote.abstained = {};
      break;
    case 6:
      vote.abstention = Abstention::Paused;
      vote.reason = "a second answer";
      break;
    default: {
      auto frames = encode(vote);
      frames.front()[frames.front().size() / 2] ^= std::byte{0x40};
      return frames;
    }
  }
  return encode(vote);
}

}  // namespace

void Simulation::transmit(Delivery delivery) {
  ++result_.messages;
  const Node& node = *nodes_[delivery.agent];
  const auto subject = static_cast<std::uint32_t>(delivery.agent);
  const bool up = delivery.kind == Delivery::Kind::ToCoordinator;
  if (!up && delivery.connection != node.connection) return;
  const auto bytes = static_cast<std::size_t>(bytes_in(*delivery.frames));
  (up ? result_.traffic[subject].up : result_.traffic[subject].down) += bytes;
  if (up && node.rogue && strikes(FaultKind::Tamper, subject)) tamper_with(delivery);
  if (cut_off(delivery) || strikes(FaultKind::Loss, subject)) return;
  if (strikes(FaultKind::Duplicate, subject))
    schedule(now_ + between(subject, faults_.delay_min, faults_.delay_max), delivery);
  Wire* wire = up ? node.up.get() : node.down.get();
  if (wire == nullptr) return arrive_later(std::move(delivery));
  wire->link.send(now_, bytes, ++sequence_);
  wire->under_way.emplace(sequence_, std::move(delivery));
  look_at(*wire, subject, up);
}

void Simulation::arrive_later(Delivery delivery) {
  const auto subject = static_cast<std::uint32_t>(delivery.agent);
  Instant at = now_ + between(subject, faults_.delay_min, faults_.delay_max);
  if (delivery.kind == Delivery::Kind::ToAgent) {
    // Messages on one connection arrive in order.
    Instant& before = nodes_[delivery.agent]->last_arrival;
    at = before = std::max(at, before);
  }
  schedule(at, std::move(delivery));
}

void Simulation::look_at(Wire& wire, std::size_t agent, bool up) {
  wire.look_at = wire.link.next();
  if (wire.look_at == kNever) return;
  Delivery look;
  look.kind = up ? Delivery::Kind::WireUp : Delivery::Kind::WireDown;
  look.agent = agent;
  schedule(wire.look_at, std::move(look));
}

/// Delivers messages whose transfer is complete.
void Simulation::carry(const Delivery& look) {
  const bool up = look.kind == Delivery::Kind::WireUp;
  Wire& wire = up ? *nodes_[look.agent]->up : *nodes_[look.agent]->down;
  if (wire.look_at != now_) return;  // another message has changed the transfer time
  while (const auto ticket = wire.link.take(now_))
    arrive_later(std::move(wire.under_way.extract(*ticket).mapped()));
  look_at(wire, look.agent, up);
}

bool Simulation::cut_off(const Delivery& delivery) {
  Node& node = *nodes_[delivery.agent];
  const auto subject = static_cast<std::uint32_t>(delivery.agent);
  if (now_ >= node.cut_until && strikes(FaultKind::Partition, subject)) {
    const std::uint64_t directions = 1 + dice_.draw(subject) % (kCutVotes + kCutAnswers);
    const Duration length = between(subject, Duration{}, faults_.partition_max);
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      if (i == delivery.agent || strikes(FaultKind::PartitionSpread, static_cast<std::uint32_t>(i)))
        cut(i, directions, length);
  }
  const std::uint64_t direction =
      delivery.kind == Delivery::Kind::ToCoordinator ? kCutVotes : kCutAnswers;
  return now_ < node.cut_until && (node.cut & direction) != 0;
}

void Simulation::cut(std::size_t agent, std::uint64_t directions, Duration length) {
  Node& node = *nodes_[agent];
  node.cut = directions;
  node.cut_until = now_ + length;
  ++result_.partitions;
  if (options_.trace)
    trace(node.name + " is cut off for " + std::to_string(seconds(length)) +
          " s:" + ((directions & kCutVotes) != 0 ? " what it sends" : "") +
          ((directions & kCutAnswers) != 0 ? " answers" : ""));
}

// Messages on their way when their connection or receiver disappears may still be delivered from a
// buffer.
bool Simulation::connected(const Delivery& d) {
  const Node& node = *nodes_[d.agent];
  const bool up = d.kind == Delivery::Kind::ToCoordinator;
  const bool same = d.connection == node.connection;
  if (same && (!up || d.life == coordinator_->life)) return true;
  return up && strikes(FaultKind::Stale, static_cast<std::uint32_t>(d.agent));
}

void Simulation::tamper_with(const Delivery& delivery) {
  const std::vector<ByteView> views(delivery.frames->begin(), delivery.frames->end());
  const auto message = decode(views);
  const auto* vote = message ? std::get_if<Vote>(&*message) : nullptr;
  if (vote == nullptr || vote->abstention != Abstention::None) return;
  const auto subject = static_cast<std::uint32_t>(delivery.agent);
  Delivery more = delivery;
  more.frames = std::make_shared<const std::vector<Bytes>>(broken(*vote, dice_.draw(subject)));
  schedule(now_ + between(subject, faults_.delay_min, faults_.delay_max), std::move(more));
}

std::string Simulation::described(const Delivery& d) const {
  const std::vector<ByteView> views(d.frames->begin(), d.frames->end());
  const auto message = decode(views);
  if (!message) return "garbage";
  std::string text = kind_of(*message);
  const auto add = [&text](const char* what, RoundId round) {
    text += std::string(what) + std::to_string(round.value);
  };
  if (const auto* vote = std::get_if<Vote>(&*message)) add(" of round ", vote->round);
  if (const auto* update = std::get_if<Update>(&*message)) add(" of round ", update->round);
  if (const auto* beat = std::get_if<Heartbeat>(&*message)) add(" at round ", beat->round);
  if (const auto* welcome = std::get_if<Welcome>(&*message)) add(" at round ", welcome->round);
  if (const auto* chunk = std::get_if<SnapshotChunk>(&*message)) add(" of x_", chunk->next_round);
  if (const auto* ask = std::get_if<CatchUpRequest>(&*message))
    add(" from round ", ask->next_round);
  if (const auto* refuse = std::get_if<Refuse>(&*message))
    text += std::string(" (") + to_string(refuse->reason) + ")";
  std::uint64_t contents = 0;
  for (const Bytes& frame : *d.frames) contents = mix(contents, digest(ByteView(frame)));
  return text + " #" + to_hex(contents);
}

}  // namespace signet

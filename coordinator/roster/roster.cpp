#include "coordinator/roster/roster.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/name.hpp"

namespace signet {

void Roster::remember(std::string name, AgentId id, std::uint64_t samples) {
  Member& member = members_[name];
  member.name = std::move(name);
  member.id = id;
  member.data.samples = samples;
  member.known_ = true;
  member.saved_samples = samples;
  next_id_ = std::max(next_id_, id.value + 1);
}

Result<Member*> Roster::join(const PeerId& peer, const std::string& name, Instant now,
                             Duration taken_for) {
  if (!is_name(name))
    return Error{ErrorKind::Malformed,
                 "an agent's name must have 1 to 64 characters from A-Z a-z 0-9 . _ -"};
  const auto known = members_.find(name);
  if (known != members_.end() && known->second.live_ && known->second.peer_ != peer &&
      !known->second.disconnected_ && now - known->second.last_heard_ < taken_for)
    return Error{ErrorKind::Denied, "another agent named '" + name +
                                        "' is in this run; give each board a name of its own "
                                        "(with --name, or the key `name` in its configuration)"};
  if (known == members_.end() && members_.size() >= kMembersMax)
    return Error{ErrorKind::Full,
                 "this run has seen " + std::to_string(kMembersMax) +
                     " different agents, which is the limit; no new agent can join"};
  if (Member* before = find(peer); before != nullptr && before->name != name) leave(*before);
  if (known == members_.end()) forget_unready();
  Member& member = members_[name];
  if (member.name.empty()) {
    member.name = name;
    member.id = AgentId{next_id_++};
  }
  if (member.peer_ != peer) {  // whoever asked for the name before has it now, or is gone
    member.rival.claimed.reset();
    member.rival.contested = false;
    member.quiet_ = {};
  }
  forget_peer(member);
  member.peer_ = peer;
  member.disconnected_ = false;
  peers_[peer] = &member;
  if (member.live_) {
    message_received(member, now);
  } else {
    unready_.erase({member.last_heard_, &member});
    member.last_heard_ = member.silent_from_ = now;
    update(member, [&] { member.live_ = true; });
    member.lost_ = false;
    by_silence_.emplace(now, &member);
  }
  return &member;
}

Member* Roster::rename(const std::string& from, const std::string& to) {
  if (members_.find(from) == members_.end()) return nullptr;
  if (const auto before = members_.find(to); before != members_.end()) {
    SIGNET_CHECK(before->second.peer_.empty(), "a name is one member's");
    members_.erase(before);
  }
  auto node = members_.extract(from);
  // Only the position in the order of names changes. The member stays at its address, because
  // peers_ and by_silence_ contain pointers to it.
  auto place = participants_.extract(&node.mapped());
  node.key() = node.mapped().name = to;
  participants_.insert(std::move(place));
  return &members_.insert(std::move(node)).position->second;
}

Member* Roster::find(const PeerId& peer) {
  const auto member = peers_.find(peer);
  return member == peers_.end() ? nullptr : member->second;
}

Member* Roster::find_name(std::string_view name) {
  const auto member = members_.find(name);
  return member == members_.end() ? nullptr : &member->second;
}

template <typename Change>
void Roster::update(Member& member, Change change) {
  const auto count = [&](std::size_t& counter, bool before, bool after) {
    counter = counter + (after ? 1U : 0U) - (before ? 1U : 0U);
  };
  const bool ready = member.live_ && member.ready_, answered = member.answered();
  const bool voted = member.voted(), paused = member.paused(), pausing = member.live_ && paused;
  const bool was_missing = member.missing(), took_part = takes_part(member);
  change();
  count(ready_, ready, member.live_ && member.ready_);
  count(answered_, answered, member.answered());
  count(voted_, voted, member.voted());
  count(paused_, paused, member.paused());
  count(pausing_, pausing, member.live_ && member.paused());
  count(missing_, was_missing, member.missing());
  if (took_part == takes_part(member)) return;
  if (took_part) {
    participants_.erase(&member);
  } else {
    participants_.insert(&member);
  }
}

void Roster::count_silence_from(Member& member, Instant from) {
  // Reuses the node, without an allocation.
  auto node = by_silence_.extract({member.silent_from_, &member});
  SIGNET_CHECK(!node.empty(), "only live members are heard");
  member.silent_from_ = node.value().first = from;
  by_silence_.insert(std::move(node));
}

void Roster::message_received(Member& member, Instant now) {
  member.last_heard_ = now;
  count_silence_from(member, now + member.quiet_);
}

void Roster::set_quiet(Member& member, Duration quiet) {
  if (std::exchange(member.quiet_, quiet) == quiet) return;
  has_quiet_ = true;
  count_silence_from(member, member.last_heard_ + quiet);
}

void Roster::end_quiet(Instant from) {
  if (!std::exchange(has_quiet_, false)) return;
  for (auto& [name, member] : members_) {
    if (!member.live_ || member.quiet_ == Duration::zero()) continue;
    has_quiet_ = has_quiet_ || !member.ready_;
    if (!member.ready_) continue;
    member.quiet_ = {};
    count_silence_from(member, from);
  }
}

void Roster::forget_peer(const Member& member) {
  // The peer may belong to another member now.
  const auto peer = peers_.find(member.peer_);
  if (peer != peers_.end() && peer->second == &member) peers_.erase(peer);
}

void Roster::forget_unready() {
  while (unready_.size() > kUnreadyMax) {
    const std::string oldest = unready_.begin()->second->name;
    unready_.erase(unready_.begin());
    members_.erase(oldest);
  }
}

void Roster::leave(Member& member) {
  forget_peer(member);
  by_silence_.erase({member.silent_from_, &member});
  member.quiet_ = {};
  if (!member.known_) unready_.emplace(member.last_heard_, &member);
  update(member, [&] { member.live_ = member.ready_ = member.awaited_ = false; });
}

void Roster::disconnect(const PeerId& peer) {
  if (Member* member = find(peer)) member->disconnected_ = true;
}

void Roster::mark_ready(Member& member) {
  member.known_ = true;
  update(member, [&] { member.ready_ = true; });
}

void Roster::await(Member& member) {
  update(member, [&] { member.awaited_ = true; });
}

void Roster::give_up(Member& member) {
  update(member, [&] { member.awaited_ = false; });
}

void Roster::answer(Member& member, Answer answer) {
  update(member, [&] {
    member.answer_ = answer;
    member.awaited_ = true;
  });
}

void Roster::open_round() {
  for (auto next = participants_.begin(); next != participants_.end();) {
    Member& member = **next++;  // no longer live
    update(member, [&member] { member.answer_.reset(); });
  }
}

std::vector<Member*> Roster::lose_silent(Instant now) {
  std::vector<Member*> lost;
  while (!by_silence_.empty() && now - by_silence_.begin()->first >= silence_) {
    lost.push_back(by_silence_.begin()->second);
    leave(*lost.back());
    lost.back()->lost_ = true;
  }
  std::ranges::sort(lost, {}, [](const Member* member) { return std::string_view(member->name); });
  return lost;
}

std::vector<Voter*> Roster::participants_with(bool (Member::*holds)() const) const {
  std::vector<Voter*> found;
  found.reserve(participants_.size());
  for (Member* member : participants_)
    if ((member->*holds)()) found.push_back(member);
  return found;
}

Instant Roster::next_silence() const {
  return by_silence_.empty() ? kNever : by_silence_.begin()->first + silence_;
}

}  // namespace signet

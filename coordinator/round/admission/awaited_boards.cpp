#include "coordinator/round/admission/awaited_boards.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

AwaitedBoards::AwaitedBoards(const std::vector<std::string>& names, const RoundSpec& round,
                             bool serving, Instant now)
    : names_(names.begin(), names.end()),
      absent_(names_),
      absent_until_(now + round.silence),
      reading_time_(round.deadline_max),
      serving_(serving),
      // If no board was connected, as after a restart, others may be about to connect.
      failure_delay_(names.empty() ? round.silence : Duration(std::chrono::seconds(1))) {}

void AwaitedBoards::add(const std::string& name) {
  names_.insert(name);
  absent_.erase(name);
}

void AwaitedBoards::remove(const std::string& name) {
  names_.erase(name);
  absent_.erase(name);
}

void AwaitedBoards::accept(const std::string& name) {
  remove(name);
  failures_.erase(name);
  has_accepted_ = true;
}

bool AwaitedBoards::fail(Instant now, const std::string& name, const std::string& why) {
  remove(name);
  if (!serving_) return true;
  // Without keys, anybody can invent names.
  if (failures_.size() >= kUnreadyMax || !failures_.try_emplace(name, why).second) return false;
  fails_at_ = now + failure_delay_;
  return true;
}

void AwaitedBoards::rename(const std::string& from, const std::string& to) {
  if (names_.erase(from) > 0) names_.insert(to);
  if (absent_.erase(from) > 0) absent_.insert(to);
}

void AwaitedBoards::update(Instant now, bool enough, RunOutbox& out) {
  const auto give_up = [&](const std::vector<std::string>& names, const char* why) {
    out.note(NoteLevel::Warning, "no longer waiting for " + names_text(names) + ": " + why);
    for (const std::string& name : names) remove(name);
  };
  if (now >= fails_at_) fails_at_ = kNever;
  if (!absent_.empty() && now >= absent_until_)
    give_up({absent_.begin(), absent_.end()}, "not connected again within round.silence_s");
  until_ = !enough ? kNever : until_ == kNever ? now + reading_time_ : until_;
  if (!names_.empty() && now >= until_)
    give_up({names_.begin(), names_.end()},
            "data not ready in time, so the run uses the classes and normalisation of the other "
            "boards; to wait longer, raise round.deadline_max_s");
}

Instant AwaitedBoards::due() const {
  return std::min(
      {fails_at_, absent_.empty() ? kNever : absent_until_, names_.empty() ? kNever : until_});
}

std::optional<std::string> AwaitedBoards::failure() const {
  if (failures_.empty() || has_accepted_ || !names_.empty() || fails_at_ != kNever)
    return std::nullopt;
  constexpr std::size_t kReasonsShown = 5;
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const auto& [name, why] : failures_) by_reason[why].push_back(name);
  std::string text = "no board can take part.";
  std::size_t shown = 0;
  for (const auto& [why, names] : by_reason)
    if (++shown <= kReasonsShown) text += " " + names_text(names) + ": " + why + ".";
  if (shown > kReasonsShown)
    text += " The log has " + counted(shown - kReasonsShown, "more reason") + ".";
  text.pop_back();
  return text;
}

}  // namespace signet

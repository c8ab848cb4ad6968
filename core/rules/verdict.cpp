#include "core/rules/verdict.hpp"

#include <bit>

namespace signet {

namespace {

struct VerdictWords {
  const char* reason;
  const char* remedy = nullptr;  // null if the verdict passes by itself
  const char* effect = "left out";
};

VerdictWords words_of(VoteVerdict verdict) {
  switch (verdict) {
    case VoteVerdict::Counted: break;
    case VoteVerdict::Unproven: return {"it has not voted often enough to have a weight"};
    case VoteVerdict::NoCarry: return {"it has not heard yet that the run uses a carry"};
    case VoteVerdict::FarOff:
      return {"its inputs or targets are far from those of the other boards",
              "check its sensors and their units"};
    case VoteVerdict::Damaged:
      return {"they were damaged", "check that board for faulty software or RAM"};
    case VoteVerdict::Oversized:
      return {"its gradients are over a hundred times those of the other boards",
              "check its data and program"};
    case VoteVerdict::Pulling:
      return {"it keeps pulling the model in one direction", "check its data and program"};
    case VoteVerdict::Random:
      return {"it agrees with the other boards only by chance", "check its data and program"};
    case VoteVerdict::Reversed:
      return {"it disagrees with the other boards on most signs",
              "check whether its data differ from theirs", "inverted"};
  }
  return {""};
}

}  // namespace

std::optional<Note> VerdictCounts::add(VoteVerdict verdict, const std::string& agent) {
  const std::uint64_t count = ++counts_[static_cast<std::size_t>(verdict)];
  if (verdict == VoteVerdict::Counted || !std::has_single_bit(count)) return std::nullopt;
  const auto [reason, remedy, effect] = words_of(verdict);
  const std::string text = "votes of agent " + agent + " are " + effect + " (" +
                           std::to_string(count) + " so far), because " + reason;
  if (remedy == nullptr) return Note{NoteLevel::Info, text, true};
  return Note{NoteLevel::Warning, text + "; " + remedy, true};
}

std::string VerdictCounts::remark() const {
  std::string all;
  for (std::size_t verdict = 0; verdict < counts_.size(); ++verdict) {
    const std::uint64_t count = counts_[verdict];
    const auto [reason, remedy, effect] = words_of(static_cast<VoteVerdict>(verdict));
    if (count == 0 || remedy == nullptr) continue;
    all += (all.empty() ? "" : "; ") + std::to_string(count) + " of its votes " +
           (count == 1 ? "was " : "were ") + effect + ", because " + reason;
  }
  return all;
}

}  // namespace signet

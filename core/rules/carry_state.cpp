#include "core/rules/carry_state.hpp"

#include <algorithm>
#include <cstring>
#include <type_traits>
#include <utility>

#include "core/base/random.hpp"
#include "core/job/vote_method.hpp"
#include "core/rules/vote_rule.hpp"

namespace signet {

namespace {

static_assert(std::is_trivially_copyable_v<CarryState::Figures> &&
                  sizeof(CarryState::Figures) == 48,
              "saved as six numbers of eight bytes");

/// The mean has to smooth the signs, whatever the job says.
double momentum_of_means(const Job& job) {
  return std::clamp(job.training.momentum, 0.8, 0.95);
}

/// With small steps, an honest board needs long to get what it asks for.
double pull_tolerance(const Job& job) {
  return job.rate.controller == ControllerKind::Guarded && job.start.empty() ? 0.04 : 0.3;
}

}  // namespace

CarryState::CarryState(const Job& job, std::size_t signs, Matrices of_model)
    : seed(job.seed),
      dimension(signs),
      momentum(momentum_of_means(job)),
      is_normalised(job.normalise != Normalise::None),
      matrices(std::move(of_model)),
      pulls(signs, {.tolerance = pull_tolerance(job)}) {
  if (vote_method(job).rule == RuleKind::Carry) begin_search();
}

VoteVerdict CarryState::verdict_on(const Voter& voter) const {
  if (!carries()) return VoteVerdict::Counted;
  const Vote& vote = voter.vote;
  if (vote.pattern != 0) {
    if (!has_pattern(voter.signs, vote.pattern)) return VoteVerdict::Damaged;
    return pulls.is_suspect(voter.name) ? VoteVerdict::Pulling : VoteVerdict::Counted;
  }
  // A plain sign stands for a whole unit, which is about eight times a usual gradient.
  if (vote.round.value % 8 == 0) return VoteVerdict::Counted;
  // Only normalised inputs can be far off. Earlier terms ask for an agreement, or for overflows.
  const bool is_far_off = is_normalised && !vote.agreement && vote.overflows.empty();
  return is_far_off ? VoteVerdict::FarOff : VoteVerdict::NoCarry;
}

std::uint32_t CarryState::dither(RoundId round) const {
  constexpr std::uint64_t kDitherSeed = 0x6361727279;
  return static_cast<std::uint32_t>(mix(mix(seed, kDitherSeed), round.value));
}

SharedBytes CarryState::state(const Bytes& other) const {
  Bytes first = join_state(other, join_state(std::as_bytes(std::span(&figures, 1)),
                                             join_state(carries() ? pulls.state() : Bytes(), {})));
  return means ? means->state(std::move(first)) : first;
}

Result<ByteView> CarryState::restore(ByteView state) {
  const auto outer = split_state(state);
  const auto middle = outer ? split_state(outer->second) : outer;
  const auto inner = middle ? split_state(middle->second) : middle;
  if (!inner) return inner.error();
  Figures saved;
  if (middle->first.size() == sizeof saved) std::memcpy(&saved, middle->first.data(), sizeof saved);
  if (middle->first.size() != sizeof saved || !(saved.weight_decay >= 0 && saved.weight_decay <= 1))
    return Error{ErrorKind::Corrupt, "the saved state of the voting rule is damaged"};
  figures = saved;
  means.reset();
  if (inner->second.empty()) return outer->first;
  begin_search();
  if (auto restored = means->restore(inner->second); !restored) return restored.error();
  if (carries())
    if (auto restored = pulls.restore(inner->first); !restored) return restored.error();
  return outer->first;
}

}  // namespace signet

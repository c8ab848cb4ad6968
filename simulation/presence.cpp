#include "simulation/presence.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

constexpr double kStretch = 5;
constexpr double kShareMin = 0.001;
constexpr double kAwayMin = 1e-6;                    // limits the length of a period
constexpr std::uint64_t kPresenceCoin = 0x61776179;  // a separate random stream

}  // namespace

Result<double> parse_presence(std::string_view text) {
  const auto share = from_text<double>(text);
  if (share && *share >= kShareMin && *share <= 1) return *share;
  return Error{ErrorKind::Malformed, "is " + quoted_text(text) +
                                         "; expected a number from 0.001 to 1, such as 0.33: the "
                                         "fraction of rounds in which each agent is online"};
}

Result<RoundRange> parse_away(std::string_view text) {
  const auto dash = text.find('-');
  if (dash != std::string_view::npos) {
    const auto first = from_text<std::uint64_t>(text.substr(0, dash));
    const auto last = from_text<std::uint64_t>(text.substr(dash + 1));
    if (first && last && *first <= *last) return RoundRange{*first, *last};
  }
  return Error{ErrorKind::Malformed, "is " + quoted_text(text) +
                                         "; expected FROM-TO, such as 17-51: the range of rounds "
                                         "in which the first agent is offline"};
}

Presence::Presence(const PresenceSpec& spec, std::size_t agents, std::uint64_t seed)
    : offsets_(agents), away_(spec.away) {
  if (spec.share < 1) {
    period_ = static_cast<std::uint64_t>(
        std::llround(kStretch / std::min(spec.share, std::max(1 - spec.share, kAwayMin))));
    here_ = static_cast<std::uint64_t>(std::llround(spec.share * static_cast<double>(period_)));
  }
  for (std::size_t i = 0; i < agents; ++i) offsets_[i] = i * period_ / agents;
  Rng rng(mix(seed, kPresenceCoin));
  for (std::size_t i = agents; i > 1; --i)
    std::swap(offsets_[i - 1], offsets_[static_cast<std::size_t>(rng.below(i))]);
}

bool Presence::there(std::size_t agent, std::uint64_t round) const {
  if (agent == 0 && away_ && round >= away_->first && round <= away_->last) return false;
  return (round + offsets_[agent]) % period_ < here_;
}

std::size_t Presence::count(std::uint64_t round) const {
  std::size_t count = 0;
  for (std::size_t agent = 0; agent < offsets_.size(); ++agent)
    count += there(agent, round) ? 1 : 0;
  return count;
}

// Periodic, so that a period without and one with the additional absence tell all.
Status Presence::check(std::size_t least, std::uint64_t rounds) const {
  std::uint64_t fewest = 0, at_most = offsets_.size();
  const auto look = [&](std::uint64_t first, std::uint64_t end) {
    for (std::uint64_t round = first; round < std::min(end, first + period_); ++round)
      if (const std::size_t here = count(round); here < at_most) {
        at_most = here;
        fewest = round;
      }
  };
  look(0, rounds);
  if (away_) look(away_->first, std::min(rounds, std::max(away_->last, away_->last + 1)));
  if (at_most >= least) return {};
  return Error{ErrorKind::Mismatch,
               "in round " + std::to_string(fewest) + ", only " + std::to_string(at_most) + " of " +
                   std::to_string(offsets_.size()) + " boards are online, but the round needs " +
                   std::to_string(least) + "; reduce the absences, or use more boards"};
}

}  // namespace signet

#include "core/rules/rotated_screening.hpp"

#include <algorithm>

#include "core/base/median.hpp"
#include "core/rules/sample_shares.hpp"
#include "core/signs/pattern.hpp"

namespace signet {

namespace {

// An honest board that joins late can reach 25 times the median, and a stuck one several hundred.
constexpr double kRotatedSizeMost = 100;
constexpr double kSizeInUnitMost = 10, kUnitMax = 1e18;

VoteVerdict own_verdict(const Voter& voter, const PullWatch& pulls) {
  if (voter.vote.pattern == 0) return VoteVerdict::FarOff;
  const bool is_whole = has_pattern(voter.signs, voter.vote.pattern) && voter.vote.local >= 0;
  if (!is_whole) return VoteVerdict::Damaged;
  return pulls.is_suspect(voter.name) ? VoteVerdict::Pulling : VoteVerdict::Counted;
}

/// Boards whose samples the model fits have almost no gradient, so a board with news may be any
/// multiple of the median. The limit is therefore only for jobs that have no other guard. The
/// gradient of a classifier is bounded by its inputs, and boards notice normalised inputs that are
/// far off.
bool limits_sizes(const Job& job) {
  return !has_accuracy(job.model.loss) && job.normalise == Normalise::None;
}

}  // namespace

std::vector<VoteVerdict> verdicts_on(Voters voters, const RotatedState& state, const Job& job) {
  std::vector<VoteVerdict> verdicts;
  std::vector<double> shares, sizes;
  for (const Voter* voter : voters) {
    verdicts.push_back(own_verdict(*voter, state.pulls));
    shares.push_back(double{share_of_samples(voter->data.samples, state.figures.samples_full)});
  }
  if (!limits_sizes(job) || std::ranges::count(verdicts, VoteVerdict::Counted) == 0)
    return verdicts;
  const double usual_share = median_of(shares);
  const auto size_of = [&](std::size_t j) {
    return double{voters[j]->vote.local} / std::max(shares[j], usual_share);
  };
  for (std::size_t j = 0; j < voters.size(); ++j)
    if (verdicts[j] == VoteVerdict::Counted) sizes.push_back(size_of(j));
  const double limit = kRotatedSizeMost * median_of(std::move(sizes));
  for (std::size_t j = 0; j < voters.size(); ++j)
    if (verdicts[j] == VoteVerdict::Counted && size_of(j) > limit)
      verdicts[j] = VoteVerdict::Oversized;
  return verdicts;
}

float common_unit(Voters voters) {
  std::vector<double> sizes;
  for (const Voter* voter : voters) sizes.push_back(std::max(0.0, double{voter->vote.local}));
  const double most = std::min(kSizeInUnitMost * median_of(sizes), kUnitMax);
  double sum = 0;
  for (const double size : sizes) sum += std::min(size, most);
  return static_cast<float>(sum / static_cast<double>(sizes.size()));
}

}  // namespace signet

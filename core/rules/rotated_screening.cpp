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

VoteDefect own_defect(const Voter& voter, const PullWatch& pulls) {
  if (voter.vote.pattern == 0) return VoteDefect::FarOff;
  const bool is_whole = has_pattern(voter.signs, voter.vote.pattern) && voter.vote.local >= 0;
  if (!is_whole) return VoteDefect::Damaged;
  return pulls.is_suspect(voter.name) ? VoteDefect::Pulling : VoteDefect::None;
}

/// Boards whose samples the model fits have almost no gradient, so a board with news may be any
/// multiple of the median. The limit is therefore only for jobs that have no other guard. The
/// gradient of a classifier is bounded by its inputs, and boards notice normalised inputs that are
/// far off.
bool limits_sizes(const Job& job) {
  return !has_accuracy(job.model.loss) && job.normalise == Normalise::None;
}

}  // namespace

std::vector<VoteDefect> defects_of(Voters voters, const RotatedState& state, const Job& job) {
  std::vector<VoteDefect> defects;
  std::vector<double> shares, sizes;
  for (const Voter* voter : voters) {
    defects.push_back(own_defect(*voter, state.pulls));
    shares.push_back(double{share_of_samples(voter->data.samples, state.figures.samples_full)});
  }
  if (!limits_sizes(job) || std::ranges::count(defects, VoteDefect::None) == 0) return defects;
  const double usual_share = median_of(shares);
  const auto size_of = [&](std::size_t j) {
    return double{voters[j]->vote.local} / std::max(shares[j], usual_share);
  };
  for (std::size_t j = 0; j < voters.size(); ++j)
    if (defects[j] == VoteDefect::None) sizes.push_back(size_of(j));
  const double limit = kRotatedSizeMost * median_of(std::move(sizes));
  for (std::size_t j = 0; j < voters.size(); ++j)
    if (defects[j] == VoteDefect::None && size_of(j) > limit) defects[j] = VoteDefect::Oversized;
  return defects;
}

std::string_view explanation_of(VoteDefect defect) {
  switch (defect) {
    case VoteDefect::FarOff:
      return "its inputs or targets are far from those of the other boards; check its sensors and "
             "their units";
    case VoteDefect::Damaged:
      return "they were damaged; check that board for faulty software or RAM";
    case VoteDefect::Oversized:
      return "its gradients are over a hundred times those of the other boards; check its data and "
             "program";
    case VoteDefect::Pulling:
      return "it keeps pulling the model in one direction; check its data and program";
    case VoteDefect::None: break;
  }
  return "";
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

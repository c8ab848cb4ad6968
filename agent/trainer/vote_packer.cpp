#include "agent/trainer/vote_packer.hpp"

#include <algorithm>

#include "core/optim/replica.hpp"

namespace signet {

VotePacker::VotePacker(const Job& job, std::size_t dimension)
    : seed_(job.seed),
      agents_(job.round.agents),
      zero_(job.training.zero),
      beta_(static_cast<float>(job.training.momentum)),
      gradients_(vote_plan(job).local_steps == 1),
      noise_(vote_plan(job).noise),
      momentum_(gradients_ && job.training.momentum > 0 ? dimension : 0),
      signs_(dimension, vote_plan(job).noise, vote_plan(job).error_feedback) {}

void VotePacker::use_terms(const VoteTerms& terms, AgentId agent) {
  agent_ = agent;
  width_ = terms.width;
  remembers_ = terms.remember && terms.width > 0;
  if (!remembers_) past_.clear();
}

void VotePacker::pack(std::span<float> vector, std::uint64_t coin, Contribution& into) {
  if (gradients_ && signs_.plain()) {
    if (momentum_.empty()) return signet::pack(vector, zero_, coin, into.signs);
    return pack_momentum(momentum_, vector, beta_, zero_, coin, into.signs);
  }
  if (!momentum_.empty()) {
    for (std::size_t i = 0; i < vector.size(); ++i)
      momentum_[i] = beta_ * momentum_[i] + (1 - beta_) * vector[i];
    std::ranges::copy(momentum_, vector.begin());
  }
  const double size = gradients_ ? 0 : root_mean_square(vector);
  std::optional<CommonNoise> common;
  if (width_ > 0) common = common_noise(seed_, agents_, agent_, into.round, double{width_});
  const bool remembers = remembers_ && !gradients_;
  if (remembers) past_.take_from(vector, static_cast<float>(noise_ * common->scale), into.round);
  const double scale = signs_.pack(vector, zero_, coin, into.signs, common);
  if (remembers) past_.keep(into.signs.signs, into.round);
  if (gradients_) return;
  into.local = scale;
  into.cross = size;
}

}  // namespace signet

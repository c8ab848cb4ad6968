#include "simulation/liars.hpp"

#include <algorithm>

#include "core/base/random.hpp"
#include "core/signs/carry.hpp"

namespace signet {

namespace {

// Separates the random votes from other random numbers with the same seed.
constexpr std::uint64_t kLieCoin = 0x6c6965;
constexpr std::uint32_t kBoast = 1000;

void flip(SignVector& signs) {
  for (Word& word : signs.words()) word = ~word;
  signs.mask_padding();
}

/// The rotated signs of a constant change.
SignVector rotated_bias(const Rotation& rotation, RoundId round) {
  std::vector<float> change(rotated_count(rotation.dimension()), 1);
  rotation.apply(round, change);
  PackedSigns packed;
  pack(change, ZeroRule::Random, 0, packed);
  return std::move(packed.signs);
}

/// Restores the signs that show a damaged vote with a carry.
void keep_pattern(SignVector& signs, const Contribution& honest) {
  if (honest.pattern == 0) return;
  for (const std::size_t group : pattern_groups(signs.dimension()))
    signs.words()[group] = honest.signs.signs.words()[group];
}

}  // namespace

Liars::Liars(const LiarSpec& spec, std::size_t agents, std::uint64_t seed)
    : spec_(spec), seed_(mix(seed, kLieCoin)), lies_(count_liars(spec, agents)) {
  first_ = agents - lies_.size();
}

const Contribution& Liars::reported(std::size_t index, const Contribution& honest) {
  if (index < first_ || !honest.finite) return honest;
  Contribution& lie = lies_[index - first_];
  lie = honest;
  SignVector& signs = lie.signs.signs;
  switch (spec_.kind) {
    case LieKind::Flip: flip(signs); return lie;
    case LieKind::Collude:
      if (index != first_ && lies_.front().round == honest.round && lies_.front().finite &&
          lies_.front().signs.signs.dimension() == signs.dimension()) {
        lie.signs = lies_.front().signs;
      } else {
        flip(signs);
      }
      return lie;
    case LieKind::Random: {
      Rng rng(mix(mix(seed_, index), honest.round.value));
      for (Word& word : signs.words()) word = rng.next();
      break;
    }
    case LieKind::Constant: std::ranges::fill(signs.words(), ~Word{0}); break;
    case LieKind::Bias:
      if (rotation_) {
        signs = rotated_bias(*rotation_, honest.round);
      } else {
        std::ranges::fill(signs.words(), ~Word{0});
      }
      keep_pattern(signs, honest);
      break;
    case LieKind::Reverse:
      flip(signs);
      keep_pattern(signs, honest);
      return lie;
    case LieKind::Boast: return honest;
  }
  signs.mask_padding();
  lie.signs.abstained = SignVector();
  return lie;
}

DataSummary Liars::reported(std::size_t index, DataSummary honest) const {
  if (index >= first_ && spec_.kind == LieKind::Boast && honest.held_out)
    *honest.held_out *= kBoast;
  return honest;
}

HoldoutSums Liars::reported(std::size_t index, HoldoutSums honest) const {
  if (index < first_ || spec_.kind != LieKind::Boast) return honest;
  honest.samples *= kBoast;
  honest.correct = honest.class_samples.empty() ? 0 : honest.samples;
  honest.loss_sum = 0;
  for (std::uint32_t& samples : honest.class_samples) samples *= kBoast;
  honest.class_correct = honest.class_samples;
  const std::size_t classes = honest.class_samples.size();
  for (std::size_t i = 0; i < honest.confusion.size(); ++i)
    honest.confusion[i] = i % (classes + 1) == 0 ? honest.class_samples[i / classes] : 0;
  return honest;
}

}  // namespace signet

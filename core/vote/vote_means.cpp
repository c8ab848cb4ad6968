#include "core/vote/vote_means.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <utility>

namespace signet {

namespace {

constexpr std::uint8_t kFirstUnit = 120;  // 2^-10; the search covers 2^-26 to 2^6
constexpr float kMeanRms = 32;            // the integer that stands for m = 1
constexpr float kScaleWeight = 0.05F;     // of a round in the square of a scale

bool has_overflow(const Overflows& overflows, std::size_t group) {
  return (overflows[group / 8] >> group % 8 & 1) != 0;
}

}  // namespace

VoteMeans::VoteMeans(std::size_t dimension, double momentum)
    : dimension_(dimension),
      keep_(static_cast<std::int32_t>(momentum * kFactorOne)),
      units_(sign_words(dimension), kFirstUnit),
      scales_(units_.size(), 1) {}

std::int32_t VoteMeans::gain(std::size_t group, std::size_t voters) const {
  const auto renewed = static_cast<float>(static_cast<std::int32_t>(kFactorOne) - keep_);
  const float exact = renewed * kMeanRms * (unit_of(units_[group]) / scales_[group]);
  return static_cast<std::int32_t>(std::min(exact, 0x1p30F / static_cast<float>(voters)));
}

int VoteMeans::packed(std::size_t i) const {
  return static_cast<std::int16_t>((*means_)[i / 4] >> 16 * (i % 4) & 0xffffU);
}

Majority VoteMeans::decide(std::span<const SignVector* const> votes, std::uint32_t dither) {
  SIGNET_CHECK(!probing() && !votes.empty(), "units are known, and somebody has voted");
  std::vector<const std::byte*> rows;
  rows.reserve(votes.size());
  for (const SignVector* vote : votes) rows.push_back(vote->bytes().data());
  const auto planes = static_cast<std::size_t>(std::bit_width(votes.size()));
  counters_.resize(counter_words(dimension_, planes));
  const Counters counters{counters_.data(), dimension_, planes};
  const std::uint64_t start = 0;
  best_kernels().add_votes(counters, {rows.data(), rows.size(), dimension_}, 0, &start);

  gains_.resize(units_.size());
  squares_.resize(units_.size());
  for (std::size_t group = 0; group < gains_.size(); ++group)
    gains_[group] = gain(group, votes.size());
  // The state of an earlier round may still be in use.
  if (spare_ == nullptr || spare_.use_count() > 1) spare_ = std::make_shared<Words>(means_->size());
  Majority result{SignVector(dimension_), {}, 0};
  std::uint64_t margin = 0;
  best_kernels().follow(
      counters, votes.size(),
      {means_->data(), spare_->data(), keep_, gains_.data(), dither, squares_.data()},
      {reinterpret_cast<std::byte*>(result.signs.words().data()), nullptr, &margin});
  std::swap(means_, spare_);
  adapt_scales(votes.size());
  result.margin = static_cast<double>(margin) / static_cast<double>(votes.size()) /
                  static_cast<double>(dimension_);
  return result;
}

// The bounds are a unanimous vote, and a small part of what a single vote adds to m.
void VoteMeans::adapt_scales(std::size_t voters) {
  for (std::size_t group = 0; group < scales_.size(); ++group) {
    const auto size = static_cast<float>(std::min<std::size_t>(64, dimension_ - 64 * group));
    const float square = static_cast<float>(squares_[group]) / (size * kMeanRms * kMeanRms);
    const float unit = unit_of(units_[group]);
    scales_[group] = std::clamp(scales_[group] * std::sqrt(1 + kScaleWeight * (square - 1)),
                                unit / 64, unit * static_cast<float>(voters));
  }
}

void VoteMeans::adapt_units(const Overflows& overflows, std::uint64_t round) {
  const int search = probing() ? 1 << (probes_ - 1) : 0;
  for (std::size_t group = 0; group < units_.size(); ++group) {
    const int up = std::max(search, 1), down = std::max(search, (round + group) % 4 == 0 ? 1 : 0);
    const int code = units_[group] + (has_overflow(overflows, group) ? up : -down);
    units_[group] = static_cast<std::uint8_t>(std::clamp(code, 0, 255));
  }
  if (!probing() || --probes_ > 0) return;
  means_ = std::make_shared<Words>(packed_mean_words(dimension_));
  // A scale that is too small corrects itself within a few rounds.
  for (std::size_t group = 0; group < units_.size(); ++group)
    scales_[group] = unit_of(units_[group]) / 4;
}

SharedBytes VoteMeans::state(Bytes before) const {
  before.push_back(std::byte{probes_});
  for (const ByteView part : {std::as_bytes(std::span(units_)), std::as_bytes(std::span(scales_))})
    before.insert(before.end(), part.begin(), part.end());
  return {std::move(before), means_};
}

Status VoteMeans::restore(ByteView state) {
  const Error corrupt{ErrorKind::Corrupt,
                      "cannot resume the run: its saved vote averages are invalid"};
  if (state.empty() || state[0] > std::byte{kProbes}) return corrupt;
  const std::size_t words = state[0] == std::byte{0} ? packed_mean_words(dimension_) : 0;
  const std::size_t groups = units_.size(), first = 1 + groups * (1 + sizeof(float));
  if (state.size() != first + words * sizeof(Word)) return corrupt;
  std::vector<float> scales(groups);
  std::memcpy(scales.data(), &state[1 + groups], groups * sizeof(float));
  if (!std::ranges::all_of(scales, [](float scale) { return std::isnormal(scale) && scale > 0; }))
    return corrupt;
  probes_ = std::to_integer<std::uint8_t>(state[0]);
  std::memcpy(units_.data(), &state[1], groups);
  scales_ = std::move(scales);
  means_ = probing() ? nullptr : std::make_shared<Words>(words);
  if (!probing()) std::memcpy(means_->data(), &state[first], words * sizeof(Word));
  return {};
}

}  // namespace signet

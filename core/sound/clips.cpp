#include "core/sound/clips.hpp"

#include <algorithm>
#include <numeric>

namespace signet {

ClipCutter::ClipCutter(std::size_t clip, std::size_t step, std::optional<std::uint64_t> recording)
    : clip_(clip), step_(step) {
  // The limit bounds the samples that are held before the first clip.
  if (recording && *recording > clip)
    next_start_ = std::min<std::uint64_t>((*recording - clip) % step / 2, clip);
}

void ClipCutter::add(std::span<const float> samples) {
  held_.insert(held_.end(), samples.begin(), samples.end());
  if (!begun_) return;  // The recording may be shorter than it said.
  const auto used = std::min<std::uint64_t>(next_start_ - held_from_, held_.size());
  held_.erase(held_.begin(), held_.begin() + static_cast<std::ptrdiff_t>(used));
  held_from_ += used;
}

void ClipCutter::finish(bool pads_with_mean) {
  if (begun_ || held_.empty() || next_start_ + clip_ <= held_.size()) return;
  if (held_.size() < clip_) {
    const double sum = pads_with_mean ? std::accumulate(held_.begin(), held_.end(), 0.0) : 0;
    const auto silence = static_cast<float>(sum / static_cast<double>(held_.size()));
    held_.insert(held_.begin(), (clip_ - held_.size()) / 2, silence);
    held_.resize(clip_, silence);
  }
  next_start_ = (held_.size() - clip_) / 2;
}

std::optional<Clip> ClipCutter::next() {
  if (next_start_ + clip_ > held_from_ + held_.size()) return std::nullopt;
  const Clip clip{next_start_, std::span(held_).subspan(
                                   static_cast<std::size_t>(next_start_ - held_from_), clip_)};
  next_start_ += step_;
  begun_ = true;
  return clip;
}

}  // namespace signet

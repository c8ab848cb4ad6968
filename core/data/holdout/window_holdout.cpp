#include "core/data/holdout/window_holdout.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "core/data/dataset.hpp"

namespace signet {
namespace window_holdout_detail {

constexpr double kLeast = 0.8, kMost = 1.25;  // times the share
/// Even a small class may hold out this many windows, so that a short recording stays whole.
constexpr double kShortRecording = 20;

/// True for the windows that have a row of a marked one.
std::vector<bool> overlapping(const SamplePeriods& windows, const std::vector<bool>& marked) {
  std::vector<std::int64_t> ends;
  for (std::size_t i = 0; i < windows.size(); ++i)
    if (marked[i]) ends.push_back(windows[i].last);
  std::ranges::sort(ends);
  std::vector<bool> found;
  for (std::size_t i = 0; i < windows.size(); ++i) {
    const SamplePeriod window = windows[i];
    // All windows have the same length.
    const auto end = std::ranges::lower_bound(ends, window.first);
    found.push_back(end != ends.end() && *end - window.last <= window.last - window.first);
  }
  return found;
}

class WindowChoice {
 public:
  WindowChoice(const Dataset& windows, double share)
      : windows_(windows), share_(share), held_(windows.size()) {
    std::map<std::int32_t, std::size_t> seen;
    std::vector<bool> is_early(windows.size());
    for (std::size_t i = 0; i < windows.size(); ++i) is_early[i] = seen[label(i)]++ < kGroupMin;
    reserved_ = overlapping(windows.periods(), is_early);
  }

  std::vector<bool> choose() && {
    hold_sections();
    // A few windows of each small class would cost the training many more that overlap them.
    hold_last([&](const Counts& of_class) {
      return least(of_class) >= kGroupMin && of_class.held < least(of_class);
    });
    hold_last([&](const Counts&) { return all_.held < least(all_); });
    return std::move(held_);
  }

 private:
  struct Counts {
    double samples = 0, held = 0;
  };

  std::int32_t label(std::size_t sample) const {
    return windows_.labels().empty() ? 0 : windows_.labels()[sample];
  }
  double least(const Counts& counts) const { return kLeast * share_ * counts.samples; }
  double most(const Counts& counts) const { return kMost * share_ * counts.samples; }

  /// Returns false if a limit forbids it.
  bool hold(std::size_t sample, Counts& of_class) {
    const double class_max =
        std::min(std::max(most(of_class), kShortRecording), of_class.samples / 2);
    if (reserved_[sample] || all_.held + 1 > most(all_) || of_class.held + 1 > class_max)
      return false;
    held_[sample] = true;
    ++all_.held;
    ++of_class.held;
    return true;
  }

  /// The limits follow from the samples so far, so that later samples do not change the choice.
  void hold_sections() {
    // A section does not continue after a limit, because each interruption costs the training the
    // windows that overlap.
    std::set<std::uint32_t> ended;
    for (std::size_t i = 0; i < held_.size(); ++i) {
      Counts& of_class = classes_[label(i)];
      ++all_.samples;
      ++of_class.samples;
      const std::uint32_t section = windows_.periods()[i].section;
      if (std::ldexp(section, -32) < share_ && !ended.contains(section) && !hold(i, of_class))
        ended.insert(section);
    }
  }

  template <typename NeedsMore>
  void hold_last(NeedsMore needs_more) {
    for (std::size_t i = held_.size(); i-- > 0;)
      if (Counts& of_class = classes_[label(i)]; !held_[i] && needs_more(of_class))
        hold(i, of_class);
  }

  const Dataset& windows_;
  double share_;
  std::vector<bool> held_, reserved_;
  Counts all_;
  std::map<std::int32_t, Counts> classes_;
};

}  // namespace window_holdout_detail

HoldoutSplit split_windows(const Dataset& windows, double share) {
  using namespace window_holdout_detail;
  if (windows.periods().empty()) return {};  // These are test data.
  std::vector<bool> held = has_stretches(windows) ? held_by_stretches(windows, share)
                                                  : WindowChoice(windows, share).choose();
  if (const std::vector<bool>& is_marked = windows.origins().marks.is_marked; !is_marked.empty()) {
    // A held-out window would take the marked ones that it overlaps out of the training.
    const std::vector<bool> is_spared = overlapping(windows.periods(), is_marked);
    for (std::size_t i = 0; i < held.size(); ++i) held[i] = held[i] && !is_spared[i];
  }
  const std::vector<bool> reveals = overlapping(windows.periods(), held);
  HoldoutSplit split;
  for (std::uint32_t i = 0; i < held.size(); ++i) {
    if (held[i]) split.held.push_back(i);
    if (!reveals[i]) split.training.push_back(i);
  }
  return split.held.empty() || split.training.empty() ? HoldoutSplit() : split;
}

}  // namespace signet

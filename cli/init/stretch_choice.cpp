#include "cli/init/stretch_choice.hpp"

#include <algorithm>
#include <map>

#include "core/base/median.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/predict/evaluation/quality.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {

namespace {

/// The held-out samples with stretches of this length; none if the samples do not fit into them.
std::vector<std::uint32_t> held_with(Dataset& data, std::int64_t length_ms, double share) {
  set_stretch(data, length_ms);
  HoldoutSplit split = split_holdout(data, share);
  // Short recordings of each class hold out nothing, and long windows reach into other stretches.
  const std::size_t unused = data.size() - split.held.size() - split.training.size();
  if (unused > split.held.size()) return {};
  return std::move(split.held);
}

/// Counts the samples of each class on all boards, and those that each length would hold out.
class TestedClasses {
 public:
  explicit TestedClasses(double share) : share_(share) {}

  /// For each board but the last, whose data are gone when the length is chosen.
  void add(Dataset& data) {
    count_all(data);
    for (std::int64_t ms = kMsPerDay; ms > 0; ms = halved(ms)) count_held(data, ms);
  }

  /// Halves the length until each frequent class is tested, if any length does that. A rare class
  /// is not worth it, because short stretches make the result of all classes look too good.
  std::int64_t shortened(std::int64_t length_ms, Dataset& last) {
    count_all(last);
    for (std::int64_t ms = length_ms; ms > 0; ms = halved(ms)) {
      count_held(last, ms);
      if (std::ranges::all_of(all_, [&](const auto& one) {
            return is_rare(one.second, most_) || suffice(held_[ms][one.first], one.second);
          }))
        return ms;
    }
    return length_ms;
  }

 private:
  using Counts = std::map<std::string, std::uint64_t>;

  static bool has_classes(const Dataset& data) {
    return !data.labels().empty() && !data.origins().ms.empty();
  }
  static std::string class_of(const Dataset& data, std::size_t sample) {
    return name_or_number(data.notes().classes, static_cast<std::size_t>(data.labels()[sample]));
  }
  void count_all(const Dataset& data) {
    for (std::size_t i = 0; has_classes(data) && i < data.size(); ++i)
      most_ = std::max(most_, ++all_[class_of(data, i)]);
  }
  void count_held(Dataset& data, std::int64_t ms) {
    if (!has_classes(data)) return;
    for (const std::uint32_t i : held_with(data, ms, share_)) ++held_[ms][class_of(data, i)];
  }

  static std::int64_t halved(std::int64_t ms) { return ms / 2000 * 1000; }
  /// The edge of a stretch may reach a few samples into a class.
  bool suffice(std::uint64_t held, std::uint64_t all) const {
    return held >= kGroupMin || 2 * static_cast<double>(held) >= share_ * static_cast<double>(all);
  }

  double share_;
  Counts all_;
  std::uint64_t most_ = 0;
  std::map<std::int64_t, Counts> held_;
};

}  // namespace

Result<std::int64_t> choose_stretch(const std::vector<std::string>& paths, const Job& job,
                                    TrialTable& table) {
  const double share = job.evaluate.holdout.value_or(0);
  TestedClasses classes(share);
  std::vector<std::int64_t> lengths;
  for (const std::string& path : paths) {
    if (!lengths.empty()) classes.add(table.data());
    if (auto loaded = table.load(path, with_times(job.data)); !loaded) return loaded.error();
    const std::int64_t length = stretch_length_for(table.data().origins().ms);
    lengths.push_back(held_with(table.data(), length, share).empty() ? 0 : length);
  }
  return classes.shortened(median_of(std::move(lengths), Middle::Upper), table.data());
}

}  // namespace signet

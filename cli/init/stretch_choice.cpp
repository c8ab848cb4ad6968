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

}  // namespace

/// Counts the samples of each class on all boards, and those that each length would hold out.
class StretchChoice::TestedClasses {
 public:
  explicit TestedClasses(double share) : share_(share) {}

  /// For a board whose data are gone when the length is chosen.
  void add(Dataset& data) {
    count_all(data);
    for (std::int64_t ms = kMsPerDay; ms > 0; ms = halved(ms)) count_held(data, ms);
  }

  /// Halves the length until each frequent class is tested, if any length does that. A rare class
  /// is not worth it, because short stretches make the result of all classes look too good.
  /// `last` is null, or has the data of a further board.
  std::int64_t shortened(std::int64_t length_ms, Dataset* last) {
    if (last != nullptr) count_all(*last);
    for (std::int64_t ms = length_ms; ms > 0; ms = halved(ms)) {
      if (last != nullptr) count_held(*last, ms);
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

StretchChoice::StretchChoice(const Job& job)
    : share_(job.evaluate.holdout.value_or(0)), classes_(std::make_unique<TestedClasses>(share_)) {}

StretchChoice::~StretchChoice() = default;

void StretchChoice::add_length(Dataset& data) {
  const std::int64_t length = stretch_length_for(data.origins().ms);
  lengths_.push_back(held_with(data, length, share_).empty() ? 0 : length);
}

void StretchChoice::add(Dataset& data) {
  add_length(data);
  classes_->add(data);
}

std::int64_t StretchChoice::length(Dataset* last) {
  if (last != nullptr) add_length(*last);
  return classes_->shortened(median_of(lengths_, Middle::Upper), last);
}

Result<std::int64_t> choose_stretch(const std::vector<std::string>& paths, const Job& job,
                                    TrialTable& table) {
  StretchChoice choice(job);
  for (const std::string& path : paths) {
    if (auto loaded = table.load(path, with_times(job.data)); !loaded) return loaded.error();
    if (&path != &paths.back()) choice.add(table.data());
  }
  return choice.length(&table.data());
}

}  // namespace signet

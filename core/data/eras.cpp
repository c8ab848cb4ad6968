#include "core/data/eras.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/level_samples.hpp"
#include "core/data/levels.hpp"

namespace signet {
namespace {

/// The samples of a log in the order of their times, and the cuts between them.
class Timeline {
 public:
  Timeline(const Dataset& log, const DataSpec& spec, const std::vector<bool>& is_named)
      : log_(log),
        ms_(log.origins().ms),
        is_named_(is_named),
        normal_(label_named(spec.normal_class, log.notes().classes)),
        order_(log.size()) {
    std::iota(order_.begin(), order_.end(), std::size_t{0});
    if (!std::ranges::is_sorted(ms_))
      std::ranges::stable_sort(order_, {}, [this](std::size_t i) { return ms_[i]; });
  }

  std::size_t size() const { return order_.size(); }
  std::int64_t ms_at(std::size_t place) const { return ms_[order_[place]]; }

  /// The places at which the pieces begin, and the end of the last one. A piece needs about a day
  /// of healthy samples, and the fault before it must not go on.
  std::vector<std::size_t> piece_bounds() const {
    const std::int64_t step_ms = usual_step_ms(ms_);
    std::vector<std::size_t> bounds{size()};
    std::int64_t healthy_ms = 0;
    const std::set<std::int64_t> cuts = cuts_ms();
    for (std::size_t place = size(); place-- > 1;) {
      const std::int64_t lasts_ms = place + 1 < size() ? ms_at(place + 1) - ms_at(place) : step_ms;
      if (is_healthy(order_[place])) healthy_ms += std::min(lasts_ms, 3 * step_ms);
      if (10 * healthy_ms < 9 * kMsPerDay || ms_at(place - 1) == ms_at(place) ||
          !cuts.contains(ms_at(place)) || begins_with_alarms(place))
        continue;
      bounds.push_back(place);
      healthy_ms = 0;
    }
    bounds.push_back(0);
    std::ranges::reverse(bounds);
    return bounds;
  }

  std::vector<std::size_t> healthy_samples(std::size_t first, std::size_t end) const {
    std::vector<std::size_t> samples;
    for (std::size_t place = first; place < end; ++place)
      if (is_healthy(order_[place])) samples.push_back(order_[place]);
    return samples;
  }

 private:
  bool is_named(std::size_t sample) const { return !is_named_.empty() && is_named_[sample]; }
  bool is_healthy(std::size_t sample) const {
    return log_.labels()[sample] == normal_ && !is_named(sample);
  }

  /// The times of the first samples after faults, and in normal marks.
  std::set<std::int64_t> cuts_ms() const {
    std::set<std::int64_t> cuts, faulty_groups;
    for (const std::size_t sample : order_) {
      const bool is_fault = log_.labels()[sample] != normal_;
      if (!is_fault && faulty_groups.empty()) continue;
      const std::int64_t group = log_.origins().marks.groups[sample];
      if (is_fault) faulty_groups.insert(group);
      if (!is_fault && faulty_groups.erase(group) > 0) cuts.insert(ms_[sample]);
    }
    for (const std::int64_t start_ms : log_.notes().normal_marks_ms) {
      const auto first =
          std::ranges::lower_bound(order_, start_ms, {}, [this](std::size_t i) { return ms_[i]; });
      if (first != order_.end()) cuts.insert(ms_[*first]);
    }
    return cuts;
  }

  /// A weak fault that outlasts its mark would become the level within days.
  bool begins_with_alarms(std::size_t first) const {
    std::size_t end = first, named = 0;
    for (; end < size() && ms_at(end) - ms_at(first) < kMsPerDay; ++end)
      named += is_named(order_[end]) ? 1U : 0U;
    return 10 * named > end - first;
  }

  const Dataset& log_;
  const std::vector<std::int64_t>& ms_;
  const std::vector<bool>& is_named_;
  std::optional<std::int32_t> normal_;
  std::vector<std::size_t> order_;
};

struct Piece {
  std::int64_t start_ms = 0;
  std::size_t first = 0, count = 0;  ///< among the chosen samples
};

ColumnEras eras_of_column(const std::vector<float>& values, std::span<const Piece> pieces) {
  const std::vector<float> present = without_missing(values);
  if (present.empty()) return {};
  ColumnEras eras{rest_limit(present)};
  std::vector<float> era;
  for (const Piece& piece : pieces) {
    std::vector<float> own =
        sorted_running(std::span(values).subspan(piece.first, piece.count), eras.rest_limit);
    if (lie_apart(era, own)) {
      eras.older.push_back({piece.start_ms, -sorted_quantile(era, 0.5)});
      era.clear();
    }
    std::ranges::inplace_merge(era, era.insert(era.end(), own.begin(), own.end()));
  }
  for (ColumnEras::Era& older : eras.older) older.shift += sorted_quantile(era, 0.5);
  return eras;
}

}  // namespace

bool lie_apart(std::span<const float> a, std::span<const float> b) {
  const auto is_outside = [](std::span<const float> one, std::span<const float> other) {
    const float median = sorted_quantile(one, 0.5);
    return median < sorted_quantile(other, 0.1) || median > sorted_quantile(other, 0.9);
  };
  return std::min(a.size(), b.size()) >= kGroupMin && is_outside(a, b) && is_outside(b, a);
}

Eras find_eras(const Dataset& log, const DataSpec& spec, const std::vector<bool>& is_named) {
  constexpr std::size_t kPieceSamplesMin = 200;
  const std::vector<bool>& is_marked = log.origins().marks.is_marked;
  if (!takes_labels_from_periods(spec) || log.origins().ms.empty() || log.labels().empty() ||
      std::ranges::find(is_marked, true) == is_marked.end())
    return {};
  const Timeline timeline(log, spec, is_named);
  const std::vector<std::size_t> bounds = timeline.piece_bounds();
  if (bounds.size() <= 2) return {};
  std::vector<Piece> pieces;
  std::vector<std::size_t> chosen;
  for (std::size_t i = 0; i + 1 < bounds.size(); ++i) {
    const auto share = static_cast<std::size_t>(std::uint64_t{level_samples_max(log)} *
                                                (bounds[i + 1] - bounds[i]) / log.size());
    const std::vector<std::size_t> own = thinned(timeline.healthy_samples(bounds[i], bounds[i + 1]),
                                                 std::max(share, kPieceSamplesMin));
    pieces.push_back({timeline.ms_at(bounds[i]), chosen.size(), own.size()});
    chosen.insert(chosen.end(), own.begin(), own.end());
  }
  std::vector<InputLevel> levels;  // Most logs have no eras, and do not need them.
  const auto columns = values_of_columns(log, chosen);
  Eras eras;
  for (std::size_t c = 0; c < log.notes().columns.size(); ++c) {
    ColumnEras own = eras_of_column(columns[c], pieces);
    if (own.older.empty()) continue;
    if (levels.empty()) levels = levels_in(log, spec, chosen);
    if (levels[c].level && levels[c].has_more_values) eras[log.notes().columns[c]] = std::move(own);
  }
  return eras;
}

void move_to_newest_era(Dataset& log, const DataSpec& spec, const std::vector<bool>& is_named) {
  DataNotes notes = log.notes();
  notes.eras = find_eras(log, spec, is_named);
  if (notes.eras.empty()) return;
  log.change_rows([shifts = EraShifts(notes.eras, notes.columns)](
                      std::int64_t ms, std::span<float> row) { shifts.apply(ms, row); });
  log.set_notes(std::move(notes));
}

}  // namespace signet

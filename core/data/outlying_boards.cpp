#include "core/data/outlying_boards.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <set>
#include <utility>

namespace signet {
namespace outlying_detail {

// Sites of different size, climate or use differ by factors of up to 30; units mostly by 100 or
// 1000. Values around zero, such as rare events, differ more between honest boards.
constexpr double kFactorMax = 50, kFactorAroundZeroMax = 300;
constexpr double kStuckMax = 20;
// Machines at another operating point are many deviations away, too, but less than kelvins are from
// degrees Celsius.
constexpr double kShiftedSizeMax = 8;
// Of many columns, such as pixels, some are nearly always zero on most boards and not on another.
constexpr std::size_t kFewEntries = 64;

struct Moments {
  std::size_t board = 0;
  double mean = 0, deviation = 0;

  double size() const { return std::hypot(mean, deviation); }
  /// Root mean square of the differences between the values and `centre`.
  double spread(double centre) const { return std::hypot(mean - centre, deviation); }
};

/// The boards that agree in an entry.
struct Usual {
  double centre = 0, spread = 0;
  double smallest = std::numeric_limits<double>::infinity(), largest = 0;
  std::size_t varying = 0;
  bool around_zero = false;

  void add(const Moments& one) {
    spread = std::max(spread, one.spread(centre));
    smallest = std::min(smallest, one.size());
    largest = std::max(largest, one.size());
    varying += one.deviation > 0 ? 1 : 0;
    around_zero = around_zero || std::abs(one.mean) <= one.deviation;
  }
};

/// How `one` differs, and by which factor; none if it agrees.
std::optional<std::pair<OutlyingEntry::Kind, double>> difference(const Moments& one,
                                                                 const Usual& usual) {
  using Kind = OutlyingEntry::Kind;
  const double factor_max = usual.around_zero ? kFactorAroundZeroMax : kFactorMax;
  const double distance = std::abs(one.mean - usual.centre) / std::max(usual.spread, one.deviation);
  if (one.deviation == 0 && distance > (usual.around_zero ? factor_max : kStuckMax))
    return {{Kind::Stuck, distance}};
  if (one.size() > factor_max * usual.largest) return {{Kind::Larger, one.size() / usual.largest}};
  if (!usual.around_zero && one.deviation > 0 && one.size() * factor_max < usual.smallest)
    return {{Kind::Smaller, usual.smallest / one.size()}};
  const bool other_size =
      one.size() > kShiftedSizeMax * usual.largest || one.size() * kShiftedSizeMax < usual.smallest;
  if (distance > factor_max && other_size) return {{Kind::Shifted, distance}};
  return std::nullopt;
}

/// The same for OddData::OtherUnits.
std::optional<std::pair<OutlyingEntry::Kind, double>> other_unit(const Moments& one,
                                                                 const Usual& usual) {
  using Kind = OutlyingEntry::Kind;
  if (one.size() > kFactorMax * usual.largest) return {{Kind::Larger, one.size() / usual.largest}};
  const bool rests = std::abs(one.mean) <= 2 * one.deviation;
  if (!rests && !usual.around_zero && one.size() * kFactorMax < usual.smallest)
    return {{Kind::Smaller, usual.smallest / one.size()}};
  return std::nullopt;
}

/// Begins with the half of the boards that is nearest to their median, and adds the others in the
/// order of their distance, so that a row of ever larger sites stays together.
void compare(std::vector<Moments> boards, OutlyingEntry place, bool many_entries, OddData odd,
             std::vector<OutlyingEntry>& found) {
  if (odd == OddData::OtherUnits)
    std::erase_if(boards, [](const Moments& one) { return one.deviation == 0; });
  if (boards.size() < 2) return;
  std::ranges::stable_sort(boards, {}, &Moments::mean);
  const std::size_t half = (boards.size() + 1) / 2;
  // Of two medians the smaller one, because faults mostly make values larger.
  Usual usual{std::ranges::min(boards[half - 1].mean, boards[boards.size() / 2].mean, {},
                               [](double mean) { return std::abs(mean); })};
  std::ranges::stable_sort(boards, {}, [&](const Moments& m) { return m.spread(usual.centre); });
  for (const Moments& one : std::span(boards).first(half)) usual.add(one);
  // Constants lose nothing by a larger deviation.
  if (2 * usual.varying < half || (many_entries && usual.around_zero)) return;
  const std::size_t before = found.size();
  for (const Moments& one : std::span(boards).subspan(half)) {
    const auto differs =
        odd == OddData::OtherUnits ? other_unit(one, usual) : difference(one, usual);
    if (!differs) {
      usual.add(one);
      continue;
    }
    place.board = one.board;
    place.kind = differs->first;
    place.factor = differs->second;
    found.push_back(place);
  }
  for (OutlyingEntry& one : std::span(found).subspan(before))
    one.outvoted = 2 * (found.size() - before) < boards.size();
}

std::vector<Moments> moments_of(std::span<const DataSummary> boards, std::size_t entry,
                                bool target) {
  std::vector<Moments> known;
  for (std::size_t i = 0; i < boards.size(); ++i) {
    const auto& mean = target ? boards[i].target_mean : boards[i].mean;
    const auto& variance = target ? boards[i].target_variance : boards[i].variance;
    if (entry >= mean.size() || entry >= variance.size()) continue;
    const Moments one{i, mean[entry], std::sqrt(variance[entry])};
    if (std::isfinite(one.size())) known.push_back(one);
  }
  return known;
}

}  // namespace outlying_detail

std::vector<OutlyingEntry> find_outlying(std::span<const DataSummary> boards, OddData odd) {
  using outlying_detail::compare;
  using outlying_detail::kFewEntries;
  using outlying_detail::moments_of;
  std::vector<OutlyingEntry> found;
  if (boards.empty()) return found;
  for (const bool target : {false, true}) {
    const std::size_t entries = (target ? boards[0].target_mean : boards[0].mean).size();
    for (std::size_t entry = 0; entry < entries; ++entry)
      compare(moments_of(boards, entry, target), {.entry = entry, .target = target},
              entries > kFewEntries, odd, found);
  }
  return found;
}

void leave_out(std::span<const OutlyingEntry> outlying, std::span<DataSummary> boards) {
  const auto remove = [&](std::size_t board, std::size_t entry, bool target) {
    (target ? boards[board].target_mean : boards[board].mean)[entry] =
        std::numeric_limits<double>::quiet_NaN();
  };
  std::set<std::size_t> far;
  for (const OutlyingEntry& one : outlying) {
    if (!one.outvoted) continue;
    remove(one.board, one.entry, one.target);
    far.insert(one.board);
  }
  if (far.empty() || 2 * far.size() >= boards.size()) return;
  for (const bool target : {false, true})
    for (std::size_t entry = 0; entry < (target ? boards[0].target_mean : boards[0].mean).size();
         ++entry) {
      const auto known = outlying_detail::moments_of(boards, entry, target);
      const auto gives_scale = [&](const auto& one) {
        return !far.contains(one.board) && one.deviation > 0;
      };
      if (std::ranges::none_of(known, gives_scale)) continue;
      for (const auto& one : known)
        if (far.contains(one.board)) remove(one.board, entry, target);
    }
}

}  // namespace signet

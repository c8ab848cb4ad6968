#include "core/data/holdout/holdout.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <numeric>
#include <span>
#include <utility>
#include <variant>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/data/anomaly/error_counts.hpp"
#include "core/data/array.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/window_holdout.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

// Mixed into digests, so that these choices do not depend on others that use the same digests.
constexpr std::uint64_t kHoldoutCoin = 0x686f6c646f7574, kSectionCoin = 0x73747265746368;

/// Converts a share to a limit for 64-bit hashes.
std::uint64_t bound_of(double share) {
  constexpr double all = 18446744073709551616.0;  // 2^64
  return share >= 1 ? std::numeric_limits<std::uint64_t>::max()
                    : static_cast<std::uint64_t>(share * all);
}

template <typename T>
void add_each(const std::vector<T>& more, std::vector<T>& sums) {
  if (more.empty()) return;  // there are no samples
  if (sums.empty()) sums.resize(more.size());
  SIGNET_CHECK(more.size() == sums.size(), "both count the same classes");
  for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += more[i];
}

std::uint64_t total(std::span<const std::uint32_t> counts) {
  return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
}

/// The columns by their names, so that neither the order of a file nor that of a run matters. Empty
/// if they have no names.
std::vector<std::size_t> columns_by_name(const std::vector<std::string>& names) {
  std::vector<std::size_t> order(names.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {},
                    [&](std::size_t i) { return std::pair(lower_case(names[i]), names[i]); });
  return order;
}

using VisitHash = std::function<void(std::uint64_t hash)>;

/// Hashes of the features of each row, before normalisation.
void visit_hashes(const Dataset& rows, const VisitHash& visit) {
  const std::size_t width = rows.features_count();
  const std::vector<std::size_t> order = columns_by_name(rows.notes().columns);
  const auto hash_rows = [&]<typename T>(std::span<const T> values) {
    std::vector<T> sorted(order.size());
    for (std::size_t at = 0; at < values.size(); at += width) {
      for (std::size_t i = 0; i < order.size(); ++i) sorted[i] = values[at + order[i]];
      const auto row = order.empty() ? values.subspan(at, width) : std::span<const T>(sorted);
      visit(mix(digest(std::as_bytes(row)), kHoldoutCoin));
    }
  };
  const Status read =
      rows.rows().for_each([&](const FeatureView& view) { std::visit(hash_rows, view); });
  // Without the hashes, samples that were held out before a restart would be used for training.
  SIGNET_CHECK(read, "data that were written to a file a moment ago can be read");
}

std::vector<bool> held_rows(const Dataset& rows, std::uint64_t bound) {
  std::vector<bool> held;
  visit_hashes(rows, [&](std::uint64_t hash) { held.push_back(hash < bound); });
  return held;
}

/// Clips of one recording resemble each other, so whole recordings are held out. Each class gives
/// those that their hashes select, or else the one with the lowest hash, because a few long
/// recordings would often give none. At least half of a class's clips stay in the training.
std::vector<bool> held_recordings(const Dataset& clips, std::uint64_t bound) {
  const auto label_of = [&](std::size_t i) {
    return clips.labels().empty() ? 0 : clips.labels()[i];
  };
  std::map<std::int32_t, std::map<std::uint64_t, std::vector<std::size_t>>> classes;
  std::map<std::int32_t, std::size_t> sizes;
  for (std::size_t i = 0; i < clips.size(); ++i) {
    classes[label_of(i)][mix(clips.origins().recordings[i], kHoldoutCoin)].push_back(i);
    ++sizes[label_of(i)];
  }
  std::vector<bool> held(clips.size());
  for (const auto& [label, recordings] : classes) {
    std::size_t count = 0;
    for (const auto& [hash, samples] : recordings) {
      if ((hash >= bound && count > 0) || 2 * (count + samples.size()) > sizes[label]) continue;
      count += samples.size();
      for (const std::size_t i : samples) held[i] = true;
    }
  }
  return held;
}

std::size_t length_of(const Dataset& windows) {
  return windows.features_count() / windows.columns_count();
}

/// The hash of each row with the 15 before it, because single rows of switches have few values.
void visit_recent_hashes(const Dataset& rows, const VisitHash& visit) {
  std::uint64_t recent = 0;
  visit_hashes(rows, [&](std::uint64_t hash) {
    recent = (recent << 4U) + hash;
    visit(mix(recent, kHoldoutCoin));
  });
}

/// The mean number of rows of a section, for windows of `length` rows.
std::size_t section_rows(std::size_t length) {
  return 8 * length;
}

/// Windows share rows with their neighbours, so whole sections of rows are held out. A section
/// begins at a row selected by its hash, and the same hash decides whether it is held out.
/// Therefore, adding rows at the end or deleting rows at the beginning does not change the choice.
/// Rows before the first section are used for training.
std::vector<bool> held_sections(const Dataset& rows, std::uint64_t bound, std::size_t length) {
  std::vector<bool> held;
  bool side = false;
  visit_recent_hashes(rows, [&](std::uint64_t hash) {
    if (held.size() >= 15 && mix(hash, kSectionCoin) % section_rows(length) == 0)
      side = hash < bound;
    held.push_back(side);
  });
  return held;
}

/// `held` has an entry for each row.
void spare_marked_rows(const Dataset& data, std::vector<bool>& held) {
  const bool has_windows = data.window_rows() != nullptr;
  for (std::size_t i = 0; i < data.size(); ++i) {
    if (!data.origins().is_marked(i)) continue;
    const std::size_t end = (has_windows ? data.last_row(i) : i) + 1;
    for (std::size_t row = end - length_of(data); row < end; ++row) held[row] = false;
  }
}

/// The training ends before the first row of the samples that are held out.
HoldoutSplit newest_held(const SamplePeriods& periods, double share) {
  std::vector<std::int64_t> starts(periods.size());
  for (std::size_t i = 0; i < starts.size(); ++i) starts[i] = periods[i].first;
  const auto held =
      static_cast<std::ptrdiff_t>(std::clamp(share, 0.0, 1.0) * static_cast<double>(starts.size()));
  if (held == 0) return {};
  if (!std::ranges::is_sorted(starts)) std::ranges::nth_element(starts, starts.end() - held);
  const std::int64_t limit = *(starts.end() - held);
  starts = std::vector<std::int64_t>();
  HoldoutSplit split;
  split.training.reserve(periods.size());
  for (std::uint32_t i = 0; i < periods.size(); ++i) {
    const SamplePeriod period = periods[i];
    if (period.first >= limit) split.held.push_back(i);
    if (period.last < limit) split.training.push_back(i);
  }
  if (split.training.empty()) return {};
  return split;
}

/// Why the share of held-out samples is far from the one requested, and what may help.
std::string cause_of_odd_share(const Dataset& data) {
  if (has_stretches(data))
    return "whole stretches of " + time_span_text(data.origins().stretch_ms) +
           " are held out, and the log has few of them; collect more data, reduce data.stretch";
  if (has_long_recordings(data))
    return "whole recordings are held out, and there are few of them; collect more recordings";
  if (data.derive() == Derive::Statistics)
    return std::string("the first windows") + (data.labels().empty() ? "" : " of each class") +
           " and all windows that overlap them are reserved for training; collect more data, "
           "reduce data.window.rows";
  if (!data.periods().empty())
    return "forecasting jobs hold out the newest samples, and the data cover too short a time; "
           "collect more data";
  const Dataset* rows = data.window_rows();
  std::vector<std::uint64_t> hashes;
  const auto keep = [&](std::uint64_t hash) {
    constexpr std::size_t kJudgedMax = std::size_t{1} << 18;
    if (hashes.size() < kJudgedMax) hashes.push_back(hash);
  };
  rows == nullptr ? visit_hashes(data, keep) : visit_recent_hashes(*rows, keep);
  std::ranges::sort(hashes);
  const auto repeated = hashes.end() - std::unique(hashes.begin(), hashes.end());
  if (repeated > std::ssize(hashes) / 2)
    return "most samples are duplicates, and identical samples are held out together; collect more "
           "varied data";
  if (rows == nullptr)
    return "the samples are chosen at random, and the data set is small; collect more data";
  const std::size_t section = section_rows(length_of(data));
  return "overlapping windows are held out in random sections of about " + std::to_string(section) +
         " rows, and " + std::to_string(rows->size()) +
         " rows are too few for an accurate split; collect more data, reduce data.window.rows";
}

Error untrue(const char* what) {
  return {ErrorKind::Malformed, std::string("invalid held-out results: ") + what};
}

}  // namespace

HoldoutSplit split_holdout(const Dataset& data, double share) {
  HoldoutSplit split;
  if (!(share > 0) || data.size() == 0) return split;
  if (data.derive() == Derive::Statistics) return split_windows(data, share);
  if (!data.periods().empty()) return newest_held(data.periods(), share);
  const Dataset* rows = data.window_rows();
  std::vector<bool> held = has_stretches(data)         ? held_by_stretches(data, share)
                           : has_long_recordings(data) ? held_recordings(data, bound_of(share))
                           : rows == nullptr
                               ? held_rows(data, bound_of(share))
                               : held_sections(*rows, bound_of(share), length_of(data));
  spare_marked_rows(data, held);
  split.training.reserve(data.size());
  PackedNumbers section;
  for (std::size_t row = 0; rows != nullptr && row < held.size(); ++row)
    section.push_back(row == 0 ? 0 : section.back() + (held[row] != held[row - 1] ? 1 : 0));
  for (std::size_t i = 0; i < data.size(); ++i) {
    const std::size_t last = rows == nullptr ? i : data.last_row(i);
    const std::size_t first = rows == nullptr ? i : last + 1 - length_of(data);
    // Windows with rows of both parts would reveal held-out rows to the training.
    if (first != last && section[first] != section[last]) continue;
    (held[last] ? split.held : split.training).push_back(static_cast<std::uint32_t>(i));
  }
  if (split.training.empty()) split.held.clear();
  if (split.held.empty()) split.training.clear();
  return split;
}

std::string holdout_warning(const Dataset& data, double share) {
  if (share > 0 && data.origins().stretch_ms > 0 && !has_stretches(data))
    return "data.stretch has no effect, because the rows have no dates, so the result may look too "
           "good; name the time column in data.time_column";
  const std::size_t held = split_holdout(data, share).held.size();
  const std::vector<bool>& is_marked = data.origins().marks.is_marked;
  const auto marked = std::count(is_marked.begin(), is_marked.end(), true);
  const double wanted = share * (static_cast<double>(data.size()) - static_cast<double>(marked));
  if (2 * static_cast<double>(held) >= wanted && static_cast<double>(held) <= 2 * wanted) return "";
  return std::to_string(held) + " of " + std::to_string(data.size()) +
         " samples are held out, far from the requested fraction (evaluate.holdout = " +
         value_text(share) + "), because " + cause_of_odd_share(data) +
         ", or give the coordinator test data";
}

void HoldoutSums::count_classes(std::size_t classes) {
  if (classes <= kCountedClassesMax) class_samples.resize(classes);
  class_correct.resize(class_samples.size());
  if (classes <= kConfusedClassesMax) confusion.resize(classes * classes);
}

void HoldoutSums::count(std::int32_t label, std::int32_t found) {
  if (class_samples.empty()) return;
  const auto row = static_cast<std::size_t>(label);
  ++class_samples[row];
  if (found == label) ++class_correct[row];
  if (!confusion.empty() && found >= 0)
    ++confusion[row * class_samples.size() + static_cast<std::size_t>(found)];
}

void HoldoutSums::add(const HoldoutSums& other) {
  samples += other.samples;
  correct += other.correct;
  loss_sum += other.loss_sum;
  add_each(other.class_samples, class_samples);
  add_each(other.class_correct, class_correct);
  add_each(other.recall_samples, recall_samples);
  add_each(other.recall_correct, recall_correct);
  add_each(other.confusion, confusion);
  if (!trivial.loss) trivial = other.trivial;
  for (const auto& [number, more] : other.stretches) {
    StretchErrors& one = stretches[number];
    one = {one.samples + more.samples, one.model + more.model, one.trivial + more.trivial};
  }
  lead_is_unclear = is_lead_unclear(stretches);
  if (other.error_sum) error_sum = error_sum.value_or(0) + *other.error_sum;
  error_counts.resize(std::max(error_counts.size(), other.error_counts.size()));
  for (std::size_t i = 0; i < other.error_counts.size(); ++i)
    error_counts[i] += other.error_counts[i];
}

Status check_sums(const HoldoutSums& sums) {
  const std::size_t classes = sums.class_samples.size();
  // Not written as "< 0": a NaN is wrong as well.
  if (!(sums.loss_sum > -HUGE_VAL && sums.trivial.loss.value_or(0) >= 0))
    return untrue("the loss must be a number, and that of the trivial answer must not be negative");
  if (!(sums.error_sum.value_or(0) >= 0 && sums.trivial.mean_error.value_or(0) >= 0))
    return untrue("the absolute error must be a non-negative number");
  if (sums.samples == 0 || sums.correct > sums.samples)
    return untrue("more correct predictions than samples");
  if (sums.error_counts.size() > kErrorRanges || total(sums.error_counts) > sums.samples)
    return untrue(
        "the histogram of reconstruction errors has too many bins or counts too many samples");
  if (classes > kCountedClassesMax || sums.class_correct.size() != classes ||
      (!sums.recall_samples.empty() && sums.recall_samples.size() != classes) ||
      sums.recall_correct.size() != sums.recall_samples.size() ||
      (!sums.confusion.empty() && sums.confusion.size() != classes * classes))
    return untrue(
        "the lists of per-class counts have inconsistent lengths, or there are too many classes");
  for (std::size_t i = 0; i < classes; ++i) {
    const auto row = sums.confusion.empty()
                         ? std::span<const std::uint32_t>()
                         : std::span(sums.confusion).subspan(i * classes, classes);
    if (sums.class_correct[i] > sums.class_samples[i] || total(row) > sums.class_samples[i] ||
        (!sums.recall_samples.empty() && sums.recall_correct[i] > sums.recall_samples[i]))
      return untrue("a class has more correct predictions than samples");
  }
  if (classes > 0 &&
      (total(sums.class_samples) != sums.samples || total(sums.class_correct) != sums.correct))
    return untrue("the classes do not add up");
  return {};
}

}  // namespace signet

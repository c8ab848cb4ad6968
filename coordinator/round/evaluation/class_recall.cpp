#include "coordinator/round/evaluation/class_recall.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/summary.hpp"

namespace signet {

namespace {

// The recall includes trained rows, so that of an overfitted model is far higher than that of a
// better one.
constexpr double kRecallMin = 0.1, kShareOfEarlierMin = 0.25;

std::string whole_percent(double share) {
  return std::to_string(std::lround(100 * share)) + " %";
}

/// "" if the class is kept.
std::string loss_of(const ClassRecall& earlier, const ClassRecall* found) {
  if (found == nullptr) return "is absent";
  if (!earlier.recall) return "";
  if (!found->recall) return "was no longer measured";
  if (*found->recall >= std::max(kRecallMin, kShareOfEarlierMin * *earlier.recall)) return "";
  return "fell from a recall of " + whole_percent(*earlier.recall) + " to " +
         whole_percent(*found->recall);
}

}  // namespace

std::vector<ClassRecall> recalls_of(const BoardHoldouts& boards) {
  std::vector<ClassRecall> classes(
      boards.empty() ? 0 : boards.begin()->second.sums.class_samples.size());
  for (std::size_t label = 0; label < classes.size(); ++label) {
    double sum = 0;
    for (const auto& [name, board] : boards) {
      const HoldoutSums& sums = board.sums;
      const bool lacks_recall = sums.recall_samples.empty();
      const double samples = (lacks_recall ? sums.class_samples : sums.recall_samples)[label];
      if (sums.class_samples[label] > 0) ++classes[label].held_out_boards;
      if (samples < kGroupMin) continue;
      // Boards count alike, so that none can outweigh the others by claiming more samples.
      sum += (lacks_recall ? sums.class_correct : sums.recall_correct)[label] / samples;
      ++classes[label].board_count;
      if (classes[label].boards.size() < ClassRecall::kBoardsMax)
        classes[label].boards.push_back(name);
    }
    if (const auto count = static_cast<double>(classes[label].board_count); count > 0)
      classes[label].recall = sum / count;
  }
  return classes;
}

std::vector<LostClass> lost_classes(std::span<const ClassRecall> earlier,
                                    std::span<const ClassRecall> now) {
  const bool was_measured =
      std::ranges::any_of(earlier, [](const ClassRecall& one) { return one.recall.has_value(); });
  std::map<std::string_view, const ClassRecall*> by_name;
  for (const ClassRecall& one : now) by_name.emplace(one.name, &one);
  std::set<std::string> spellings;  // A class that was merged with another spelling is not lost.
  for (const ClassRecall& one : now) spellings.insert(lower_case(one.name));
  std::vector<LostClass> lost;
  for (const ClassRecall& one : earlier) {
    if (was_measured && one.recall.value_or(0) < kKnownRecall) continue;
    if (!by_name.contains(one.name) && text_width(one.name) > 1 &&
        spellings.contains(lower_case(one.name)))
      continue;
    if (std::string how = loss_of(one, by_name[one.name]); !how.empty())
      lost.push_back({one, std::move(how)});
  }
  return lost;
}

std::vector<LostClass> lost_faults(std::span<const ClassRecall> earlier,
                                   std::span<const ClassRecall> now,
                                   const std::string& normal_class) {
  const auto is_found_fault = [&normal_class](const ClassRecall& one) {
    return one.name != normal_class && one.recall.value_or(0) > 0;
  };
  std::vector<LostClass> lost;
  if (std::ranges::any_of(now, is_found_fault)) return lost;
  for (const ClassRecall& one : earlier) {
    if (!is_found_fault(one)) continue;
    const auto same = std::ranges::find(now, one.name, &ClassRecall::name);
    lost.push_back({one, loss_of(one, same == now.end() ? nullptr : &*same)});
  }
  return lost;
}

}  // namespace signet

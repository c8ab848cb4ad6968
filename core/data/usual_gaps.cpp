#include "core/data/usual_gaps.hpp"

#include <algorithm>
#include <utility>

#include "core/data/past_errors.hpp"

namespace signet {
namespace usual_gaps_detail {

std::uint64_t gap_in(const ColumnGaps& gaps, const std::string& column) {
  const auto found = gaps.find(column);
  return found == gaps.end() ? 0 : found->second;
}

void erase_zeros(ColumnGaps& gaps) {
  std::erase_if(gaps, [](const auto& entry) { return entry.second == 0; });
}

}  // namespace usual_gaps_detail

// Half as much again allows for nights that grow longer with the season.
std::uint64_t dead_after_rows(std::uint64_t usual_gap) {
  if (usual_gap == kEndlessGap) return kEndlessGap;
  return std::max(kDeadAfterRowsMin, usual_gap + usual_gap / 2 + 1);
}

std::uint64_t usual_gap(const UsualGaps& gaps, std::string_view group, const std::string& column) {
  auto found = gaps.find(group_key(group));
  if (found == gaps.end()) found = gaps.find(group_key(""));
  return found == gaps.end() ? 0 : usual_gaps_detail::gap_in(found->second, column);
}

void add_gaps(const ColumnGaps& other, ColumnGaps& gaps) {
  using namespace usual_gaps_detail;
  for (const auto& [column, rows] : other) gaps.try_emplace(column, 0);
  for (auto& [column, rows] : gaps) {
    const std::uint64_t others = gap_in(other, column), longer = std::max(rows, others);
    rows = longer == kEndlessGap ? std::min(rows, others) : longer;
  }
  erase_zeros(gaps);
}

void add_gaps(const UsualGaps& other, UsualGaps& gaps) {
  for (const auto& [group, columns] : other)
    if (const auto [own, is_new] = gaps.try_emplace(group, columns); !is_new)
      add_gaps(columns, own->second);
}

void remember_dead_columns(const UsualGaps& earlier, UsualGaps& gaps) {
  using namespace usual_gaps_detail;
  for (auto& [group, columns] : gaps) {
    const auto known = earlier.find(group);
    if (known == earlier.end()) continue;
    for (auto& [column, rows] : columns)
      if (rows == kEndlessGap) rows = gap_in(known->second, column);
    erase_zeros(columns);
  }
}

}  // namespace signet

#include "core/input/gap_counter.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "core/data/past_errors.hpp"

namespace signet {

void GapCounter::add(std::string_view group, std::span<const float> row) {
  auto found = groups_.find(group);
  if (found == groups_.end())
    found = groups_.emplace(group, Group{.columns = std::vector<Column>(row.size())}).first;
  ++found->second.rows;
  const std::span columns(found->second.columns);
  for (std::size_t i = 0; i < row.size(); ++i) {
    Column& column = columns[i];
    if (std::isnan(row[i])) {
      column.open += column.open < kGapRowsMax ? 1 : 0;
    } else if (const std::uint32_t gap = std::exchange(column.open, 0); gap > column.ended.back()) {
      column.ended.back() = gap;
      std::ranges::sort(column.ended, std::greater());
    }
  }
}

ColumnGaps GapCounter::Group::usual_gaps(const std::vector<std::string>& names) const {
  ColumnGaps gaps;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::uint64_t usual = columns[i].open == rows ? kEndlessGap : columns[i].ended.back();
    if (dead_after_rows(usual) > kDeadAfterRowsMin) gaps[names[i]] = usual;
  }
  return gaps;
}

UsualGaps GapCounter::usual_gaps(const std::vector<std::string>& columns) const {
  // So many groups are recordings, whose names never return, and would only swell the model file.
  constexpr std::size_t kListedMax = 1024;
  UsualGaps gaps;
  std::optional<ColumnGaps> of_all;
  for (const auto& [name, group] : groups_) {
    const ColumnGaps own = group.usual_gaps(columns);
    if (!of_all) of_all = own;
    add_gaps(own, *of_all);
    if (groups_.size() <= kListedMax) gaps[group_key(name)] = own;
  }
  if (of_all) gaps[group_key("")] = *std::move(of_all);
  return gaps;
}

}  // namespace signet

#include "core/input/gap_counter.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <utility>

#include "core/data/past_errors.hpp"

namespace signet {

void GapCounter::Longest::add(std::uint32_t length) {
  rows.back() = length;
  std::ranges::sort(rows, std::greater());
}

void GapCounter::add(std::string_view group, std::span<const float> row) {
  auto found = groups_.find(group);
  if (found == groups_.end())
    found = groups_.emplace(group, Group{.columns = std::vector<Column>(row.size())}).first;
  ++found->second.rows;
  found->second.last_row = ++rows_;
  Column* column = found->second.columns.data();
  for (const float value : row) {
    const ColumnSilence before = column->open;
    column->open.add(value);
    if (column->open.gap > 0) {
      column->empty += column->empty < kGapRowsMax ? 1 : 0;
    } else {
      if (before.gap > column->gaps.usual()) column->gaps.add(before.gap);
      if (before.repeat > column->repeats.usual() && value != before.last)
        column->repeats.add(before.repeat);
    }
    ++column;
  }
}

std::uint64_t GapCounter::Group::usual_gap(std::size_t column) const {
  return columns[column].open.gap == rows ? kEndlessGap : columns[column].gaps.usual();
}

/// The rows of the gaps in which the column would be dead.
std::uint64_t GapCounter::Group::unusual_absence(std::size_t column) const {
  const Column& own = columns[column];
  const std::uint64_t limit = dead_after_rows(usual_gap(column));
  std::uint64_t sum = 0;
  for (const std::uint64_t gap : {own.open.gap, own.gaps.rows[0], own.gaps.rows[1]})
    sum += gap >= limit ? gap : 0;
  return sum;
}

void GapCounter::add_silences_to(const std::vector<bool>& can_freeze, DataNotes& notes) const {
  // So many groups are recordings, whose names never return, and would only swell the model file.
  constexpr std::size_t kGroupsMax = 1024, kRepeatsMax = 8192;
  const std::vector<std::string>& names = notes.columns;
  // The groups have sensors of one kind, and a single group may be too short to show their repeats.
  std::vector<std::uint32_t> longest(names.size());
  for (const auto& [name, group] : groups_)
    for (std::size_t i = 0; i < names.size(); ++i)
      longest[i] = std::max(longest[i], group.columns[i].repeats.usual());
  std::optional<ColumnGaps> all_gaps, all_repeats;
  for (const auto& [name, group] : groups_) {
    // Groups take turns, so one without a row in the last turns has left the log.
    const bool is_current = rows_ - group.last_row < kDeadAfterRowsMin * groups_.size();
    const std::uint64_t key = group_key(name);
    ColumnGaps gaps, repeats;
    for (std::size_t i = 0; i < names.size(); ++i) {
      const Column& column = group.columns[i];
      if (dead_after_rows(group.usual_gap(i)) > kDeadAfterRowsMin)
        gaps[names[i]] = group.usual_gap(i);
      if (can_freeze[i] && column.repeats.usual() > 0) repeats[names[i]] = longest[i];
      if (is_current && column.open.gap >= kDeadAfterRowsMin)
        notes.open_silences.gaps[key][names[i]] = column.open.gap;
      if (is_current && can_freeze[i] && column.open.repeat >= kFrozenAfterRowsMin)
        notes.open_silences.repeats[key][names[i]] = column.open.repeat;
    }
    add_gaps(gaps, all_gaps ? *all_gaps : all_gaps.emplace(gaps));
    add_repeats(repeats, all_repeats ? *all_repeats : all_repeats.emplace(repeats));
    if (groups_.size() <= kGroupsMax) notes.rows.usual.gaps[key] = std::move(gaps);
    if (groups_.size() * names.size() <= kRepeatsMax)
      notes.rows.usual.repeats[key] = std::move(repeats);
  }
  if (all_gaps) notes.rows.usual.gaps[group_key("")] = *std::move(all_gaps);
  if (all_repeats) notes.rows.usual.repeats[group_key("")] = *std::move(all_repeats);
}

/// In a sparse table, such as one of the radio signals in reach, every column comes and goes.
std::vector<std::string> GapCounter::often_empty(const std::vector<std::string>& names) const {
  std::vector<std::uint64_t> absent(names.size()), empty(names.size());
  std::uint64_t empty_cells = 0;
  for (const auto& [name, group] : groups_)
    for (std::size_t i = 0; i < names.size(); ++i) {
      absent[i] += group.unusual_absence(i);
      empty[i] += group.columns[i].empty;
      empty_cells += group.columns[i].empty;
    }
  const bool is_sparse = 2 * empty_cells > rows_ * names.size();
  std::vector<std::string> found;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (empty[i] > 0 && (is_sparse || 10 * absent[i] >= rows_)) found.push_back(names[i]);
  return found;
}

void GapCounter::describe(const std::vector<std::string>& exempt, DataNotes& notes) const {
  const std::set<std::string> steady(exempt.begin(), exempt.end());
  std::vector<bool> can_freeze;
  can_freeze.reserve(notes.columns.size());
  for (const std::string& name : notes.columns) can_freeze.push_back(!steady.contains(name));
  add_silences_to(can_freeze, notes);
  notes.often_empty = often_empty(notes.columns);
}

}  // namespace signet

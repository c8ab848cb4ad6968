#include "core/data/usual_gaps.hpp"

#include <algorithm>
#include <set>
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

/// Those of the group, or else of all groups; null if no log is known.
const ColumnGaps* columns_of_group(const UsualGaps& gaps, std::uint64_t group) {
  auto found = gaps.find(group);
  if (found == gaps.end()) found = gaps.find(group_key(""));
  return found == gaps.end() ? nullptr : &found->second;
}

/// Calls visit(group, column, is_frozen) for each column that is dead with the `open` silences.
template <typename Visit>
void for_each_dead(const Silences& usual, const Silences& open, Visit visit) {
  for (const auto& [group, columns] : open.gaps)
    for (const auto& [column, rows] : columns)
      if (rows >= silence_limits(usual, group, column).gap) visit(group, column, false);
  for (const auto& [group, columns] : open.repeats)
    for (const auto& [column, rows] : columns)
      if (rows >= silence_limits(usual, group, column).repeat) visit(group, column, true);
}

void excuse(std::uint64_t group, const std::string& column, bool is_frozen, Silences& usual) {
  UsualGaps& all = is_frozen ? usual.repeats : usual.gaps;
  ColumnGaps& columns = all[all.contains(group) ? group : group_key("")];
  if (is_frozen) {
    columns.erase(column);
  } else {
    columns[column] = kEndlessGap;
  }
}

void remember_gaps(const UsualGaps& earlier, UsualGaps& gaps) {
  for (auto& [group, columns] : gaps) {
    const auto known = earlier.find(group);
    if (known == earlier.end()) continue;
    for (auto& [column, rows] : columns)
      if (rows == kEndlessGap) rows = gap_in(known->second, column);
    erase_zeros(columns);
  }
}

}  // namespace usual_gaps_detail

// Half as much again allows for nights that grow longer with the season.
std::uint64_t dead_after_rows(std::uint64_t usual_gap) {
  if (usual_gap == kEndlessGap) return kEndlessGap;
  return std::max(kDeadAfterRowsMin, usual_gap + usual_gap / 2 + 1);
}

// On 32 public sets, these limits for a repeat call 0.25 % of the later rows frozen, and most of
// those have stuck sensors. The limits for a gap would call 2.6 % frozen.
SilenceLimits silence_limits(const Silences& usual, std::uint64_t group,
                             const std::string& column) {
  using namespace usual_gaps_detail;
  constexpr std::uint64_t kFrozenFactor = 10;
  const auto length_in = [&](const UsualGaps& all) {
    const ColumnGaps* columns = columns_of_group(all, group);
    return columns == nullptr ? 0 : gap_in(*columns, column);
  };
  const std::uint64_t repeat = length_in(usual.repeats);
  return {dead_after_rows(length_in(usual.gaps)),
          repeat == 0 ? kEndlessGap : std::max(kFrozenAfterRowsMin, kFrozenFactor * repeat)};
}

std::vector<std::string> dead_columns(const Silences& usual, const Silences& open) {
  std::set<std::string> names;
  usual_gaps_detail::for_each_dead(
      usual, open, [&](std::uint64_t /*group*/, const std::string& column, bool /*is_frozen*/) {
        names.insert(column);
      });
  return {names.begin(), names.end()};
}

void excuse_gaps(std::span<const std::string> columns, Silences& usual) {
  if (!columns.empty()) usual.gaps.try_emplace(group_key(""));
  for (auto& [group, gaps] : usual.gaps)
    for (const std::string& column : columns) gaps[column] = kEndlessGap;
}

void accept_dead_columns(const Silences& open, Silences& usual) {
  using namespace usual_gaps_detail;
  for_each_dead(Silences(usual), open,
                [&](std::uint64_t group, const std::string& column, bool is_frozen) {
                  excuse(group, column, is_frozen, usual);
                });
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

void add_repeats(const ColumnGaps& other, ColumnGaps& repeats) {
  std::erase_if(repeats, [&other](const auto& entry) { return !other.contains(entry.first); });
  for (auto& [column, rows] : repeats) rows = std::max(rows, other.at(column));
}

void add_silences(const Silences& other, Silences& usual) {
  for (const auto& [group, columns] : other.gaps)
    if (const auto [own, is_new] = usual.gaps.try_emplace(group, columns); !is_new)
      add_gaps(columns, own->second);
  for (const auto& [group, columns] : other.repeats)
    if (const auto [own, is_new] = usual.repeats.try_emplace(group, columns); !is_new)
      add_repeats(columns, own->second);
}

void inherit_silences(const Silences& earlier, const Silences& open, Silences& usual) {
  using namespace usual_gaps_detail;
  remember_gaps(earlier.gaps, usual.gaps);
  for (auto& [group, columns] : usual.repeats)
    if (const auto known = earlier.repeats.find(group); known != earlier.repeats.end())
      columns.insert(known->second.begin(), known->second.end());
  for_each_dead(
      Silences(usual), open, [&](std::uint64_t group, const std::string& column, bool is_frozen) {
        const SilenceLimits before = silence_limits(earlier, group, column);
        const bool was_excused = is_frozen
                                     ? before.repeat == kEndlessGap && !earlier.repeats.empty()
                                     : before.gap == kEndlessGap;
        if (was_excused) excuse(group, column, is_frozen, usual);
      });
}

}  // namespace signet

#include "coordinator/results/unit_warnings.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/text.hpp"
#include "core/data/levels.hpp"

namespace signet {
namespace unit_warnings_detail {

constexpr double kFactorMin = 5;
constexpr std::size_t kColumnsNamed = 3;

struct Moments {
  const NamedSummary* board = nullptr;
  double mean = 0, deviation = 0;
};

/// A run with a starting model changes the order of the columns when it begins.
std::size_t place_in(const DataSummary& data, const std::string& name, std::size_t usual_place) {
  if (usual_place < data.columns.size() && data.columns[usual_place] == name) return usual_place;
  return static_cast<std::size_t>(std::ranges::find(data.columns, name) - data.columns.begin());
}

/// Without the boards on which the column is constant, which says nothing about its unit.
std::vector<Moments> moments_of(std::span<const NamedSummary> boards, std::size_t column) {
  const std::vector<std::string>& names = boards.front().data.columns;
  std::vector<Moments> found;
  for (const NamedSummary& board : boards) {
    const DataSummary& data = board.data;
    const std::size_t at = column < names.size() ? place_in(data, names[column], column) : column;
    if (at < data.variance.size() && data.variance[at] > 0 && std::isfinite(data.mean[at]))
      found.push_back({&board, data.mean[at], std::sqrt(data.variance[at])});
  }
  return found;
}

/// The board whose values are far larger than those of all others, if there is one.
const NamedSummary* far_larger_board(const std::vector<Moments>& all) {
  if (all.size() < 2) return nullptr;
  const Moments top = std::ranges::max(all, {}, &Moments::deviation);
  // A switch has no unit, however much more often it is on.
  if (may_be_switch(top.mean, top.deviation * top.deviation, top.board->data.samples))
    return nullptr;
  const auto is_far_smaller = [&](const Moments& other) {
    return kFactorMin * std::abs(other.mean) <= std::abs(top.mean) &&
           kFactorMin * other.deviation <= top.deviation;
  };
  return std::ranges::count_if(all, is_far_smaller) == std::ssize(all) - 1 ? top.board : nullptr;
}

}  // namespace unit_warnings_detail

std::vector<std::string> unit_warnings(std::span<const NamedSummary> boards) {
  using namespace unit_warnings_detail;
  if (boards.empty()) return {};
  const DataSummary& first = boards.front().data;
  std::map<std::string, std::vector<std::string>> columns_by_board;
  for (std::size_t column = 0; column < first.mean.size(); ++column)
    if (const NamedSummary* board = far_larger_board(moments_of(boards, column)))
      columns_by_board[board->name].push_back(column < first.columns.size()
                                                  ? quoted_text(first.columns[column])
                                                  : "column " + std::to_string(column + 1));
  std::vector<std::string> texts;
  texts.reserve(columns_by_board.size());
  for (const auto& [board, names] : columns_by_board)
    texts.push_back("The values of " + list_text(names, kColumnsNamed) + " on " +
                    quoted_text(board) +
                    " are at least five times as large as on the other boards, so the boards may "
                    "miss each other's faults there. If that board logs another unit, convert its "
                    "log. If its machine is larger, consider a job of its own.");
  return texts;
}

std::vector<std::string> unit_warnings(const Job& job, const Roster& roster) {
  if (job.normalise != Normalise::Level) return {};
  std::vector<NamedSummary> boards;
  for (const auto& [name, member] : roster.members())
    if (member.data.samples > 0 && member.marks.outlying.empty())
      boards.push_back({name, member.data});
  return unit_warnings(boards);
}

}  // namespace signet

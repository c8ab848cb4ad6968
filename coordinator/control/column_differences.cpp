// Which board differs from the others in which column.
#include <algorithm>
#include <cmath>
#include <limits>
#include <span>

#include "coordinator/control/answer.hpp"
#include "core/base/median.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

constexpr std::size_t kDifferencesMax = 32;
// Healthy boards at different places are often one deviation apart.
constexpr double kDistanceMin = 2;

struct BoardMoments {
  const std::string* board = nullptr;
  double mean = 0, deviation = 0;
};

double usual_of(std::span<const BoardMoments> boards, double BoardMoments::* figure) {
  std::vector<double> values;
  for (const BoardMoments& one : boards) values.push_back(one.*figure);
  return median_of(std::move(values));
}

/// In usual deviations; infinite for different values of a constant column.
double distance_of(const ColumnDifference& one) {
  const double apart = std::abs(one.mean - one.usual_mean);
  if (one.usual_deviation > 0) return apart / one.usual_deviation;
  return apart > 0 ? std::numeric_limits<double>::infinity() : 0;
}

void keep_largest(std::vector<ColumnDifference>& found) {
  std::ranges::stable_sort(found, std::greater<>(), distance_of);
  if (found.size() > kDifferencesMax) found.resize(kDifferencesMax);
}

void compare_column(const std::string& column, std::span<const BoardMoments> boards,
                    std::vector<ColumnDifference>& found) {
  if (boards.size() < 2) return;
  const double mean = usual_of(boards, &BoardMoments::mean);
  const double deviation = usual_of(boards, &BoardMoments::deviation);
  for (std::size_t i = 0; i < boards.size(); ++i) {
    ColumnDifference one{"", "", boards[i].mean, boards.size() == 2 ? boards[1 - i].mean : mean,
                         deviation};
    if (distance_of(one) < kDistanceMin) continue;
    one.board = *boards[i].board;
    one.column = printable(column);
    found.push_back(std::move(one));
  }
  keep_largest(found);
}

using MomentsField = std::vector<double> DataSummary::*;

void compare_columns(const std::vector<const Member*>& members,
                     const std::vector<std::string>& names, MomentsField means,
                     MomentsField variances, std::vector<ColumnDifference>& found) {
  for (std::size_t c = 0; c < names.size(); ++c) {
    std::vector<BoardMoments> boards;
    for (const Member* member : members) {
      const std::vector<double>&mean = member->data.*means, &variance = member->data.*variances;
      if (mean.size() != names.size() || variance.size() != names.size()) continue;
      const double deviation = std::sqrt(variance[c]);
      if (std::isfinite(mean[c]) && std::isfinite(deviation))
        boards.push_back({&member->name, mean[c], deviation});
    }
    compare_column(names[c], boards, found);
  }
}

}  // namespace

std::vector<ColumnDifference> find_differences(const Roster& roster,
                                               const std::vector<std::string>& targets) {
  std::vector<const Member*> members;
  std::vector<std::string> columns;
  for (const Member* member : roster.participants()) {
    if (!member->live() || !member->ready()) continue;
    members.push_back(member);
    if (columns.empty()) columns = member->data.columns;
  }
  std::vector<ColumnDifference> found;
  compare_columns(members, columns, &DataSummary::mean, &DataSummary::variance, found);
  compare_columns(members, targets, &DataSummary::target_mean, &DataSummary::target_variance,
                  found);
  return found;
}

}  // namespace signet

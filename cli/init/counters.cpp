#include "cli/init/counters.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/text.hpp"

namespace signet {

bool only_rises(const TableSurvey& survey, const TableTimes& times, const SurveyedColumn& column) {
  constexpr std::size_t kRisesMin = 10;
  struct Series {
    double last, most;
  };
  std::map<std::pair<std::ptrdiff_t, std::string_view>, Series> all;  // by board and group
  std::size_t changes = 0, records = 0;
  for (std::size_t i = 0; i < survey.rows; ++i) {
    const std::size_t row = times.order.empty() ? i : times.order[i];
    const double value = column.values[row];
    if (std::isnan(value)) continue;
    const auto& starts = survey.board_starts;
    std::string_view group;
    if (times.series) group = survey.columns[*times.series].cells[row];
    Series& series =
        all.try_emplace({std::ranges::upper_bound(starts, row) - starts.begin(), group},
                        Series{value, value})
            .first->second;
    changes += value != series.last ? 1 : 0;
    records += value > series.most ? 1 : 0;
    series = {value, std::max(value, series.most)};
  }
  // A meter may report 0 for a moment after a restart.
  return records >= kRisesMin && 10 * records >= 9 * changes;
}

void find_meter_zeros(TableSurvey& survey, const TableTimes& times, std::size_t column) {
  const auto is_meter = [&](const SurveyedColumn& one) {
    SurveyedColumn rest;
    rest.values = one.values;
    std::ranges::replace(rest.values, 0.0, double{NAN});
    return only_rises(survey, times, rest);
  };
  const SurveyedColumn& meter = survey.columns[column];
  std::size_t falls = 0;
  for (std::size_t row = 1; row < survey.rows; ++row)
    falls += meter.values[row] == 0 && meter.values[row - 1] > 0 &&
                     !std::ranges::binary_search(survey.board_starts, row)
                 ? 1
                 : 0;
  if (!meter.has_numbers() || falls == 0 || !is_meter(meter)) return;
  const auto other = std::ranges::find_if(survey.columns, [&](const SurveyedColumn& one) {
    return one.has_numbers() && std::ranges::count(one.values, 0.0) > 0 && !is_meter(one);
  });
  survey.warnings.push_back(
      quoted_text(meter.name) + " only rises like a meter, but falls to 0 in " +
      counted(falls, "place") +
      (other == survey.columns.end()
           ? "; the job reads 0 as a missing value"
           : "; set data.missing = [0], and remove columns with real zeros, such as " +
                 quoted_text(other->name) + ", from data.features"));
  if (other != survey.columns.end()) return;
  survey.missing_codes.emplace_back("0");
  for (SurveyedColumn& one : survey.columns)
    if (one.has_numbers()) std::ranges::replace(one.values, 0.0, double{NAN});
}

bool restarts_in_groups(const TableSurvey& survey, const SurveyedColumn& column,
                        const SurveyedColumn* answer) {
  const auto rows_where = [&](const auto& test) {
    std::vector<std::size_t> rows;
    for (std::size_t row = 1; row < survey.rows; ++row)
      if (test(row) && !std::ranges::binary_search(survey.file_starts, row)) rows.push_back(row);
    return rows;
  };
  const std::vector<double>& values = column.values;
  const auto restarts = rows_where([&](std::size_t row) { return values[row] < values[row - 1]; });
  if (restarts.size() < 2) return false;
  const auto [lowest, highest] = std::ranges::minmax(column.known_values());
  const double low = lowest + (highest - lowest) / 10;
  return std::ranges::all_of(restarts, [&](std::size_t row) { return values[row] <= low; }) &&
         std::ranges::any_of(survey.columns, [&](const SurveyedColumn& other) {
           const auto changes = [&](std::size_t row) {
             return other.cells[row] != other.cells[row - 1];
           };
           return &other != answer && rows_where(changes) == restarts;
         });
}

}  // namespace signet

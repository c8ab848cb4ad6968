#include "cli/init/counters.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/text.hpp"

namespace signet {
namespace counters_detail {

using Series = std::vector<double>;

/// The share of rows that may have a wrong time or reading is one in so many.
constexpr std::size_t kRowsPerBadRow = 100;

/// The number of wrong values among these rows that a course survives. Each may last several rows.
std::size_t few_of(std::size_t rows) {
  return std::min<std::size_t>(5, rows / kRowsPerBadRow);
}

/// The values of each board and group, in the order of their times.
std::vector<Series> series_of(const TableSurvey& survey, const TableTimes& times,
                              const SurveyedColumn& column) {
  std::map<std::pair<std::ptrdiff_t, std::string_view>, std::size_t> places;
  std::vector<Series> all;
  for (std::size_t i = 0; i < survey.rows; ++i) {
    const std::size_t row = times.order.empty() ? i : times.order[i];
    if (std::isnan(column.values[row])) continue;
    const auto& starts = survey.board_starts;
    std::string_view group;
    if (times.series) group = survey.columns[*times.series].cells[row];
    const auto [place, is_new] = places.try_emplace(
        {std::ranges::upper_bound(starts, row) - starts.begin(), group}, all.size());
    (is_new ? all.emplace_back() : all[place->second]).push_back(column.values[row]);
  }
  return all;
}

/// Equal values in succession.
struct Plateau {
  double value = 0;
  std::size_t rows = 0;
};

std::vector<Plateau> plateaus_in(const Series& series) {
  std::vector<Plateau> plateaus;
  for (const double value : series) {
    if (plateaus.empty() || plateaus.back().value != value) plateaus.push_back({value});
    ++plateaus.back().rows;
  }
  return plateaus;
}

/// Counts what fits a course, and what does not. `Beyond` orders two values in its direction. A
/// value is bad if the course goes on after it, and a reset if the course begins anew with it. Two
/// resets from about the same value show a cycle, such as that of a day's total or of a tank.
template <typename Beyond>
struct Fit {
  std::size_t rows = 0, steps = 0, bad_rows = 0, bad_values = 0, resets = 0, cycles = 0, few = 0;

  void add(const Series& series) {
    const std::vector<Plateau> plateaus = plateaus_in(series);
    rows += series.size();
    few += few_of(series.size());
    const Plateau* last = nullptr;
    double last_peak = NAN;
    for (const Plateau& plateau : plateaus) {
      if (is_bad(last, plateau, &plateau == &plateaus.back() ? nullptr : &plateau + 1)) {
        ++bad_values;
        bad_rows += plateau.rows;
        continue;
      }
      steps += last != nullptr && Beyond()(plateau.value, last->value) ? 1 : 0;
      if (last != nullptr && Beyond()(last->value, plateau.value)) {
        ++resets;
        const double from_last_peak = std::abs(last->value - std::exchange(last_peak, last->value));
        cycles += 4 * from_last_peak < std::abs(last->value - plateau.value) ? 1 : 0;
      }
      last = &plateau;
    }
  }

  static bool is_bad(const Plateau* last, const Plateau& plateau, const Plateau* next) {
    const bool passes_next = next != nullptr && Beyond()(plateau.value, next->value);
    if (last == nullptr) return passes_next && plateau.rows <= next->rows;
    const bool goes_on = next == nullptr || !Beyond()(last->value, next->value);
    return goes_on && (passes_next || Beyond()(last->value, plateau.value));
  }

  /// Among many steps, a bad value may last long, as the 0 of a meter that restarts.
  bool holds() const {
    return (resets == 0 && bad_values <= few && kRowsPerBadRow * bad_rows <= rows) ||
           (Course{.steps = steps}.is_steady() && resets <= few && cycles == 0 &&
            9 * (bad_values + resets) <= steps);
  }
};

/// The number of steps in the direction of `Beyond`; none if the series do not keep to it.
template <typename Beyond>
std::optional<std::size_t> steps_towards(const std::vector<Series>& all) {
  Fit<Beyond> fit;
  for (const Series& series : all) fit.add(series);
  return fit.holds() ? std::optional(fit.steps) : std::nullopt;
}

}  // namespace counters_detail

Course course_of(const TableSurvey& survey, const TableTimes& times, const SurveyedColumn& column) {
  using namespace counters_detail;
  const std::vector<Series> all = series_of(survey, times, column);
  const auto rises = steps_towards<std::greater<>>(all), falls = steps_towards<std::less<>>(all);
  if (rises && falls) return {Course::Way::Stays};
  if (rises) return {Course::Way::Rises, *rises};
  return falls ? Course{Course::Way::Falls, *falls} : Course();
}

bool is_switch(const SurveyedColumn& column) {
  const std::vector<double> values = column.known_values();
  const auto is_other = [](double value) { return value != 0 && value != 1; };
  return std::cmp_less_equal(std::ranges::count_if(values, is_other),
                             values.size() / counters_detail::kRowsPerBadRow);
}

void find_meter_zeros(TableSurvey& survey, const TableTimes& times, std::size_t column) {
  const auto is_meter = [&](const SurveyedColumn& one) {
    SurveyedColumn rest;
    rest.values = one.values;
    std::ranges::replace(rest.values, 0.0, double{NAN});
    const Course course = course_of(survey, times, rest);
    return course.way == Course::Way::Rises && course.is_steady();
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

#include "cli/init/table_times.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

#include "cli/init/device_column.hpp"
#include "core/base/text.hpp"
#include "core/input/row_intervals.hpp"
#include "core/input/table/date_order.hpp"

namespace signet {
namespace table_times_detail {

using RowTimes = std::vector<std::optional<WrittenTime>>;

RowTimes read_times(const TableSurvey& survey, const std::vector<std::size_t>& columns,
                    DateOrder dates) {
  std::vector<std::size_t> places(columns.size());
  std::iota(places.begin(), places.end(), std::size_t{0});
  std::vector<std::string_view> fields(columns.size());
  RowTimes times;
  for (std::size_t row = 0; row < survey.rows; ++row) {
    for (const std::size_t i : places) fields[i] = survey.columns[columns[i]].cells[row];
    times.push_back(time_in(fields, places, dates));
  }
  return times;
}

template <typename Test>
bool any_time(const RowTimes& times, Test test) {
  return std::ranges::any_of(times, [&](const auto& time) { return time && test(*time); });
}

DateOrder find_order(const TableSurvey& survey, const std::vector<std::size_t>& columns) {
  const DateChoice choice = choose_date_order([&](DateOrder order) {
    DateReading reading;
    for (const auto& time : read_times(survey, columns, order)) {
      if (time && !time->against_order) {
        reading.ms.push_back(time->latest_utc_ms(0));
      } else {
        ++reading.refuted;
      }
    }
    return reading;
  });
  return choice.is_guess ? DateOrder::Unknown : choice.order;
}

/// The times between successive rows of each series, in ascending order. `group` may be null.
std::vector<std::int64_t> steps_of(const RowTimes& times, const SurveyedColumn* group) {
  std::map<std::string_view, WrittenTime> last;
  std::vector<std::int64_t> steps;
  for (std::size_t row = 0; row < times.size(); ++row) {
    const std::optional<WrittenTime>& time = times[row];
    if (!time) continue;
    const auto [before, first] =
        last.try_emplace(group != nullptr ? std::string_view(group->cells[row]) : "", *time);
    auto step = time_between(before->second, *time);
    if (!step) step = time_between(*time, before->second);
    if (!first && step) steps.push_back(*step);
    before->second = *time;
  }
  std::ranges::sort(steps);
  return steps;
}

double share_of_zeros(const std::vector<std::int64_t>& steps) {
  return static_cast<double>(std::ranges::count(steps, 0)) /
         static_cast<double>(std::max<std::size_t>(1, steps.size()));
}

/// The column with the fewest values within which times no longer repeat, or else one of devices.
void find_series(const TableSurvey& survey, const RowTimes& times, const std::vector<bool>& ignored,
                 std::optional<std::size_t> answer, TableTimes& found) {
  constexpr double kRepeats = 0.3, kRare = 0.01;
  const std::vector<std::int64_t> steps = steps_of(times, nullptr);
  const bool repeat = share_of_zeros(steps) >= kRepeats;
  std::vector<std::size_t> candidates;
  std::size_t fewest = std::min(kCategoryWordsMax, survey.rows / 10);
  for (std::size_t i = 0; i < survey.columns.size(); ++i) {
    const std::size_t values = survey.columns[i].different_values();
    const auto absent = static_cast<std::size_t>(std::ranges::count(survey.columns[i].cells, ""));
    if (i == answer || values < 2 || values >= fewest || absent > survey.rows / 10 ||
        survey.columns[i].is_partial() || std::ranges::count(found.columns, i) > 0)
      continue;
    if (!ignored[i]) candidates.push_back(i);
    if (!repeat || share_of_zeros(steps_of(times, &survey.columns[i])) > kRare) continue;
    found.series = i;
    fewest = values;
  }
  if (found.series || steps.empty()) return;
  const DeviceColumns devices = find_device_columns(survey, candidates, steps);
  found.series = devices.certain;
  if (devices.possible)
    found.doubt = "the values of " + quoted_text(survey.columns[*devices.possible].name) +
                  " take turns, but their rows are read as one series; if they name devices, give "
                  "that column with --group";
}

void measure_interval(const RowTimes& times, const SurveyedColumn* group, TableTimes& found) {
  std::vector<std::int64_t> steps = steps_of(times, group);
  found.regular_interval_ms = regular_interval_ms(steps);
  const RowTimes first(times.begin(), std::ranges::next(times.begin(), 100, times.end()));
  found.changes_pace =
      found.regular_interval_ms == 0 && regular_interval_ms(steps_of(first, group)) > 0;
  std::erase(steps, 0);
  if (steps.empty()) return;
  found.interval_ms = steps[steps.size() / 2];
  std::set<std::pair<std::int32_t, std::int32_t>> different;
  for (const auto& time : times)
    if (time) different.emplace(time->day, time->clock_ms);
  found.span_ms = found.interval_ms * static_cast<std::int64_t>(different.size());
}

std::optional<double> rows_per_s(const RowTimes& times, const SurveyedColumn* series) {
  const std::vector<std::int64_t> steps = steps_of(times, series);
  const auto later = std::ranges::upper_bound(steps, 0);
  const auto ticks = steps.end() - later;
  if (ticks == 0) return std::nullopt;
  return 1000.0 / static_cast<double>(later[ticks / 2]) * static_cast<double>(steps.size()) /
         static_cast<double>(ticks);
}

void count_ticks(const RowTimes& times, TableTimes& found) {
  std::optional<std::int64_t> first;
  for (const auto& time : times) {
    std::optional<std::int64_t>& tick = found.ticks.emplace_back();
    if (!time) continue;
    const std::int64_t ms = time->latest_utc_ms(0);
    first = first.value_or(ms);
    tick = std::llround(static_cast<double>(ms - *first) / static_cast<double>(found.interval_ms));
  }
  found.order.resize(times.size());
  std::iota(found.order.begin(), found.order.end(), std::size_t{0});
  std::ranges::stable_sort(found.order, {}, [&](std::size_t row) { return found.ticks[row]; });
}

bool has_rising_unix_times(const SurveyedColumn& column) {
  constexpr std::size_t kRisesMin = 10;
  std::size_t rises = 0, falls = 0;
  double last = NAN;
  for (const double value : column.values) {
    if (std::isnan(value)) continue;
    if (!unix_time(value)) return false;
    rises += value > last ? 1 : 0;
    falls += value < last ? 1 : 0;
    last = value;
  }
  return column.content.unit.empty() && rises >= kRisesMin && rises >= 10 * falls;
}

}  // namespace table_times_detail

TableTimes find_times(const TableSurvey& survey, const std::vector<bool>& ignored,
                      std::optional<std::size_t> group, bool needs_series,
                      std::optional<std::size_t> answer) {
  using namespace table_times_detail;
  std::vector<TimeCandidate> candidates;
  for (std::size_t i = 0; i < survey.columns.size(); ++i)
    if (i != answer && i != group && survey.columns[i].content.kind != CellKind::Empty)
      candidates.push_back(
          {i, survey.columns[i].content, ignored[i] || survey.columns[i].is_partial()});
  const TimeChoice choice = choose_time_columns(candidates);
  TableTimes found;
  found.group = found.series = group;
  found.columns = choice.columns;
  found.is_guess = choice.other.has_value() || found.columns.empty();
  // The reader knows nothing of --ignore, and may see other files, so it could choose another one.
  found.has_rivals = std::ranges::count_if(candidates, [](const TimeCandidate& each) {
                       return each.content.has_date || each.content.has_clock;
                     }) > std::ssize(choice.columns);
  for (const TimeCandidate& each : candidates)
    if (found.columns.empty() && !each.ignored &&
        has_rising_unix_times(survey.columns[each.column]))
      found.columns = {each.column};
  // A sensor may report times, too, but the start of the interval comes first.
  if (survey.table.interval_ms > 0) found.columns = {0};
  // A job cannot name a column without a name, so the training has to choose it, too.
  const auto has_name = [&](std::size_t i) { return !survey.columns[i].name.empty(); };
  const bool can_be_named = !found.columns.empty() && std::ranges::all_of(found.columns, has_name);
  found.has_rivals = found.has_rivals && can_be_named;
  found.is_guess = (found.is_guess || found.has_rivals) && can_be_named;
  if (found.columns.empty()) return found;

  RowTimes times = read_times(survey, found.columns, DateOrder::Unknown);
  const bool ambiguous = any_time(times, [](const auto& time) { return time.is_ambiguous(); });
  // Dates such as 13/06 are clear, but those of the next month will not be.
  found.dates = find_order(survey, found.columns);
  if (found.dates != DateOrder::Unknown) times = read_times(survey, found.columns, found.dates);
  found.has_clock = any_time(times, [](const auto& time) { return time.has_clock; });
  found.has_days = any_time(times, [](const auto& time) { return time.has_date; }) &&
                   (!ambiguous || found.dates != DateOrder::Unknown);
  if (!group && survey.table.interval_ms == 0) find_series(survey, times, ignored, answer, found);
  if (needs_series) found.group = found.series;
  measure_interval(times, found.group ? &survey.columns[*found.group] : nullptr, found);
  const auto series = found.group ? found.group : found.series;
  found.rows_per_s = rows_per_s(times, series ? &survey.columns[*series] : nullptr);
  if (found.has_days && found.interval_ms > 0) count_ticks(times, found);
  return found;
}

}  // namespace signet

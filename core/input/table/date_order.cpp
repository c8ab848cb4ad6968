#include "core/input/table/date_order.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/median.hpp"

namespace signet {

namespace {

struct JudgedOrder {
  DateOrder order;
  DateReading reading;
  double unevenness = 1;  ///< the mean step divided by the median one
  double span_ms = 0;
};

JudgedOrder judged(DateOrder order, DateReading reading) {
  constexpr double kDayMs = 86'400'000, kMonthMs = 30 * kDayMs;
  std::ranges::sort(reading.ms);
  std::vector<double> steps;
  for (std::size_t i = 1; i < reading.ms.size(); ++i)
    if (const auto ms = static_cast<double>(reading.ms[i] - reading.ms[i - 1]); ms > 0)
      steps.push_back(std::abs(ms - kMonthMs) < 2.1 * kDayMs ? kMonthMs : ms);
  JudgedOrder result{order, std::move(reading)};
  if (steps.empty()) return result;
  const double usual_ms = median_of(steps, Middle::Lower);
  result.span_ms = std::accumulate(steps.begin(), steps.end(), 0.0);
  // No logger writes one row a year.
  result.unevenness = (usual_ms > 12 * kMonthMs ? 10 : 1) * result.span_ms /
                      static_cast<double>(steps.size()) / usual_ms;
  return result;
}

bool is_clearly_better(const JudgedOrder& one, const JudgedOrder& other) {
  if (one.reading.refuted != other.reading.refuted)
    return one.reading.refuted < other.reading.refuted;
  return 1.2 * one.unevenness < other.unevenness;
}

}  // namespace

DateChoice choose_date_order(const std::function<DateReading(DateOrder)>& read) {
  const auto judge = [&](DateOrder order) { return judged(order, read(order)); };
  JudgedOrder best = judge(DateOrder::DayFirst), other = judge(DateOrder::MonthFirst);
  if (is_clearly_better(other, best) ||
      (!is_clearly_better(best, other) && other.span_ms < best.span_ms))
    std::swap(best, other);
  if (is_clearly_better(judge(DateOrder::YearFirst), best)) return {DateOrder::YearFirst};
  if (best.reading == other.reading) return {};
  return {best.order, !is_clearly_better(best, other)};
}

const char* to_string(DateOrder order) {
  return order == DateOrder::DayFirst     ? "day_first"
         : order == DateOrder::MonthFirst ? "month_first"
                                          : "year_first";
}

}  // namespace signet

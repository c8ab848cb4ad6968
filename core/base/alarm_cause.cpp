#include "core/base/alarm_cause.hpp"

#include <array>
#include <cmath>

namespace signet {

AlarmCurve AlarmCurve::of(float usual, std::span<const float> values) {
  AlarmCurve curve{usual, usual, usual};
  for (const float value : values) {
    if (!std::isfinite(value)) continue;
    curve.low = std::fmin(curve.low, value);
    curve.high = std::fmax(curve.high, value);
  }
  const double range = double{curve.high} - double{curve.low};
  for (const float value : values) {
    const double share = range > 0 ? (double{value} - double{curve.low}) / range : 0;
    curve.points.push_back(
        std::isfinite(value) ? static_cast<std::uint8_t>(std::lround(share * kHighest)) : kMissing);
  }
  return curve;
}

std::optional<double> AlarmCurve::value_at(std::size_t point) const {
  if (points.at(point) == kMissing) return std::nullopt;
  return double{low} + (double{high} - double{low}) * points[point] / kHighest;
}

bool AlarmCurve::is_valid() const {
  return std::isfinite(low) && std::isfinite(high) && low <= usual && usual <= high &&
         points.size() > kSidePoints && points.size() <= 2 * kSidePoints;
}

const char* to_string(Direction direction) {
  return std::array{"", "high", "low"}.at(static_cast<std::size_t>(direction));
}

std::string causes_text(std::span<const AlarmCause> causes) {
  std::string text;
  for (const AlarmCause& cause : causes) {
    text += (text.empty() ? "" : ", ") + cause.column;
    if (cause.direction != Direction::Unknown) text.append(" ").append(to_string(cause.direction));
  }
  return text;
}

}  // namespace signet

#include "coordinator/control/words.hpp"

#include <algorithm>
#include <cmath>

namespace signet {

namespace {

std::string rounded(double value) {
  return std::to_string(std::llround(value));
}

}  // namespace

std::string time_text(double seconds) {
  constexpr double kMinute = 60, kHour = 3600, kDay = 86400;
  const double s = std::max(0.0, seconds);
  if (s < 2 * kMinute) return rounded(s) + " s";
  if (s < 2 * kHour) return rounded(s / kMinute) + " min";
  if (s < 2 * kDay) return rounded(s / kHour) + " h";
  return rounded(s / kDay) + " days";
}

std::string percent_text(double share) {
  return rounded(100 * share) + " %";
}

}  // namespace signet

#include "coordinator/console/fault_figures.hpp"

#include <fmt/format.h>

#include "core/base/text.hpp"

namespace signet {

std::string per_1000_text(double in_1000) {
  const bool would_round_to_none = in_1000 > 0 && in_1000 < 0.1;
  return would_round_to_none ? "under 0.1" : fmt::format("{:.1f}", in_1000);
}

std::string wrong_in_1000(double accuracy) {
  constexpr double kRoundingError = 1e-9;
  return per_1000_text(accuracy > 1 - kRoundingError ? 0 : 1000 * (1 - accuracy));
}

const char* noun_of(ScoreStyle measure) {
  return measure == ScoreStyle::FalseAlarms ? "false alarms" : "mistakes";
}

std::string false_alarms_count_text(const FalseAlarms& alarms) {
  return with_commas(alarms.count()) + " of " + with_commas(alarms.samples);
}

}  // namespace signet

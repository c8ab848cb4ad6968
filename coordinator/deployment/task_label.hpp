#pragma once

#include <string>

#include "core/data/settings/spec.hpp"

namespace signet {

/// Stands in KnownClasses::label for the tables of periods.
inline constexpr const char* kLabelOfPeriods = "(periods)";

/// The value of KnownClasses::label for a job.
inline std::string task_label(const DataSpec& data) {
  return takes_labels_from_periods(data) ? kLabelOfPeriods : data.label_column;
}

}  // namespace signet

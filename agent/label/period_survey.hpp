#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agent/label/contrast.hpp"
#include "agent/label/log_settings.hpp"
#include "core/input/periods/log_periods.hpp"

namespace signet {

/// The periods of a log, after one pass over its rows.
struct PeriodSurvey {
  std::shared_ptr<const LogPeriods> periods;
  std::vector<std::string> remarks = {};  ///< about the tables, and files that were left out
  // Only if a period is watched:
  std::vector<std::string> columns = {};
  RowSample watched = {}, normal = {};
  std::set<std::string> groups = {};  ///< of the period's rows
};

/// Fails like read_rows().
Result<PeriodSurvey> survey_periods(const LogSettings& log, const DataFiles& files,
                                    const std::optional<Period>& watched = std::nullopt);

/// A header, and a line for each period with its number of rows.
std::vector<std::string> period_lines(const LogPeriods& periods, const PeriodTable& table);

}  // namespace signet

#pragma once

#include <map>
#include <optional>
#include <span>

#include "agent/label/log_settings.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

struct MarkRows {
  /// Taken if the log has rows in a mark's period, or else why it has none. A mark without an entry
  /// cannot be judged yet.
  std::map<const Mark*, MarkOutcome> outcomes = {};
  std::optional<LogTime> newest_row = {};
};

/// Looks for the rows of all `marks` in one pass over their log. They may overlap, and must have
/// the column of groups of the `settings`, or none. Fails like survey_periods().
Result<MarkRows> find_rows(std::span<const Mark* const> marks, const BoardLog& log,
                           LogSettings settings, const DataFiles& files);

}  // namespace signet

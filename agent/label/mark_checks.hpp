#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/job/job.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

/// Adds the `received` marks to the board's `marks`, and gives an outcome to each that has none or
/// is postponed, with the checks of mark_period(). That reads each of their logs once. A taken mark
/// is refused once the table beside its log contradicts it, because the log could not be read
/// otherwise. `job` is the one that is about to read its log, which a new board knows from no file
/// yet. Returns MarkReport::newest_row.
std::optional<LogTime> settle_marks(std::vector<Mark>& marks, std::span<const Mark> received,
                                    const AgentConfig& config, const std::string& state_folder,
                                    const std::optional<Job>& job);

/// The same, followed by save_marks(). If that fails, the new marks are postponed.
std::optional<LogTime> settle_and_save_marks(std::vector<Mark>& marks,
                                             std::span<const Mark> received,
                                             const AgentConfig& config,
                                             const std::string& state_folder,
                                             const std::optional<Job>& job);

}  // namespace signet

#pragma once

#include <vector>

#include "cli/asking.hpp"
#include "coordinator/control/alarm_answers.hpp"

namespace signet {

/// The boards as `serve` has last saved them, for a command that finds no coordinator. Warns of
/// that. Fails with `no_coordinator` if there are none, and like AlarmFolder::load().
Result<std::vector<AlarmSource>> saved_alarm_sources(const Asked& asked,
                                                     const Error& no_coordinator);

}  // namespace signet

#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "cli/asking.hpp"
#include "coordinator/control/orders.hpp"
#include "coordinator/control/run_orders.hpp"

namespace signet {

/// The coordinator answers an order for a run when it has loaded the test data, or has evaluated
/// and written the model.
inline constexpr std::chrono::seconds kRunOrderTimeout{600};

/// Command line of `signet token`, `signet revoke` and `signet rename`.
struct FleetCommand {
  Asked asked;
  Order order;
};

/// Logs the error. Returns Refused if the coordinator refuses, Network if there is no answer, else
/// Other.
ExitCode not_done(const Error& error);

/// Sends an order whose answer is only a confirmation, and then prints `done`.
ExitCode give_order(const FleetCommand& command, const std::string& done);

/// Prints the number of a run that was started or resumed, with that `verb`.
ExitCode show_run_number(std::uint64_t number, const char* verb, bool json);

}  // namespace signet

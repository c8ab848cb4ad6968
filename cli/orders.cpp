#include "cli/orders.hpp"

#include <fmt/format.h>

namespace signet {

ExitCode not_done(const Error& error) {
  return error.kind == ErrorKind::Denied ? failed_with(ExitCode::Refused, error)
                                         : answer_failed(error);
}

ExitCode give_order(const FleetCommand& command, const std::string& done) {
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  if (auto confirmed = coordinator->ask(order_text(command.order), read_done); !confirmed)
    return not_done(confirmed.error());
  return show_answer(command.asked.json ? "{}\n" : done + "\n");
}

ExitCode show_run_number(std::uint64_t number, const char* verb, bool json) {
  return show_answer(
      json ? fmt::format("{{\"id\": \"{}\"}}\n", number)
           : fmt::format("run {} is {}; `signet status` shows its progress\n", number, verb));
}

}  // namespace signet

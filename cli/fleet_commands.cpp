#include "cli/fleet_commands.hpp"

#include <cstdio>
#include <string>
#include <utility>

#include "coordinator/control/words.hpp"
#include "core/config/text.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

using Shown = Result<std::string>;  // for stdout

std::string expiry_text(std::int64_t in_s) {
  constexpr std::int64_t kDay = std::int64_t{24} * 3600;
  if (in_s <= 0) return "expired";
  if (in_s < 2 * kDay) return "expires in " + time_text(static_cast<double>(in_s));
  return "expires in " + std::to_string((in_s + kDay / 2) / kDay) + " days";
}

std::string token_line(const TokenAnswer& token) {
  std::string line = std::to_string(token.number);
  if (!token.name.empty()) line += "  for " + token.name;
  if (token.uses > 1)
    line += "  used by " + std::to_string(token.used) + " of " + counted(token.uses, "board");
  if (token.expires_in_s) line += "  " + expiry_text(*token.expires_in_s);
  return line + "\n";
}

/// The number of the token in `answer` if the coordinator has ignored the limits of `order`.
std::optional<std::uint64_t> token_without_limits(const Order& order, const std::string& answer) {
  const auto* wanted = std::get_if<MakeToken>(&order);
  if (wanted == nullptr) return std::nullopt;
  const auto made = read_new_token(answer);
  if (!made || (made->uses == wanted->uses && made->expires_in_s == wanted->expires_in_s))
    return std::nullopt;
  return made->number;
}

/// Only the token goes to stdout, so that it can be piped to another program.
Shown show(const MakeToken& order, const std::string& answer, bool json) {
  const auto made = read_new_token(answer);
  if (!made) return made.error();
  if (json) return new_token_json(*made);
  const std::string holder = order.name.empty() ? counted(order.uses, "board") : order.name;
  log_info("join token {} is for {}{}, at {}; on the board: sudo signet-agent join TOKEN",
           made->number, holder,
           order.expires_in_s ? " and " + expiry_text(*order.expires_in_s) : "",
           config::join(made->addresses));
  return made->token + "\n";
}

Shown show(const ListTokens& /*order*/, const std::string& answer, bool json) {
  const auto open = read_tokens(answer);
  if (!open) return open.error();
  if (json) return tokens_json(*open);
  std::string text;
  for (const TokenAnswer& token : *open) text += token_line(token);
  return text.empty() ? std::string("no open tokens\n") : text;
}

Shown done(const std::string& answer, std::string text, bool json) {
  if (auto read = read_done(answer); !read) return read.error();
  return json ? std::string("{}\n") : std::move(text);
}

Shown show(const WithdrawToken& order, const std::string& answer, bool json) {
  return done(answer,
              order.number == 0 ? "all open tokens are withdrawn\n"
                                : "token " + std::to_string(order.number) + " is withdrawn\n",
              json);
}

Shown show(const RevokeAgent& order, const std::string& answer, bool json) {
  return done(answer, "agent " + order.name + " is revoked\n", json);
}

Shown show(const RenameAgent& order, const std::string& answer, bool json) {
  return done(answer, "agent " + order.name + " is called " + order.to + " from now on\n", json);
}

}  // namespace

ExitCode run_fleet_command(const FleetCommand& command) {
  const auto client = connect_to(command.asked);
  if (!client) return asking_failed(client.error());
  const auto answer = ask(**client, order_text(command.order), command.asked.timeout);
  if (!answer) return asking_failed(answer.error());
  if (const auto number = token_without_limits(command.order, *answer)) {
    log_error("this coordinator is too old for --uses and --expires; upgrade signet-coordinator");
    const auto withdrawn = ask(**client, order_text(WithdrawToken{*number}), command.asked.timeout);
    return withdrawn ? ExitCode::Refused : asking_failed(withdrawn.error());
  }
  const auto text = std::visit(
      [&](const auto& order) { return show(order, *answer, command.asked.json); }, command.order);
  if (!text) {
    log_error_lines(text.error().message);
    return text.error().kind == ErrorKind::Denied ? ExitCode::Refused : ExitCode::Other;
  }
  return show_answer(*text);
}

}  // namespace signet

#include "cli/fleet_options.hpp"

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <CLI/CLI.hpp>

#include "coordinator/enrolment/enrolment.hpp"
#include "core/config/command_line.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace {

/// The seconds of a time such as "7d"; none if it is invalid or too long for a token.
std::optional<std::int64_t> token_life_of(std::string_view text) {
  constexpr std::int64_t kMinute = 60, kHour = 60 * kMinute, kDay = 24 * kHour;
  std::int64_t count = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), count);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  for (const auto& [name, length] : {std::pair<std::string_view, std::int64_t>{"s", 1},
                                     {"m", kMinute},
                                     {"h", kHour},
                                     {"d", kDay},
                                     {"w", 7 * kDay}})
    if (code == std::errc() && text == name && count >= 1 && count <= kTokenLifeMaxS / length)
      return count * length;
  return std::nullopt;
}

void read_token_limits(const std::optional<std::string>& uses,
                       const std::optional<std::string>& expires, MakeToken& order,
                       std::string& message) {
  std::optional<std::int64_t> boards;
  parse_integer("--uses", uses, boards, message);
  order.uses = static_cast<std::uint64_t>(boards.value_or(1));
  if (order.uses < 1 || order.uses > kFleetKeysMax)
    append_line(message, "--uses: must be 1 to " + std::to_string(kFleetKeysMax) + " boards");
  else if (order.uses > 1 && !order.name.empty())
    append_line(
        message,
        "--name: is for one board; with --uses, give it on each board: signet-agent join --name");
  if (!expires) return;
  order.expires_in_s = token_life_of(*expires);
  if (!order.expires_in_s)
    append_line(message,
                "--expires: is " + config::quoted(*expires) +
                    "; give a whole number with s, m, h, d or w, such as 7d, of at most 3650 days");
}

}  // namespace

struct FleetCommandOptions::Raw {
  Asked asked;
  std::optional<std::string> timeout;
  MakeToken make;
  RevokeAgent revoke;
  RenameAgent rename;
  bool list = false;
  std::optional<std::string> withdraw, uses, expires;
  const CLI::App* token_command = nullptr;
  const CLI::App* revoke_command = nullptr;
  const CLI::App* rename_command = nullptr;
};

FleetCommandOptions::FleetCommandOptions(CLI::App& app) : raw_(std::make_unique<Raw>()) {
  auto* token = app.add_subcommand(
      "token", "Create a join token, for one board or for many. The coordinator must be running.");
  token->add_option("--name", raw_->make.name, "Name of the board; default: its host name")
      ->type_name("NAME");
  token->add_option("--uses", raw_->uses, "Number of boards that can join with it; default: 1")
      ->type_name("N");
  token
      ->add_option("--expires", raw_->expires,
                   "Time after which it expires, such as 30m, 12h, 7d or 2w; default: never")
      ->type_name("TIME");
  token
      ->add_option("--address", raw_->make.addresses,
                   "Address of the coordinator for boards: tcp://HOST:PORT; may be repeated. "
                   "Default: the addresses at which it listens")
      ->type_name("ADDR");
  token->add_flag("--list", raw_->list, "List the tokens that are not used up");
  token->add_option("--revoke", raw_->withdraw, "Withdraw the token with this number, or all")
      ->type_name("NUMBER");
  auto* revoke = app.add_subcommand("revoke", "Revoke an agent's key.");
  revoke->add_option("name", raw_->revoke.name, "The agent's name")->required()->type_name("NAME");
  auto* rename = app.add_subcommand("rename", "Rename an agent; it keeps its key.");
  rename->add_option("name", raw_->rename.name, "The agent's name")->required()->type_name("OLD");
  rename->add_option("to", raw_->rename.to, "Its new name")->required()->type_name("NEW");
  for (auto* command : {token, revoke, rename})
    add_asking_options(*command, raw_->asked, raw_->timeout);
  raw_->token_command = token;
  raw_->revoke_command = revoke;
  raw_->rename_command = rename;
}

FleetCommandOptions::~FleetCommandOptions() = default;

bool FleetCommandOptions::asked() const {
  return raw_->token_command->parsed() || raw_->revoke_command->parsed() ||
         raw_->rename_command->parsed();
}

std::variant<FleetCommand, ExitNow> FleetCommandOptions::command() const {
  MakeToken make = raw_->make;
  std::string message;
  read_token_limits(raw_->uses, raw_->expires, make, message);
  FleetCommand command{raw_->asked, make};
  check_asking_options(raw_->timeout, command.asked, message);
  if (raw_->revoke_command->parsed()) command.order = raw_->revoke;
  if (raw_->rename_command->parsed()) command.order = raw_->rename;
  const bool makes = !make.name.empty() || !make.addresses.empty() || raw_->uses || raw_->expires;
  if ((raw_->list ? 1 : 0) + (raw_->withdraw ? 1 : 0) + (makes ? 1 : 0) > 1)
    append_line(message, "--list, --revoke and the options of a new token cannot be combined");
  if (raw_->list) command.order = ListTokens{};
  if (raw_->withdraw) {
    std::optional<std::int64_t> number;
    if (*raw_->withdraw != "all") parse_integer("--revoke", raw_->withdraw, number, message);
    if (number && *number < 1) append_line(message, "--revoke: a token's number is 1 or more");
    command.order = WithdrawToken{static_cast<std::uint64_t>(number.value_or(0))};
  }
  if (!message.empty()) return usage_error("signet", message);
  return command;
}

}  // namespace signet

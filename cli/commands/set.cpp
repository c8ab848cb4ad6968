#include "cli/alarm_tables.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/control/upkeep_protocol.hpp"
#include "core/base/shell_word.hpp"
#include "core/config/board_settings.hpp"
#include "core/config/command_line.hpp"

namespace signet {
namespace {

struct SetCommand {
  Asked asked;
  SetOrder order;
};

std::string settings_table(const SettingsAnswer& answer, const SetCommand& command) {
  const std::string& board = command.order.board;
  if (!command.order.key.empty())
    return command.order.key + " of " + board +
           (command.order.value.empty() ? " is cleared" : " is set, if the board agrees") + "\n`" +
           as_typed("signet set " + name_word(board), command.asked) + "` shows its answer\n";
  if (answer.settings.empty()) return "nothing is set for " + board + "\n";
  TextTable table({{"KEY"}, {"VALUE"}, {"STATE"}});
  for (const SettingAnswer& one : answer.settings)
    table.add({one.key, one.value.empty() ? "(cleared)" : one.value,
               one.state + (one.reason.empty() ? "" : ": " + one.reason)});
  return table.text(command.asked.layout());
}

ExitCode run_set(const SetCommand& command) {
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto answer = coordinator->ask(upkeep_request_text(command.order), read_settings_answer);
  if (!answer) return not_done(answer.error());
  return show_answer(command.asked.json ? print_json(settings_json(*answer), 2) + "\n"
                                        : settings_table(*answer, command));
}

struct SetOptions {
  std::string board;
  std::vector<std::string> words;
  bool clears = false;
  AskingOptions asking;

  SetCommand checked(std::string& errors) {
    SetCommand command{asking.checked(errors), {board}};
    if (words.empty() && !clears) return command;
    if (words.size() != (clears ? 1U : 2U) || words.back().empty()) {
      append_line(errors, "give KEY and VALUE, or KEY and --clear");
      return command;
    }
    command.order = {board, words.front(), clears ? "" : words.back()};
    if (const Status valid = check_setting(command.order); !valid)
      append_line(errors, valid.error().message);
    return command;
  }
};

}  // namespace

void add_set_command(CommandLine& line) {
  const auto options = std::make_shared<SetOptions>();
  Command command(line, "set", "Change a setting of a board, or list those that you have changed.");
  command.required("board", options->board, "BOARD", "The board's name");
  command.list("setting", options->words, "KEY VALUE",
               std::string("The keys are ") + config::kBoardSettingKeys +
                   ", which adds an address. A value in the board's agent.toml wins");
  command.flag("--clear", options->clears, "Remove the setting KEY");
  options->asking.add_to(command);
  command.examples({"sudo signet set west data.rename.ppm co2",
                    "sudo signet set west training.batch --clear", "sudo signet set west"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_set, options->checked(errors)); });
}

}  // namespace signet

#include <algorithm>
#include <functional>
#include <iterator>

#include "cli/alarm_tables.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "cli/saved_alarms.hpp"
#include "coordinator/control/alarm_protocol.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

namespace {

struct AlarmsCommand {
  Asked asked;
  AlarmsQuestion question;
};

using AskForAlarms = std::function<Result<AlarmsAnswer>(const AlarmsQuestion&)>;

/// JSON is printed board by board, because that of a large fleet would not fit into the memory.
ExitCode show_alarms(const AlarmsCommand& command, const AskForAlarms& ask) {
  const Asked& asked = command.asked;
  std::vector<BoardAlarmsAnswer> boards;
  const char* before = "{\"boards\": [\n";
  AlarmsQuestion question = command.question;
  for (bool more = true; more;) {
    auto part = ask(question);
    if (!part) return not_done(part.error());
    more = part->more;
    if (more) question.after = part->boards.back().name;
    if (!asked.json) {
      std::ranges::move(part->boards, std::back_inserter(boards));
      continue;
    }
    for (BoardAlarmsAnswer& board : part->boards) {
      for (AlarmAnswer& alarm : board.alarms)
        for (std::string* words : {&alarm.confirm, &alarm.dismiss, &alarm.leave_out})
          *words = as_typed(*words, asked);
      for (std::string& words : board.leave_out) words = as_typed(words, asked);
      if (!print_out(std::exchange(before, ",\n") + print_json(board_alarms_json(board), 2)))
        return ExitCode::Other;
    }
  }
  if (!asked.json) return show_answer(alarms_table(boards, command.question, asked));
  return show_answer(*before == ',' ? "\n]}\n" : "{\"boards\": []}\n");
}

ExitCode run_alarms(const AlarmsCommand& command) {
  const auto coordinator = connect_to(command.asked);
  if (coordinator)
    return show_alarms(command, [&](const AlarmsQuestion& question) {
      return coordinator->ask(alarm_request_text(question), read_alarms);
    });
  const auto sources = saved_alarm_sources(command.asked, coordinator.error());
  if (!sources) return asking_failed(sources.error());
  return show_alarms(command, [&](const AlarmsQuestion& question) {
    return answer_alarms(*sources, question, wall_clock().utc_ms / 1000);
  });
}

struct AlarmsOptions {
  std::optional<std::string> board, days;
  AskingOptions asking;
};

}  // namespace

void add_alarms_command(CommandLine& line) {
  const auto options = std::make_shared<AlarmsOptions>();
  Command command(line, "alarms",
                  "List the unanswered and the recent alarms, and the commands that answer them.");
  command.option("board", options->board, "BOARD", "Only this board, with all its commands");
  command.option("--days", options->days, "N",
                 "List the answered alarms of the last N days, up to 30; default: 7");
  options->asking.add_to(command);
  command.examples({"sudo signet alarms", "sudo signet alarms east --days 30"});
  command.on_parsed([options](std::string& errors) {
    AlarmsCommand parsed{options->asking.checked(errors),
                         {std::string(trimmed(options->board.value_or("")))}};
    parsed.question.brief = !parsed.asked.json;
    if (options->days) parsed.question.days = from_text<std::int64_t>(*options->days).value_or(0);
    if (parsed.question.days < 1 || parsed.question.days > AlarmDesk::kKeptDays)
      append_line(
          errors,
          "--days: is " + quoted_text(options->days.value_or("")) +
              "; must be 1 to 30, because older alarms are only kept until they are answered");
    return Call(run_alarms, std::move(parsed));
  });
}

}  // namespace signet

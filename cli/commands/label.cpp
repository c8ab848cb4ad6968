#include "cli/alarm_tables.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "cli/saved_alarms.hpp"
#include "coordinator/control/alarm_protocol.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {

namespace {

struct LabelCommand {
  Asked asked;
  MarkOrder order;
};

ExitCode list_marks(const LabelCommand& command) {
  const std::string& board = command.order.board;
  const auto show = [&](const Result<MarksAnswer>& marks) {
    if (!marks) return not_done(marks.error());
    return show_answer(command.asked.json ? marks_json(*marks)
                                          : marks_table(board, *marks, command.asked));
  };
  const auto coordinator = connect_to(command.asked);
  if (coordinator)
    return show(coordinator->ask(alarm_request_text(MarksQuestion{board}), read_marks_answer));
  const auto sources = saved_alarm_sources(command.asked, coordinator.error());
  return sources ? show(answer_marks(*sources, board)) : asking_failed(sources.error());
}

std::string deed_text(const Mark& mark, const std::string& board) {
  const std::string from = log_time_text(mark.from);
  if (mark.is_withdrawn) return "the mark of " + from + " on " + board + " is withdrawn";
  return "the rows of " + board + " from " + from +
         (mark.to ? " to " + log_time_text(*mark.to) : " on") +
         (mark.label.empty() ? " are left out, unless another mark has them,"
                             : " are marked as " + quoted_text(mark.label));
}

ExitCode make_mark(const LabelCommand& command) {
  const auto mark = mark_of(command.order);
  if (!mark) return failed_with(ExitCode::Usage, mark.error());
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  if (auto saved = coordinator->ask(alarm_request_text(command.order), read_done); !saved)
    return not_done(saved.error());
  const std::string& board = command.order.board;
  return show_answer(command.asked.json
                         ? "{}\n"
                         : deed_text(*mark, board) +
                               " from the next run on, if the board agrees\n`" +
                               as_typed("signet label " + name_word(board), command.asked) +
                               "` shows its answer\n");
}

struct MarkOptions {
  std::string board;
  std::vector<std::string> period;
  std::optional<std::string> group, job;
  bool withdraws = false;
  AskingOptions asking;
};

Action label_action(const MarkOptions& options, std::string& errors) {
  std::vector<std::string> words = options.period;
  const bool lists = words.empty() && !options.withdraws && !options.group && !options.job;
  if (options.withdraws && words.size() != 1 && words.size() != 3)
    append_line(errors, "--withdraw needs the mark's FROM, in quotes, as in '2026-03-04 14:05'");
  if (!options.withdraws && !lists && words.size() != 3)
    append_line(errors,
                "a mark needs FROM, TO and CLASS; put each time in quotes, as in "
                "'2026-03-04 14:05' '2026-03-04 14:40' clog");
  words.resize(3);
  return Call(
      lists ? list_marks : make_mark,
      LabelCommand{options.asking.checked(errors),
                   {std::string(trimmed(options.board)), words[0], words[1], words[2],
                    options.group.value_or(""), options.job.value_or(""), options.withdraws}});
}

}  // namespace

void add_label_command(CommandLine& line) {
  const auto options = std::make_shared<MarkOptions>();
  Command command(line, "label",
                  "Mark a period of a board's log as a fault or as normal, or list its marks.");
  command.required("board", options->board, "BOARD", "The board's name");
  command.list("period", options->period, "FROM TO CLASS",
               "Two times by the log's clock, and the name of the fault, or normal. TO is "
               "excluded, and '' means that the fault is still going on. The CLASS '' leaves out "
               "the rows that no other mark has, and answers their alarms. If the board takes it, "
               "it replaces a mark with the same FROM and group");
  command.option("--group", options->group, "VALUE", "Limit the mark to one machine of data.group");
  command.option("--job", options->job, "NAME",
                 "Use the log of this job, if the board has several");
  command.flag("--withdraw", options->withdraws, "Remove the mark that begins at FROM");
  options->asking.add_to(command);
  command.examples({"sudo signet label east '2026-03-04 14:05' '2026-03-04 14:40' clog",
                    "sudo signet label east '2026-03-04 14:05' --withdraw",
                    "sudo signet label east"});
  command.on_parsed([options](std::string& errors) { return label_action(*options, errors); });
}

}  // namespace signet

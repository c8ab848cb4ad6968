#include "cli/alarm_tables.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/mark_table.hpp"
#include "cli/orders.hpp"
#include "cli/saved_alarms.hpp"
#include "coordinator/control/alarm_protocol.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

namespace {

struct LabelCommand {
  Asked asked;
  MarkOrder order;
  std::optional<std::string> group_column;
  bool as_table = false;

  MarkTableOptions table_options() const { return {order.board, order.job, group_column}; }
};

ExitCode show_table(const LabelCommand& command, const MarksAnswer& marks) {
  const auto table = mark_table_text(marks, command.table_options());
  if (!table) return failed_with(ExitCode::Usage, table.error());
  if (marks.incomplete)
    log_warning("this table may be wrong until the board has sent its marks back");
  return show_answer(*table);
}

ExitCode list_marks(const LabelCommand& command) {
  const std::string& board = command.order.board;
  const auto show = [&](const Result<MarksAnswer>& marks) {
    if (!marks) return not_done(marks.error());
    if (command.as_table) return show_table(command, *marks);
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

/// Most tables fit into one request.
std::vector<MarkImport> requests_of(std::vector<MarkOrder> orders) {
  std::vector<MarkImport> requests;
  std::size_t bytes = kQuestionMax;
  for (MarkOrder& order : orders) {
    const std::size_t more = alarm_request_text(order).size();
    if (bytes + more > kQuestionMax / 2) {
      requests.emplace_back();
      bytes = 0;
    }
    bytes += more;
    requests.back().marks.push_back(std::move(order));
  }
  return requests;
}

ExitCode import_marks(const LabelCommand& command) {
  const std::string& board = command.order.board;
  const auto orders = read_mark_table(command.order.from, command.table_options(), plain_files());
  if (!orders) return failed_with(ExitCode::Data, orders.error());
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  std::uint64_t added = 0;
  for (const MarkImport& request : requests_of(*orders)) {
    const auto answer = coordinator->ask(alarm_request_text(request), read_import_answer);
    if (!answer && added > 0) log_warning("the first {} are saved", counted(added, "new mark"));
    if (!answer) return not_done(answer.error());
    added += answer->added;
  }
  if (command.asked.json)
    return show_answer(print_json(Json{{"periods", orders->size()}, {"added", added}}) + "\n");
  return show_answer("the table has " + counted(orders->size(), "period") + ", and " + board +
                     " gets " + counted(added, "new mark") + "\n`" +
                     as_typed("signet label " + name_word(board), command.asked) +
                     "` shows the board's answers\n");
}

struct MarkOptions {
  std::string board;
  std::vector<std::string> period;
  std::optional<std::string> group, job, group_column;
  bool withdraws = false, as_table = false;
  AskingOptions asking;
};

Action label_action(const MarkOptions& options, std::string& errors) {
  const Asked asked = options.asking.checked(errors);
  std::vector<std::string> words = options.period;
  const bool is_plain = !options.withdraws && !options.group;
  const bool lists = words.empty() && is_plain && (!options.job || options.as_table);
  // A single time is a mark that lacks its other words.
  const bool imports = words.size() == 1 && is_plain && (exists(words[0]) || !parse_time(words[0]));
  if (options.as_table && (!lists || asked.json))
    append_line(errors, "--table prints the marks, and only goes with --job and --group-column");
  if (options.group_column && !imports && !options.as_table)
    append_line(errors, "--group-column is for a FILE or --table; a single mark has --group");
  if (options.withdraws && words.size() != 1 && words.size() != 3)
    append_line(errors, "--withdraw needs the mark's FROM, in quotes, as in '2026-03-04 14:05'");
  if (!options.withdraws && !lists && !imports && words.size() != 3)
    append_line(errors,
                "a mark needs FROM, TO and CLASS; put each time in quotes, as in "
                "'2026-03-04 14:05' '2026-03-04 14:40' clog");
  words.resize(3);
  const auto change = imports ? import_marks : make_mark;
  return Call(
      lists ? list_marks : change,
      LabelCommand{asked,
                   {std::string(trimmed(options.board)), words[0], words[1], words[2],
                    options.group.value_or(""), options.job.value_or(""), options.withdraws},
                   options.group_column,
                   options.as_table});
}

}  // namespace

void add_label_command(CommandLine& line) {
  const auto options = std::make_shared<MarkOptions>();
  Command command(line, "label",
                  "Mark a period of a board's log as a fault or as normal, or list its marks.");
  command.required("board", options->board, "BOARD", "The board's name");
  command.list(
      "period", options->period, "FROM TO CLASS",
      "Two times by the log's clock, and the name of the fault, or normal. TO is "
      "excluded, and '' means that the fault is still going on. The CLASS '' leaves out "
      "the rows that no other mark has, and answers their alarms. If the board takes it, "
      "it replaces a mark with the same FROM and group. In place of these three, give a FILE "
      "with a table of periods, whose new lines become marks");
  command.option("--group", options->group, "VALUE", "Limit the mark to one machine of data.group");
  command.option("--job", options->job, "NAME",
                 "Use the log of this job, if the board has several");
  command.flag("--withdraw", options->withdraws, "Remove the mark that begins at FROM");
  command.flag("--table", options->as_table, "Print the marks as a table of periods");
  command.option("--group-column", options->group_column, "NAME",
                 "The table's column for data.group; '' if it has none");
  options->asking.add_to(command);
  command.examples({"sudo signet label east '2026-03-04 14:05' '2026-03-04 14:40' clog",
                    "sudo signet label east '2026-03-04 14:05' --withdraw",
                    "sudo signet label east logs/east.labels", "sudo signet label east"});
  command.on_parsed([options](std::string& errors) { return label_action(*options, errors); });
}

}  // namespace signet

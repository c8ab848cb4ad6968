#include "cli/alarm_tables.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "cli/runs_tables.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {
namespace alarm_tables_detail {

constexpr std::size_t kBoardsWithCommandsMax = 10;

std::string kind_text(const AlarmAnswer& alarm) {
  if (alarm.summary) return "many alarms" + (alarm.fault.empty() ? "" : " of " + alarm.fault);
  if (!alarm.fault.empty()) return alarm.fault;
  std::string columns;
  for (const std::string& column : alarm.columns)
    columns += (columns.empty() ? "" : " + ") + column;
  return columns.empty() ? "anomaly" : "anomaly in " + columns;
}

std::string rows_of_alarms(std::span<const BoardAlarmsAnswer> boards, bool is_one_board) {
  std::set<std::string> jobs;
  bool has_groups = false;
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmAnswer& alarm : board.alarms) {
      jobs.insert(alarm.job);
      has_groups = has_groups || !alarm.group.empty();
    }
  TextTable table({{"BOARD", shown_if(!is_one_board)},
                   {"JOB", shown_if(jobs.size() > 1)},
                   {"FROM"},
                   {"TO"},
                   {"ROWS"},
                   {"GROUP", shown_if(has_groups)},
                   {"ALARM"},
                   {"STATE"}});
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmAnswer& alarm : board.alarms)
      table.add({board.name, alarm.job, alarm.from, alarm.to, std::to_string(alarm.rows),
                 alarm.group, kind_text(alarm), alarm.state + (alarm.open ? ", going on" : "")});
  // Times and commands are pasted, so they must not be wrapped.
  return table.text({});
}

std::string commands_text(const std::string& board, const AlarmAnswer& alarm, const Asked& asked) {
  const std::string confirm =
      alarm.fault.empty() ? "mark the anomaly of " + alarm.from + " on " + board +
                                " as a fault (its name replaces `fault`)"
                          : "confirm the " + alarm.fault + " of " + alarm.from + " on " + board;
  return fmt::format("\nto {}, or to dismiss it:\n  {}\n  {}\n", confirm,
                     as_typed(alarm.confirm, asked), as_typed(alarm.dismiss, asked));
}

std::string commands_of(std::span<const BoardAlarmsAnswer> boards, bool is_one_board,
                        const Asked& asked) {
  std::string text;
  std::size_t shown = 0;
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmAnswer& alarm : board.alarms) {
      if (alarm.confirm.empty()) continue;
      if (!is_one_board && shown == kBoardsWithCommandsMax) return text;
      text += commands_text(board.name, alarm, asked);
      ++shown;
      if (!is_one_board) break;
    }
  return text;
}

std::string silence_lines(std::span<const BoardAlarmsAnswer> boards) {
  std::map<std::string, std::vector<const BoardAlarmsAnswer*>> by_reason;
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmSilence& silence : board.silences) by_reason[silence.reason].push_back(&board);
  std::string text;
  for (const auto& [reason, silent] : by_reason) {
    std::vector<std::string> names;
    for (const BoardAlarmsAnswer* board : silent)
      names.push_back(board->name + (board->connected || !board->heard
                                         ? ""
                                         : " (last contact " + date_text(*board->heard) + ")"));
    constexpr std::size_t kNamesMax = 30;
    text += "  " + list_text(names, kNamesMax) + ": " + reason + "\n";
  }
  return text.empty() ? "" : "\nthese boards do not report their alarms:\n" + text;
}

}  // namespace alarm_tables_detail

std::string as_typed(const std::string& command, const Asked& asked) {
  if (command.empty()) return "";
  std::string text = environment_variable("SUDO_USER").empty() ? command : "sudo " + command;
  if (asked.state_file) text += " --state " + shell_word(*asked.state_file);
  if (asked.control_path) text += " --control " + shell_word(*asked.control_path);
  return text;
}

std::string alarms_table(std::span<const BoardAlarmsAnswer> boards, const AlarmsQuestion& question,
                         const Asked& asked) {
  using namespace alarm_tables_detail;
  if (boards.empty()) return "no boards yet\n";
  const bool is_one_board = !question.board.empty();
  std::uint64_t total = 0, unanswered = 0, listed = 0;
  for (const BoardAlarmsAnswer& board : boards) {
    total += board.total;
    unanswered += board.unanswered;
    listed += board.alarms.size();
  }
  const std::string span =
      question.days == 1 ? "day" : counted(static_cast<std::uint64_t>(question.days), "day");
  if (total == 0)
    return "no alarms were reported in the last " + span + "\n" + silence_lines(boards);
  std::string text =
      fmt::format("{} in the last {}, {} unanswered\n{}", counted(total, "alarm"), span,
                  with_commas(unanswered), rows_of_alarms(boards, is_one_board));
  text += commands_of(boards, is_one_board, asked);
  if (!is_one_board && (unanswered > 1 || listed < total))
    text += fmt::format(
        "\n`signet alarms BOARD` lists all alarms of a board with their commands{}\n",
        listed < total ? "; " + with_commas(total - listed) + " are left out here" : "");
  return text + silence_lines(boards);
}

std::string marks_table(const std::string& board, const MarksAnswer& answer, const Asked& asked) {
  const std::string further =
      answer.incomplete ? "the board may have further marks, of which this coordinator has no "
                          "record; a mark with the same start still corrects or withdraws one\n"
                        : "";
  if (answer.marks.empty())
    return fmt::format("no marks were made here for {}; `{}` gives the commands for its alarms\n{}",
                       board, as_typed("signet alarms " + board, asked), further);
  const auto any_has = [&answer](std::string MarkAnswer::* text) {
    return std::ranges::any_of(answer.marks,
                               [text](const MarkAnswer& mark) { return !(mark.*text).empty(); });
  };
  TextTable table({{"FROM"},
                   {"TO"},
                   {"CLASS"},
                   {"GROUP", shown_if(any_has(&MarkAnswer::group))},
                   {"JOB", shown_if(any_has(&MarkAnswer::job))},
                   {"STATE"}});
  for (const MarkAnswer& mark : answer.marks) {
    TableRow row{mark.from,
                 mark.to.empty() ? "(still going on)" : mark.to,
                 mark.label.empty() ? "(left out)" : mark.label,
                 mark.group.empty() ? "(all)" : mark.group,
                 mark.job.empty() ? "-" : mark.job,
                 mark.state + (mark.reason.empty() ? "" : ": " + mark.reason)};
    if (mark.withdrawn) row[1] = "-";
    if (mark.withdrawn) row[2] = "(withdrawn)";
    table.add(std::move(row));
  }
  const bool waits = std::ranges::count(answer.marks, "waiting", &MarkAnswer::state) > 0;
  return table.text({}) + further +
         (waits && !answer.connected
              ? board + " is not connected; it gets the waiting marks with its next connection\n"
              : "");
}

}  // namespace signet

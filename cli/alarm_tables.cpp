#include "cli/alarm_tables.hpp"

#include <algorithm>
#include <array>
#include <cmath>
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
  return alarm.fault.empty() ? "anomaly" : alarm.fault;
}

std::string cause_text(const CauseAnswer& cause) {
  return cause.column + (cause.direction.empty() ? "" : " " + cause.direction);
}

std::string causes_cell(const AlarmAnswer& alarm) {
  std::string text;
  for (const CauseAnswer& cause : alarm.causes)
    text += (text.empty() ? "" : ", ") + cause_text(cause);
  return text;
}

/// A block for each point, between the lowest and the highest value.
std::string blocks_of(const ReadingsAnswer& readings) {
  constexpr std::array kBlocks{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  double low = readings.usual, high = readings.usual;
  for (const auto* side : {&readings.before, &readings.during})
    for (const std::optional<double>& value : *side) {
      low = std::min(low, value.value_or(low));
      high = std::max(high, value.value_or(high));
    }
  const auto blocks = [&](const std::vector<std::optional<double>>& side) {
    std::string text;
    for (const std::optional<double>& value : side) {
      const double share = value && high > low ? (*value - low) / (high - low) : 0;
      text += value ? kBlocks.at(static_cast<std::size_t>(std::lround(7 * share))) : "·";
    }
    return text;
  };
  return blocks(readings.before) + "|" + blocks(readings.during);
}

/// "" unless the board shares its readings.
std::string readings_table(const std::string& which, const AlarmAnswer& alarm) {
  if (std::ranges::none_of(alarm.causes,
                           [](const CauseAnswer& one) { return one.readings.has_value(); }))
    return "";
  TextTable table({{"  COLUMN"}, {"USUAL"}, {"IN THE ALARM"}, {"BEFORE          |DURING"}});
  for (const auto& [column, direction, readings] : alarm.causes)
    if (readings)
      table.add({"  " + column, fmt::format("{}", readings->usual),
                 readings->mean ? fmt::format("{}", *readings->mean) : "-", blocks_of(*readings)});
  return "the readings of the alarm of " + which + ":\n" + table.text({});
}

std::string rows_of_alarms(std::span<const BoardAlarmsAnswer> boards, bool is_one_board) {
  std::set<std::string> jobs;
  bool has_groups = false, has_causes = false;
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmAnswer& alarm : board.alarms) {
      jobs.insert(alarm.job);
      has_groups = has_groups || !alarm.group.empty();
      has_causes = has_causes || !alarm.causes.empty();
    }
  TextTable table({{"BOARD", shown_if(!is_one_board)},
                   {"JOB", shown_if(jobs.size() > 1)},
                   {"FROM"},
                   {"TO"},
                   {"ROWS"},
                   {"GROUP", shown_if(has_groups)},
                   {"ALARM"},
                   {"STATE"},
                   {"CAUSES", shown_if(has_causes)}});
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmAnswer& alarm : board.alarms)
      table.add({board.name, alarm.job, alarm.from, alarm.to, std::to_string(alarm.rows),
                 alarm.group, kind_text(alarm), alarm.state + (alarm.open ? ", going on" : ""),
                 causes_cell(alarm)});
  // Times and commands are pasted, so they must not be wrapped.
  return table.text({});
}

std::string commands_text(const std::string& board, const AlarmAnswer& alarm, const Asked& asked) {
  const std::string which = alarm.from + " on " + board;
  const auto line = [&asked](const std::string& command) {
    return "  " + as_typed(command, asked) + "\n";
  };
  std::string text = "\n" + readings_table(which, alarm);
  if (!alarm.refusal.empty())
    text += "the last mark for the alarm of " + which + " was refused: " + alarm.refusal + "\n";
  if (alarm.answered) return text == "\n" ? "" : text;
  if (alarm.dismiss.empty())
    return text + "to answer the alarm of " + which + ", from which no job can learn:\n" +
           line(alarm.leave_out);
  if (alarm.summary)
    return text + "to leave out the many alarms of " + which + ", or to dismiss them all:\n" +
           line(alarm.leave_out) + line(alarm.dismiss);
  if (!alarm.fault.empty()) {
    text += "to confirm the " + alarm.fault + " of " + which;
  } else if (alarm.confirms_as == kFaultPlaceholder) {
    text += "to mark the anomaly of " + which + " as a fault (its name replaces `fault`)";
  } else {
    text += "to confirm the anomaly of " + which + " as " + alarm.confirms_as;
  }
  return text + ", or to dismiss it:\n" + line(alarm.confirm) + line(alarm.dismiss);
}

std::string commands_of(std::span<const BoardAlarmsAnswer> boards, bool is_one_board,
                        const Asked& asked) {
  std::string text, for_all;
  std::size_t shown = 0;
  for (const BoardAlarmsAnswer& board : boards) {
    if (!is_one_board && shown == kBoardsWithCommandsMax) break;
    shown += board.unanswered > 0 ? 1 : 0;
    for (const AlarmAnswer& alarm : board.alarms) {
      if (is_one_board || !alarm.answered) text += commands_text(board.name, alarm, asked);
      if (!is_one_board && !alarm.answered) break;
    }
    for (const std::string& command : board.leave_out)
      for_all += "  " + as_typed(command, asked) + "\n";
  }
  if (for_all.empty()) return text;
  return text +
         "\nto answer all of a board's alarms without judging them, and leave those days out of "
         "the training:\n" +
         for_all;
}

std::string silence_lines(std::span<const BoardAlarmsAnswer> boards) {
  std::map<std::string, std::vector<const BoardAlarmsAnswer*>> by_reason;
  for (const BoardAlarmsAnswer& board : boards)
    for (const AlarmSilence& silence : board.silences) by_reason[silence.text()].push_back(&board);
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
  return text.empty() ? "" : "\nalarms of these boards may be missing:\n" + text;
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
  std::uint64_t total = 0, unanswered = 0, listed = 0, older = 0;
  for (const BoardAlarmsAnswer& board : boards) {
    total += board.total;
    unanswered += board.unanswered;
    older += board.older;
    listed += board.alarms.size();
  }
  const std::string span =
      question.days == 1 ? "day" : counted(static_cast<std::uint64_t>(question.days), "day");
  if (total == 0)
    return "no alarms were reported in the last " + span + "\n" + silence_lines(boards);
  std::string text =
      fmt::format("{} in the last {}{}, {} unanswered\n{}", counted(total - older, "alarm"), span,
                  older == 0 ? "" : " and " + counted(older, "older one"), with_commas(unanswered),
                  rows_of_alarms(boards, is_one_board));
  text += commands_of(boards, is_one_board, asked);
  if (!is_one_board && (unanswered > 1 || listed < total))
    text += fmt::format(
        "\n`signet alarms BOARD` lists all alarms of a board with their commands{}\n",
        listed < total ? "; " + with_commas(total - listed) + " are left out here" : "");
  return text + silence_lines(boards);
}

std::string marks_table(const std::string& board, const MarksAnswer& answer, const Asked& asked) {
  std::string further;
  if (answer.incomplete)
    further +=
        "this list may be wrong until the board has sent its marks back, as after a restored "
        "backup; a mark with the same start still corrects or withdraws one\n";
  if (!answer.damaged_file.empty())
    further +=
        "the file of these marks was damaged, so those that were waiting are lost; make them "
        "again, and then delete " +
        answer.damaged_file + "\n";
  if (answer.marks.empty())
    return fmt::format("no marks are listed for {}; `{}` gives the commands for its alarms\n{}",
                       board, as_typed("signet alarms " + name_word(board), asked), further);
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

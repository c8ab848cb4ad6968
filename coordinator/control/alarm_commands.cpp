#include "coordinator/control/alarm_commands.hpp"

#include <array>
#include <map>
#include <utility>

#include "core/base/shell_word.hpp"
#include "core/input/periods/answer_command.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/wire/alarm_rules.hpp"

namespace signet {

std::string mark_command(const std::string& board, const AlarmBook& book, const std::string& job,
                         const NewLine& line) {
  const LabelCall call{"signet label " + name_word(board),
                       book.log_of(job) == 0 ? "" : " --job=" + job};
  const auto text = answer_command(call, line);
  return text ? *text : "";
}

/// One event may raise an anomaly and a fault. Both commands then make the same mark, or at least
/// agree on its class.
NewLine AlarmCommands::confirmation(const ListedAlarm& one, NewLine line) const {
  const BoardAlarm& alarm = *one.alarm;
  line.label = alarm.fault.empty() ? kFaultPlaceholder : alarm.fault;
  if (!alarm.fault.empty()) return line;
  if (const Mark* mark = one.marks->answer_to(alarm); mark != nullptr && !mark->label.empty())
    line.label = mark->label == "normal" ? line.label : mark->label;
  for (const ListedAlarm& other : all_) {
    const BoardAlarm& fault = *other.alarm;
    if (fault.fault.empty() || fault.is_summary || !other.unanswered_from ||
        !overlap(alarm, fault) || book_.log_of(*other.job) != book_.log_of(*one.job))
      continue;
    line.label = fault.fault;
    const std::array same{Mark{.from = *other.unanswered_from, .to = fault.to}};
    if (unanswered_from(alarm, same)) continue;
    line.from = log_time_text(*other.unanswered_from);
    line.to = log_time_text(fault.to);
    break;
  }
  return line;
}

void AlarmCommands::add_to(const ListedAlarm& one, AlarmAnswer& answer) const {
  const BoardAlarm& alarm = *one.alarm;
  if (!one.unanswered_from) return;
  // The name of such an alarm's group may have been cut.
  NewLine line{log_time_text(*one.unanswered_from), answer.to, "", "",
               alarm.is_unmarkable ? "" : alarm.group};
  if (alarm.is_unmarkable || alarm.is_summary) answer.leave_out = command(*one.job, line);
  if (alarm.is_unmarkable) return;
  line.label = "normal";
  answer.dismiss = command(*one.job, line);
  // A summary has normal rows between its alarms.
  if (alarm.is_summary) return;
  line = confirmation(one, std::move(line));
  answer.confirm = command(*one.job, line);
  answer.confirms_as = line.label;
}

std::vector<std::string> AlarmCommands::for_all() const {
  struct Span {
    const std::string* job;
    LogTime from, to;
  };
  std::map<std::pair<std::uint8_t, bool>, Span> by_log_and_clock;
  std::size_t count = 0;
  for (const ListedAlarm& one : all_) {
    if (!one.unanswered_from) continue;
    ++count;
    LogTime from = *one.unanswered_from;
    // With the same start, a later answer to the first alarm would replace this mark.
    if (from == one.alarm->from) from.clock_ms -= 1000;
    Span& span = by_log_and_clock
                     .try_emplace({book_.log_of(*one.job), from.offset_min.has_value()},
                                  Span{one.job, from, one.alarm->to})
                     .first->second;
    if (ms_between(span.from, from) < 0) span.from = from;
    if (ms_between(span.to, one.alarm->to) > 0) span.to = one.alarm->to;
  }
  std::vector<std::string> commands;
  if (count < 2) return commands;
  commands.reserve(by_log_and_clock.size());
  for (const auto& [log, span] : by_log_and_clock)
    commands.push_back(command(*span.job, {log_time_text(span.from), log_time_text(span.to), ""}));
  return commands;
}

}  // namespace signet

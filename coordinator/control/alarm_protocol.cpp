#include "coordinator/control/alarm_protocol.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/protocol.hpp"
#include "core/base/error.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/periods/new_line.hpp"

namespace signet {

void each_field(Is<AlarmsQuestion> auto& q, auto&& visit) {
  visit.later("board", q.board);
  visit.later("after", q.after);
  visit.later("days", q.days);
  visit.later("brief", q.brief);
}

void each_field(Is<MarksQuestion> auto& q, auto&& visit) {
  visit("board", q.board);
}

void each_field(Is<MarkOrder> auto& order, auto&& visit) {
  visit("board", order.board);
  visit("from", order.from);
  visit("to", order.to);
  visit("class", order.label);
  visit.later("group", order.group);
  visit.later("job", order.job);
  visit.later("withdraw", order.withdraws);
}

void each_field(Is<MarkImport> auto& import, auto&& visit) {
  visit("marks", import.marks);
}

void each_field(Is<ImportAnswer> auto& answer, auto&& visit) {
  visit("added", answer.added);
}

void each_field(Is<AlarmSilence> auto& silence, auto&& visit) {
  visit("cause", silence.cause);
  visit("job", silence.job);
  visit("reason", silence.reason);
  visit.later("remedy", silence.remedy);
}

void each_field(Is<ReadingsAnswer> auto& readings, auto&& visit) {
  visit("usual", readings.usual);
  visit("mean", readings.mean);
  visit("before", readings.before);
  visit("during", readings.during);
}

void each_field(Is<CauseAnswer> auto& cause, auto&& visit) {
  visit("column", cause.column);
  visit("direction", cause.direction);
  visit("readings", cause.readings);
}

void each_field(Is<AlarmAnswer> auto& a, auto&& visit) {
  visit("job", a.job);
  visit("from", a.from);
  visit("to", a.to);
  visit("rows", a.rows);
  visit("group", a.group);
  visit("class", a.fault);
  visit("columns", a.columns);
  visit("seen", a.seen);
  visit("open", a.open);
  visit("summary", a.summary);
  visit("answered", a.answered);
  visit("state", a.state);
  visit("confirm", a.confirm);
  visit("dismiss", a.dismiss);
  visit.later("leave_out", a.leave_out);
  visit.later("confirms_as", a.confirms_as);
  visit.later("refusal", a.refusal);
  visit.later("causes", a.causes);
}

void each_field(Is<BoardAlarmsAnswer> auto& board, auto&& visit) {
  visit("name", board.name);
  visit("heard", board.heard);
  visit("connected", board.connected);
  visit("total", board.total);
  visit("unanswered", board.unanswered);
  visit("first_day", board.first_day);
  visit("hours", board.hours);
  visit.later("older", board.older);
  visit.later("leave_out", board.leave_out);
  visit("silences", board.silences);
  visit("alarms", board.alarms);
}

void each_field(Is<AlarmsAnswer> auto& answer, auto&& visit) {
  visit("boards", answer.boards);
  visit("more", answer.more);
}

void each_field(Is<MarkAnswer> auto& mark, auto&& visit) {
  visit("from", mark.from);
  visit("to", mark.to);
  visit("class", mark.label);
  visit("group", mark.group);
  visit("job", mark.job);
  visit("withdrawn", mark.withdrawn);
  visit("state", mark.state);
  visit("reason", mark.reason);
  visit.if_any("group_column", mark.group_column);
}

void each_field(Is<MarksAnswer> auto& answer, auto&& visit) {
  visit("marks", answer.marks);
  visit("incomplete", answer.incomplete);
  visit("connected", answer.connected);
  visit.later("damaged_file", answer.damaged_file);
}

void each_field(Is<NotifyQuestion> auto& q, auto&& visit) {
  visit.later("trial", q.sends_trial);
}

void each_field(Is<NotifyAnswer> auto& answer, auto&& visit) {
  visit("waiting", answer.is_waiting);
  visit("problem", answer.problem);
}

namespace {

template <typename Request>
Result<AlarmRequest> read_alarm_request_of(const Json& json) {
  auto request = read_question<Request>(json);
  if (!request) return request.error();
  if constexpr (std::same_as<Request, AlarmsQuestion>)
    if (request->days < 1 || request->days > AlarmDesk::kKeptDays)
      return Error{ErrorKind::Malformed, "\"days\" must be from 1 to 30"};
  if constexpr (std::same_as<Request, MarkImport>)
    if (request->marks.empty() || std::ranges::any_of(request->marks, [&](const MarkOrder& mark) {
          return mark.withdraws || mark.board != request->marks.front().board;
        }))
      return Error{ErrorKind::Malformed, "\"marks\" must have new marks for one board"};
  return AlarmRequest{*std::move(request)};
}

}  // namespace

Result<Mark> mark_of(const MarkOrder& order) {
  NewLine typed{order.from, order.to, order.label};
  typed.set_group(order.group);
  const auto line = checked_line(std::move(typed), DataSpec());
  if (!line) return line.error();
  for (const std::string& name : {line->label, line->group, line->group_column})
    if (name.size() > kAlarmNameBytesMax || printable(name, name.size()) != name)
      return make_error(ErrorKind::Malformed,
                        quoted_text(name) + " is not a printable name of at most " +
                            counted(kAlarmNameBytesMax, "byte"),
                        "choose a short name, such as clog");
  if (!order.job.empty() && !is_name(order.job))
    return make_error(ErrorKind::Malformed,
                      "--job: " + quoted_text(order.job) + " is no job's name",
                      "`signet models` lists the jobs");
  const Period period = line->period();
  Mark mark{.job = order.job,
            .from = log_time(period.from),
            .to = period.to ? std::optional(log_time(*period.to)) : std::nullopt,
            .label = line->label,
            .group = line->group,
            .group_column = line->group.empty() ? "" : line->group_column,
            .is_withdrawn = order.withdraws};
  if (!mark.from.is_valid() ||
      (mark.to && (!mark.to->is_valid() || ms_between(mark.from, *mark.to) <= 0)))
    return make_error(ErrorKind::Malformed, "a time of the period is out of range",
                      "write it like 2026-03-04 14:05");
  return mark;
}

std::string alarm_request_text(const AlarmRequest& request) {
  constexpr std::array kAsks{"alarms", "marks", "label", "notify", "import"};
  const Json head{{"version", kControlProtocol}, {"ask", kAsks.at(request.index())}};
  if (const auto* import = std::get_if<MarkImport>(&request))
    return print_json(head) + '\0' + print_json(object_of(*import));
  return print_json(std::visit([&head](const auto& one) { return object_of(one, head); }, request));
}

std::optional<Result<AlarmRequest>> read_alarm_request(std::string_view question) {
  const std::size_t end = std::min(question.find('\0'), question.size());
  const auto opened = open_question(question.substr(0, end));
  if (!opened) return std::nullopt;
  const auto& [ask, json] = *opened;
  if (ask == "import")
    return read_alarm_request_of<MarkImport>(
        parse_json(question.substr(std::min(end + 1, question.size()))));
  if (ask == "alarms") return read_alarm_request_of<AlarmsQuestion>(json);
  if (ask == "marks") return read_alarm_request_of<MarksQuestion>(json);
  if (ask == "label") return read_alarm_request_of<MarkOrder>(json);
  if (ask == "notify") return read_alarm_request_of<NotifyQuestion>(json);
  return std::nullopt;
}

Json board_alarms_json(const BoardAlarmsAnswer& board) {
  return object_of(board);
}

std::string alarms_answer(const AlarmsAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

Result<AlarmsAnswer> read_alarms(std::string_view answer) {
  auto alarms = read_answer<AlarmsAnswer>(answer);
  if (alarms && alarms->more && alarms->boards.empty()) return no_answer(R"("boards" is empty)");
  return alarms;
}

std::string marks_answer(const MarksAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

Result<MarksAnswer> read_marks_answer(std::string_view answer) {
  return read_answer<MarksAnswer>(answer);
}

std::string import_answer(const ImportAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

Result<ImportAnswer> read_import_answer(std::string_view answer) {
  return read_answer<ImportAnswer>(answer);
}

std::string notify_answer(const NotifyAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

Result<NotifyAnswer> read_notify_answer(std::string_view answer) {
  return read_answer<NotifyAnswer>(answer);
}

std::string marks_json(const MarksAnswer& answer) {
  return print_json(object_of(answer), 2) + "\n";
}

}  // namespace signet

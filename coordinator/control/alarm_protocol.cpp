#include "coordinator/control/alarm_protocol.hpp"

#include <algorithm>
#include <array>
#include <concepts>
#include <type_traits>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/protocol.hpp"
#include "core/base/error.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/periods/new_line.hpp"

namespace signet {
namespace alarm_protocol_detail {

/// `Value` is `Kind`, with or without const.
template <typename Value, typename Kind>
concept Is = std::same_as<std::remove_const_t<Value>, Kind>;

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

void each_field(Is<AlarmSilence> auto& silence, auto&& visit) {
  visit("cause", silence.cause);
  visit("job", silence.job);
  visit("reason", silence.reason);
  visit.later("remedy", silence.remedy);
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
}

void each_field(Is<MarksAnswer> auto& answer, auto&& visit) {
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

template <typename Value>
Json object_of(const Value& value, Json json = Json::object()) {
  each_field(value, FieldWriter{json});
  return json;
}

template <typename Value>
Json array_of(const std::vector<Value>& values) {
  Json list = Json::array();
  for (const Value& value : values) list.push_back(object_of(value));
  return list;
}

/// Returns the first wrong key, or "".
template <typename Value>
std::string read_object(const Json& json, Value& value) {
  FieldReader reader{json, ""};
  each_field(value, reader);
  return reader.wrong;
}

template <typename Value>
bool read_array(const Json& object, const char* key, std::vector<Value>& values) {
  const auto list = object.find(key);
  return list != object.end() && list->is_array() &&
         std::ranges::all_of(*list, [&](const Json& one) {
           return read_object(one, values.emplace_back()).empty();
         });
}

template <typename Request>
Result<AlarmRequest> read_request_of(const Json& json) {
  Request request;
  if (const std::string wrong = read_object(json, request); !wrong.empty())
    return Error{ErrorKind::Malformed, "\"" + wrong + "\" is missing or wrong"};
  if constexpr (std::same_as<Request, AlarmsQuestion>)
    if (request.days < 1 || request.days > AlarmDesk::kKeptDays)
      return Error{ErrorKind::Malformed, "\"days\" must be from 1 to 30"};
  return AlarmRequest{std::move(request)};
}

Json marks_object(const MarksAnswer& answer) {
  return object_of(answer, Json{{"marks", array_of(answer.marks)}});
}

}  // namespace alarm_protocol_detail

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
  constexpr std::array kAsks{"alarms", "marks", "label", "notify"};
  const Json head{{"version", kControlProtocol}, {"ask", kAsks.at(request.index())}};
  return print_json(std::visit(
      [&head](const auto& one) { return alarm_protocol_detail::object_of(one, head); }, request));
}

std::optional<Result<AlarmRequest>> read_alarm_request(std::string_view question) {
  using alarm_protocol_detail::read_request_of;
  const auto opened = open_question(question);
  if (!opened) return std::nullopt;
  const auto& [ask, json] = *opened;
  if (ask == "alarms") return read_request_of<AlarmsQuestion>(json);
  if (ask == "marks") return read_request_of<MarksQuestion>(json);
  if (ask == "label") return read_request_of<MarkOrder>(json);
  if (ask == "notify") return read_request_of<NotifyQuestion>(json);
  return std::nullopt;
}

Json board_alarms_json(const BoardAlarmsAnswer& board) {
  using namespace alarm_protocol_detail;
  Json json = object_of(board);
  json["silences"] = array_of(board.silences);
  json["alarms"] = array_of(board.alarms);
  return json;
}

std::string alarms_answer(const AlarmsAnswer& answer) {
  Json boards = Json::array();
  for (const BoardAlarmsAnswer& board : answer.boards) boards.push_back(board_alarms_json(board));
  return enveloped("answer", Json{{"boards", std::move(boards)}, {"more", answer.more}});
}

Result<AlarmsAnswer> read_alarms(std::string_view answer) {
  using namespace alarm_protocol_detail;
  const auto json = open_answer(answer);
  if (!json) return json.error();
  AlarmsAnswer alarms;
  FieldReader reader{*json, ""};
  reader("more", alarms.more);
  const auto boards = json->find("boards");
  if (!reader.wrong.empty() || boards == json->end() || !boards->is_array() ||
      (alarms.more && boards->empty()))
    return no_answer(R"("boards" or "more" is missing or wrong)");
  for (const Json& one : *boards) {
    BoardAlarmsAnswer& board = alarms.boards.emplace_back();
    if (!read_object(one, board).empty() || !read_array(one, "silences", board.silences) ||
        !read_array(one, "alarms", board.alarms))
      return no_answer("a board is wrong");
  }
  return alarms;
}

std::string marks_answer(const MarksAnswer& answer) {
  return enveloped("answer", alarm_protocol_detail::marks_object(answer));
}

Result<MarksAnswer> read_marks_answer(std::string_view answer) {
  using namespace alarm_protocol_detail;
  const auto json = open_answer(answer);
  if (!json) return json.error();
  MarksAnswer marks;
  if (!read_object(*json, marks).empty() || !read_array(*json, "marks", marks.marks))
    return no_answer("a mark is wrong");
  return marks;
}

std::string notify_answer(const NotifyAnswer& answer) {
  return enveloped("answer", alarm_protocol_detail::object_of(answer));
}

Result<NotifyAnswer> read_notify_answer(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  NotifyAnswer state;
  if (const std::string wrong = alarm_protocol_detail::read_object(*json, state); !wrong.empty())
    return no_answer("\"" + wrong + "\" is missing or wrong");
  return state;
}

std::string marks_json(const MarksAnswer& answer) {
  return print_json(alarm_protocol_detail::marks_object(answer), 2) + "\n";
}

}  // namespace signet

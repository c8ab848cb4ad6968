// Requests about alarms and marks:
//   {"version": 1, "ask": "alarms", "board": "", "after": "", "days": 7, "brief": false}
//   {"version": 1, "ask": "marks", "board": "east"}
//   {"version": 1, "ask": "label", "board": "east", "from": "2026-03-04 14:05", "to": "",
//    "class": "clog", "group": "", "job": "", "withdraw": false}              answered with {}
//   {"version": 1, "ask": "notify", "trial": true}
//   {"version": 1, "ask": "import"}, a zero byte, and {"marks": [objects as for "label"]}
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "coordinator/control/alarm_answers.hpp"
#include "core/base/json.hpp"

namespace signet {

struct MarksQuestion {
  std::string board;
};

/// The words of `signet label`.
struct MarkOrder {
  std::string board, from;
  std::string to = {}, label = {}, group = {}, job = {};
  bool withdraws = false;
};

/// Fails like checked_line(), and with Malformed for a name that no message can hold.
Result<Mark> mark_of(const MarkOrder& order);

/// Makes all of these marks or none. Those that the board's list has already are passed over.
struct MarkImport {
  std::vector<MarkOrder> marks = {};
};

struct ImportAnswer {
  std::uint64_t added = 0;
};

struct NotifyQuestion {
  bool sends_trial = false;
};

struct NotifyAnswer {
  bool is_waiting = false;   ///< a message has not been delivered yet
  std::string problem = {};  ///< why the last attempt has failed
};

using AlarmRequest =
    std::variant<AlarmsQuestion, MarksQuestion, MarkOrder, NotifyQuestion, MarkImport>;

std::string alarm_request_text(const AlarmRequest& request);
/// Returns nothing if the text is no such request. Fails with Malformed if it is invalid.
std::optional<Result<AlarmRequest>> read_alarm_request(std::string_view question);

std::string alarms_answer(const AlarmsAnswer& answer);
std::string marks_answer(const MarksAnswer& answer);
std::string import_answer(const ImportAnswer& answer);
std::string notify_answer(const NotifyAnswer& answer);
// For clients. They fail like read_status().
Result<AlarmsAnswer> read_alarms(std::string_view answer);
Result<MarksAnswer> read_marks_answer(std::string_view answer);
Result<ImportAnswer> read_import_answer(std::string_view answer);
Result<NotifyAnswer> read_notify_answer(std::string_view answer);

/// An element of "boards".
Json board_alarms_json(const BoardAlarmsAnswer& board);
/// With a final line break, for programs.
std::string marks_json(const MarksAnswer& answer);

}  // namespace signet

#include <array>
#include <string>

#include "agent/follow/alarm_journal.hpp"
#include "agent/label/mark_files.hpp"
#include "agent/label/table_edit.hpp"
#include "coordinator/control/alarm_protocol.hpp"
#include "coordinator/control/notices.hpp"
#include "core/base/check.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {
namespace alarms_detail {

constexpr std::int64_t kNow = 1'800'000'000;

/// Whatever the desk holds can be saved, sent and shown.
void check_desk(const AlarmDesk& desk) {
  const auto saved = decode_book(encode_book("ada", desk.book("ada")));
  SIGNET_CHECK(saved, "a book that is saved can be read");
  ModelOffers offers{"ada"};
  desk.complete(offers);
  SIGNET_CHECK(decode_model_message(encode_model_message(offers)), "a board can read its offers");
  const std::array sources{alarm_source(Deployments(), desk, "ada", kNow)};
  SIGNET_CHECK(read_alarms(alarms_answer(*answer_alarms(sources, {}, kNow))) &&
                   read_marks_answer(marks_answer(*answer_marks(sources, "ada"))),
               "a client can read the answers");
}

/// The message is also the file of a watcher.
void take_alarms(const BoardAlarms& news, AlarmDesk& desk) {
  desk.receive("ada", news, kNow);
  for (const AlarmsOfJob& job : news.jobs) {
    AlarmJournal journal(job);
    for (const BoardAlarm& run : job.alarms) journal.add(run, 1000 * kNow);
    SIGNET_CHECK(decode_model_message(encode_model_message(BoardAlarms{0, {journal.alarms()}})),
                 "the agent can read what the watcher saves");
  }
}

/// The message is also the board's file of marks.
void take_marks(const ModelOffers& offers) {
  for (const Mark& mark : offers.marks) {
    DataSpec spec;
    spec.series.group_column = mark.group_column;
    const auto table = parse_period_table(view_bytes(table_text({line_of(mark)})), "marks", spec);
    const std::size_t lines = table ? table->periods.size() : 0;
    SIGNET_CHECK(lines <= 1, "no text of a mark becomes a second line");
  }
}

/// The desk takes a part only after a report that announces it.
void return_marks(const BoardMarks& part, AlarmDesk& desk) {
  desk.report("ada", {.marks = {part.until, {}, part.digest}});
  desk.receive("ada", part, kNow);
  desk.forget("ada", {1000 * kNow, 0});
}

BoardAlarms some_alarms() {
  const LogTime from{1000 * kNow, 60}, to{1000 * kNow + 60'000, 60};
  return {kNow,
          {{"pumps", 9, {{3, 9, from, to, 5, kNow, "a", "clog"}}},
           {"odd",
            4,
            {{4,
              4,
              {0},
              {1},
              3,
              kNow,
              "",
              "",
              {{"flow", Direction::Low, AlarmCurve::of(2, std::vector<float>(20, 1))}, {"bar"}},
              true}}}}};
}

MarkOrder some_order() {
  return {"ada", "2027-01-15 09:00+01:00", "2027-01-15 10:00+01:00", "clog", "pump=a", "pumps"};
}

AlarmDesk some_desk() {
  AlarmDesk desk;
  desk.receive("ada", some_alarms(), kNow);
  desk.put("ada", *desk.with_marks("ada", {*mark_of(some_order())}, kNow));
  return desk;
}

}  // namespace alarms_detail

// The messages and files about alarms and marks, and the operator's requests and answers.
void fuzz_alarms(ByteView input) {
  using namespace alarms_detail;
  static const AlarmDesk start = some_desk();
  AlarmDesk desk = start;
  if (const auto message = decode_model_message(input)) {
    const auto again = decode_model_message(encode_model_message(*message));
    SIGNET_CHECK(again && *again == *message, "a decoded message is encoded without a loss");
    if (const auto* news = std::get_if<BoardAlarms>(&*message)) take_alarms(*news, desk);
    if (const auto* report = std::get_if<ModelReport>(&*message)) desk.report("ada", *report);
    if (const auto* offers = std::get_if<ModelOffers>(&*message)) take_marks(*offers);
    if (const auto* part = std::get_if<BoardMarks>(&*message)) return_marks(*part, desk);
  }
  if (const auto book = decode_book(input)) desk.put("ada", book->second);
  if (const auto request = read_alarm_request(to_text(input)); request && *request)
    if (const auto* order = std::get_if<MarkOrder>(&**request))
      if (const auto mark = mark_of(*order))
        if (const auto book = desk.with_marks("ada", {*mark}, kNow)) desk.put("ada", *book);
  if (desk.books() != start.books()) check_desk(desk);
  static_cast<void>(Notices::read(to_text(input)));
  static_cast<void>(read_alarms(to_text(input)));
  static_cast<void>(read_marks_answer(to_text(input)));
}

std::vector<Bytes> alarms_seeds() {
  using namespace alarms_detail;
  const AlarmDesk desk = some_desk();
  ModelOffers offers{"ada"};
  desk.complete(offers);
  const ModelReport report{.models = {{.job = "pumps", .watch = AlarmWatch::Stopped, .log = 2}},
                           .marks = {1000 * kNow, {{1000 * kNow, MarkOutcome::NoRows}}}};
  const std::array sources{alarm_source(Deployments(), desk, "ada", kNow)};
  return {encode_model_message(some_alarms()),
          encode_model_message(offers),
          encode_model_message(report),
          encode_model_message(BoardMarks{1000 * kNow, digest_of_marks({}), 0, offers.marks}),
          bytes_of(Notices().saved_text()),
          encode_book("ada", desk.book("ada")),
          bytes_of(alarm_request_text(some_order())),
          bytes_of(alarm_request_text(MarkImport{{some_order()}})),
          bytes_of(alarm_request_text(AlarmsQuestion{})),
          bytes_of(alarms_answer(*answer_alarms(sources, {}, kNow))),
          bytes_of(marks_answer(*answer_marks(sources, "ada")))};
}

}  // namespace signet::test

#include "agent/follow/alarm_journal.hpp"

#include <algorithm>
#include <limits>
#include <ranges>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {
namespace alarm_journal_detail {

/// Returns false if the name had to be changed for a message.
bool fit_name(std::string& name) {
  const std::string plain = printable(name, name.size());
  const std::string fitting(first_characters(plain, kAlarmNameBytesMax));
  return std::exchange(name, fitting) == fitting;
}

/// A logger may begin to write offsets in the middle of an alarm.
void agree_on_offsets(BoardAlarm& alarm) {
  if (alarm.from.offset_min.has_value() != alarm.to.offset_min.has_value())
    alarm.from.offset_min = alarm.to.offset_min;
  if (ms_between(alarm.from, alarm.to) <= 0)
    alarm.to = {alarm.from.clock_ms + 1000, alarm.from.offset_min};
}

bool is_of_kind(const BoardAlarm& alarm, const BoardAlarm& run) {
  return alarm.group == run.group && alarm.fault == run.fault &&
         alarm.is_unmarkable == run.is_unmarkable;
}

void extend(BoardAlarm& alarm, const BoardAlarm& run, std::uint32_t new_rows) {
  if (ms_between(alarm.from, run.from) < 0) alarm.from = run.from;
  if (ms_between(alarm.to, run.to) > 0) alarm.to = run.to;
  agree_on_offsets(alarm);
  alarm.rows += std::min(new_rows, std::numeric_limits<std::uint32_t>::max() - alarm.rows);
  alarm.columns = run.columns;
  if (alarm.group != run.group) alarm.group.clear();
  if (alarm.fault != run.fault) alarm.fault.clear();
}

}  // namespace alarm_journal_detail

AlarmJournal::AlarmJournal(AlarmsOfJob saved, std::int64_t now_ms) : all_(std::move(saved)) {
  for (BoardAlarm& alarm : all_.alarms)
    if (std::exchange(alarm.is_open, false)) note_change(alarm, Change::News, now_ms);
}

void AlarmJournal::note_change(BoardAlarm& alarm, Change change, std::int64_t now_ms) {
  all_.until =
      std::max(all_.until + 1, static_cast<std::uint64_t>(std::max<std::int64_t>(now_ms, 0)));
  alarm.number = all_.until;
  if (alarm.id == 0) alarm.id = alarm.number;
  change_ = std::max(change_, change);
}

/// Null if the run begins a new alarm.
BoardAlarm* AlarmJournal::alarm_for(const BoardAlarm& run) {
  using alarm_journal_detail::is_of_kind;
  const auto open = open_.find(run.group);
  BoardAlarm* last_of_day = nullptr;
  std::size_t of_day = 0;
  for (BoardAlarm& alarm : std::views::reverse(all_.alarms)) {
    const bool is_near = ms_between(alarm.to, run.from) < kApartMinMs &&
                         ms_between(run.to, alarm.from) < kApartMinMs;
    if (open != open_.end() ? alarm.id == open->second.alarm : is_near && is_of_kind(alarm, run))
      return &alarm;
    if (alarm.from.clock_ms / kMsPerDay == run.from.clock_ms / kMsPerDay && of_day++ == 0)
      last_of_day = &alarm;
  }
  if (of_day < kPerDayMax) return nullptr;
  last_of_day->is_summary = true;
  return last_of_day;
}

void AlarmJournal::add(BoardAlarm run, std::int64_t now_ms) {
  using namespace alarm_journal_detail;
  agree_on_offsets(run);
  if (run.rows < kRowsMin || !run.from.is_valid() || !run.to.is_valid()) return;
  for (std::string* name : {&run.group, &run.fault})
    if (!fit_name(*name)) run.is_unmarkable = true;
  for (std::string& column : run.columns) fit_name(column);
  const auto known = open_.find(run.group);
  const bool is_known = known != open_.end();
  const std::uint32_t new_rows = run.rows - (is_known ? std::min(known->second.rows, run.rows) : 0);
  if (is_known && run.is_open && new_rows == 0) return;

  BoardAlarm* alarm = alarm_for(run);
  if (alarm != nullptr) {
    extend(*alarm, run, new_rows);
  } else {
    if (all_.alarms.size() >= kKeptMax)
      all_.alarms.erase(std::ranges::min_element(all_.alarms, {}, &BoardAlarm::number));
    alarm = &all_.alarms.emplace_back(run);
  }
  note_change(*alarm, is_known && run.is_open ? Change::Growth : Change::News, now_ms);
  if (new_rows > 0) alarm->seen_s = static_cast<std::uint32_t>(now_ms / 1000);
  open_[run.group] = {alarm->id, run.rows};
  if (!run.is_open) open_.erase(run.group);
  alarm->is_open =
      std::ranges::any_of(open_, [&](const auto& one) { return one.second.alarm == alarm->id; });
}

void AlarmJournal::answer(std::span<const Mark> periods, std::int64_t now_ms) {
  for (BoardAlarm& alarm : all_.alarms) {
    const bool is_answered = !alarm.is_unmarkable && !unanswered_from(alarm, periods);
    if (std::exchange(alarm.is_answered, is_answered) != is_answered)
      note_change(alarm, Change::News, now_ms);
  }
}

void AlarmJournal::set_watch(AlarmWatch watch) {
  if (std::exchange(all_.watch, watch) != watch) change_ = Change::News;
}

}  // namespace signet

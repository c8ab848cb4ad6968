#include "coordinator/deployment/job_marks.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/wire/alarm_rules.hpp"

namespace signet {
namespace {

std::int64_t start_of_mark(const Mark& mark) {
  return mark.from.utc_ms();
}

/// A mark that touches an alarm has the right times, so a log without its rows has lost them.
bool can_answer(const Mark& mark) {
  return mark.waits() || mark.outcome == MarkOutcome::Taken ||
         mark.outcome == MarkOutcome::NoRows || mark.outcome == MarkOutcome::BeforeLog;
}

}  // namespace

JobMarks::Index::Index(std::vector<Mark> marks) : marks_(std::move(marks)) {
  std::ranges::stable_sort(marks_, {}, start_of_mark);
  std::int64_t reach_ms = std::numeric_limits<std::int64_t>::min();
  for (const Mark& mark : marks_) {
    reach_ms =
        mark.to ? std::max(reach_ms, mark.to->utc_ms()) : std::numeric_limits<std::int64_t>::max();
    reaches_ms_.push_back(reach_ms);
    with_offsets_ += mark.from.offset_min ? 1 : 0;
  }
}

std::span<const Mark> JobMarks::Index::near(const BoardAlarm& alarm) const {
  // Times with and without an offset are compared by their clocks, which differ by under a day.
  constexpr std::int64_t kDayMs = 86'400'000;
  const bool share_clock = with_offsets_ == (alarm.from.offset_min ? marks_.size() : 0);
  const std::int64_t margin_ms = share_clock ? 0 : kDayMs;
  const auto first =
      marks_.begin() + (std::ranges::upper_bound(reaches_ms_, alarm.from.utc_ms() - margin_ms) -
                        reaches_ms_.begin());
  return {first, std::ranges::lower_bound(first, marks_.end(), alarm.to.utc_ms() + margin_ms, {},
                                          start_of_mark)};
}

JobMarks::JobMarks(const AlarmBook& book, const std::string& job) {
  std::vector<Mark> marks;
  for (const Mark& mark : book.marks.marks)
    if (!mark.is_withdrawn && (mark.job.empty() || book.log_of(mark.job) == book.log_of(job)))
      marks.push_back(mark);
  drop_replaced(marks, [](const Mark& mark) { return mark.waits(); });
  all_ = Index(marks);
  std::erase_if(marks, [](const Mark& mark) { return !can_answer(mark); });
  valid_ = Index(std::move(marks));
}

std::optional<LogTime> JobMarks::unanswered_from(const BoardAlarm& alarm) const {
  if (alarm.is_answered) return std::nullopt;
  return signet::unanswered_from(alarm, counting_for(alarm).near(alarm));
}

const Mark* JobMarks::answer_to(const BoardAlarm& alarm) const {
  const auto rank = [](const Mark& mark) { return std::pair(!mark.label.empty(), mark.number); };
  const Mark* best = nullptr;
  for (const Mark& mark : counting_for(alarm).near(alarm))
    if (touches(mark, alarm) && (best == nullptr || rank(mark) > rank(*best))) best = &mark;
  return best;
}

const Mark* JobMarks::refusal_of(const BoardAlarm& alarm) const {
  const Mark* newest = nullptr;
  for (const Mark& mark : all_.near(alarm))
    if (touches(mark, alarm) && (newest == nullptr || mark.number > newest->number)) newest = &mark;
  return newest == nullptr || alarm.is_unmarkable || can_answer(*newest) ? nullptr : newest;
}

std::string alarm_kind(const BoardAlarm& alarm) {
  if (!alarm.fault.empty()) return alarm.fault;
  return alarm.is_summary && alarm.causes.empty() ? "several" : "anomaly";
}

}  // namespace signet

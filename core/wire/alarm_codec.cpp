#include "core/wire/alarm_codec.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <limits>
#include <map>
#include <string_view>
#include <utility>

#include "core/base/name.hpp"
#include "core/base/text.hpp"

namespace signet::alarm_codec {
namespace {

constexpr std::int16_t kNoOffset = std::numeric_limits<std::int16_t>::min();
constexpr std::uint16_t kOpen = 1, kAnswered = 2, kSummary = 4, kUnmarkable = 8;
constexpr unsigned kFirstDirectionBit = 4, kDirectionBits = 2, kDirectionMask = 3;
/// A group, a class and the columns.
constexpr std::size_t kNamesPerAlarm = 2 + kAlarmCausesMax;

Error wrong(const std::string& what) {
  return {ErrorKind::Malformed, "message about alarms: " + what};
}

/// The names of a job's alarms. Their numbers begin at 1, and 0 stands for none.
class Names {
 public:
  std::uint16_t number_of(const std::string& name) {
    if (name.empty()) return 0;
    const auto [entry, is_new] =
        numbers_.try_emplace(name, static_cast<std::uint16_t>(list_.size() + 1));
    if (is_new) list_.push_back(name);
    return entry->second;
  }
  const std::vector<std::string>& list() const { return list_; }

 private:
  std::map<std::string_view, std::uint16_t> numbers_;
  std::vector<std::string> list_;
};

fb::Alarm packed(const BoardAlarm& alarm, Names& names) {
  const std::uint16_t group = names.number_of(alarm.group), fault = names.number_of(alarm.fault);
  std::array<std::uint16_t, kAlarmCausesMax> columns{};
  int directions = 0;
  for (std::size_t i = 0; i < std::min(columns.size(), alarm.causes.size()); ++i) {
    columns.at(i) = names.number_of(alarm.causes[i].column);
    directions |= static_cast<int>(alarm.causes[i].direction)
                  << (kFirstDirectionBit + kDirectionBits * i);
  }
  const auto flags = static_cast<std::uint16_t>(
      directions | (alarm.is_open ? kOpen : 0) | (alarm.is_answered ? kAnswered : 0) |
      (alarm.is_summary ? kSummary : 0) | (alarm.is_unmarkable ? kUnmarkable : 0));
  return {alarm.id,
          alarm.number,
          alarm.from.clock_ms,
          alarm.to.clock_ms,
          alarm.rows,
          alarm.seen_s,
          alarm.from.offset_min.value_or(kNoOffset),
          alarm.to.offset_min.value_or(kNoOffset),
          group,
          fault,
          columns[0],
          columns[1],
          columns[2],
          flags};
}

flatbuffers::Offset<flatbuffers::Vector<const fb::AlarmCurve*>> store_curves(
    Builder& b, const std::vector<BoardAlarm>& alarms) {
  std::vector<fb::AlarmCurve> curves;
  for (std::size_t alarm = 0; alarm < alarms.size(); ++alarm)
    for (std::size_t i = 0; i < std::min(kAlarmCausesMax, alarms[alarm].causes.size()); ++i) {
      const auto& [column, direction, curve] = alarms[alarm].causes[i];
      if (!curve || !curve->is_valid() || column.empty()) continue;
      std::array<std::uint8_t, 2 * AlarmCurve::kSidePoints> points{};
      std::ranges::copy(curve->points, points.begin());
      curves.emplace_back(curve->usual, curve->low, curve->high, static_cast<std::uint16_t>(alarm),
                          static_cast<std::uint8_t>(i),
                          static_cast<std::uint8_t>(curve->points.size()),
                          flatbuffers::span<const std::uint8_t, points.size()>(points));
    }
  if (curves.empty()) return {};
  return b.CreateVectorOfStructs(curves);
}

flatbuffers::Offset<flatbuffers::String> unless_empty(Builder& b, const std::string& text) {
  return text.empty() ? flatbuffers::Offset<flatbuffers::String>() : b.CreateSharedString(text);
}

flatbuffers::Offset<fb::Mark> store_mark(Builder& b, const Mark& mark) {
  const auto job = unless_empty(b, mark.job), label = unless_empty(b, mark.label);
  const auto group = unless_empty(b, mark.group), column = unless_empty(b, mark.group_column);
  const auto log = unless_empty(b, mark.log);
  fb::MarkBuilder t(b);
  t.add_number(mark.number);
  t.add_from_ms(mark.from.clock_ms);
  if (mark.to) t.add_to_ms(mark.to->clock_ms);
  t.add_job(job);
  t.add_label(label);
  t.add_group(group);
  t.add_group_column(column);
  t.add_log(log);
  if (mark.from.offset_min) t.add_from_offset_min(*mark.from.offset_min);
  if (mark.to && mark.to->offset_min) t.add_to_offset_min(*mark.to->offset_min);
  t.add_is_withdrawn(mark.is_withdrawn);
  t.add_outcome(static_cast<std::uint8_t>(mark.outcome));
  return t.Finish();
}

/// False unless it is a short line of printable UTF-8.
bool read_name(const flatbuffers::String* text, std::string& name) {
  if (text == nullptr) return true;
  if (text->size() > kAlarmNameBytesMax) return false;
  name = text->str();
  return printable(name, name.size()) == name;
}

LogTime time_of(std::int64_t clock_ms, std::int16_t offset_min) {
  return {clock_ms, offset_min == kNoOffset ? std::nullopt : std::optional(offset_min)};
}

bool is_period(const LogTime& from, const LogTime& to) {
  return from.is_valid() && to.is_valid() && ms_between(from, to) > 0 &&
         from.offset_min.has_value() == to.offset_min.has_value();
}

/// `names` begins with "".
bool read_alarm(const fb::Alarm& t, const std::vector<std::string>& names, BoardAlarm& alarm) {
  if (std::max({t.group(), t.fault(), t.column_1(), t.column_2(), t.column_3()}) >= names.size())
    return false;
  alarm = {.id = t.id(),
           .number = t.number(),
           .from = time_of(t.from_ms(), t.from_offset_min()),
           .to = time_of(t.to_ms(), t.to_offset_min()),
           .rows = t.rows(),
           .seen_s = t.seen_s(),
           .group = names[t.group()],
           .fault = names[t.fault()],
           .is_open = (t.flags() & kOpen) != 0,
           .is_answered = (t.flags() & kAnswered) != 0,
           .is_summary = (t.flags() & kSummary) != 0,
           .is_unmarkable = (t.flags() & kUnmarkable) != 0};
  unsigned directions = unsigned{t.flags()} >> kFirstDirectionBit;
  for (const std::uint16_t column : {t.column_1(), t.column_2(), t.column_3()}) {
    const auto direction = static_cast<Direction>(directions & kDirectionMask);
    directions >>= kDirectionBits;
    if (column == 0 || names[column].empty()) continue;
    alarm.causes.push_back(
        {names[column], direction <= Direction::Low ? direction : Direction::Unknown});
  }
  return is_period(alarm.from, alarm.to);
}

/// The verifier does not check that the structs of a vector are aligned.
template <typename Struct>
Struct aligned_entry(const flatbuffers::Vector<const Struct*>& list, std::size_t index) {
  Struct aligned;
  std::memcpy(static_cast<void*>(&aligned), list.Data() + index * sizeof aligned, sizeof aligned);
  return aligned;
}

bool read_curve(const fb::AlarmCurve& t, std::vector<BoardAlarm>& alarms) {
  if (t.alarm() >= alarms.size() || t.column() >= alarms[t.alarm()].causes.size() ||
      t.count() > t.points()->size())
    return false;
  const auto points = std::span(t.points()->data(), t.count());
  const AlarmCurve curve{t.usual(), t.low(), t.high(), {points.begin(), points.end()}};
  return curve.is_valid() && !std::exchange(alarms[t.alarm()].causes[t.column()].curve, curve);
}

/// `room` is the number of alarms that the message may still have.
Result<AlarmsOfJob> read_job(const fb::JobAlarms& t, std::size_t room) {
  AlarmsOfJob job{.job = "", .until = t.until(), .watch = watch_of(t.watch()), .log = t.log()};
  if (!read_name(t.job(), job.job) || !is_name(job.job)) return wrong("a job has an invalid name");
  job.scored_ms = t.scored_ms();
  if (t.alarms() == nullptr) return job;
  const std::size_t count = t.alarms()->size();
  if (count > room) return wrong("too many alarms");
  std::vector<std::string> names{""};
  if (t.names() != nullptr) {
    if (t.names()->size() > count * kNamesPerAlarm) return wrong("too many names");
    for (const flatbuffers::String* name : *t.names())
      if (!read_name(name, names.emplace_back())) return wrong("a name is invalid");
  }
  job.alarms.resize(count);
  for (std::size_t i = 0; i < count; ++i)
    if (!read_alarm(aligned_entry(*t.alarms(), i), names, job.alarms[i]))
      return wrong("an alarm has invalid times or names");
  for (std::size_t i = 0; t.curves() != nullptr && i < t.curves()->size(); ++i)
    if (!read_curve(aligned_entry(*t.curves(), i), job.alarms)) return wrong("a curve is invalid");
  return job;
}

MarkOutcome outcome_of(std::uint8_t number) {
  const auto outcome = static_cast<MarkOutcome>(number);
  return outcome <= MarkOutcome::BeforeLog ? outcome : MarkOutcome::Refused;
}

bool read_mark(const fb::Mark& t, Mark& mark) {
  mark = {.number = t.number(),
          .from = time_of(t.from_ms(), t.from_offset_min().value_or(kNoOffset)),
          .is_withdrawn = t.is_withdrawn(),
          .outcome = outcome_of(t.outcome())};
  if (const auto to_ms = t.to_ms())
    mark.to = time_of(*to_ms, t.to_offset_min().value_or(kNoOffset));
  const auto read_job_name = [](const flatbuffers::String* text, std::string& name) {
    return read_name(text, name) && (name.empty() || is_name(name));
  };
  return mark.number != 0 && (mark.to ? is_period(mark.from, *mark.to) : mark.from.is_valid()) &&
         read_job_name(t.job(), mark.job) && read_job_name(t.log(), mark.log) &&
         read_name(t.label(), mark.label) && read_name(t.group(), mark.group) &&
         read_name(t.group_column(), mark.group_column);
}

}  // namespace

flatbuffers::Offset<fb::BoardAlarms> store(Builder& b, const BoardAlarms& alarms) {
  std::vector<flatbuffers::Offset<fb::JobAlarms>> jobs;
  for (const AlarmsOfJob& job : alarms.jobs) {
    Names names;
    std::vector<fb::Alarm> all;
    all.reserve(job.alarms.size());
    for (const BoardAlarm& alarm : job.alarms) all.push_back(packed(alarm, names));
    const auto name = b.CreateString(job.job);
    const auto texts = b.CreateVectorOfStrings(names.list());
    const auto structs = b.CreateVectorOfStructs(all);
    const auto curves = store_curves(b, job.alarms);
    jobs.push_back(fb::CreateJobAlarms(b, name, job.until, texts, structs,
                                       static_cast<std::uint8_t>(job.watch), job.log, job.scored_ms,
                                       curves));
  }
  return fb::CreateBoardAlarmsDirect(b, alarms.sent_s, &jobs, alarms.starts_wait_s,
                                     alarms.ends_wait_s);
}

flatbuffers::Offset<List<fb::SavedAlarms>> store(Builder& b, const SavedAlarmNumbers& numbers) {
  if (numbers.empty()) return {};
  std::vector<flatbuffers::Offset<fb::SavedAlarms>> list;
  list.reserve(numbers.size());
  for (const auto& [job, until] : numbers)
    list.push_back(fb::CreateSavedAlarmsDirect(b, job.c_str(), until));
  return b.CreateVector(list);
}

flatbuffers::Offset<List<fb::Mark>> store(Builder& b, const std::vector<Mark>& marks) {
  if (marks.empty()) return {};
  std::vector<flatbuffers::Offset<fb::Mark>> list;
  list.reserve(marks.size());
  for (const Mark& mark : marks) list.push_back(store_mark(b, mark));
  return b.CreateVector(list);
}

flatbuffers::Offset<fb::MarkReport> store(Builder& b, const MarkReport& report) {
  if (report == MarkReport()) return {};
  std::vector<flatbuffers::Offset<fb::RefusedMark>> refused;
  refused.reserve(report.refused.size());
  for (const RefusedMark& one : report.refused)
    refused.push_back(fb::CreateRefusedMark(b, one.number, static_cast<std::uint8_t>(one.outcome)));
  const auto& row = report.newest_row;
  return fb::CreateMarkReportDirect(
      b, report.until, refused.empty() ? nullptr : &refused, report.digest,
      row ? std::optional(row->clock_ms) : std::nullopt, row ? row->offset_min : std::nullopt);
}

flatbuffers::Offset<fb::BoardMarks> store(Builder& b, const BoardMarks& part) {
  return fb::CreateBoardMarks(b, part.until, part.digest, part.after, store(b, part.marks));
}

Result<BoardAlarms> read(const fb::BoardAlarms& table) {
  BoardAlarms alarms{table.sent_s(), {}, table.starts_wait_s(), table.ends_wait_s()};
  if (table.jobs() == nullptr) return alarms;
  if (table.jobs()->size() > kOfferedJobsMax) return wrong("too many jobs");
  std::size_t room = kBoardAlarmsMax;
  for (const fb::JobAlarms* one : *table.jobs()) {
    auto job = read_job(*one, room);
    if (!job) return job.error();
    room -= job->alarms.size();
    alarms.jobs.push_back(*std::move(job));
  }
  return alarms;
}

Result<SavedAlarmNumbers> read(const List<fb::SavedAlarms>* list) {
  SavedAlarmNumbers numbers;
  if (list == nullptr) return numbers;
  if (list->size() > kOfferedJobsMax) return wrong("too many jobs");
  for (const fb::SavedAlarms* one : *list) {
    std::string job;
    if (!read_name(one->job(), job) || !is_name(job)) return wrong("a job has an invalid name");
    numbers[job] = one->until();
  }
  return numbers;
}

Result<std::vector<Mark>> read(const List<fb::Mark>* list) {
  std::vector<Mark> marks;
  if (list == nullptr) return marks;
  if (list->size() > kListedMarksMax) return wrong("too many marks");
  for (const fb::Mark* one : *list)
    if (!read_mark(*one, marks.emplace_back())) return wrong("a mark has invalid times or names");
  return marks;
}

Result<MarkReport> read(const fb::MarkReport* table) {
  if (table == nullptr) return MarkReport();
  MarkReport report{table->until(), {}, table->digest()};
  if (const auto ms = table->newest_row_ms())
    report.newest_row = time_of(*ms, table->newest_row_offset_min().value_or(kNoOffset));
  if (report.newest_row && !report.newest_row->is_valid())
    return wrong("a row has an invalid time");
  if (table->refused() == nullptr) return report;
  if (table->refused()->size() > kSentMarksMax) return wrong("too many refused marks");
  for (const fb::RefusedMark* one : *table->refused())
    report.refused.push_back(
        {one->number(), std::max(outcome_of(one->outcome()), MarkOutcome::Refused)});
  return report;
}

Result<BoardMarks> read(const fb::BoardMarks& table) {
  if (table.marks() != nullptr && table.marks()->size() > kSentMarksMax)
    return wrong("too many marks");
  auto marks = read(table.marks());
  if (!marks) return marks.error();
  std::uint64_t last = table.after();
  for (const Mark& mark : *marks)
    if (mark.number <= std::exchange(last, mark.number) || mark.number > table.until())
      return wrong("the marks are not in order");
  return BoardMarks{table.until(), table.digest(), table.after(), *std::move(marks)};
}

AlarmWatch watch_of(std::uint8_t number) {
  const auto watch = static_cast<AlarmWatch>(number);
  return watch <= AlarmWatch::Starting ? watch : AlarmWatch::None;
}

}  // namespace signet::alarm_codec

#include "coordinator/control/alarm_answers.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <tuple>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/answer_command.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {
namespace alarm_answers_detail {

constexpr std::int64_t kDayS = 86'400;

const char* refusal_text(MarkOutcome outcome) {
  switch (outcome) {
    case MarkOutcome::Waiting:
    case MarkOutcome::Taken: return "";
    case MarkOutcome::Refused: break;
    case MarkOutcome::NoRows:
      return "the log has no rows in this period; check its times and group";
    case MarkOutcome::BeforeLog:
      return "the log has no rows this old; check the times, or restore its older files";
    case MarkOutcome::OtherClock:
      return "the log has another clock; write the times as `signet alarms` does, with or without "
             "an offset from UTC";
    case MarkOutcome::Overlap:
      return "it overlaps a period with another class; let one end where the other begins";
    case MarkOutcome::Private: return "the board has a privacy limit, or only private jobs";
    case MarkOutcome::UnknownLog:
      return "the board has several logs, or none; choose one with --job";
    case MarkOutcome::NoGroups:
      return "no job of the log has this column as its data.group; check --group";
    case MarkOutcome::Replaced: return "a later mark for the same log has the same start";
    case MarkOutcome::Full: return "the board has 5,000 marks, which is its limit; withdraw one";
    case MarkOutcome::Postponed:
      return "the board cannot check or save it yet, and tries again before each run";
  }
  return "the board gives a reason that only a later release knows";
}

bool waits(const Mark& mark) {
  return mark.outcome == MarkOutcome::Waiting || mark.outcome == MarkOutcome::Postponed;
}

std::vector<AlarmSilence> silences_of_jobs(const Deployments& deployments, const BoardRecord& board,
                                           const AlarmBook& book) {
  std::vector<AlarmSilence> silences;
  const auto add = [&](const char* cause, const std::string& job, const std::string& reason) {
    if (!deployments.schedule(job).is_retired) silences.push_back({cause, reason, job});
  };
  for (const BoardModel& model : board.models)
    if (model.outcome == OfferOutcome::Private)
      add("private_job", model.job, "the job " + quoted_text(model.job) + " is private");
  for (const auto& [job, watch] : book.watches) {
    if (watch.state == AlarmWatch::Stopped)
      add("no_service", job,
          "the prediction service is not running; start it on the board with `sudo systemctl "
          "enable --now signet-predict@" +
              job + "`");
    if (watch.state == AlarmWatch::WithoutRows)
      add("no_rows", job,
          "the prediction service of " + quoted_text(job) +
              " gets no usable rows; check the logger and its sensors");
  }
  if (silences.empty() && book.watches.empty())
    silences.push_back({"no_model", "no model of an anomaly job or a job for faults is in use"});
  return silences;
}

std::uint8_t log_of(const AlarmBook& book, const std::string& job) {
  const auto watch = book.watches.find(job);
  return watch == book.watches.end() ? 0 : watch->second.log;
}

/// Finds the few marks that may touch an alarm, without a look at all of them.
class MarkIndex {
 public:
  explicit MarkIndex(std::vector<Mark> marks) : marks_(std::move(marks)) {
    std::ranges::stable_sort(marks_, {}, start_of);
    std::int64_t reach_ms = std::numeric_limits<std::int64_t>::min();
    for (const Mark& mark : marks_) {
      reach_ms = mark.to ? std::max(reach_ms, mark.to->utc_ms())
                         : std::numeric_limits<std::int64_t>::max();
      reaches_ms_.push_back(reach_ms);
      with_offsets_ += mark.from.offset_min ? 1 : 0;
    }
  }

  std::span<const Mark> near(const BoardAlarm& alarm) const {
    // Times with and without an offset are compared by their clocks, which differ by under a day.
    const bool share_clock = with_offsets_ == (alarm.from.offset_min ? marks_.size() : 0);
    const std::int64_t margin_ms = share_clock ? 0 : kMsPerDay;
    const auto first =
        marks_.begin() + (std::ranges::upper_bound(reaches_ms_, alarm.from.utc_ms() - margin_ms) -
                          reaches_ms_.begin());
    return {first, std::ranges::lower_bound(first, marks_.end(), alarm.to.utc_ms() + margin_ms, {},
                                            start_of)};
  }

 private:
  static std::int64_t start_of(const Mark& mark) { return mark.from.utc_ms(); }

  std::vector<Mark> marks_;
  std::vector<std::int64_t> reaches_ms_;  // the latest end up to each mark
  std::size_t with_offsets_ = 0;
};

/// The marks that are meant for the log of a job.
struct JobMarks {
  MarkIndex valid, refused;
};

JobMarks marks_of(const AlarmBook& book, const std::string& job) {
  std::vector<Mark> valid, refused;
  for (const Mark& mark : book.marks) {
    if (mark.is_withdrawn || (!mark.job.empty() && log_of(book, mark.job) != log_of(book, job)))
      continue;
    if (waits(mark))
      std::erase_if(valid, [&mark](const Mark& earlier) { return mark.replaces(earlier); });
    (waits(mark) || mark.outcome == MarkOutcome::Taken ? valid : refused).push_back(mark);
  }
  return {MarkIndex(std::move(valid)), MarkIndex(std::move(refused))};
}

struct Listed {
  const std::string* job;
  const JobMarks* marks;
  const BoardAlarm* alarm;
  std::optional<LogTime> unanswered_from;

  auto age() const { return std::tuple(alarm->seen_s, alarm->from.utc_ms(), alarm->id); }
};

const Mark* last_touching(const MarkIndex& index, const BoardAlarm& alarm) {
  const std::span<const Mark> marks = index.near(alarm);
  const auto found = std::find_if(marks.rbegin(), marks.rend(),
                                  [&](const Mark& mark) { return touches(mark, alarm); });
  return found == marks.rend() ? nullptr : &*found;
}

std::string state_text(const Listed& one) {
  const Mark* mark = last_touching(one.marks->valid, *one.alarm);
  if (!one.unanswered_from && mark == nullptr) return "answered on the board";
  if (!one.unanswered_from)
    return "answered: " + (mark->label.empty() ? "left out" : mark->label) +
           (waits(*mark) ? " (waiting)" : "");
  if (one.alarm->is_unmarkable) return "cannot be marked";
  if (last_touching(one.marks->refused, *one.alarm) != nullptr) return "unanswered: mark refused";
  return mark != nullptr ? "unanswered after its mark" : "unanswered";
}

void add_commands(const Listed& one, const AlarmSource& board, AlarmAnswer& answer) {
  const BoardAlarm& alarm = *one.alarm;
  // A summary has normal rows and other faults between its alarms.
  if (!one.unanswered_from || alarm.is_unmarkable || alarm.is_summary) return;
  // A space keeps a name from being taken for an option.
  const std::string name = (board.name.starts_with('-') ? " " : "") + board.name;
  const LabelCall call{"signet label " + shell_word(name),
                       log_of(*board.book, *one.job) == 0 ? "" : " --job=" + *one.job};
  NewLine line{log_time_text(*one.unanswered_from), answer.to,
               alarm.fault.empty() ? "fault" : alarm.fault, "", alarm.group};
  const auto confirm = answer_command(call, line);
  line.label = "normal";
  const auto dismiss = answer_command(call, line);
  if (!confirm || !dismiss) return;
  answer.confirm = *confirm;
  answer.dismiss = *dismiss;
}

AlarmAnswer answer_of(const Listed& one, const AlarmSource& board) {
  const BoardAlarm& alarm = *one.alarm;
  AlarmAnswer answer{.job = *one.job,
                     .from = log_time_text(alarm.from),
                     .to = log_time_text(alarm.to),
                     .rows = alarm.rows,
                     .group = alarm.group,
                     .fault = alarm.fault,
                     .columns = alarm.columns,
                     .seen = alarm.seen_s,
                     .open = alarm.is_open,
                     .summary = alarm.is_summary,
                     .answered = !one.unanswered_from,
                     .state = state_text(one)};
  add_commands(one, board, answer);
  return answer;
}

/// The log's clock is unknown here, so its present follows from the alarm that has grown last.
void add_hours(std::span<const Listed> all, std::int64_t now, BoardAlarmsAnswer& answer) {
  const BoardAlarm& newest = *std::ranges::max_element(all, {}, &Listed::age)->alarm;
  const std::int64_t present_ms =
      newest.to.clock_ms - 1 + 1000 * std::max<std::int64_t>(0, now - newest.seen_s);
  const std::int64_t first_ms = (present_ms / kMsPerDay - kAlarmDays) * kMsPerDay;
  const std::int64_t count = (present_ms - first_ms) / kMsPerHour + 1;
  answer.first_day = log_time_text({first_ms}).substr(0, std::string_view("2026-03-04").size());
  answer.hours.assign(static_cast<std::size_t>(count), '.');
  for (const Listed& one : all) {
    const auto hour_of = [&](std::int64_t ms) {
      return static_cast<std::size_t>(
          std::clamp<std::int64_t>((ms - first_ms) / kMsPerHour, 0, count - 1));
    };
    for (std::size_t hour = hour_of(one.alarm->from.clock_ms);
         hour <= hour_of(one.alarm->to.clock_ms - 1); ++hour)
      if (answer.hours[hour] != '!') answer.hours[hour] = one.unanswered_from ? '!' : 'a';
  }
}

Result<const AlarmSource*> board_named(std::span<const AlarmSource> boards,
                                       const std::string& name) {
  const auto found = std::ranges::find(boards, name, &AlarmSource::name);
  if (found == boards.end()) return unknown_board(name);
  return &*found;
}

}  // namespace alarm_answers_detail

Error unknown_board(const std::string& name) {
  return make_error(ErrorKind::Missing, "there is no board " + quoted_text(name),
                    "`signet models` lists the boards");
}

AlarmSource alarm_source(const Deployments& deployments, const AlarmDesk& desk,
                         const std::string& board) {
  AlarmSource source{board};
  if (const auto book = desk.books().find(board); book != desk.books().end())
    source.book = book->second;
  const auto known = deployments.record().boards.find(board);
  if (known == deployments.record().boards.end()) {
    source.silences = {{"never_connected", "there has been no connection yet"}};
    return source;
  }
  const BoardRecord& record = known->second;
  source.heard = record.heard;
  if (!record.knows_alarms) {
    source.silences = {{"old_release", "releases before 0.13 send none; upgrade the agent"}};
  } else if (record.budget.limit) {
    source.silences = {{"privacy_limit", "a board with a privacy limit sends none"}};
  } else if (record.support != ModelSupport::Offers) {
    source.silences = {{"no_files", "the agent is set to keep no model files"}};
  } else {
    source.silences = alarm_answers_detail::silences_of_jobs(deployments, record, desk.book(board));
  }
  return source;
}

std::vector<AlarmSilence> silences_of(const AlarmSource& board) {
  if (board.connected || !board.silences.empty()) return board.silences;
  return {{"away", "not connected; newer alarms arrive with the next connection"}};
}

BoardAlarmsAnswer answer_alarms(const AlarmSource& board, std::int64_t days, std::size_t count_max,
                                std::int64_t now) {
  using namespace alarm_answers_detail;
  BoardAlarmsAnswer answer{board.name, board.heard, board.connected, silences_of(board)};
  if (board.book == nullptr) return answer;
  const std::vector<AlarmsOfJob> jobs = board.book->alarms();
  std::vector<JobMarks> marks;
  marks.reserve(jobs.size());
  std::vector<Listed> all;
  for (const AlarmsOfJob& job : jobs) {
    const JobMarks& own = marks.emplace_back(marks_of(*board.book, job.job));
    for (const BoardAlarm& alarm : job.alarms)
      if (alarm.seen_s >= now - days * kDayS)
        all.push_back(
            {&job.job, &own, &alarm,
             alarm.is_answered ? std::nullopt : unanswered_from(alarm, own.valid.near(alarm))});
  }
  if (all.empty()) return answer;
  add_hours(all, now, answer);
  const auto is_unanswered = [](const Listed& one) { return one.unanswered_from.has_value(); };
  answer.total = all.size();
  answer.unanswered = static_cast<std::uint64_t>(std::ranges::count_if(all, is_unanswered));
  if (all.size() > count_max) {
    const auto end = all.begin() + static_cast<std::ptrdiff_t>(count_max);
    std::ranges::nth_element(all, end, std::greater(), [&](const Listed& one) {
      return std::pair(is_unanswered(one), one.age());
    });
    all.erase(end, all.end());
  }
  std::ranges::sort(all, std::greater(), [](const Listed& one) {
    return std::tuple(one.alarm->from.utc_ms(), one.alarm->id);
  });
  for (const Listed& one : all) answer.alarms.push_back(answer_of(one, board));
  return answer;
}

Result<AlarmsAnswer> answer_alarms(std::span<const AlarmSource> boards,
                                   const AlarmsQuestion& question, std::int64_t now) {
  // Writing an alarm takes about as long as counting fifty.
  constexpr std::size_t kBriefAlarms = 300, kWorkMax = 50'000, kWorkPerListed = 50;
  if (!question.board.empty()) {
    const auto board = alarm_answers_detail::board_named(boards, question.board);
    if (!board) return board.error();
    return AlarmsAnswer{{answer_alarms(**board, question.days, kBoardAlarmsMax, now)}};
  }
  const auto with_alarms = static_cast<std::size_t>(std::ranges::count_if(
      boards, [](const AlarmSource& one) { return one.book && !one.book->packed.empty(); }));
  const std::size_t count_max =
      question.brief ? 1 + kBriefAlarms / std::max<std::size_t>(with_alarms, 1) : kBoardAlarmsMax;
  AlarmsAnswer answer;
  auto next = std::ranges::upper_bound(boards, question.after, {}, &AlarmSource::name);
  for (std::size_t work = 0; next != boards.end() && work < kWorkMax; ++next) {
    const auto& board =
        answer.boards.emplace_back(answer_alarms(*next, question.days, count_max, now));
    work += static_cast<std::size_t>(board.total) + kWorkPerListed * (1 + board.alarms.size());
  }
  answer.more = next != boards.end();
  return answer;
}

Result<MarksAnswer> answer_marks(std::span<const AlarmSource> boards, const std::string& board) {
  using namespace alarm_answers_detail;
  const auto source = board_named(boards, board);
  if (!source) return source.error();
  MarksAnswer answer{.connected = (*source)->connected};
  if ((*source)->book == nullptr) return answer;
  const AlarmBook& book = *(*source)->book;
  answer.incomplete = book.lacks_marks() || book.marks.size() >= kKeptMarksMax;
  for (const Mark& mark : book.marks) {
    if (mark.is_withdrawn && !waits(mark)) continue;
    const char* settled = mark.outcome == MarkOutcome::Taken ? "taken" : "refused";
    answer.marks.push_back({log_time_text(mark.from), mark.to ? log_time_text(*mark.to) : "",
                            mark.label, mark.group, mark.job, mark.is_withdrawn,
                            waits(mark) ? "waiting" : settled, refusal_text(mark.outcome)});
  }
  return answer;
}

}  // namespace signet

#include "coordinator/deployment/alarm_desk.hpp"

#include <algorithm>
#include <cstring>
#include <functional>
#include <iterator>
#include <limits>
#include <optional>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace alarm_desk_detail {

constexpr std::int64_t kDayS = 86'400;

/// `ahead_s` is by how much the board's clock is wrong.
void merge(AlarmsOfJob& known, std::vector<BoardAlarm> changes, std::int64_t ahead_s,
           std::int64_t now) {
  std::map<std::uint64_t, std::size_t> places;
  for (std::size_t i = 0; i < known.alarms.size(); ++i) places[known.alarms[i].id] = i;
  for (BoardAlarm& alarm : changes) {
    alarm.seen_s = static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(alarm.seen_s - ahead_s, 0, std::max<std::int64_t>(now, 0)));
    const auto [place, is_new] = places.try_emplace(alarm.id, known.alarms.size());
    (is_new ? known.alarms.emplace_back() : known.alarms[place->second]) = std::move(alarm);
  }
}

void drop_old(std::vector<AlarmsOfJob>& jobs, std::int64_t now) {
  using Age = std::pair<std::uint32_t, std::uint64_t>;
  const auto age_of = [](const BoardAlarm& alarm) { return Age(alarm.seen_s, alarm.id); };
  std::vector<Age> ages;
  for (const AlarmsOfJob& job : jobs)
    std::ranges::transform(job.alarms, std::back_inserter(ages), age_of);
  std::optional<Age> dropped;  // the newest one that has no room
  if (ages.size() > kBoardAlarmsMax) {
    std::ranges::nth_element(ages, ages.begin() + kBoardAlarmsMax, std::greater());
    dropped = ages[kBoardAlarmsMax];
  }
  for (AlarmsOfJob& job : jobs)
    std::erase_if(job.alarms, [&](const BoardAlarm& alarm) {
      return alarm.seen_s < now - AlarmDesk::kKeptDays * kDayS || age_of(alarm) <= dropped;
    });
  std::erase_if(jobs, [](const AlarmsOfJob& job) { return job.alarms.empty(); });
}

Bytes packed(std::vector<AlarmsOfJob> jobs) {
  return jobs.empty() ? Bytes() : encode_model_message(BoardAlarms{0, std::move(jobs)});
}

AlarmsOfJob& job_named(std::vector<AlarmsOfJob>& jobs, const std::string& name) {
  const auto found = std::ranges::find(jobs, name, &AlarmsOfJob::job);
  return found != jobs.end() ? *found : jobs.emplace_back(AlarmsOfJob{name});
}

/// Forgets the jobs of which nothing but a number is left, and those beyond the limit of a message.
void limit_jobs(AlarmBook& book, std::vector<AlarmsOfJob>& jobs) {
  std::size_t room = kOfferedJobsMax - book.watches.size();
  for (auto job = book.until.begin(); job != book.until.end();) {
    const bool is_watched = book.watches.contains(job->first);
    const bool stays =
        is_watched || (room > 0 && std::ranges::count(jobs, job->first, &AlarmsOfJob::job) > 0);
    room -= stays && !is_watched ? 1 : 0;
    job = stays ? std::next(job) : book.until.erase(job);
  }
  std::erase_if(jobs, [&](const AlarmsOfJob& job) { return !book.until.contains(job.job); });
}

MarkOutcome outcome_in(const MarkReport& report, std::uint64_t number) {
  if (number > report.until) return MarkOutcome::Waiting;
  const auto refused = std::ranges::find(report.refused, number, &RefusedMark::number);
  return refused != report.refused.end() ? refused->outcome : MarkOutcome::Taken;
}

void use_outcomes(const MarkReport& report, std::vector<Mark>& marks) {
  std::vector<Mark> taken;
  for (Mark& mark : marks) {
    const MarkOutcome before = std::exchange(mark.outcome, outcome_in(report, mark.number));
    if (mark.outcome == MarkOutcome::Taken && before != MarkOutcome::Taken) taken.push_back(mark);
  }
  for (const Mark& mark : taken)
    std::erase_if(marks, [&mark](const Mark& earlier) { return mark.replaces(earlier); });
}

}  // namespace alarm_desk_detail

std::vector<AlarmsOfJob> AlarmBook::alarms() const {
  if (packed.empty()) return {};
  auto message = decode_saved<BoardAlarms>(packed);
  SIGNET_CHECK(message, "these alarms were decoded before");
  return std::move(message->jobs);
}

const AlarmBook& AlarmDesk::book(const std::string& board) const {
  static const AlarmBook none;
  const auto found = books_.find(board);
  return found == books_.end() ? none : *found->second;
}

void AlarmDesk::put(const std::string& board, AlarmBook book) {
  if (book == this->book(board)) return;
  changed_.insert(board);
  if (book == AlarmBook()) {
    books_.erase(board);
  } else {
    books_[board] = std::make_shared<const AlarmBook>(std::move(book));
  }
}

void AlarmDesk::rename(const std::string& from, const std::string& to) {
  put(to, book(from));
  if (from != to) put(from, {});
}

void AlarmDesk::forget(const std::string& board) {
  AlarmBook rest{.marks = book(board).marks};
  for (Mark& mark : rest.marks) mark.outcome = MarkOutcome::Waiting;
  put(board, std::move(rest));
}

void AlarmDesk::complete(ModelOffers& offers) const {
  const AlarmBook& known = book(offers.name);
  offers.takes_alarms = true;
  offers.saved_alarms = known.until;
  offers.marks_after = known.marks_until;
  for (const Mark& mark : known.marks)
    if (mark.number > known.marks_until) offers.marks.push_back(mark);
}

bool AlarmDesk::receive(const std::string& board, BoardAlarms news, std::int64_t now) {
  using namespace alarm_desk_detail;
  constexpr std::int64_t kTimeMax = std::numeric_limits<std::uint32_t>::max();
  const std::int64_t ahead_s = std::clamp<std::int64_t>(news.sent_s, 0, kTimeMax) - now;
  AlarmBook changed = book(board);
  std::vector<AlarmsOfJob> jobs = changed.alarms();
  for (AlarmsOfJob& job : news.jobs) {
    changed.until[job.job] = job.until;
    merge(job_named(jobs, job.job), std::move(job.alarms), ahead_s, now);
  }
  drop_old(jobs, now);
  limit_jobs(changed, jobs);
  changed.packed = packed(std::move(jobs));
  const bool has_other_numbers = changed.until != book(board).until;
  put(board, std::move(changed));
  return has_other_numbers;
}

bool AlarmDesk::report(const std::string& board, const ModelReport& report) {
  using namespace alarm_desk_detail;
  AlarmBook changed = book(board);
  changed.watches.clear();
  for (const BoardModel& model : report.models)
    if (model.watch != AlarmWatch::None) changed.watches[model.job] = {model.watch, model.log};
  if (changed.until.size() + changed.watches.size() > kOfferedJobsMax) {
    std::vector<AlarmsOfJob> jobs = changed.alarms();
    limit_jobs(changed, jobs);
    changed.packed = packed(std::move(jobs));
  }
  use_outcomes(report.marks, changed.marks);
  // A board that confirms its marks needs no answer.
  const bool needs_marks =
      std::exchange(changed.marks_until, report.marks.until) > report.marks.until;
  put(board, std::move(changed));
  return needs_marks;
}

Result<AlarmBook> AlarmDesk::with_mark(const std::string& board, Mark mark,
                                       std::int64_t now) const {
  AlarmBook changed = book(board);
  std::vector<Mark>& marks = changed.marks;
  const std::uint64_t last = std::max(marks.empty() ? 0 : marks.back().number, changed.marks_until);
  if (last == std::numeric_limits<std::uint64_t>::max())
    return make_error(ErrorKind::Full, quoted_text(board) + " reports a mark that was never made",
                      "revoke the board, and let it join again");
  mark.number = std::max(last + 1, static_cast<std::uint64_t>(now) * 1000);
  mark.outcome = MarkOutcome::Waiting;
  const auto is_replaced = [&mark](const Mark& earlier) { return mark.replaces(earlier); };
  const auto replaced = std::find_if(marks.rbegin(), marks.rend(), is_replaced);
  const bool may_be_on_board = changed.lacks_marks() || marks.size() >= kKeptMarksMax;
  if (mark.is_withdrawn && (replaced == marks.rend() ? !may_be_on_board : replaced->is_withdrawn))
    return make_error(ErrorKind::Missing, "no mark of " + quoted_text(board) + " has this start",
                      "`signet label " + board + "` lists them with their times and groups");
  if (replaced != marks.rend() && mark.job.empty()) mark.job = replaced->job;
  if (mark.is_withdrawn) std::erase_if(marks, is_replaced);
  if (marks.size() >= kKeptMarksMax && marks.front().outcome == MarkOutcome::Waiting)
    return make_error(
        ErrorKind::Full,
        counted(kKeptMarksMax, "mark") + " wait for " + quoted_text(board) + ", which is the limit",
        "try again once the board has connected");
  if (marks.size() >= kKeptMarksMax) marks.erase(marks.begin());
  marks.push_back(std::move(mark));
  return changed;
}

Bytes encode_book(const std::string& board, const AlarmBook& book) {
  using alarm_desk_detail::job_named;
  std::vector<AlarmsOfJob> jobs = book.alarms();
  for (const auto& [job, until] : book.until) job_named(jobs, job).until = until;
  for (const auto& [job, watch] : book.watches) {
    AlarmsOfJob& saved = job_named(jobs, job);
    saved.watch = watch.state;
    saved.log = watch.log;
  }
  const Bytes marks = encode_model_message(
      ModelOffers{.name = board, .marks_after = book.marks_until, .marks = book.marks});
  const Bytes alarms = encode_model_message(BoardAlarms{0, std::move(jobs)});
  const auto length = static_cast<std::uint32_t>(marks.size());
  Bytes file = to_bytes(view_bytes(std::span(&length, 1)));
  file.insert(file.end(), marks.begin(), marks.end());
  file.insert(file.end(), alarms.begin(), alarms.end());
  return file;
}

Result<std::pair<std::string, AlarmBook>> decode_book(ByteView file) {
  std::uint32_t length = 0;
  if (file.size() >= sizeof length) std::memcpy(&length, file.data(), sizeof length);
  if (length == 0 || length > file.size() - sizeof length)
    return Error{ErrorKind::Malformed, "it is cut off"};
  auto marks = decode_saved<ModelOffers>(file.subspan(sizeof length, length));
  auto alarms =
      marks ? decode_saved<BoardAlarms>(file.subspan(sizeof length + length)) : marks.error();
  if (!alarms) return alarms.error();
  if (!is_name(marks->name) || marks->marks.size() > kKeptMarksMax)
    return Error{ErrorKind::Malformed, "it has an invalid name or too many marks"};
  AlarmBook book{.marks = std::move(marks->marks), .marks_until = marks->marks_after};
  for (AlarmsOfJob& job : alarms->jobs) {
    if (job.until != 0 || !job.alarms.empty()) book.until[job.job] = std::exchange(job.until, 0);
    if (job.watch != AlarmWatch::None)
      book.watches[job.job] = {std::exchange(job.watch, AlarmWatch::None),
                               std::exchange(job.log, 0)};
  }
  std::erase_if(alarms->jobs, [](const AlarmsOfJob& job) { return job.alarms.empty(); });
  book.packed = alarm_desk_detail::packed(std::move(alarms->jobs));
  return std::pair(std::move(marks->name), std::move(book));
}

}  // namespace signet

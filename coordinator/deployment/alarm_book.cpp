#include "coordinator/deployment/alarm_book.hpp"

#include <algorithm>
#include <cstring>

#include "core/base/check.hpp"
#include "core/base/name.hpp"

namespace signet {

std::vector<AlarmsOfJob> AlarmBook::alarms() const {
  if (packed.empty()) return {};
  auto message = decode_saved<BoardAlarms>(packed);
  SIGNET_CHECK(message, "these alarms were decoded before");
  return std::move(message->jobs);
}

void AlarmBook::set_alarms(std::vector<AlarmsOfJob> jobs) {
  std::erase_if(jobs, [](const AlarmsOfJob& job) { return job.alarms.empty(); });
  packed = jobs.empty() ? Bytes() : encode_model_message(BoardAlarms{0, std::move(jobs)});
}

std::uint8_t AlarmBook::log_of(const std::string& job) const {
  const auto watch = watches.find(job);
  return watch == watches.end() ? 0 : watch->second.log;
}

AlarmsOfJob& job_named(std::vector<AlarmsOfJob>& jobs, const std::string& name) {
  const auto found = std::ranges::find(jobs, name, &AlarmsOfJob::job);
  return found != jobs.end() ? *found : jobs.emplace_back(AlarmsOfJob{name});
}

Bytes encode_book(const std::string& board, const AlarmBook& book) {
  std::vector<AlarmsOfJob> jobs = book.alarms();
  for (const auto& [job, until] : book.until) job_named(jobs, job).until = until;
  for (const auto& [job, watch] : book.watches) {
    AlarmsOfJob& saved = job_named(jobs, job);
    saved.watch = watch.state;
    saved.log = watch.log;
  }
  ModelOffers head{.name = board, .marks_after = book.marks.until, .marks = book.marks.marks};
  if (book.marks.is_unsure) head.wanted_marks_after = 0;
  const Bytes marks = encode_model_message(head);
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
  if (!is_name(marks->name) || !std::ranges::is_sorted(marks->marks, {}, &Mark::number))
    return Error{ErrorKind::Malformed, "it has an invalid name, or its marks are not in order"};
  AlarmBook book{.marks = {std::move(marks->marks), marks->marks_after,
                           marks->wanted_marks_after.has_value()}};
  for (AlarmsOfJob& job : alarms->jobs) {
    if (job.until != 0 || !job.alarms.empty()) book.until[job.job] = std::exchange(job.until, 0);
    if (job.watch != AlarmWatch::None)
      book.watches[job.job] = {std::exchange(job.watch, AlarmWatch::None),
                               std::exchange(job.log, 0)};
  }
  book.set_alarms(std::move(alarms->jobs));
  return std::pair(std::move(marks->name), std::move(book));
}

}  // namespace signet

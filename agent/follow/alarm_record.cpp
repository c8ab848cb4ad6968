#include "agent/follow/alarm_record.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <system_error>
#include <tuple>
#include <utility>

#include "agent/follow/alarm_file.hpp"
#include "agent/model/board_labels.hpp"
#include "core/base/name.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/periods/period_table.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {
namespace alarm_record_detail {

constexpr Duration kLookEvery = std::chrono::seconds(10), kRunsEvery = std::chrono::seconds(1);

bool has_date(const SamplePlace& place) {
  return place.time && place.time->has_date && !place.time->is_ambiguous();
}

Result<ProcessLock> lock_file(const std::string& path) {
  std::error_code ignored;  // Opening the file reports it.
  std::filesystem::create_directory(folder_of(path), ignored);
  if (const auto made = PlainFile::open(path, PlainFile::kOnlyOwner); !made) return made.error();
  if (!ProcessLock::is_taken(path)) return ProcessLock::take(path);
  return Error{ErrorKind::Mismatch, "another service predicts with this model"};
}

}  // namespace alarm_record_detail

void AlarmRecord::end() {
  if (journal_ && anomalies_ && faults_) {
    take(anomalies_->finish(), faults_->finish(), false);
    if (journal_->change() != AlarmJournal::Change::None) write();
  }
  anomalies_.reset();
  faults_.reset();
  card_ = nullptr;
}

void AlarmRecord::use(const ModelCard& card) {
  const auto labels = read_labels(options_.model);
  const bool keeps = labels && raises_alarms(*labels) && !labels->text(kOfferedKey).empty() &&
                     !is_of_private_job(*labels) && is_name(card.job) && options_.data != "-";
  const std::string path = keeps ? alarm_file_path(options_.model, card.job) : "";
  if (std::exchange(path_, path) != path) {
    journal_.reset();
    lock_.reset();
  }
  if (!keeps) return;
  card_ = &card;
  anomalies_.emplace(card.data.table.interval_ms);
  faults_.emplace(card, card.data.series.step);
  if (!journal_) open();
}

void AlarmRecord::open() {
  auto lock = alarm_record_detail::lock_file(alarm_lock_path(path_));
  if (!std::exchange(has_failed_, !lock) && !lock)
    warn_("the alarms of this service do not reach the coordinator: " + lock.error().message);
  if (!lock) return;
  lock_ = *std::move(lock);
  remove_unfinished_writes(path_);
  auto saved = read_alarm_file(path_, card_->job);
  if (!saved) warn_(saved.error().message);
  journal_.emplace(saved ? *std::move(saved) : AlarmsOfJob{card_->job}, wall_clock().utc_ms);
}

void AlarmRecord::add(const Predictions& answers, std::vector<SamplePlace> places,
                      const WrittenTime& arrival) {
  using alarm_record_detail::has_date;
  if (!journal_ || !anomalies_ || !faults_) return;
  has_dates_ = has_dates_ || std::ranges::any_of(places, has_date);
  for (SamplePlace& place : places)
    if (!has_date(place)) place.time = has_dates_ ? std::nullopt : std::optional(arrival);
  has_new_rows_ = true;
  // Both lists fail only for a flagged row without a date before the first dated one.
  if (names_faults(*card_)) {
    for (std::size_t i = 0; i < places.size(); ++i)
      std::ignore = faults_->add(places[i], most_likely(answers, i));
    take({}, faults_->take_ended(), false);
  } else if (answers.alarms.size() == places.size()) {
    if (const auto ended = anomalies_->add(answers, places)) take(*ended, {}, false);
  }
}

void AlarmRecord::take(const std::vector<AnomalyAlarm>& anomalies,
                       const std::vector<FaultAlarm>& faults, bool are_open) {
  if (!journal_ || (anomalies.empty() && faults.empty())) return;
  const DataSpec& spec = card_->data;
  const bool reads_periods =
      takes_labels_from_periods(spec) || spec.series.derive == Derive::Running;
  const auto run_of = [&](const auto& alarm) {
    return BoardAlarm{.from = log_time(alarm.from),
                      .to = log_time(alarm.to),
                      .rows = static_cast<std::uint32_t>(std::min<std::uint64_t>(
                          alarm.rows, std::numeric_limits<std::uint32_t>::max())),
                      .group = spec.series.group_column.empty() ? "" : group_name(alarm.group),
                      .is_open = are_open,
                      .is_unmarkable = !reads_periods || !has_dates_};
  };
  const std::int64_t now_ms = wall_clock().utc_ms;
  for (const AnomalyAlarm& alarm : anomalies) {
    BoardAlarm run = run_of(alarm);
    run.columns = alarm.causes;
    journal_->add(std::move(run), now_ms);
  }
  for (const FaultAlarm& alarm : faults) {
    BoardAlarm run = run_of(alarm);
    run.fault = alarm.fault;
    journal_->add(std::move(run), now_ms);
  }
}

/// Ending copies of the lists shows their open alarms.
void AlarmRecord::take_open_runs() {
  if (!anomalies_ || !faults_) return;
  take(AlarmList(*anomalies_).finish(), FaultAlarms(*faults_).finish(), true);
}

/// A table that cannot be read answers nothing. The next run reports it.
void AlarmRecord::read_periods() {
  const std::string table = period_table_of_path(options_.data, files_.list);
  const auto state = file_state(table);
  if (std::exchange(table_state_, state) == state) return;
  periods_.clear();
  const auto read = read_period_table(table, card_->data, files_);
  if (!read) return;
  for (const Period& period : read->periods)
    periods_.push_back({.from = log_time(period.from),
                        .to = period.to ? std::optional(log_time(*period.to)) : std::nullopt,
                        .group = period.group});
}

void AlarmRecord::save(Instant now, bool has_outage) {
  using namespace alarm_record_detail;
  using Change = AlarmJournal::Change;
  if (card_ == nullptr) return;
  const bool looks = now >= next_look_;
  if (looks) next_look_ = now + kLookEvery;
  if (looks && !journal_) open();
  if (!journal_) return;
  if (now >= next_runs_ && std::exchange(has_new_rows_, false)) {
    next_runs_ = now + kRunsEvery;
    take_open_runs();
  }
  journal_->set_watch(has_outage ? AlarmWatch::WithoutRows : AlarmWatch::Running);
  const Change change = journal_->change();
  const bool writes = change != Change::None && writes_.allows(now) &&
                      (change == Change::News || growth_writes_.allows(now));
  if (looks && !journal_->alarms().alarms.empty()) read_periods();
  if (looks || writes) journal_->answer(periods_, wall_clock().utc_ms);
  if (!writes) return;
  writes_.spend(now);
  if (change == Change::Growth) growth_writes_.spend(now);
  write();
}

void AlarmRecord::write() {
  if (!journal_) return;
  const Status written = write_alarm_file(path_, journal_->alarms());
  if (written) journal_->forget_change();
  if (!std::exchange(has_failed_, !written) && !written)
    warn_("new alarms do not reach the coordinator: " + written.error().message);
}

}  // namespace signet

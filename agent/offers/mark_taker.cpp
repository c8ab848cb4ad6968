#include "agent/offers/mark_taker.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "agent/label/mark_checks.hpp"
#include "agent/label/mark_files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {
namespace mark_taker_detail {

/// The marks that have not reached their table are checked again before the next run.
void save(std::vector<Mark>& marks, const std::vector<Mark>& before, const AgentConfig& config) {
  const Status saved = save_marks(marks, config, service_state_folder());
  if (saved) return;
  log_warning("the coordinator's marks cannot be saved: {}", saved.error().message);
  for (Mark& mark : marks)
    if (mark.outcome == MarkOutcome::Taken && !mark.is_withdrawn &&
        std::ranges::count(before, mark) == 0)
      mark.outcome = MarkOutcome::Postponed;
}

}  // namespace mark_taker_detail

MarkTaker::MarkTaker(const AgentConfig& config, Waker& waker) : config_(config), waker_(waker) {
  use(read_marks(config, service_state_folder()));
}

void MarkTaker::use(std::vector<Mark> marks) {
  marks_ = std::move(marks);
  report_ = {marks_.empty() ? 0 : marks_.back().number};
  for (const Mark& mark : std::views::reverse(marks_))
    if (mark.outcome != MarkOutcome::Taken && report_.refused.size() < kKeptMarksMax)
      report_.refused.push_back({mark.number, mark.outcome});
}

void MarkTaker::take_offers(const ModelOffers& offers) {
  coordinator_until_ = offers.marks.empty() ? offers.marks_after : offers.marks.back().number;
  // Otherwise earlier marks are missing, which the coordinator sends after the next report.
  if (offers.marks_after <= report_.until) received_ = offers.marks;
}

void MarkTaker::prepare(const Job& job) {
  const bool reads_periods =
      takes_labels_from_periods(job.data) || job.data.series.derive == Derive::Running;
  if (reads_periods && !job.privacy.enabled() && (!marks_.empty() || is_settling())) job_ = job;
}

bool MarkTaker::turn() {
  const MarkReport before = report_;
  if (worker_) worker_->complete();
  if (!is_checking_) check();
  return report_ != before;
}

void MarkTaker::check() {
  std::vector<Mark> fresh;
  for (Mark& mark : std::exchange(received_, {}))
    if (mark.number > (fresh.empty() ? report_.until : fresh.back().number) &&
        fresh.size() < kKeptMarksMax)
      fresh.push_back(std::move(mark));
  // The job is kept for the marks that are still on their way.
  if (fresh.empty() && (!job_ || coordinator_until_ > report_.until)) return;
  std::optional<Job> job = std::exchange(job_, std::nullopt);
  if (fresh.empty() && marks_.empty()) return;
  if (!worker_) worker_ = std::make_unique<Worker>(waker_);
  is_checking_ = true;
  worker_->post([this, before = marks_, fresh = std::move(fresh),
                 job = std::move(job)]() -> Worker::Completion {
    std::vector<Mark> marks = before;
    settle_marks(marks, fresh, config_, service_state_folder(), job);
    mark_taker_detail::save(marks, before, config_);
    return [this, marks = std::move(marks)] {
      is_checking_ = false;
      use(marks);
    };
  });
}

}  // namespace signet

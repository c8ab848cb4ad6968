#include "agent/offers/mark_client.hpp"

#include <algorithm>
#include <ranges>

namespace signet {

void MarkClient::connected() {
  coordinator_until_ = 0;
  wanted_after_.reset();
  sent_.reset();
}

void MarkClient::take_offers(const ModelOffers& offers) {
  const std::uint64_t last_sent = offers.marks.empty() ? 0 : offers.marks.back().number;
  coordinator_until_ = std::max({offers.marks_after, offers.last_mark, last_sent});
  // Otherwise earlier marks are missing, which the coordinator sends after the next report.
  if (offers.marks_after <= report_.until) received_ = offers.marks;
  wanted_after_ = offers.wanted_marks_after;
  if (!wanted_after_) sent_.reset();
}

void MarkClient::prepare(const Job& job) {
  const bool reads_periods =
      takes_labels_from_periods(job.data) || job.data.series.derive == Derive::Running;
  if (reads_periods && !job.privacy.enabled() && (!marks_.empty() || is_settling())) job_ = job;
}

std::optional<MarkClient::Check> MarkClient::take_check() {
  if (is_checking_) return std::nullopt;
  std::vector<Mark> fresh;
  for (Mark& mark : std::exchange(received_, {}))
    if (mark.number > (fresh.empty() ? report_.until : fresh.back().number) &&
        fresh.size() < kSentMarksMax)
      fresh.push_back(std::move(mark));
  // The job is kept for the marks that are still on their way.
  const bool is_last = coordinator_until_ <= (fresh.empty() ? report_.until : fresh.back().number);
  if (fresh.empty() && (!job_ || !is_last)) return std::nullopt;
  std::optional<Job> job = is_last ? std::exchange(job_, std::nullopt) : job_;
  if (fresh.empty() && marks_.empty()) return std::nullopt;
  is_checking_ = true;
  return Check{marks_, std::move(fresh), std::move(job)};
}

void MarkClient::checked(std::vector<Mark> marks, std::optional<LogTime> newest_row) {
  is_checking_ = false;
  marks_ = std::move(marks);
  report_ = {};
  if (marks_.empty()) return;
  report_ = {marks_.back().number, {}, digest_of_marks(marks_), newest_row};
  for (const Mark& mark : std::views::reverse(marks_))
    if (mark.outcome != MarkOutcome::Taken && report_.refused.size() < kSentMarksMax)
      report_.refused.push_back({mark.number, mark.outcome});
}

std::optional<BoardMarks> MarkClient::take_wanted_marks() {
  if (!wanted_after_ || is_checking_) return std::nullopt;
  BoardMarks part{report_.until, report_.digest, *wanted_after_};
  if (std::exchange(sent_, part) == part) return std::nullopt;
  part.marks = marks_after(marks_, part.after);
  for (Mark& mark : part.marks) mark.log.clear();
  return part;
}

}  // namespace signet

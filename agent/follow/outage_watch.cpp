#include "agent/follow/outage_watch.hpp"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {
namespace outage_detail {

constexpr std::size_t kPausesMin = 3, kPausesMax = 256, kUnusableRows = 20, kGroupsMax = 4096;
constexpr int kIntervals = 5;
constexpr Duration kSilenceMin = std::chrono::seconds(10), kPauseMax = std::chrono::hours(24 * 366);
/// Answers that follow each other more closely are those of one write.
constexpr Duration kOneWrite = std::chrono::milliseconds(200);

}  // namespace outage_detail

void OutageWatch::Pauses::add(Duration pause) {
  recent_.push_back(std::min(pause, outage_detail::kPauseMax));
  if (recent_.size() > outage_detail::kPausesMax) recent_.pop_front();
}

// A regular log gets a few intervals, whatever outages it had. One of events, such as that of a
// door, gets twice its longest pause.
std::optional<Duration> OutageWatch::Pauses::limit() const {
  if (recent_.size() < outage_detail::kPausesMin) return std::nullopt;
  std::vector<Duration> sorted(recent_.begin(), recent_.end());
  std::ranges::sort(sorted);
  const std::size_t count = sorted.size();
  const Duration usual = outage_detail::kIntervals * sorted[count / 2];
  const bool is_regular = sorted[count - 1 - count / 10] <= 2 * sorted[count / 4];
  return is_regular ? usual : std::max(usual, 2 * sorted.back());
}

void OutageWatch::begin(Instant now, std::size_t rows_per_sample) {
  answered_ = std::min(answered_, now);
  unusable_max_ = outage_detail::kUnusableRows + rows_per_sample;
}

void OutageWatch::add_sample(const std::string& group, std::int64_t ms) {
  failure_.clear();
  if (last_ms_.size() >= outage_detail::kGroupsMax && !last_ms_.contains(group)) return;
  const std::int64_t before = std::exchange(last_ms_.try_emplace(group, ms).first->second, ms);
  const auto most = std::chrono::duration_cast<std::chrono::milliseconds>(outage_detail::kPauseMax);
  if (ms <= before) return;
  const Duration pause = std::min(std::chrono::milliseconds(ms - before), most);
  of_rows_.add(pause);
  if (allows_rests_) note_rest(ms, pause);
}

void OutageWatch::note_rest(std::int64_t ms, Duration pause) {
  const std::int64_t today = ms / kMsPerDay;
  const auto [rest, is_new_day] = rests_.try_emplace(today, pause);
  rest->second = std::max(rest->second, pause);
  if (is_new_day)
    std::erase_if(rests_, [today](const auto& one) {
      return one.first <= today - kRestDays || one.first > today + kRestDays;
    });
}

Duration OutageWatch::usual_rest() const {
  constexpr std::size_t kRestsMin = 3;
  std::vector<Duration> rests(kRestsMin);
  for (const auto& [day, rest] : rests_) rests.push_back(rest);
  std::ranges::sort(rests, std::greater());
  return rests[kRestsMin - 1];
}

void OutageWatch::add_answer(Instant now) {
  if (answered_ == kNever) return;
  if (std::exchange(has_answered_, true) && now - answered_ > outage_detail::kOneWrite)
    of_answers_.add(now - answered_);
  answered_ = now;
  forget_unusable();
}

void OutageWatch::forget_unusable() {
  unusable_ = 0;
  why_.clear();
  failure_.clear();
}

void OutageWatch::add_unusable(std::string why, Outage kind) {
  ++unusable_;
  why_ = std::move(why);
  kind_ = kind;
}

void OutageWatch::add_failure(std::string why) {
  failure_ = std::move(why);
}

Outage OutageWatch::outage(Instant now) const {
  if (answered_ == kNever) return Outage::None;
  if (!failure_.empty()) return Outage::UnreadableRows;
  if (unusable_ >= unusable_max_) return kind_;
  const Duration silence = now - answered_;
  if (silence < outage_detail::kSilenceMin) return Outage::None;
  // A logger may collect its rows, and write them together.
  const std::optional<Duration> limit = std::max(of_rows_.limit(), of_answers_.limit());
  if (!limit || silence < *limit || silence < usual_rest() * 3 / 2) return Outage::None;
  return why_.empty() ? Outage::NoNewRows : kind_;
}

std::string OutageWatch::reason(Instant now) const {
  const Outage kind = outage(now);
  if (kind == Outage::None) return "";
  if (kind != Outage::NoNewRows) return failure_.empty() ? why_ : failure_;
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now - answered_).count();
  const auto rounded = seconds < 120 ? seconds : seconds / 60 * 60;
  return "the log has had no new row for " + time_span_text(1000 * rounded) +
         "; check the sensors and the program that writes the log";
}

}  // namespace signet

#include "coordinator/roster/member_statistics.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace signet {
namespace member_statistics_detail {

// Weight of the newest value in smoothed figures.
constexpr double kSmoothing = 0.2;
// Equal successive votes are only counted in these rounds, because honest agents repeat votes late
// in a training.
constexpr std::uint64_t kRepeatsUntil = 64;

/// Ignores the last byte, which may contain padding.
bool has_signs(const Vote& vote, const SignVector& signs) {
  const std::size_t bytes = vote.signs.size() - 1;
  return std::ranges::equal(signs.bytes().first(bytes), vote.signs.first(bytes));
}

}  // namespace member_statistics_detail

void MemberStatistics::on_answer(Instant now, RoundId round, Duration delay) {
  last_answer_ = now;
  quiet_from_ = round.next();
  delay_ += delay;
}

void MemberStatistics::on_vote(const Vote& vote, const SignVector& before) {
  using namespace member_statistics_detail;
  if (vote.round.value < kRepeatsUntil)
    repeats_ = votes_ > 0 && has_signs(vote, before) ? repeats_ + 1 : 0;
  ++votes_;
  fetched_ = has_missed_update_ ? fetched_ + 1 : 0;
  is_abstaining_ = has_missed_update_ = is_resyncing_ = false;
}

void MemberStatistics::on_abstention(const Vote& vote, bool follows_pause) {
  is_abstaining_ = true;
  last_abstention_ = vote.reason;
  last_hindrance_ = vote.hindrance;
  last_abstention_kind_ = vote.abstention;
  if (!follows_pause) ++abstentions_;
}

void MemberStatistics::on_rest(std::string reason) {
  last_rest_ = std::move(reason);
}

void MemberStatistics::on_response(Duration took) {
  using member_statistics_detail::kSmoothing;
  response_s_ += (seconds(took) - response_s_) * (response_s_ > 0 ? kSmoothing : 1.0);
  lateness_ -= lateness_ * kSmoothing;
}

void MemberStatistics::on_late() {
  ++late_;
  lateness_ += (1 - lateness_) * member_statistics_detail::kSmoothing;
}

void MemberStatistics::on_voted_round(RoundId round) {
  ++voted_rounds_;
  voted_until_ = round.next();
}

void MemberStatistics::restore_voted_rounds(std::uint64_t rounds, RoundId until) {
  voted_rounds_ = rounds;
  voted_until_ = until;
}

void MemberStatistics::on_mismatch(double share) {
  mismatch_ += (share - mismatch_) * (votes_ > 1 ? member_statistics_detail::kSmoothing : 1.0);
}

void MemberStatistics::on_loss(double loss) {
  if (std::isfinite(loss))
    loss_ = std::lerp(loss_.value_or(loss), loss, member_statistics_detail::kSmoothing);
}

void MemberStatistics::on_resync() {
  is_resyncing_ = true;
  ++resyncs_;
}

}  // namespace signet

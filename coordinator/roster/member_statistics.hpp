#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/signs/sign_vector.hpp"
#include "core/vote/dissent.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// What a member has done since the coordinator started, with one function for each event. Only
/// voted_rounds() and voted_until() outlast a restart; see vote_counts.hpp.
class MemberStatistics {
 public:
  /// Numbers of refused messages by RefusalReason.
  using Refusals = std::array<std::uint64_t, 13>;

  // Presence:
  void on_join() { ++joins_; }
  /// It is ready after an absence, which does not count as the delay of a vote.
  void on_return(Instant now) { last_answer_ = now; }
  void on_goodbye() { ++goodbyes_; }
  std::uint64_t joins() const { return joins_; }
  std::uint64_t goodbyes() const { return goodbyes_; }

  // Answers. on_answer() precedes each on_vote() and on_abstention().
  /// The round has waited for `delay` only for this member.
  void on_answer(Instant now, RoundId round, Duration delay);
  /// `before`: the signs of its previous vote.
  void on_vote(const Vote& vote, const SignVector& before);
  /// A pause and a later abstention in one round count as one.
  void on_abstention(const Vote& vote, bool follows_pause);
  /// The round waits through a rest of the board.
  void on_rest(std::string reason);
  void on_refusal(RefusalReason reason) { ++refusals_[static_cast<std::size_t>(reason)]; }
  std::uint64_t votes() const { return votes_; }
  std::uint64_t abstentions() const { return abstentions_; }
  /// Successive votes with the same signs, early in the run.
  std::uint64_t repeats() const { return repeats_; }
  /// True if its last answer was an abstention.
  bool is_abstaining() const { return is_abstaining_; }
  const std::string& last_abstention() const { return last_abstention_; }
  Hindrance last_hindrance() const { return last_hindrance_; }
  Abstention last_abstention_kind() const { return last_abstention_kind_; }
  /// Such as "slowed: ...".
  const std::string& last_rest() const { return last_rest_; }
  Instant last_answer() const { return last_answer_; }
  /// The round after that of its last answer; 0 if there was none.
  RoundId quiet_from() const { return quiet_from_; }
  const Refusals& refusals() const { return refusals_; }
  std::uint64_t refused(RefusalReason reason) const {
    return refusals_[static_cast<std::size_t>(reason)];
  }

  // Speed:
  /// It has answered in time, `took` after the round had opened.
  void on_response(Duration took);
  void on_late();
  /// A round has closed before its answer, although it was connected.
  void on_overtaken() { ++overtaken_; }
  /// Smoothed; 0 before the first response.
  double response_s() const { return response_s_; }
  /// The sum of all delays.
  Duration delay() const { return delay_; }
  std::uint64_t late() const { return late_; }
  /// The smoothed share of its votes that came too late.
  double lateness() const { return lateness_; }
  std::uint64_t overtaken() const { return overtaken_; }

  // Closed rounds:
  /// Its vote counts as a part in `round`. The votes of a shrunken log do not.
  void on_voted_round(RoundId round);
  void restore_voted_rounds(std::uint64_t rounds, RoundId until);
  /// `share` of the signs of its last vote differ from the majority.
  void on_mismatch(double share);
  /// The same, for runs in which honest boards mostly agree.
  void on_dissent(RoundId round, double share) { dissent_.add(round, share); }
  /// The training loss of its last vote.
  void on_loss(double loss);
  /// Smoothed.
  std::optional<double> loss() const { return loss_; }
  std::uint64_t voted_rounds() const { return voted_rounds_; }
  /// The round after the last of them.
  RoundId voted_until() const { return voted_until_; }
  /// Smoothed.
  double mismatch() const { return mismatch_; }
  const Dissent& dissent() const { return dissent_; }

  // Catching up:
  /// It has requested the update of the round in which it voted last.
  void on_missed_update() { has_missed_update_ = true; }
  /// It has requested a snapshot in place of a wrong replica.
  void on_resync();
  /// Successive updates that it had to request.
  std::uint64_t fetched() const { return fetched_; }
  std::uint64_t resyncs() const { return resyncs_; }
  /// True from on_resync() until its next vote.
  bool is_resyncing() const { return is_resyncing_; }

 private:
  std::uint64_t joins_ = 0, goodbyes_ = 0;

  std::uint64_t votes_ = 0, abstentions_ = 0, repeats_ = 0;
  bool is_abstaining_ = false;
  Abstention last_abstention_kind_ = Abstention::None;
  Hindrance last_hindrance_ = Hindrance::None;
  std::string last_abstention_, last_rest_;
  Instant last_answer_{};
  RoundId quiet_from_;
  Refusals refusals_{};

  double response_s_ = 0, lateness_ = 0;
  Duration delay_{};
  std::uint64_t late_ = 0, overtaken_ = 0;

  std::uint64_t voted_rounds_ = 0;
  RoundId voted_until_;
  double mismatch_ = 0;
  std::optional<double> loss_;
  Dissent dissent_;

  std::uint64_t fetched_ = 0, resyncs_ = 0;
  bool has_missed_update_ = false, is_resyncing_ = false;
};

}  // namespace signet

#include "simulation/referee.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

#include "coordinator/round/weighted_tally.hpp"
#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/model/network.hpp"
#include "core/signs/vote_limit.hpp"

namespace signet {

namespace {

std::string name_of(RoundId round) {
  return "round " + std::to_string(round.value);
}

/// For each of sums.size() coordinates, adds `weight` if it is set in `up`, and subtracts it if it
/// is set in `down`.
void add_up(int weight, std::uint32_t up, std::uint32_t down, std::span<int> sums) {
  for (std::uint32_t b = 0; b < sums.size(); ++b)
    sums[b] += weight * (static_cast<int>((up >> b) & 1U) - static_cast<int>((down >> b) & 1U));
}

/// Sum of the votes for +1 minus those for -1 at each of `d` coordinates.
template <typename Votes>
std::vector<int> sums_of(const Votes& votes, const std::map<std::string, int>& weights,
                         std::size_t d) {
  constexpr std::size_t kStep = 32;
  std::vector<int> sums(d, 0);
  for (const auto& [name, weight] : weights) {
    const auto& vote = votes.at(name);
    for (std::size_t at = 0; at < d; at += kStep) {
      const auto signs = static_cast<std::uint32_t>(vote.signs.words()[at / 64] >> at % 64);
      const Word none = vote.abstained.empty() ? 0 : vote.abstained.words()[at / 64];
      const auto counts = ~static_cast<std::uint32_t>(none >> at % 64);
      add_up(weight, signs & counts, ~signs & counts,
             std::span(sums).subspan(at, std::min(kStep, d - at)));
    }
  }
  return sums;
}

/// What follows the first part of a state that has two; see WeightedTally::state_with().
Bytes feedback_in(const Bytes& state) {
  std::uint32_t size = 0;
  if (state.size() < sizeof size) return {};
  std::memcpy(&size, state.data(), sizeof size);
  return to_bytes(ByteView(state).subspan(std::min(state.size(), sizeof size + size)));
}

/// Combines the figures of a round. Each agent counts at most as `most` times the median, and at
/// least as its negative.
double fair_mean(const std::vector<double>& values, double most) {
  std::vector<double> sizes;
  sizes.reserve(values.size());
  for (const double value : values) sizes.push_back(std::abs(value));
  std::ranges::sort(sizes);
  const double middle = sizes[sizes.size() / 2];
  double sum = 0;
  for (const double value : values) sum += std::max(-middle, std::min(value, most * middle));
  return sum / static_cast<double>(values.size());
}

}  // namespace

Referee::Referee(const Job& job, RunId run, std::vector<float> initial_parameters,
                 Complain complain)
    : job_(job), run_(run), complain_(std::move(complain)) {
  reference_.emplace(std::move(initial_parameters), RoundId{0}, frozen_part(job_.model));
  digest_ = reference_->digest();
  committed_[RoundId{0}] = digest_;
  use_rules_of_job();
}

void Referee::use_rules_of_job() {
  rate_ =
      RateController::create(job_.rate, reference_->signs_count(), job_.stop.rounds,
                             {root_mean_square(reference_->parameters(), reference_->frozen()),
                              vote_plan(job_).local_steps > 1,
                              vote_feedback(job_) == FeedbackKind::Remainder, job_.round.agents});
  // The first remainders are random; they are those of the coordinator.
  if (vote_feedback(job_) == FeedbackKind::Remainder)
    feedback_ = *WeightedTally(job_.weights, reference_->signs_count(), job_.round.agents,
                               FeedbackKind::Remainder, job_.seed)
                     .feedback();
  memories_[RoundId{0}] = memory();
}

void Referee::decided_distribution(Distribution found) {
  job_ = decided(std::move(job_), found);
  use_rules_of_job();
}

void Referee::restarted(const Replica& own, bool power_was_cut) {
  const RoundId next = own.next_round();
  votes_.clear();
  // The round was written, although its confirmation did not arrive.
  if (in_doubt_ && next == in_doubt_->update->round.next()) commit();
  not_saved();
  const bool may_lose = power_was_cut && job_.state.durability == Durability::Snapshot;
  if (may_lose && next.value < rounds_ && next >= snapshot_) {
    lose_rounds_after(next);
    reference_ = own;
    digest_ = own.digest();
    last_ = nullptr;  // the tie rule 'previous' is not checked in the next round
    rewind_memory();
  }
  if (next.value != rounds_)
    complain_("restart at round " + std::to_string(next.value) + ", committed were " +
              std::to_string(rounds_));
  saw("the restarted coordinator", own);
}

void Referee::lose_rounds_after(RoundId next) {
  rounds_lost_ += rounds_ - next.value;
  rounds_ = next.value;
  for (auto it = committed_.upper_bound(next); it != committed_.end(); it = committed_.erase(it))
    abandoned_.insert(it->second);
}

// --- votes ----------------------------------------------------------------------------------

void Referee::vote_counted(const std::string& agent, const Vote& vote, AgentId id) {
  const std::string what = "counted a vote of " + agent + " for " + name_of(vote.round);
  if (vote.run != run_)
    complain_(what + " of another run");
  else if (vote.round.value != rounds_)
    complain_(what + "; open is " + name_of(RoundId{rounds_}));
  else if (vote.digest != digest_)
    complain_(what + " that was made at other parameters");
  if (answered_for_good(agent)) return complain_(what + " twice");
  Counted& counted = votes_[agent] = {};
  counted.paused = vote.abstention == Abstention::Paused;
  if (vote.abstention != Abstention::None) return;
  auto signs = SignVector::from_bytes(vote.signs, reference_->signs_count());
  if (!signs) return complain_(what + " of another size");
  counted.voted = true;
  counted.signs = std::move(*signs);
  if (!vote.abstained.empty())
    if (auto plane = SignVector::from_bytes(vote.abstained, reference_->signs_count()))
      counted.abstained = std::move(*plane);
  counted.local = double{vote.local};
  counted.cross = double{vote.cross};
  counted.loss = double{vote.loss};
  counted.curvature = vote.curvature;
  const VotePlan plan = vote_plan(job_);
  const bool limited = vote.remembers && feedback_ && feedback_->width() > 0 &&
                       plan.local_steps > 1 && plan.noise >= kLimitedNoiseMin;
  counted.oversized =
      limited && exceeds_limit(counted.signs, counted.abstained,
                               common_noise(job_.seed, job_.round.agents, id, vote.round,
                                            double{feedback_->width()}));
}

// An agent that has paused may still vote.
bool Referee::answered_for_good(const std::string& agent) const {
  const auto vote = votes_.find(agent);
  return vote != votes_.end() && !vote->second.paused;
}

void Referee::vote_refused(const std::string& agent, const Vote& vote, RefusalReason reason,
                           bool finishing) {
  const bool good = vote.run == run_ && vote.round.value == rounds_ && vote.digest == digest_ &&
                    !finishing && !answered_for_good(agent) &&
                    (vote.abstention != Abstention::None ||
                     vote.signs.size() == sign_bytes(reference_->signs_count()));
  const bool stranger = reason == RefusalReason::UnknownPeer || reason == RefusalReason::NotBegun;
  if (good && !stranger)
    complain_("refused a good vote of " + agent + " for " + name_of(vote.round) + ": " +
              to_string(reason));
}

// --- rounds ---------------------------------------------------------------------------------

// Also computes the result of the round, to detect a coordinator that applies another step than the
// one it saved.
void Referee::saving(const SaveRound& action, const Replica& own) {
  const UpdateRecord& update = *action.update;
  const std::string what = name_of(update.round);
  if (update.round.value != rounds_)
    complain_(what + " is saved after " + std::to_string(rounds_) + " rounds");
  if (update.digest != own.digest())
    complain_(what + " does not start from the coordinator's parameters");
  if (update.digest != reference_->digest())
    complain_(what + " does not start where the rounds before it lead to");
  const Weights weights = weights_of_round();
  check_rate(action, weights);  // with the feedback of the round before
  check_outcome(action, weights);
  check_trust(action);
  in_doubt_ = action;
}

// If no voter has a known weight, all votes count equally.
Referee::Weights Referee::weights_of_round() const {
  Weights weights;
  for (const auto& [name, vote] : votes_)
    if (vote.voted) weights[name] = weighted() ? trust_.weight(name) : vote.oversized ? 0 : 1;
  if (std::ranges::all_of(weights, [](const auto& w) { return w.second == 0; }))
    for (auto& [name, weight] : weights) weight = 1;
  return weights;
}

void Referee::check_outcome(const SaveRound& action, const Weights& weights) {
  const UpdateRecord& update = *action.update;
  const std::string what = name_of(update.round);
  const std::size_t voters = weights.size();
  if (update.voters != voters)
    return complain_(what + " has " + std::to_string(update.voters) + " voters; " +
                     std::to_string(voters) + " votes were counted");
  if (voters < job_.round.quorum && update.rate != 0)
    complain_(what + " takes a step without a quorum");
  if (voters == 0) return;
  const std::vector<int> sums = sums_of(votes_, weights, reference_->signs_count());
  // Reversed votes alone decide nothing.
  const bool decides = std::ranges::any_of(weights, [](const auto& w) { return w.second > 0; });
  if (feedback_ && decides && voters >= job_.round.quorum)
    return check_feedback(action, sums, weights);
  for (std::size_t i = 0; i < sums.size(); ++i) {
    const int sum = sums[i];
    const bool held = !update.ties.empty() && update.ties.positive(i);
    const bool wrong = sum != 0 ? held || update.signs.positive(i) != (sum > 0)
                                : (job_.tie == TieRule::Hold && !held) ||
                                      (job_.tie == TieRule::Previous && last_ != nullptr &&
                                       update.signs.positive(i) != last_->signs.positive(i));
    if (wrong)
      return complain_(what + " is not the majority of its votes at coordinate " +
                       std::to_string(i));
  }
}

// r += sum of the votes; the outcome is the sign of r; r -= c times the outcome. The numbers are in
// units of a vote, as described at VoteFeedback.
void Referee::check_feedback(const SaveRound& action, const std::vector<int>& sums,
                             const Weights& weights) {
  const std::string what = name_of(action.update->round);
  int total = 0;
  bool halves = false;  // the coordinator counts half votes after an abstention
  for (const auto& [name, weight] : weights) {
    total += std::abs(weight);
    halves = halves || (weight != 0 && !votes_.at(name).abstained.empty());
  }
  double size = 0;
  for (const int sum : sums) size += std::abs(sum);
  const double margin = size / total / static_cast<double>(sums.size());
  if (!feedback_->margin()) feedback_->set_margin(margin);
  const bool differences = feedback_->remembers();
  const auto mean_dither = static_cast<int>(feedback_->remainders().mean_dither);
  double means = 0;
  const int parts = halves ? 2 : 1;
  const int count = parts * total;
  const VoteUnits units = feedback_->units(static_cast<std::uint64_t>(count), halves);
  VoteFeedback saved = *feedback_;
  if (!saved.restore(feedback_in(action.controller.joined())))
    return complain_(what + " is saved with a feedback that cannot be read");
  for (std::size_t i = 0; i < sums.size(); ++i) {
    const int votes =
        (parts * sums[i] * (1 << units.up) + static_cast<int>(units.dither)) >> units.down;
    const int mean = feedback_->mean(i);
    means += std::abs(mean);
    const int renewed = ((15 * mean + mean_dither) >> 4) + std::clamp(votes, -64, 63);
    if (saved.mean(i) != (differences && saved.remembers() ? renewed : 0))
      return complain_(what + " is saved with another mean of the votes at coordinate " +
                       std::to_string(i));
    const int before = feedback_->remainder(i) + ((mean + mean_dither % 4) >> 2);
    const int r = (differences ? std::clamp(before, -128, 127) : before) + votes;
    const bool up = r >= 0;  // an integer r stands for r + 1/2
    const int left = std::clamp(r + (up ? -1 : 1) * static_cast<int>(units.paid), -128, 127);
    if (action.update->signs.positive(i) != up || saved.remainder(i) != left)
      return complain_(what + " is not the outcome of its votes and the feedback at coordinate " +
                       std::to_string(i));
  }
  const double unanimous =
      std::ldexp(parts * total, static_cast<int>(units.up) - static_cast<int>(units.down));
  const double all =
      std::min(std::hypot(margin, means / 4 / static_cast<double>(sums.size()) / unanimous),
               VoteFeedback::kMarginMax);
  if (std::abs(saved.margin().value_or(-1) - all) > 1e-9)
    complain_(what + " is saved with the margin " + std::to_string(saved.margin().value_or(-1)) +
              "; that of its votes and means is " + std::to_string(all));
  feedback_ = std::move(saved);
}

// Half of the mean change, up to a quarter of the first round's at this round's local rate.
double Referee::least_change(const std::vector<double>& changes) const {
  if (!feedback_) return 0;
  const auto local_rate = [this](std::uint64_t round) {
    const double share = local_rate_share(job_.rate, RoundId{round}, job_.stop.rounds);
    return double{static_cast<float>(vote_plan(job_).local_rate * share)};
  };
  double sum = 0;
  for (const double change : changes) sum += change > 0 ? change : 0;
  return std::min(sum / static_cast<double>(2 * changes.size()),
                  double{feedback_->first_width()} * local_rate(rounds_) / local_rate(0) / 4);
}

void Referee::check_rate(const SaveRound& action, const Weights& weights) {
  std::vector<double> local, cross, loss, curvature;
  for (const auto& [name, weight] : weights) {
    if (weight <= 0) continue;  // figures of this agent are ignored
    const Counted& vote = votes_.at(name);
    local.push_back(vote.local);
    cross.push_back(vote.cross);
    loss.push_back(vote.loss);
    if (vote.curvature) curvature.push_back(double{*vote.curvature});
  }
  RoundStatistics s;
  s.round = action.update->round;
  s.voters = local.size();
  const bool enough = s.voters > 0 && weights.size() >= job_.round.quorum;
  if (enough) {
    s.local = fair_mean(local, 10);
    s.cross = fair_mean(cross, 10);
    std::vector<double> sizes = cross;
    std::ranges::sort(sizes);
    s.change_rms = (sizes[(sizes.size() - 1) / 2] + sizes[sizes.size() / 2]) / 2;
    s.change_rms = std::max(s.change_rms, least_change(local));
    s.loss = fair_mean(loss, 100);
    std::ranges::sort(curvature);
    if (!curvature.empty()) s.curvature = curvature[curvature.size() / 2];
  }
  const float rate = enough ? rate_->rate(s) : 0.0F;
  const Bytes state = rate_->state();
  // With learned weights or feedback, their state is saved as well.
  const Bytes saved = action.controller.joined();
  const bool same = weighted() || feedback_ ? std::search(saved.begin(), saved.end(), state.begin(),
                                                          state.end()) != saved.end()
                                            : saved == state;
  if (rate != action.update->rate || !same)
    complain_(name_of(s.round) + " has the rate " + std::to_string(action.update->rate) +
              ", a controller that never died says " + std::to_string(rate));
}

// Votes change the weights from the next round on.
void Referee::check_trust(const SaveRound& action) {
  if (!weighted()) return;
  std::vector<VoterTrust::Voter> voters;
  for (const auto& [name, vote] : votes_)
    if (vote.voted) voters.push_back({name, &vote.signs, &vote.abstained});
  trust_.observe(action.update->round, voters);
  const Bytes state = trust_.state();
  const Bytes saved = action.controller.joined();
  const std::size_t after = feedback_ ? feedback_->state().size() : 0;
  if (saved.size() < state.size() + after ||
      !std::equal(state.begin(), state.end(),
                  saved.end() - static_cast<std::ptrdiff_t>(state.size() + after)))
    complain_(name_of(action.update->round) +
              " is saved with other reliabilities of the voters than their votes have shown");
}

// A power cut loses no round before the last snapshot.
void Referee::snapshot_saved(RoundId next) {
  snapshot_ = next;
  memories_.erase(memories_.begin(), memories_.lower_bound(next));
}

void Referee::saved() {
  if (in_doubt_) commit();
}

void Referee::not_saved() {
  if (!std::exchange(in_doubt_, std::nullopt)) return;
  rewind_memory();
}

void Referee::rewind_memory() {
  const auto memory = memories_.find(RoundId{rounds_});
  SIGNET_CHECK(memory != memories_.end(), "every committed round has its state");
  const auto rate = rate_->restore(memory->second.rate);
  SIGNET_CHECK(rate, "a controller reads its own state");
  const auto trust = trust_.restore(memory->second.trust);
  SIGNET_CHECK(trust, "reliabilities are read as they were written");
  if (!feedback_) return;
  const auto feedback = feedback_->restore(memory->second.feedback);
  SIGNET_CHECK(feedback, "the feedback is read as it was written");
}

void Referee::commit() {
  const SaveRound action = *std::exchange(in_doubt_, std::nullopt);
  const UpdateRecord& update = *action.update;
  reference_->apply(update.rate, update.signs, update.ties);
  digest_ = reference_->digest();
  rounds_ = update.round.value + 1;
  if (!committed_.try_emplace(update.round.next(), digest_).second)
    complain_(name_of(update.round) + " committed twice");
  memories_[update.round.next()] = memory();
  last_ = action.update;
  votes_.clear();
}

void Referee::told(RoundId round) {
  if (round.value >= rounds_)
    complain_("the update of " + name_of(round) + " is told, saved are " + std::to_string(rounds_) +
              " rounds");
}

// No replica may be ahead of the saved rounds, and replicas of the same round must be equal.
void Referee::saw(const std::string& who, const Replica& replica) {
  // After a power cut, an agent may still have lost rounds.
  if (abandoned_.contains(replica.digest())) return;
  const RoundId next = replica.next_round();
  if (next.value > rounds_)
    return complain_(who + " is at " + name_of(next) + ", committed are " +
                     std::to_string(rounds_));
  const auto known = committed_.find(next);
  if (known != committed_.end() && known->second != replica.digest())
    complain_(who + " differs at " + name_of(next));
}

}  // namespace signet

#include "simulation/referee.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/model/network.hpp"
#include "core/optim/smoothness.hpp"
#include "core/rules/table.hpp"

namespace signet {

namespace {

// Odd, because the units of a carry shrink in every fourth round.
constexpr std::size_t kSampleStep = 31;

std::string name_of(RoundId round) {
  return "round " + std::to_string(round.value);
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
                 Complain complain, SharedTensors tensors)
    : job_(job), tensors_(std::move(tensors)), run_(run), complain_(std::move(complain)) {
  reference_.emplace(std::move(initial_parameters), RoundId{0}, frozen_part(job_.model));
  digest_ = reference_->digest();
  committed_[RoundId{0}] = digest_;
  rate_ = make_rate_controller(job_, *reference_);
  rule_ = make_rule_check(job_, reference_->signs_count(), tensors_);
  memories_[RoundId{0}] = memory();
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

void Referee::vote_counted(const std::string& agent, const Vote& vote, AgentId id,
                           std::uint64_t samples) {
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
  auto signs = SignVector::from_bytes(vote.signs, vote_dimension(job_, reference_->signs_count()));
  if (!signs) return complain_(what + " of another size");
  counted.voted = true;
  counted.signs = std::move(*signs);
  if (!vote.abstained.empty())
    if (auto plane = SignVector::from_bytes(vote.abstained, reference_->signs_count()))
      counted.abstained = std::move(*plane);
  counted.name = agent;
  counted.id = id;
  counted.data.samples = samples;
  counted.vote = vote;
  counted.vote.signs = counted.vote.abstained = {};
}

// An agent that has paused may still vote.
bool Referee::answered_for_good(const std::string& agent) const {
  const auto vote = votes_.find(agent);
  return vote != votes_.end() && !vote->second.paused;
}

void Referee::vote_refused(const std::string& agent, const Vote& vote, RefusalReason reason,
                           bool finishing) {
  const bool good =
      vote.run == run_ && vote.round.value == rounds_ && vote.digest == digest_ && !finishing &&
      !answered_for_good(agent) &&
      (vote.abstention != Abstention::None ||
       vote.signs.size() == sign_bytes(vote_dimension(job_, reference_->signs_count())));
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
    complain_(what + " does not start from the parameters that the earlier rounds produced");
  const std::vector<Voter*> voters = weigh_voters();
  if (update.voters != voters.size())
    complain_(what + " has " + std::to_string(update.voters) + " voters; " +
              std::to_string(voters.size()) + " votes were counted");
  if (voters.size() < job_.round.quorum && update.rate != 0)
    complain_(what + " takes a step without a quorum");
  const std::optional<float> rate = rate_of(update.round, voters);  // before the rule goes on
  const Bytes state = action.controller.joined();
  const ByteView rate_state =
      rule_->check({update.round, voters, rate.has_value(), &update.signs, &update.ties,
                    last_ != nullptr ? &last_->signs : nullptr,
                    [&](const std::string& fault) { complain_(what + " " + fault); },
                    checks_sample_ ? kSampleStep : 1},
                   state);
  if (rate.value_or(0) * static_cast<float>(early_end_.rate_share(update.round.value)) !=
          update.rate ||
      !std::ranges::equal(rate_state, rate_->state()))
    complain_(what + " has the rate " + std::to_string(update.rate) +
              ", a controller that never died says " + std::to_string(rate.value_or(0)));
  in_doubt_ = action;
}

void Referee::planned(ByteView state) {
  early_end_ = {};
  if (const Status read = early_end_.restore(state); !read) complain_(read.error().message);
}

// If no voter has a weight, all votes count equally.
std::vector<Voter*> Referee::weigh_voters() {
  std::vector<Voter*> voters;
  for (auto& [name, counted] : votes_)
    if (counted.voted) voters.push_back(&counted);
  rule_->weigh(voters);
  if (std::ranges::all_of(voters, [](const Voter* voter) { return voter->weight == 0; }))
    for (Voter* voter : voters) voter->weight = 1;
  return voters;
}

// None if the round takes no step. Reversed votes alone decide nothing.
std::optional<float> Referee::rate_of(RoundId round, Voters voters) {
  std::vector<double> local, cross, loss, curvature, probed;
  for (const Voter* voter : voters) {
    if (voter->weight <= 0) continue;  // figures of this agent are ignored
    const Vote& vote = voter->vote;
    local.push_back(double{rule_->carries() ? std::abs(vote.local) : vote.local});
    cross.push_back(double{vote.cross});
    loss.push_back(double{vote.loss});
    if (vote.curvature) curvature.push_back(double{*vote.curvature});
    if (vote.trainer_curvature) probed.push_back(double{*vote.trainer_curvature});
  }
  if (local.empty() || voters.size() < job_.round.quorum) return std::nullopt;
  RoundStatistics s;
  s.round = round;
  s.voters = local.size();
  s.switching = rule_->switches();
  s.carried = rule_->carries();
  s.mismatches = rule_->mismatches(round, voters);
  s.local = fair_mean(local, 10);
  s.cross = fair_mean(cross, 10);
  s.loss = fair_mean(loss, 100);
  s.density = median_density(curvature, s.voters);
  std::ranges::sort(curvature);
  if (!curvature.empty()) s.curvature = curvature[curvature.size() / 2];
  std::ranges::sort(probed);
  if (probed.size() > s.voters / 2) s.trainer_curvature = probed[probed.size() / 2];
  return rate_->rate(s);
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
  rule_ = memory->second.rule->clone();
}

void Referee::commit() {
  const SaveRound action = *std::exchange(in_doubt_, std::nullopt);
  const UpdateRecord& update = *action.update;
  reference_->apply(update.rate, update.signs, update.ties);
  digest_ = reference_->digest();
  rounds_ = update.round.value + 1;
  if (!committed_.try_emplace(update.round.next(), digest_).second)
    complain_(name_of(update.round) + " committed twice");
  if (checks_sample_) memories_.clear();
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

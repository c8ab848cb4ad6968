// The time that vote.feedback adds to a round of the coordinator's state machine: 32 agents and a
// million parameters, all kinds of round in turn. "closing" is the time from the last vote until
// the update can be saved and published, "round" that of all votes and of the step.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "coordinator/round/round_machine.hpp"
#include "core/base/median.hpp"
#include "core/signs/carry.hpp"
#include "core/signs/common_noise.hpp"
#include "tests/bench/paired.hpp"

namespace signet::bench {
namespace {

constexpr std::size_t kAgents = 32, kDimension = 1'000'000;

class VotingMachine {
 public:
  explicit VotingMachine(FeedbackKind feedback) {
    Job job;
    job.normalise = Normalise::None;
    job.rate.controller = ControllerKind::Fixed;
    job.rate.value = 1e-3;
    job.round.agents = kAgents;
    job.distribution = Distribution::Unequal;
    job.feedback = feedback;
    carries_ = feedback == FeedbackKind::Carry;
    seed_ = job.seed;
    job.stop.rounds = job.state.snapshot_every = UINT64_MAX;
    job.evaluate.every = 0;
    RunState state;
    state.run = RunId{1};
    state.parameters.resize(kDimension);
    auto machine = RoundMachine::create(job, "job", std::move(state), Instant{});
    SIGNET_CHECK(machine, "a job without a saved controller");
    machine_ = std::move(*machine);
    for (std::size_t i = 0; i < kAgents; ++i) {
      signs_.emplace_back(kDimension);
      Hello hello;
      hello.name = "agent-" + std::to_string(i);
      hello.ready = true;
      hello.data.samples = 10;
      step(hello.name, hello);
    }
    SIGNET_CHECK(machine_->roster().ready_count() == kAgents, "all agents are admitted");
  }

  void run_round() {
    const std::uint64_t digest = machine_->replica().digest();
    const RoundId round = machine_->replica().next_round();
    for (std::size_t i = 0; i < kAgents; ++i) draw_vote(i, round);
    const double begun = thread_seconds();
    double last = begun;
    for (std::size_t i = 0; i < kAgents; ++i) {
      Vote vote{RunId{1},          round, digest, 1,   1, 1, 10, Abstention::None, "",
                signs_[i].bytes(), {},    {},     true};
      if (carries_) vote.overflows = overflows_;
      vote.pattern = keys_[i];
      last = thread_seconds();
      step("agent-" + std::to_string(i), vote);
    }
    const double closed = thread_seconds();
    actions_.clear();
    machine_->step(now_, TimePassed{}, actions_);  // completes the round
    rounds.push_back(thread_seconds() - begun);
    closings.push_back(closed - last);
    SIGNET_CHECK(machine_->replica().next_round() == round.next(), "every round closes");
  }

  std::vector<double> rounds, closings;  // seconds

 private:
  /// The vote on a change of 0, so that it is within the size limit.
  void draw_vote(std::size_t agent, RoundId round) {
    const Member& member = machine_->roster().members().at("agent-" + std::to_string(agent));
    SIGNET_CHECK(member.verdict == VoteVerdict::Counted, "every vote counts");
    if (carries_) {
      values_.assign(kDimension, 0);
      PackedSigns packed;
      keys_[agent] = carry_[agent].vote(values_, 1, units_, agent, packed, overflows_);
      signs_[agent] = std::move(packed.signs);
      return;
    }
    const CommonNoise noise = common_noise(seed_, kAgents, member.id, round, 1);
    std::size_t pair = 0;
    for (Word& word : signs_[agent].words()) {
      word = 0;
      for (unsigned bit = 0; bit < 64; bit += 2) {
        const auto [first, second] = noise.at(pair++);
        word |= Word{(first >= 0 ? 1U : 0U) | (second >= 0 ? 2U : 0U)} << bit;
      }
    }
    signs_[agent].mask_padding();
  }

  void step(const PeerId& peer, Message message) {
    now_ += std::chrono::microseconds(1);
    actions_.clear();
    machine_->step(now_, PeerMessage{peer, std::move(message)}, actions_);
  }

  std::unique_ptr<RoundMachine> machine_;
  std::vector<SignVector> signs_;
  CoordinatorActions actions_;
  Instant now_{};
  std::uint64_t seed_ = 0;
  // Votes with a carry:
  bool carries_ = false;
  std::vector<Carry> carry_{kAgents};
  std::vector<std::uint32_t> keys_ = std::vector<std::uint32_t>(kAgents);
  std::vector<std::uint8_t> units_ = std::vector<std::uint8_t>(sign_words(kDimension), 120);
  std::vector<float> values_;
  Overflows overflows_;
};

double ratio_of(const std::vector<double>& with, const std::vector<double>& without) {
  std::vector<double> ratios;
  for (std::size_t i = 0; i < with.size(); ++i) ratios.push_back(with[i] / without[i]);
  return median_of(ratios);
}

void close_rounds(benchmark::State& state) {
  VotingMachine plain(FeedbackKind::None), feedback(FeedbackKind::Remainder),
      carry(FeedbackKind::Carry);
  for (auto _ : state) {
    const int rounds = std::max(16, static_cast<int>(200 * seconds_per_case()));
    for (int i = 0; i < rounds; ++i)
      for (VotingMachine* machine : {&plain, &feedback, &carry}) machine->run_round();
    Row row{"closing", "feedback", kAgents, kDimension};
    row.more = {{"closing_ms", 1e3 * median_of(feedback.closings)},
                {"closing_against_none", ratio_of(feedback.closings, plain.closings)},
                {"round_ms", 1e3 * median_of(feedback.rounds)},
                {"round_against_none", ratio_of(feedback.rounds, plain.rounds)},
                {"carry_closing_ms", 1e3 * median_of(carry.closings)},
                {"carry_round_ms", 1e3 * median_of(carry.rounds)},
                {"carry_round_against_remainder", ratio_of(carry.rounds, feedback.rounds)}};
    report(state, row);
    state.SetIterationTime(median_of(feedback.closings));
  }
}

BENCHMARK(close_rounds)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace signet::bench

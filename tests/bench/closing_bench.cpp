// The time that a carry adds to a round of the coordinator's state machine: 32 agents and a
// million parameters, both kinds of round in turn. "closing" is the time from the last vote until
// the update can be saved and published, "round" that of all votes and of the step.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "coordinator/round/round_machine.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/signs/carry.hpp"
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
    job.feedback = feedback;
    carries_ = feedback == FeedbackKind::Carry;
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
      Vote vote{RunId{1},          round, digest, 1, 1, 1, 10, Abstention::None, "",
                signs_[i].bytes(), {},    {}};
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
    Rng rng(mix(agent, round.value));
    for (Word& word : signs_[agent].words()) word = rng.next();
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
  VotingMachine plain(FeedbackKind::None), carry(FeedbackKind::Carry);
  for (auto _ : state) {
    const int rounds = std::max(16, static_cast<int>(200 * seconds_per_case()));
    for (int i = 0; i < rounds; ++i)
      for (VotingMachine* machine : {&plain, &carry}) machine->run_round();
    Row row{"closing", "carry", kAgents, kDimension};
    row.more = {{"closing_ms", 1e3 * median_of(carry.closings)},
                {"closing_against_none", ratio_of(carry.closings, plain.closings)},
                {"round_ms", 1e3 * median_of(carry.rounds)},
                {"round_against_none", ratio_of(carry.rounds, plain.rounds)}};
    report(state, row);
    state.SetIterationTime(median_of(carry.closings));
  }
}

BENCHMARK(close_rounds)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace signet::bench

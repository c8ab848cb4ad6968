#include "tests/remarks/trial.hpp"

#include <algorithm>
#include <utility>

#include "agent/trainer/learner.hpp"
#include "coordinator/control/answer.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/check.hpp"

namespace signet::test {

namespace {

constexpr RunId kRun{0x72656d61726b73};
constexpr std::uint64_t kReadEvery = 10;  // rounds
constexpr Instant kNow{std::chrono::seconds(1000)};

/// Learners, and the machine that they vote at.
class Room {
 public:
  Room(Boards boards, const LiarSpec& lies, std::uint64_t rounds)
      : liars_(lies, boards.data.size(), boards.job.seed) {
    boards.job.stop.rounds = rounds + 1;
    for (std::size_t i = 0; i < boards.data.size(); ++i) {
      Job job = boards.job;
      job.training.batch = boards.batches[i];
      auto made = Learner::create(job, name_of(i), std::move(boards.data[i]));
      SIGNET_CHECK(made, "the drawn data fit their job");
      learners_.push_back(std::move(*made));
    }
    RunState state;
    state.run = kRun;
    state.parameters = learners_.front().initial_parameters();
    auto machine = RoundMachine::create(boards.job, "", std::move(state), kNow);
    SIGNET_CHECK(machine, "a new run begins");
    machine_ = std::move(*machine);
    join();
  }

  void vote() {
    const Replica& replica = machine_->replica();
    const std::vector<float> parameters(replica.parameters().begin(), replica.parameters().end());
    const RoundId round = replica.next_round();
    const std::uint64_t digest = replica.digest();
    for (std::size_t i = 0; i < learners_.size(); ++i) {
      const Contribution& c = liars_.reported(i, learners_[i].learn(round, parameters));
      Vote vote;
      vote.run = kRun;
      vote.round = round;
      vote.digest = digest;
      vote.local = static_cast<float>(c.local);
      vote.cross = static_cast<float>(c.cross);
      vote.loss = static_cast<float>(c.loss);
      vote.samples = static_cast<std::uint32_t>(c.samples);
      vote.signs = c.signs.signs.bytes();
      step(i, vote);
    }
  }

  std::size_t size() const { return learners_.size(); }
  bool lies(std::size_t index) const { return index >= learners_.size() - liars_.count(); }
  /// In the order of the agents.
  std::vector<AgentAnswer> answers() const {
    return answer_agents(*machine_, nullptr, "", kNow).agents;
  }
  bool advised_unequal() const { return advised_unequal_; }

 private:
  static std::string name_of(std::size_t index) {
    return std::string("agent-") + static_cast<char>('a' + static_cast<int>(index));
  }

  void join() {
    for (const bool ready : {false, true})
      for (std::size_t i = 0; i < learners_.size(); ++i) {
        Hello hello;
        hello.name = name_of(i);
        hello.ready = ready;
        if (ready) hello.data = learners_[i].summary();
        step(i, hello);
      }
    for (auto& learner : learners_) learner.set_normalisation(machine_->normalisation());
  }

  void step(std::size_t from, Message message) {
    CoordinatorActions actions;
    machine_->step(kNow, PeerMessage{name_of(from), std::move(message), ""}, actions);
    while (machine_->deadline() == Instant::min()) machine_->step(kNow, TimePassed{}, actions);
    for (const auto& action : actions)
      if (const auto* note = std::get_if<Note>(&action))
        advised_unequal_ =
            advised_unequal_ || note->text.find("differ in kind") != std::string::npos;
  }

  Liars liars_;
  std::vector<Learner> learners_;
  std::unique_ptr<RoundMachine> machine_;
  bool advised_unequal_ = false;
};

}  // namespace

std::optional<Word> word_of(std::string_view remark) {
  constexpr std::pair<std::string_view, Word> kPhrases[] = {
      {"votes against the others", Word::Against},
      {"votes look random", Word::Coins},
      {"cast the same vote", Word::Same},
      {"of its gradient signs differ from the vote", Word::Differs}};
  for (const auto& [phrase, word] : kPhrases)
    if (remark.find(phrase) != std::string_view::npos) return word;
  return std::nullopt;
}

Trial run_trial(Boards boards, const LiarSpec& lies, std::uint64_t rounds) {
  Room room(std::move(boards), lies, rounds);
  std::vector<std::array<bool, kWords>> words(room.size());
  Trial trial;
  for (std::uint64_t round = 1; round <= rounds; ++round) {
    room.vote();
    if (round % kReadEvery != 0 && round != rounds) continue;
    const auto answers = room.answers();
    for (std::size_t i = 0; i < answers.size(); ++i) {
      const auto word = word_of(answers[i].remark);
      if (!word) continue;
      words[i][static_cast<std::size_t>(*word)] = true;
      if (!room.lies(i) && accuses(*word) && trial.first_wrong.empty())
        trial.first_wrong = "round " + std::to_string(round) + ": " + answers[i].remark;
    }
  }
  for (std::size_t i = 0; i < room.size(); ++i) {
    const bool liar = room.lies(i);
    ++(liar ? trial.liars : trial.honest);
    bool accused = false;
    for (std::size_t word = 0; word < kWords; ++word) {
      if (!words[i][word]) continue;
      ++(liar ? trial.of_liars : trial.of_honest)[word];
      accused = accused || accuses(static_cast<Word>(word));
    }
    if (accused) ++(liar ? trial.named : trial.accused);
  }
  trial.unequal_data = room.advised_unequal();
  return trial;
}

}  // namespace signet::test

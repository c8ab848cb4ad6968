#include "core/signs/carry.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "core/base/random.hpp"
#include "core/optim/sign_statistics.hpp"
#include "core/wire/codec.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/rule_jobs.hpp"

namespace signet {

namespace carry_rule_test {

constexpr std::size_t kDimension = 2100;
constexpr float kRate = 0.01F;

struct BoardSpec {
  float goal = 0;  ///< the board's loss is |x - goal * direction|^2 / 2, with noise
  std::uint64_t samples = 100;
};

/// A job without data.distribution, its rule, and boards with its encoder.
struct Boards {
  explicit Boards(const std::vector<BoardSpec>& given)
      : specs(given),
        job(*test::job_with("")),
        rule(make_vote_rule(job, kDimension)),
        agents(given.size()) {
    for (std::size_t j = 0; j < specs.size(); ++j) {
      agents[j].name = "b" + std::to_string(j);
      agents[j].data.samples = specs[j].samples;
      voters.push_back(&agents[j]);
      encoders.push_back(make_vote_encoder(job, kDimension));
    }
  }

  static float direction(std::size_t i) { return mix(7, i) % 2 == 0 ? 1.0F : -1.0F; }

  void encode(std::size_t j) {
    statistics.clear();
    std::vector<float> gradient(kDimension);
    for (int part = 0; part < 2; ++part) {
      for (std::size_t i = 0; i < kDimension; ++i)
        gradient[i] = x[i] - specs[j].goal * direction(i) + 2 * (rng.uniform() - 0.5F);
      statistics.add(gradient);
    }
    EncodedVote encoded{round, 1, 1, {}, specs[j].samples, statistics.halves()};
    encoded.far_off = j == far_off;
    encoders[j]->use_terms(j == behind ? VoteTerms{.compare = true} : rule->terms(round), {});
    encoders[j]->encode(statistics.mean_gradient(), rng.next(), encoded);
    agents[j].signs = encoded.signs.signs;
    Vote& vote = agents[j].vote;
    vote.round = round;
    vote.loss = 0;
    for (std::size_t i = 0; i < kDimension; ++i)
      vote.loss += std::pow(x[i] - specs[j].goal * direction(i), 2.0F) / 2;
    vote.loss = steady_loss.value_or(vote.loss);
    vote.agreement = encoded.agreement;
    vote.overflows = encoded.overflows;
    vote.pattern = encoded.pattern;
  }

  void play(int rounds) {
    for (int k = 0; k < rounds; ++k, round = round.next()) {
      rule->open_round(voters);
      for (std::size_t j = 0; j < agents.size(); ++j) {
        encode(j);
        if (j == 0 && lie) lie(agents[j].signs);
        rule->add(agents[j], 1);
      }
      RoundOutcome outcome = rule->close(round, voters, true);
      record_verdicts(voters, outcome.notes);
      keep(outcome.notes);
      apply_step(x, kRate, outcome.majority.signs, outcome.majority.ties);
    }
  }

  /// The goal that the model has reached.
  double position() const {
    double sum = 0;
    for (std::size_t i = 0; i < kDimension; ++i) sum += double{x[i] * direction(i)};
    return sum / kDimension;
  }
  bool carries() const { return rule->terms(round).carry; }
  void keep(const std::vector<Note>& more) {
    for (const Note& note : more) {
      CHECK(note.about_agent == note.text.starts_with("votes of agent "));
      notes += note.text + "\n";
    }
  }
  bool noted(const std::string& text) const { return notes.find(text) != std::string::npos; }

  std::vector<BoardSpec> specs;
  Job job;
  std::unique_ptr<VoteRule> rule;
  std::vector<Voter> agents;
  std::vector<Voter*> voters;
  std::vector<std::unique_ptr<VoteEncoder>> encoders;
  std::size_t behind = SIZE_MAX;  ///< the board that still has the first terms
  std::size_t far_off = SIZE_MAX;
  std::function<void(SignVector&)> lie;  ///< of the first board
  std::optional<float> steady_loss;
  SignStatistics statistics{kDimension};
  std::vector<float> x = std::vector<float>(kDimension);
  Rng rng{3};
  RoundId round;
  std::string notes;
};

TEST_CASE("boards that agree keep the plain majority, until one of them changes", "[rules]") {
  Boards boards({{1}, {1}, {1}, {1}, {1}});
  boards.play(200);
  CHECK_FALSE(boards.carries());
  CHECK(boards.notes.empty());
  CHECK(boards.position() == Approx(1).margin(0.02));

  boards.specs[2].goal = -4;
  boards.play(40);
  CHECK(boards.carries());
  CHECK(boards.noted("of the gradient signs differ between agents, and "));
  CHECK_FALSE(boards.noted("data differ"));  // Large batches of equal data cause the same.
  boards.play(400);
  CHECK(boards.position() == Approx(0).margin(0.05));  // the median is 1
  CHECK_FALSE(boards.noted("keeps pulling"));
}

TEST_CASE("with a carry, boards count by their samples, up to 32 median boards", "[rules]") {
  Boards honest({{1, 600}, {-1, 50}, {-1, 50}, {-1, 50}, {-1, 50}});
  honest.play(400);
  CHECK(honest.position() == Approx(0.5).margin(0.05));
  CHECK(honest.rule->terms(honest.round).weight_decay == 1e-3F);

  Boards claimed({{1, UINT64_MAX}, {-1, 50}, {-1, 50}, {-1, 50}, {-1, 50}});
  claimed.play(400);
  CHECK(claimed.rule->terms(claimed.round).samples_full == 1600);
  CHECK(claimed.position() == Approx(28.0 / 36).margin(0.05));
  CHECK_FALSE(claimed.noted("keeps pulling"));
}

TEST_CASE("a vote without a carry counts in every eighth round, and the log says why", "[rules]") {
  Boards boards({{1}, {1}, {1}, {-4}, {1}});
  boards.play(140);
  REQUIRE(boards.carries());
  boards.behind = 0;
  boards.far_off = 4;
  boards.play(80);
  CHECK(boards.agents[0].verdicts.of(VoteVerdict::NoCarry) == 70);
  CHECK(boards.agents[0].verdicts.remark().empty());
  CHECK(boards.agents[4].verdicts.of(VoteVerdict::Counted) == 150);
  CHECK(boards.noted(
      "votes of agent b4 are left out (64 so far), because its inputs or targets are far from "
      "those of the other boards; check its sensors and their units"));
  CHECK(boards.agents[4].verdicts.remark().starts_with("70 of its votes were left out"));
}

TEST_CASE("damaged votes with a carry are left out, and their agent is named", "[rules]") {
  Boards boards({{0}, {1}, {1}, {1}, {-1}});
  boards.play(40);
  REQUIRE(boards.carries());
  boards.lie = [](SignVector& signs) { signs = SignVector(kDimension); };
  boards.play(300);
  CHECK(boards.agents[0].verdicts.of(VoteVerdict::Damaged) == 300);
  CHECK(boards.noted("votes of agent b0 are left out (256 so far), because they were damaged"));
  CHECK(boards.position() == Approx(0.5).margin(0.05));
}

void pull_upwards(SignVector& signs) {
  const std::vector<std::size_t> kept = pattern_groups(kDimension);
  for (std::size_t group = 0; group < signs.words().size(); ++group)
    if (!std::ranges::binary_search(kept, group)) signs.words()[group] = 0;
}

TEST_CASE("no agent is left out for pulling while the loss is steady", "[rules]") {
  Boards boards({{0}, {0}, {0}, {0.3F}, {-0.3F}});
  boards.steady_loss = GENERATE(2.0F, -2.0F);
  boards.play(40);
  boards.lie = pull_upwards;
  boards.play(40);
  CHECK_FALSE(boards.noted("keeps pulling"));
}

TEST_CASE("an agent that keeps pulling is left out, also after a restart or a new name",
          "[rules]") {
  Boards boards({{0}, {0}, {0}, {0.3F}, {-0.3F}});
  boards.play(40);
  REQUIRE(boards.carries());
  boards.lie = pull_upwards;
  boards.play(40);
  CHECK(boards.noted("votes of agent b0 are left out (1 so far), because it keeps pulling"));

  const Bytes state = boards.rule->state({}).joined();
  boards.rule = make_vote_rule(boards.job, kDimension);
  REQUIRE(boards.rule->restore(state));
  boards.rule->rename("b0", "a");
  boards.agents[0].name = "a";
  boards.play(1);
  CHECK(boards.agents[0].weight == 0);

  boards.lie = nullptr;
  boards.play(500);
  CHECK(boards.agents[0].weight == 1);
}

TEST_CASE("a carry costs less than 1.02 bits up, 1.15 down and 18 on the disk", "[rules]") {
  constexpr std::size_t kLarge = 1'000'000;
  const Job job = *test::job_with("vote.feedback = 'carry'");
  const auto rule = make_vote_rule(job, kLarge);
  Voter voter;
  voter.signs = SignVector(kLarge);
  const std::vector<Voter*> voters{&voter};
  for (std::uint64_t round = 0; !rule->terms({}).carry; ++round) {
    rule->open_round(voters);
    rule->add(voter, 1);
    rule->close(RoundId{round}, voters, true);
  }
  const auto bits = [](const Message& message) {
    std::size_t bytes = 0;
    for (const Bytes& frame : encode(message)) bytes += frame.size();
    return 8.0 * static_cast<double>(bytes) / kLarge;
  };
  voter.vote.signs = voter.signs.bytes();
  voter.vote.overflows.resize(overflow_bytes(kLarge));
  CHECK(bits(voter.vote) < 1.02);
  CHECK(bits(Update{{}, {}, 1, 1, 1, 1, voter.signs.bytes(), {}, false, rule->terms({})}) < 1.15);
  CHECK(8 * rule->state({}).size() < 18 * kLarge);
}

}  // namespace carry_rule_test
}  // namespace signet

#include <algorithm>

#include "core/base/random.hpp"
#include "simulation/rule_check.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/rule_jobs.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet {
namespace rules_test {

constexpr std::size_t kDimension = 777;
const Bytes kRateState{std::byte{1}, std::byte{2}, std::byte{3}};

const SharedTensors kTensors = std::make_shared<const ExternalTensors>(
    ExternalTensors{{{"filters", {20, 3, 7}}, {"bias", {17}}, {"positions", {1, 34, 10}}}, {}});
const std::string kExternal =
    "name = 'own'\nround.agents = 5\nmodel = { type = 'external', parameters = 777 }\n";

Job job_of(const std::string& lines) {
  return *with_outcome_for(
      lines.starts_with(kExternal) ? *parse_job(lines, "job") : *test::job_with(lines), kTensors);
}

std::vector<std::string> all_rules() {
  std::vector<std::string> all = test::rule_examples();
  // Rotated votes need the shapes of a model with kDimension parameters.
  std::erase_if(
      all, [](const std::string& lines) { return vote_rule_type(*test::job_with(lines)).rotates; });
  for (const char* line :
       {"", "data.distribution = 'equal'", "vote.feedback = 'carry'", "vote.feedback = 'rotated'"})
    all.push_back(kExternal + line);
  return all;
}

/// A rule and five agents with its encoder. Four see the truth with noise, the last one reverses
/// it.
struct Election {
  explicit Election(const std::string& lines)
      : job(job_of(lines)), rule(make_vote_rule(job, kDimension, kTensors)) {
    for (Voter& agent : agents) {
      voters.push_back(&agent);
      agent.id = AgentId{static_cast<std::uint32_t>(voters.size())};
      agent.name = "v" + std::to_string(agent.id.value);
      agent.data.samples = 100;
      encoders.push_back(make_vote_encoder(job, kDimension));
      if (external_parameters(job.model) > 0) encoders.back()->use_tensors(kTensors);
    }
  }

  void encode(std::size_t j, RoundId round) {
    Voter& agent = agents[j];
    Rng rng(mix(j, round.value));
    std::vector<float> vector(vote_dimension(job, kDimension));
    for (std::size_t i = 0; i < kDimension; ++i)
      vector[i] = (truth.positive(i) != (j == 4) ? 1.0F : -1.0F) + 4 * rng.uniform() - 2;
    EncodedVote encoded{round, 1, 1, {}};
    encoders[j]->use_terms(rule->terms(round), agent.id);
    encoders[j]->encode(vector, rng.next(), encoded);
    agent.signs = encoded.signs.signs;
    agent.vote.round = round;
    agent.vote.local = static_cast<float>(encoded.local);
    agent.vote.cross = static_cast<float>(encoded.cross);
    agent.vote.overflows = encoded.overflows;
    agent.vote.pattern = encoded.pattern;
  }

  /// The vote of agent `first` arrives first.
  RoundOutcome play(std::uint64_t round, bool step = true, std::size_t first = 0) {
    rule->open_round(voters);
    for (std::size_t j = 0; j < agents.size(); ++j) encode(j, RoundId{round});
    for (std::size_t j = 0; j < agents.size(); ++j)
      rule->add(agents[(first + j) % agents.size()], 1);
    REQUIRE(rule->can_decide());
    RoundOutcome outcome = rule->close(RoundId{round}, voters, step);
    record_verdicts(voters, outcome.notes);
    return outcome;
  }
  Bytes state() const { return rule->state(kRateState).joined(); }

  Job job;
  std::unique_ptr<VoteRule> rule;
  std::vector<Voter> agents{5};
  std::vector<Voter*> voters;
  std::vector<std::unique_ptr<VoteEncoder>> encoders;
  SignVector truth = test::random_signs(kDimension, 9);
};

TEST_CASE("the example of each rule selects it", "[rules]") {
  for (const VoteRuleType& type : vote_rule_types()) {
    INFO(type.example);
    const auto job = test::job_with(std::string(type.example));
    REQUIRE(job);
    CHECK(vote_method(*job).rule == type.kind);
    CHECK(vote_method(*parse_job(canonical_text(*job), "saved")).rule == type.kind);
  }
}

TEST_CASE("each rule follows its definition, which finds a single wrong sign", "[rules]") {
  for (const std::string& lines : all_rules()) {
    INFO(lines);
    Election election(lines);
    const auto check = make_rule_check(election.job, kDimension, kTensors);
    std::uint64_t wrong = 0;
    for (std::uint64_t round = 0; round < 30; ++round) {
      const bool step = round % 7 != 3;
      Majority outcome = election.play(round, step).majority;
      wrong += mismatch(outcome.signs, election.truth, {}, {});
      check->weigh(election.voters);
      std::string faults;
      const CheckedRound closed{RoundId{round},
                                election.voters,
                                step,
                                &outcome.signs,
                                &outcome.ties,
                                nullptr,
                                [&](const std::string& fault) { faults += fault; }};
      const Bytes state = election.state();
      const auto again = check->clone();
      CHECK(to_bytes(check->check(closed, state)) == kRateState);
      REQUIRE(faults.empty());
      if (!step && vote_rule_type(election.job).rotates) continue;  // such a round has no result
      const std::vector<int> sums = closed.sums();
      const auto i = static_cast<std::size_t>(std::ranges::max_element(sums) - sums.begin());
      outcome.signs.set(i, !outcome.signs.positive(i));
      again->check(closed, state);
      CHECK(faults.ends_with("at coordinate " + std::to_string(i)));
    }
    CHECK(wrong < 30 * kDimension * 2 / 5);  // the steps lead towards the truth
  }
}

TEST_CASE("no rule depends on restarts or on the order of arrival", "[rules]") {
  for (const std::string& lines : all_rules()) {
    INFO(lines);
    Election steady(lines), restarted(lines);
    for (std::size_t round = 0; round < 30; ++round) {
      const RoundOutcome a = steady.play(round), b = restarted.play(round, true, round);
      REQUIRE(a.majority.signs == b.majority.signs);
      const Bytes state = restarted.state();
      restarted.rule = make_vote_rule(restarted.job, kDimension, kTensors);
      CHECK(to_bytes(*restarted.rule->restore(state)) == kRateState);
      CHECK(restarted.rule->terms(RoundId{round + 1}) == steady.rule->terms(RoundId{round + 1}));
    }
  }
}

TEST_CASE("each rule with a state refuses one that is cut off", "[rules]") {
  for (const std::string& lines : all_rules()) {
    INFO(lines);
    Election election(lines);
    election.play(0);
    const Bytes state = election.state();
    if (state == kRateState) continue;
    for (const std::size_t size : {std::size_t{0}, std::size_t{3}, state.size() - 1}) {
      const auto refused = election.rule->restore(ByteView(state).first(size));
      REQUIRE_FALSE(refused);
      CHECK(refused.error().kind == ErrorKind::Corrupt);
    }
  }
}

TEST_CASE("only external models with matrices and the usual votes are orthogonalised", "[rules]") {
  const Matrices matrices = matrices_of(job_of(kExternal), kTensors);
  REQUIRE(matrices.size() == 3);
  CHECK((matrices[0].columns == 21 && matrices[1].columns == 1 && matrices[2].columns == 10));
  CHECK_FALSE(job_of("").orthogonal);
  CHECK_FALSE(job_of(kExternal + "vote.outcome = 'plain'").orthogonal);
  const std::string asked = kExternal + "vote.outcome = 'orthogonal'\n";
  for (const char* line : {"vote.weights = 'mismatch'", "rate.controller = 'paper'",
                           "vote.tie = 'hold'", "training.zero = 'abstain'"}) {
    CHECK_FALSE(job_of(kExternal + line).orthogonal);
    CHECK(parse_job(asked + line, "job").error().message.find("needs an external model without") !=
          std::string::npos);
  }
  const auto flat = std::make_shared<const ExternalTensors>();
  CHECK_FALSE(with_outcome_for(job_of(kExternal), flat)->orthogonal);
  CHECK(with_outcome_for(job_of(asked), flat)
            .error()
            .message.find("model.start has no named tensor") != std::string::npos);
}

TEST_CASE("a saved run keeps its outcome", "[rules]") {
  const Job file = *parse_job(kExternal, "job");
  CHECK(canonical_text(file).find("outcome") == std::string::npos);  // as version 0.6 saves it
  CHECK_FALSE(continued(job_of(kExternal), *parse_job(canonical_text(file), "saved")).orthogonal);
  const Job saved = *parse_job(canonical_text(job_of(kExternal)), "saved");
  CHECK(continued(file, saved).orthogonal);
  CHECK(changed_keys(saved, continued(job_of(kExternal + "vote.outcome = 'plain'"), saved)) ==
        std::vector<std::string>{"vote.outcome"});
}

TEST_CASE("learned weights reverse a liar, and count unknown voters equally", "[rules]") {
  Election election("vote.weights = 'mismatch'\n");
  std::vector<Note> notes;
  for (std::uint64_t round = 0; round < 20; ++round)
    std::ranges::copy(election.play(round).notes, std::back_inserter(notes));
  CHECK(election.agents[4].weight < 0);
  CHECK(election.agents[4].verdicts.of(VoteVerdict::Reversed) == 20 - VoterTrust::kProbation);
  REQUIRE(notes.size() == 4);
  CHECK(
      notes[0].text.starts_with("votes of agent v5 are inverted (1 so far), because it disagrees"));
  CHECK(election.play(20).statistics.voters == 4);

  for (const Voter& agent : election.agents) election.rule->rename(agent.name, "old " + agent.name);
  const RoundOutcome equal = election.play(21);
  CHECK(equal.statistics.voters == 5);
  CHECK(equal.majority.ties.none());
  CHECK(mismatch(equal.majority.signs, election.truth, {}, {}) < kDimension / 10);
}

}  // namespace rules_test
}  // namespace signet

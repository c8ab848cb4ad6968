// All combinations of the keys that choose the voting method.
#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/base/short_number.hpp"
#include "core/rules/table.hpp"
#include "core/rules/weight_decay.hpp"
#include "tests/support/catch.hpp"

namespace signet::methods_test {

constexpr std::size_t kDimension = 21;
using Lines = std::vector<std::string>;

const std::string kBuiltIn = R"(name = "method"
data.format = "idx"
data.classes = 3
model = { input = [6], layers = [{ type = "dense", units = 3 }] }
)";
const std::string kExternal = "name = 'method'\nmodel = { type = 'external', parameters = 21 }\n";
const SharedTensors kTensors = std::make_shared<const ExternalTensors>(
    ExternalTensors{{{"weight", {3, 6}}, {"bias", {3}}}, {}});

/// Each key is also left out.
Lines combinations() {
  const std::vector<Lines> keys{{"data.distribution = 'equal'"},
                                {"vote.weights = 'mismatch'"},
                                {"vote.tie = 'hold'"},
                                {"vote.outcome = 'plain'", "vote.outcome = 'orthogonal'"},
                                {"training.zero = 'abstain'"},
                                {"training.local_steps = 1"},
                                {"rate.controller = 'paper'"},
                                {"rate.smoothness = 'secant'"},
                                {"privacy = { epsilon = 3, ranges = [0, 1] }"}};
  Lines all{""};
  for (const Lines& values : keys)
    for (const std::string& before : Lines(all))
      for (const std::string& value : values) all.push_back(before + value + "\n");
  return all;
}

std::string values_of_keys(const Job& job) {
  std::string text;
  std::istringstream lines(canonical_text(job));
  for (std::string line; std::getline(lines, line);)
    for (const char* key : {"data.distribution", "vote.", "training.local_", "rate.smoothness"})
      if (line.starts_with(key)) text += line + "\n";
  return text;
}

/// The rates and steps of twelve rounds with three boards, whose gradients are given.
std::string first_rounds(const Job& job) {
  const auto rule = make_vote_rule(job, kDimension, kTensors);
  const auto rate = make_rate_controller(job, Replica(std::vector(kDimension, 0.5F), {}));
  std::vector<Voter> boards(3);
  std::vector<Voter*> voters;
  std::vector<std::unique_ptr<VoteEncoder>> encoders;
  for (Voter& board : boards) {
    voters.push_back(&board);
    board.id = AgentId{static_cast<std::uint32_t>(voters.size())};
    board.name = std::to_string(board.id.value);
    board.data.samples = 100;
    encoders.push_back(make_vote_encoder(job, kDimension));
  }
  std::string text;
  for (RoundId round; round.value < 12; round = round.next()) {
    rule->open_round(voters);
    for (std::size_t j = 0; j < boards.size(); ++j) {
      Rng rng(mix(j, round.value));
      std::vector<float> vector(vote_dimension(job, kDimension));
      for (float& value : vector) value = static_cast<float>(rng.below(9)) - 3;
      EncodedVote encoded{round, 1, 1, {}};
      encoders[j]->use_terms(rule->terms(round), boards[j].id);
      encoders[j]->encode(vector, rng.next(), encoded);
      boards[j].signs = encoded.signs.signs;
      boards[j].abstained = encoded.signs.abstained;
      Vote& vote = boards[j].vote;
      vote.round = round;
      vote.local = vote.loss = 1;
      vote.curvature = vote.trainer_curvature = 2;
      vote.overflows = encoded.overflows;
      vote.pattern = encoded.pattern;
      rule->add(boards[j], 1);
    }
    const RoundOutcome outcome = rule->close(round, voters, true);
    text += short_number(double{rate->rate(outcome.statistics)}) + " " +
            to_hex(digest(outcome.majority.signs.bytes())) +
            (rule->terms(round.next()).compare ? " compares\n" : "\n");
  }
  return text;
}

/// The number of combinations that are accepted, and a digest of all that follows from them.
std::string summary_of(const std::string& start) {
  std::string text;
  int accepted = 0;
  for (const std::string& lines : combinations()) {
    const auto parsed = parse_job(start + lines, "job");
    if (!parsed) continue;
    ++accepted;
    const Job job = *with_outcome_for(*parsed, kTensors);
    CHECK(*parse_job(canonical_text(job), "saved") == job);
    text += lines + values_of_keys(job) + first_rounds(job) +
            short_number(double{default_weight_decay(job, 1e4)});
  }
  return std::to_string(accepted) + " " + to_hex(digest(view_bytes(text)));
}

// Saved runs depend on this. The values are those of version 0.11.
TEST_CASE("each combination of the voting keys keeps its meaning", "[rules]") {
  struct Row {
    const char* feedback;
    const char *built_in, *external;
  };
  for (const auto& [feedback, built_in, external] :
       {Row{"", "272 ebc340d73be33912", "264 f878884fc1ecc317"},
        Row{"vote.feedback = 'none'\n", "256 02cd102bd9411fc1", "264 98d58f111c181c4f"},
        Row{"vote.feedback = 'carry'\n", "80 04d748abdac7f0d1", "72 850dd411ac8dde31"},
        Row{"vote.feedback = 'rotated'\n", "8 a8c24abef52559f3", "8 7e45307e9c3f6ced"}}) {
    INFO(feedback);
    CHECK(summary_of(kBuiltIn + feedback) == built_in);
    CHECK(summary_of(kExternal + feedback) == external);
  }
}

}  // namespace signet::methods_test

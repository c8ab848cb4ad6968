#include "core/job/job.hpp"
#include "core/job/result_stops.hpp"
#include "core/job/short_run.hpp"
#include "core/job/vote_method.hpp"
#include "tests/support/catch.hpp"

namespace signet::rotated_job_test {

const std::string kBuiltIn = R"(name = "slow"
vote.feedback = "rotated"
data.format = "idx"
data.classes = 3
model = { input = [6], layers = [{ type = "dense", units = 3 }] }
)";
const std::string kExternal = R"(name = "slow"
vote.feedback = "rotated"
model = { type = "external", parameters = 100, start = "start.safetensors" }
)";

TEST_CASE("rotated votes imply ten local steps, whatever the distribution", "[job]") {
  for (const std::string& start : {kBuiltIn, kExternal})
    for (const char* line : {"", "data.distribution = 'auto'", "data.distribution = 'equal'",
                             "data.distribution = 'unequal'", "vote.outcome = 'orthogonal'"}) {
      INFO(start << line);
      const auto job = parse_job(start + line, "job");
      REQUIRE(job);
      CHECK(vote_method(*job).local_steps == 10);
      CHECK(job->distribution != Distribution::Auto);
      const auto saved = parse_job(canonical_text(*job), "saved");
      REQUIRE(saved);
      CHECK(*saved == *job);
      CHECK(vote_method(*parse_job(canonical_text_for_run(*job), "sent")).rule ==
            RuleKind::Rotated);
    }
}

TEST_CASE("a single local step of rotated votes brings no default of votes on gradients", "[job]") {
  const std::string one = "training.local_steps = 1\nstop.rounds = 20\n";
  const Job whitened = *parse_job(kBuiltIn + one + "data.normalise = 'whiten'", "job");
  CHECK(vote_method(whitened).local_steps == 1);
  CHECK(with_short_run_defaults(whitened, 21) == whitened);
  CHECK_FALSE(vote_method(*parse_job(kExternal + one, "job")).probes());
}

TEST_CASE("rotated votes refuse the settings that they cannot serve, with the reason", "[job]") {
  for (const auto& [line, reason] : std::vector<std::pair<std::string, std::string>>{
           {"privacy.epsilon = 3", "the local steps use gradients without noise"},
           {"rate.horizon = 'open'", "the rate of that rule follows from the number of rounds"},
           {"rate.controller = 'paper'", "\"paper\" needs votes on gradients"},
           {"rate.smoothness = 'secant'", "the rate of that rule uses no smoothness"},
           {"rate.smoothness = 100", "the rate of that rule uses no smoothness"},
           {"rate.statistic = 'cross'",
            "the rate of that rule follows from the mismatches between the votes"},
           {"training.local_rate = 0.02",
            "the length of the local steps follows from the learning rate"},
           {"training.zero = 'abstain'", "a rotated sign belongs to no single parameter"},
           {"vote.tie = 'hold'", "a rotated sign belongs to no single parameter"},
           {"vote.weights = 'mismatch'",
            "the carries need all counted votes to have the same weight"},
           {"vote.outcome = 'plain'", "that rule needs the orthogonal outcome"}}) {
    const auto job = parse_job(kBuiltIn + line, "job");
    REQUIRE_FALSE(job);
    CHECK(job.error().message ==
          "job:6: " + line.substr(0, line.find(' ')) +
              ": cannot be combined with vote.feedback = \"rotated\", because " + reason +
              ": remove one of the two keys");
  }
}

TEST_CASE("the shortest deadline grows with the local steps, up to the longest one", "[job]") {
  const auto deadline_s = [](const std::string& lines) {
    const auto job = parse_job(kBuiltIn + lines, "job");
    REQUIRE(job);
    CHECK(*parse_job(canonical_text(*job), "saved") == *job);
    return seconds(job->round.deadline_min);
  };
  CHECK(deadline_s("") == 20);
  CHECK(deadline_s("training.local_steps = 3") == 6);
  CHECK(deadline_s("training.local_steps = 166") == 120);
  CHECK(deadline_s("round.deadline_max_s = 5") == 5);
  CHECK(deadline_s("round.deadline_min_s = 2") == 2);
}

TEST_CASE("rotated votes without classes ignore the patience, and say so", "[job]") {
  const Job classifier = *parse_job(kBuiltIn + "stop.patience = 3", "job");
  CHECK(stops_by_result(classifier));
  CHECK(ignored_stops_warning(classifier).empty());
  const Job regression = *parse_job(kExternal + "stop.patience = 3", "job");
  CHECK_FALSE(stops_by_result(regression));
  CHECK(ignored_stops_warning(regression)
            .starts_with("The run ignores stop.patience, because the loss of rotated votes"));
}

}  // namespace signet::rotated_job_test

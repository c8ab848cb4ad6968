#include <string>
#include <tuple>
#include <vector>

#include "core/job/vote_method.hpp"
#include "tests/core/job/some_jobs.hpp"
#include "tests/support/catch.hpp"

namespace signet::retired_keys_test {

using Texts = std::vector<std::string>;

TEST_CASE("a retired value is refused in a user's job, and marks a stored one", "[job]") {
  const Job plain = *parse_job(test::smallest_job() + "data.distribution = 'equal'", "x");
  for (const auto& [line, remedy] : std::vector<std::tuple<std::string, std::string>>{
           {"data.distribution = 'unequal'", "set vote.feedback = \"rotated\" and a quarter"},
           {"data.distribution = 'Unequal'", "Remove this key"},
           {"vote.feedback = 'remainder'", "Remove this key"},
           {"training.noise = 2", "Remove this key"},
           {"training.error_feedback = 0.5", "Remove this key"},
           {"training.local_steps = 10", "Add vote.feedback = \"rotated\""}}) {
    INFO(line);
    const auto refused = parse_job(test::smallest_job() + line, "x.toml");
    REQUIRE_FALSE(refused);
    CHECK(
        refused.error().message.starts_with("x.toml:5: " + line.substr(0, line.find(' ')) + ": "));
    CHECK(refused.error().message.find(remedy) != std::string::npos);
    const auto stored =
        parse_stored_job(test::smallest_job() + line + "\ntraining.local_rate = 0.05", "x");
    REQUIRE(stored);
    CHECK(stored->has_retired_rule);
    CHECK(*stored == plain);
    CHECK(continued(plain, *stored).has_retired_rule);
  }
}

TEST_CASE("a retired value without an effect is dropped, and named", "[job]") {
  const auto job = parse_job(
      test::smallest_job() + "training = { noise = 0, error_feedback = 0.0, local_steps = 1 }",
      "x");
  REQUIRE(job);
  CHECK_FALSE(job->has_retired_rule);
  CHECK(job->ignored_keys == Texts{"training.noise", "training.error_feedback"});
  const auto rotated = parse_job(
      test::smallest_job() +
          "data.distribution = 'unequal'\nvote.feedback = 'rotated'\ntraining.local_steps = 4",
      "x");
  REQUIRE(rotated);
  CHECK(rotated->ignored_keys == Texts{"data.distribution"});
  CHECK(vote_method(*rotated).local_steps == 4);
}

}  // namespace signet::retired_keys_test

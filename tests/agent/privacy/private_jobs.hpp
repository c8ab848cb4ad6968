#pragma once

#include <string>

#include "core/job/privacy_plan.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

/// A private job with the sizes of small_job(), on the columns a to f.
inline std::string private_job_text(double epsilon = 3, int rounds = 60) {
  return R"(name = "private"
data = { format = "csv", classes = 3, label = "label", features = ["a", "b", "c", "d", "e", "f"] }
model.layers = [{ type = "dense" }]
privacy.ranges = [-2, 2]
privacy.epsilon = )" +
         std::to_string(epsilon) + "\nstop.rounds = " + std::to_string(rounds) + "\n";
}

inline Job job_of(const std::string& text) {
  const auto job = parse_job(text, "job.toml");
  INFO((job ? "" : job.error().message));
  REQUIRE(job);
  return *job;
}

inline PrivacyPlan plan_of(const std::string& text) {
  return privacy_plan(job_of(text)).value_or(PrivacyPlan());
}

}  // namespace signet::test

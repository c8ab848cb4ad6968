#include "core/job/short_run.hpp"

#include <string>
#include <variant>

#include "tests/core/job/some_jobs.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace short_run_test {

constexpr std::size_t kDimension = 1600;

Job parsed(const std::string& text) {
  const auto job = parse_job(text, "x.toml");
  if (!job) FAIL(job.error().message);
  return *job;
}

Job whitened(int rounds, const std::string& keys = "") {
  return parsed(test::smallest_job() + "data.normalise = \"whiten\"\nstop.rounds = " +
                std::to_string(rounds) + "\n" + keys);
}

Job begun(const Job& job) {
  return with_short_run_defaults(job, kDimension);
}

TEST_CASE("a short whitened run gets less momentum and a higher rate", "[core][job]") {
  const auto check = [](const Job& job, double momentum, double smoothness) {
    CHECK(job.training.momentum == Approx(momentum));
    CHECK(std::get<double>(job.rate.smoothness) == Approx(smoothness));
    CHECK(parsed(canonical_text(job)) == job);
    CHECK(begun(job) == job);
  };
  check(begun(whitened(100)), 0.8, 400);
  check(begun(whitened(60)), 2.0 / 3, 144);
  check(begun(whitened(40)), 0.5, 64);
  check(begun(whitened(1)), 0.5, 64);
  check(begun(*with_overrides(whitened(1000), {{}, {}, 50})), 0.6, 100);
}

TEST_CASE("other runs keep the usual momentum and rate", "[core][job]") {
  for (const Job& job :
       {whitened(200), whitened(60, "model.start = \"m.safetensors\""),
        whitened(60, "vote.feedback = \"rotated\""), whitened(60, "rate.horizon = \"open\""),
        whitened(60, "rate.controller = \"paper\""),
        parsed(test::smallest_job() + "stop.rounds = 60")}) {
    CHECK(begun(job) == job);
  }
}

TEST_CASE("the keys of a short run win, even with their usual values", "[core][job]") {
  const Job momentum = begun(whitened(50, "training.momentum = 0.9"));
  CHECK(momentum.training.momentum == 0.9);
  CHECK(momentum.rate.smoothness == Smoothness(100.0));
  const Job smoothness = begun(whitened(50, "rate.smoothness = \"dimension\""));
  CHECK(smoothness.training.momentum == Approx(0.6));
  CHECK(smoothness.rate.smoothness == Smoothness(ByDimension{}));
}

TEST_CASE("a saved run keeps its momentum and rate when its rounds change", "[core][job]") {
  // The first job is one of a version without the defaults of short runs.
  for (const Job& first : {whitened(50), begun(whitened(50)), begun(whitened(300))}) {
    const Job saved = parsed(canonical_text(first));
    for (const int rounds : {50, 80, 400})
      CHECK(changed_keys(saved, begun(continued(begun(whitened(rounds)), saved))).empty());
    CHECK(changed_keys(saved, continued(begun(whitened(50, "training.momentum = 0.3")), saved)) ==
          std::vector<std::string>{"training.momentum"});
  }
}

}  // namespace short_run_test
}  // namespace signet

// Whole runs of jobs without data.distribution.
#include <string>

#include "simulation/simulate.hpp"
#include "tests/simulation/dealt_out.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/synthetic.hpp"

namespace signet {

namespace carry_runs_test {

/// Eight agents and eight classes, with enough parameters for the checks of votes.
Trace run_with(const std::string& lines, const std::string& split, const std::string& liars = "") {
  const auto job = parse_job(R"(name = "blobs"
data = { format = "csv", classes = 8, label = "label" }
model = { input = [24], layers = [{ type = "dense", units = 64 }, { type = "relu" }, { type = "dense", units = 8 }] }
training.batch = 16
round.agents = 8
stop.rounds = 200
evaluate.every = 0
)" + lines,
                             "job");
  REQUIRE(job);
  SimulateOptions options;
  options.split = *parse_split(split);
  if (!liars.empty()) options.liars = *parse_liars(liars);
  auto trace =
      simulate(*job, test::make_blobs(8000, 24, 8, 1), test::make_blobs(800, 24, 8, 1), options);
  REQUIRE(trace);
  return std::move(*trace);
}

TEST_CASE("without a setting, boards with one class each learn all classes", "[fleet]") {
  const Trace automatic = run_with("", "classes:1");
  CHECK(automatic.carry_from == 22U);
  CHECK(*automatic.quality.score.accuracy > 0.98);
  const Trace plain = run_with("vote.feedback = 'none'", "classes:1");
  CHECK_FALSE(plain.carry_from);
  CHECK(*plain.quality.score.loss > 3 * *automatic.quality.score.loss);
}

TEST_CASE("votes with a carry survive a liar of each kind that the coordinator can find",
          "[fleet]") {
  for (const char* kind : {"flip", "random", "constant", "bias"}) {
    INFO(kind);
    const Trace trace = run_with("", "classes:2", std::string("0.125:") + kind);
    CHECK(trace.carry_from);
    CHECK(*trace.quality.score.accuracy > 0.95);
  }
}

}  // namespace carry_runs_test
}  // namespace signet

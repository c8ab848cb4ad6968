// Text files: jobs, configurations and the privacy ledger.
#include "agent/config/config.hpp"
#include "coordinator/config/config.hpp"
#include "core/base/check.hpp"
#include "core/job/job.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/privacy/ledger.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet::test {

// A job that can be read is the same job when it was written out whole.
void fuzz_job(ByteView input) {
  const auto job = parse_job(to_text(input), "fuzz.toml");
  if (!job) return;
  const auto again = parse_job(canonical_text(*job), "written.toml");
  SIGNET_CHECK(again, "what was written can be read");
  SIGNET_CHECK(*again == *job, "and is the same");
  if (job->privacy.enabled() && !job->model.input.empty()) {
    const std::size_t means = private_normalisation(*job).mean.size();
    SIGNET_CHECK(means == normalised_count(*job), "the ranges cover all inputs");
  }
}

std::vector<Bytes> job_seeds() {
  const std::string retired =
      "name = 'old'\ntraining.noise = 0\ntraining.error_feedback = 0\n"
      "model = { type = 'external', parameters = 5 }\n";
  return {bytes_of(sample_job()), bytes_of(kSmallJobText), bytes_of(canonical_text(small_job())),
          bytes_of(retired), bytes_of(R"(name = "private"
data = { format = "csv", targets = ["a"], ahead = 1, window = { rows = 2, step = 3 }, time = ["hour"] }
model = { loss = "mean_squared_error", layers = [{ type = "dense" }] }
privacy = { epsilon = 3, delta = 1e-6, sample_rate = 0.1, ranges = { a = [0, 1], b = [-5, 5] } }
)")};
}

void fuzz_ledger(ByteView input) {
  if (const auto ledger = Ledger::parse(to_text(input)))
    SIGNET_CHECK(ledger->loss().epsilon(kDefaultDelta) >= 0, "a ledger has an epsilon");
}

std::vector<Bytes> ledger_seeds() {
  Ledger ledger;
  SIGNET_CHECK(ledger.add(RunId{1}, {0.05, 1.873}, 500) && ledger.add(RunId{2}, {1, 40}, 3),
               "there is room");
  return {bytes_of(Ledger().text()), bytes_of(ledger.text())};
}

void fuzz_agent_config(ByteView input) {
  static_cast<void>(bool{parse_agent_config(to_text(input), "agent.toml")});
}

std::vector<Bytes> agent_config_seeds() {
  return {bytes_of(sample_agent_config()),
          bytes_of("name = \"ada\"\ncoordinator = \"tcp://[::1]:7300\"\ndata.shard = \"1/4\"\n")};
}

void fuzz_coordinator_config(ByteView input) {
  static_cast<void>(bool{parse_coordinator_config(to_text(input), "coordinator.toml")});
}

std::vector<Bytes> coordinator_config_seeds() {
  return {bytes_of(sample_coordinator_config()), bytes_of("listen = \"tcp://0.0.0.0:0\"\n")};
}

}  // namespace signet::test

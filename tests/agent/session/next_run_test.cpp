// An agent of a coordinator with one run after another: declined jobs, and fresh data.
#include <chrono>

#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace session_next_run_test {

using namespace test;

const Error kNoSamples{ErrorKind::Mismatch, "secret.csv: 0 samples", Cause::NoSamples};

struct Served : SessionFixture {
  explicit Served(bool needs_privacy = false) : SessionFixture(1, "ada", needs_privacy) {
    serving = true;
    step(TimePassed{});
  }
  std::string declined_with() const {
    const auto* goodbye = last_sent<Goodbye>();
    REQUIRE((goodbye != nullptr && goodbye->reason == GoodbyeReason::Declined));
    return goodbye->text;
  }
};

TEST_CASE("an agent declines a job that does not fit, and takes part in the next run",
          "[agent][session]") {
  Served f;
  SECTION("its data cannot be read") {
    f.welcome(0, false);
    f.step(DataFailed{kNoSamples});
    CHECK(f.declined_with() == "there are no samples; see the board's log");
    CHECK(f.warned("declines the job: secret.csv: 0 samples"));
  }
  SECTION("the job has an unknown key") {
    f.job_text += "\nnovelty = 1\n";
    f.welcome(0, false);
    CHECK(f.declined_with().find("novelty") != std::string::npos);
  }
  SECTION("the coordinator refuses its version") {
    f.refuse(RefusalReason::Protocol);
  }
  SECTION("the coordinator refuses its data during a gradient") {
    f.join();
    f.refuse(RefusalReason::DataMismatch);
    f.trained();
    CHECK(f.votes.empty());
  }
  CHECK(f.session().status_line().starts_with("declined the job: "));
  f.goodbye(GoodbyeReason::Finished, 5);
  f.refuse(RefusalReason::NotBegun);
  REQUIRE_FALSE(f.exit);
  CHECK(f.count_sent<Hello>() == 1);
  f.refuse(RefusalReason::NotBegun);
  CHECK(f.sent.empty());

  const std::size_t loads = f.loads;
  f.job_text = canonical_text(f.job);
  f.step(Connected{});
  f.join();
  CHECK(f.loads == loads + 1);
  CHECK(f.training == RoundId{0});
  CHECK_FALSE(f.session().declined());
}

TEST_CASE("a board with a budget declines a job without privacy before it reads its data",
          "[agent][session]") {
  Served f(true);
  f.welcome(0, false);
  CHECK(f.declined_with().find("privacy.epsilon_max") != std::string::npos);
  CHECK(f.loads == 0);
  CHECK_FALSE(f.exit);
}

TEST_CASE("an agent looks for a missing file with each hello", "[agent][session]") {
  Served f;
  std::size_t hellos = 0;
  for (int second = 0; second < 300; ++second) {
    f.pass(std::chrono::seconds(1));
    if (f.count_sent<Hello>() == 0) continue;
    f.welcome(0);
    REQUIRE(f.loads == ++hellos);
    f.step(DataFailed{{ErrorKind::Missing, "/mnt/log.csv: no such file"}});
  }
  CHECK(hellos >= 10);
  CHECK(f.warnings.size() == 1);
}

TEST_CASE("an agent tries a declined job again only after growing delays", "[agent][session]") {
  Served f;
  std::size_t hellos = 0, failed = 0;
  for (int second = 0; second < 3600; ++second) {
    f.pass(std::chrono::seconds(1));
    if (f.count_sent<Hello>() == 0) continue;
    ++hellos;
    f.welcome(0);
    if (std::exchange(failed, f.loads) != f.loads) f.step(DataFailed{kNoSamples});
    CHECK(f.declined_with() == "there are no samples; see the board's log");
  }
  // The delays are 0.5, 1, 2, 4 and then 5 minutes, each up to a hello longer.
  CHECK((f.loads >= 13 && f.loads <= 15));
  CHECK(hellos < 3600 / 20);
  CHECK(f.warnings.size() == 1);
  f.now += std::chrono::minutes(5);
  f.join();
  CHECK(f.training == RoundId{0});
}

TEST_CASE("an error of the last job does not decline the next one", "[agent][session]") {
  Served f;
  f.welcome(0, false);
  f.step(Connected{});
  f.step(DataFailed{kNoSamples});
  CHECK(f.count_sent<Goodbye>() == 0);
  f.welcome(0, false);
  CHECK(f.loads == 2);
}

TEST_CASE("an agent reads its data again for each run of the same job", "[agent][session]") {
  Served f;
  SECTION("the job has open sizes") {
    f.job_text = "name = \"open\"\nmodel.layers = [{ type = \"dense\" }]\n";
    f.run = {};
    f.welcome(0, false);
    f.step(SizesMeasured{{{6}, {}, 1}});
    f.welcome(0, false);
    f.step(Connected{});
  }
  SECTION("the last run has not begun") {
    f.welcome(0, false);
    f.load();
    f.step(Connected{});
    f.welcome(0, false);
    f.step(Connected{});
    f.run = RunId{kAgentRun.value + 1};
  }
  CHECK(f.loads == 1);
  f.welcome(0, false);
  CHECK(f.loads == 2);
  CHECK(f.count_sent<Hello>() == 0);
}

}  // namespace session_next_run_test
}  // namespace signet

// Before a run: a coordinator without a job, open sizes, and the backbone.
#include <chrono>

#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace session_preparation_test {

using namespace test;

TEST_CASE("an agent waits quietly while the coordinator has no run", "[agent][session]") {
  SessionFixture f;
  for (int tenth = 0; tenth < 2000; ++tenth) {
    f.pass(std::chrono::milliseconds(100));
    if (f.count_sent<Hello>() > 0) f.refuse(RefusalReason::NotBegun);
  }
  CHECK(f.session().status_line() == "waiting for a run");
  CHECK_FALSE(f.warned("no answer"));
  f.pass(std::chrono::seconds(200));
  CHECK(f.warned("no answer from the coordinator"));
}

TEST_CASE("an agent answers an open job with its sizes, and then joins the complete one",
          "[agent][session]") {
  SessionFixture f;
  const std::string complete =
      std::exchange(f.job_text, "name = \"open\"\nmodel.layers = [{ type = \"dense\" }]\n");
  f.step(TimePassed{});
  f.welcome(0, false);
  const DataSizes sizes{{6}, {}, 3};
  f.step(SizesMeasured{sizes});
  CHECK(f.last_sent<Hello>()->sizes == sizes);
  CHECK_FALSE(f.last_sent<Hello>()->ready);
  f.beat(0, Activity::Loading);  // the answer was lost
  CHECK(f.last_sent<Hello>()->sizes == sizes);

  f.refuse(RefusalReason::UnknownPeer);
  f.job_text = complete;
  f.welcome(0, false);
  f.load();
  CHECK(f.last_sent<Hello>()->ready);
  CHECK_FALSE(f.last_sent<Hello>()->sizes);
  f.welcome(0);
  CHECK(f.loads == 2);
  CHECK(f.training == RoundId{0});
}

}  // namespace session_preparation_test
}  // namespace signet

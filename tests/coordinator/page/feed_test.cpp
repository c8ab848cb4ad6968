#include <nlohmann/json.hpp>

#include "coordinator/page/page_json.hpp"
#include "tests/coordinator/page/page_scene.hpp"

namespace signet {
namespace page_feed_test {

using nlohmann::json;
using test::PageScene;

TEST_CASE("evaluations are thinned evenly, and the newest one stays", "[coordinator][page]") {
  PageScene scene;
  for (std::uint64_t k = 10; k <= 100'000; k += 10)
    scene.feed.remember(Evaluated{RoundId{k}, {0.9, 1}});
  const auto kept = scene.snapshot()->evaluations;
  REQUIRE(kept.size() == 392);  // 391 spans of 256 rounds
  for (std::size_t i = 0; i + 1 < kept.size(); ++i) CHECK(kept[i].next_round.value / 256 == i);
  CHECK(kept.back().next_round.value == 100'000);
}

TEST_CASE("the loop only creates a snapshot after a request", "[coordinator][page]") {
  PageScene scene;
  const auto& machine = scene.fixture.machine();
  const auto show = [&] { scene.feed.show(machine, nullptr, scene.figures(), scene.fixture.now); };
  show();  // the first sample of the strips
  CHECK_FALSE(scene.feed.due(scene.fixture.now));
  CHECK(scene.feed.snapshot(scene.fixture.now, Duration::zero()) == nullptr);
  CHECK(scene.woken == 1);
  CHECK(scene.feed.due(scene.fixture.now));
  show();
  CHECK_FALSE(scene.feed.due(scene.fixture.now));
  const auto first = scene.feed.snapshot(scene.fixture.now, Duration::zero());
  REQUIRE(first != nullptr);
  // Others who look at the same time share it.
  CHECK(scene.feed.snapshot(scene.fixture.now, Duration::zero()) == first);
  CHECK_FALSE(scene.feed.due(scene.fixture.now));
  // A loop that does not come back leaves the last one.
  const Instant later = scene.fixture.now + PageFeed::kFreshFor;
  CHECK(scene.feed.snapshot(later, Duration::zero()) == first);
  CHECK(scene.feed.due(scene.fixture.now));
}

TEST_CASE("requests do not wait for a run that has ended", "[coordinator][page]") {
  PageScene scene;
  const auto last = scene.snapshot();
  const Instant later = scene.fixture.now + std::chrono::hours(1);
  CHECK(scene.feed.snapshot(later, std::chrono::hours(1)) == last);
  CHECK(scene.woken == 0);
}

TEST_CASE("a thread that looks waits for the loop", "[coordinator][page]") {
  PageScene scene;
  SharedPageSnapshot seen;
  std::thread browser(
      [&] { seen = scene.feed.snapshot(scene.fixture.now, std::chrono::seconds(60)); });
  while (scene.woken == 0) std::this_thread::yield();
  scene.feed.show(scene.fixture.machine(), nullptr, scene.figures(), scene.fixture.now);
  browser.join();
  REQUIRE(seen != nullptr);
  CHECK(seen->status.round == 3);
}

TEST_CASE("a snapshot contains the run, its boards and its rounds", "[coordinator][page]") {
  PageScene scene;
  scene.feed.remember(Evaluated{RoundId{2}, {0.5, 1.25}});
  const auto snapshot = scene.snapshot();
  const json run = json::parse(run_json(*snapshot));
  INFO(run.dump());
  CHECK(run["status"]["job"] == "round");
  CHECK(run["status"]["round"] == 3);
  CHECK(run["status"]["test_accuracy"] == 0.75);
  CHECK(run["learning"]["state"] == "unknown");
  CHECK(run["boards"]["name"] == json({"ada", "bob", "cid"}));
  CHECK(run["boards"]["state"] == json({"voting", "voting", "voting"}));
  CHECK(run["rounds"]["round"] == json({0, 1, 2}));
  CHECK(run["rounds"]["voters"] == json({3, 3, 3}));
  CHECK(run["rounds"]["rate"] == json({0.25, 0.25, 0.25}));
  CHECK(run["newest"] == run["rounds"]);
  CHECK(run["evaluations"]["round"] == json::array({2}));
  CHECK(run["evaluations"]["accuracy"] == json({0.5}));
  CHECK(run["rounds"]["last"] == json({0, 1, 2}));
  CHECK(run["dimension"] == 70);
}

TEST_CASE("the planned rounds stay when a run is going to end early", "[coordinator][page]") {
  PageScene scene;
  RoundReport report;
  report.round = RoundId{3};
  report.rounds = 1'000'000'000;
  scene.feed.add(report);
  CHECK(scene.snapshot()->planned_rounds == report.rounds);
  CHECK(scene.snapshot()->status.rounds < report.rounds);
}

TEST_CASE("a board has a view of its own, and a name that no board has does not",
          "[coordinator][page]") {
  PageScene scene;
  scene.feed.show(scene.fixture.machine(), nullptr, scene.figures(), scene.fixture.now);
  const auto snapshot = scene.snapshot();
  const auto text = board_json(*snapshot, "bob");
  REQUIRE(text);
  const json board = json::parse(*text);
  CHECK(board["agent"]["name"] == "bob");
  CHECK(board["agent"]["votes"] == 3);
  CHECK(board["strip"]["rounds"] == json::array({3}));
  CHECK(board["strip"]["votes"] == json::array({3}));
  CHECK(board["strip"]["late"] == json::array({0}));
  CHECK_FALSE(board_json(*snapshot, "eve"));
  CHECK_FALSE(board_json(*snapshot, ""));
}

TEST_CASE("a page of 1000 boards and a million rounds takes less than 200 kB",
          "[coordinator][page]") {
  PageScene scene(test::many_boards(), 1);
  test::add_million_rounds(scene.feed);
  CHECK(run_json(*scene.snapshot()).size() < 150'000);
}

}  // namespace page_feed_test
}  // namespace signet

#pragma once

#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include "coordinator/page/page_feed.hpp"
#include "core/platform/clock.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::test {

/// A machine with boards that have voted, and the feed of its page.
struct PageScene {
  explicit PageScene(const std::vector<std::string>& names = {"ada", "bob", "cid"}, int rounds = 3)
      : fixture(round_job(names.size())), feed(kRoundDimension, fixture.now, [this] { ++woken; }) {
    fixture.join_all(names);
    for (int round = 0; round < rounds; ++round) {
      for (const std::string& name : names) fixture.vote(name);
      for (const CoordinatorAction& action : fixture.actions)
        if (const auto* report = std::get_if<Report>(&action)) feed.add(report->report);
    }
  }

  RunFigures figures() const {
    RunFigures run;
    run.quality.score.accuracy = 0.75;
    run.bytes_up = 1000;
    run.bytes_down = 2000;
    return run;
  }
  SharedPageSnapshot snapshot() {
    feed.show_last(fixture.machine(), nullptr, figures(), fixture.now);
    return feed.snapshot(fixture.now, Duration::zero());
  }

  RoundFixture fixture;
  std::atomic<int> woken = 0;
  PageFeed feed;
};

inline std::vector<std::string> many_boards() {
  std::vector<std::string> names;
  for (int i = 1000; i < 2000; ++i) names.push_back("board-" + std::to_string(i));
  return names;
}

/// A connected board that uses the model of run 1 of the job "room".
inline BoardModelsAnswer board_with_model(const std::string& name) {
  const ModelAnswer model{"room", ModelState::Current, "",   "1",
                          "1",    "00000000000000ab",  3000, {0.9, 0.25}};
  return {name, "signet 1.2.3", 4000, true, {model}};
}

/// After the first one.
inline void add_million_rounds(PageFeed& feed) {
  RoundReport report;
  report.rate = 3.14159e-4F;
  for (std::uint64_t k = 1; k < 1'000'000; ++k) {
    report.round = RoundId{k};
    report.train_loss = 0.2 + 2.0 / (1 + 1e-4 * static_cast<double>(k));
    report.margin = 0.123456789;
    report.elapsed_s = 0.02 * static_cast<double>(k);
    report.voters = 1000;
    feed.add(report);
  }
}

}  // namespace signet::test

#include "core/platform/threads/team.hpp"

#include <atomic>
#include <chrono>
#include <set>
#include <thread>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/eventually.hpp"

namespace signet {
namespace team_test {

/// Takes long enough for a Team to use several threads the next time.
void take_a_moment() {
  std::this_thread::sleep_for(std::chrono::milliseconds(1));
}

TEST_CASE("a Team executes each task once and merges the results in order", "[core][platform]") {
  for (const std::size_t threads : {1U, 2U, 3U, 8U}) {
    Team team(threads);
    for (const std::size_t count : {0U, 1U, 2U, 5U, 16U}) {
      INFO(threads << " threads, " << count << " tasks");
      std::vector<int> computed(count);
      std::vector<std::size_t> order, by(count);
      std::atomic<int> merging = 0;
      int most_merging = 0;
      bool threads_in_range = true;
      team.run(
          count,
          [&](std::size_t task, std::size_t thread) {
            take_a_moment();
            ++computed[task];
            by[task] = thread;
          },
          [&](std::size_t task, std::size_t thread) {
            most_merging = std::max(most_merging, ++merging);
            threads_in_range = threads_in_range && thread < threads && thread < count;
            CHECK(by[task] == thread);
            order.push_back(task);
            --merging;
          });
      CHECK(computed == std::vector<int>(count, 1));
      std::vector<std::size_t> in_order(count);
      for (std::size_t i = 0; i < count; ++i) in_order[i] = i;
      CHECK(order == in_order);
      CHECK(most_merging == (count == 0 ? 0 : 1));
      CHECK(threads_in_range);
    }
  }
}

TEST_CASE("the threads of a Team compute at the same time", "[core][platform]") {
  Team team(3);
  std::atomic<int> arrived = 0;
  // Each task waits for the two others, so a single thread would never finish.
  team.run(
      3,
      [&](std::size_t, std::size_t) {
        ++arrived;
        while (arrived < 3) std::this_thread::yield();
      },
      [](std::size_t, std::size_t) {});
  CHECK(arrived == 3);
}

TEST_CASE("a Team executes very short tasks on one thread", "[core][platform]") {
  Team team(2);
  const auto threads_of = [&](const Team::Step& compute) {
    std::set<std::thread::id> seen;
    team.run(64, compute,
             [&](std::size_t, std::size_t) { seen.insert(std::this_thread::get_id()); });
    return seen;
  };
  const auto brief = [](std::size_t, std::size_t) {};
  threads_of(brief);
  // A task is not short if the system has interrupted it.
  CHECK(
      test::eventually([&] { return threads_of(brief) == std::set{std::this_thread::get_id()}; }));
  const auto longer = [](std::size_t, std::size_t) { take_a_moment(); };
  threads_of(longer);
  CHECK(test::eventually([&] { return threads_of(longer).size() == 2; }));
}

}  // namespace team_test
}  // namespace signet

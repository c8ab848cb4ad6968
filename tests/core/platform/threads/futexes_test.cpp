#include <chrono>
#include <future>
#include <thread>

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("a future waits until its time has come, or another thread sets its value",
          "[core][platform]") {
  using std::chrono::steady_clock, std::chrono::system_clock;
  constexpr std::chrono::milliseconds kWait(20);
  std::promise<int> promise;
  auto future = promise.get_future();
  const auto steady_end = steady_clock::now() + kWait;
  CHECK(future.wait_until(steady_end) == std::future_status::timeout);
  CHECK(steady_clock::now() >= steady_end);
  const auto system_end = system_clock::now() + kWait;
  CHECK(future.wait_until(system_end) == std::future_status::timeout);
  CHECK(system_clock::now() >= system_end);
  const std::jthread other([&] {
    std::this_thread::sleep_for(kWait);
    promise.set_value(7);
  });
  CHECK(future.get() == 7);
}

}  // namespace signet

#include "core/input/resampling/sensor_rhythm.hpp"

#include <algorithm>
#include <vector>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

TEST_CASE("a sensor's usual step is the lower median of its last sixteen steps", "[input]") {
  // With few different steps, one of them is often in the majority, or just short of it.
  for (const std::uint64_t kinds : {1U, 2U, 3U, 1000U}) {
    Rng rng(kinds);
    SensorRhythm rhythm;
    rhythm.add(0, 1);
    std::vector<std::int64_t> steps;
    while (steps.size() < 2000) {
      steps.push_back(60'000 + static_cast<std::int64_t>(rng.below(kinds)));
      rhythm.add(rhythm.last_ms() + steps.back(), 1);
      if (steps.size() > 16 && steps.size() % 16 != 0) continue;  // It is renewed at these.
      std::vector last(steps.end() - std::min<std::ptrdiff_t>(16, std::ssize(steps)), steps.end());
      std::ranges::sort(last);
      CAPTURE(kinds, steps.size());
      REQUIRE(rhythm.usual_ms() == last[(last.size() - 1) / 2]);
    }
  }
}

}  // namespace signet::test

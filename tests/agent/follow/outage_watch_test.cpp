#include "agent/follow/outage_watch.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace outage_watch_test {

using std::chrono::minutes;
using std::chrono::seconds;
constexpr Instant kStart{};

/// Has seen old rows with these pauses, in minutes.
OutageWatch after_rows(const std::vector<int>& pauses) {
  OutageWatch watch;
  watch.begin(kStart, 1);
  std::int64_t ms = 0;
  watch.add_sample("", ms);
  for (const int pause : pauses) watch.add_sample("", ms += std::int64_t{60'000} * pause);
  return watch;
}

TEST_CASE("five intervals without a row are an outage", "[agent][follow]") {
  std::vector<int> pauses(50, 2);
  pauses[20] = 600;
  OutageWatch watch = after_rows(pauses);
  CHECK(watch.reason(kStart + minutes(10) - seconds(1)).empty());
  CHECK(watch.reason(kStart + minutes(10)).starts_with("the log has had no new row for 10min"));
  watch.add_unusable("no value");
  CHECK(watch.reason(kStart + minutes(10)) == "no value");
  watch.add_answer(kStart + minutes(11));
  CHECK(watch.reason(kStart + minutes(20)).empty());
}

TEST_CASE("a log of events may be silent for twice its longest pause", "[agent][follow]") {
  const OutageWatch watch = after_rows({1, 30, 2, 480, 5, 1, 60});
  CHECK(watch.reason(kStart + minutes(959)).empty());
  CHECK_FALSE(watch.reason(kStart + minutes(960)).empty());
}

TEST_CASE("rows without times have the pauses of their arrival", "[agent][follow]") {
  OutageWatch watch = after_rows({});
  CHECK(watch.reason(kStart + minutes(999)).empty());
  for (int minute = 1; minute <= 4; ++minute)
    for (int row = 0; row < 60; ++row) watch.add_answer(kStart + minutes(minute));
  CHECK(watch.reason(kStart + minutes(8)).empty());
  CHECK_FALSE(watch.reason(kStart + minutes(9)).empty());
}

TEST_CASE("many unusable rows in succession need no waiting", "[agent][follow]") {
  OutageWatch watch = after_rows({});
  for (int row = 0; row < 20; ++row) watch.add_unusable("no value");
  CHECK(watch.reason(kStart).empty());
  watch.add_unusable("no value");
  CHECK(watch.reason(kStart) == "no value");
  watch.add_answer(kStart);
  CHECK(watch.reason(kStart).empty());
  watch.add_failure("another header");
  CHECK(watch.reason(kStart) == "another header");
}

}  // namespace outage_watch_test
}  // namespace signet

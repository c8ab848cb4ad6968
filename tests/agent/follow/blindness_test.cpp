#include "agent/follow/blindness.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace blindness_test {

using std::chrono::minutes;
using std::chrono::seconds;
constexpr Instant kStart{};

/// Has seen old rows with these pauses, in minutes.
Blindness after_rows(const std::vector<int>& pauses) {
  Blindness blindness;
  blindness.begin(kStart, 1);
  std::int64_t ms = 0;
  blindness.add_sample("", ms);
  for (const int pause : pauses) blindness.add_sample("", ms += std::int64_t{60'000} * pause);
  return blindness;
}

TEST_CASE("a service is blind after five intervals without a row", "[agent][follow]") {
  std::vector<int> pauses(50, 2);
  pauses[20] = 600;
  Blindness blindness = after_rows(pauses);
  CHECK(blindness.reason(kStart + minutes(10) - seconds(1)).empty());
  CHECK(blindness.reason(kStart + minutes(10)).starts_with("the log has had no new row for 10min"));
  blindness.add_unusable("no value");
  CHECK(blindness.reason(kStart + minutes(10)) == "no value");
  blindness.add_answer(kStart + minutes(11));
  CHECK(blindness.reason(kStart + minutes(20)).empty());
}

TEST_CASE("a log of events may be silent for twice its longest pause", "[agent][follow]") {
  const Blindness blindness = after_rows({1, 30, 2, 480, 5, 1, 60});
  CHECK(blindness.reason(kStart + minutes(959)).empty());
  CHECK_FALSE(blindness.reason(kStart + minutes(960)).empty());
}

TEST_CASE("rows without times have the pauses of their arrival", "[agent][follow]") {
  Blindness blindness = after_rows({});
  CHECK(blindness.reason(kStart + minutes(999)).empty());
  for (int minute = 1; minute <= 4; ++minute)
    for (int row = 0; row < 60; ++row) blindness.add_answer(kStart + minutes(minute));
  CHECK(blindness.reason(kStart + minutes(8)).empty());
  CHECK_FALSE(blindness.reason(kStart + minutes(9)).empty());
}

TEST_CASE("many unusable rows in succession need no waiting", "[agent][follow]") {
  Blindness blindness = after_rows({});
  for (int row = 0; row < 20; ++row) blindness.add_unusable("no value");
  CHECK(blindness.reason(kStart).empty());
  blindness.add_unusable("no value");
  CHECK(blindness.reason(kStart) == "no value");
  blindness.add_answer(kStart);
  CHECK(blindness.reason(kStart).empty());
  blindness.add_failure("another header");
  CHECK(blindness.reason(kStart) == "another header");
}

}  // namespace blindness_test
}  // namespace signet

#include "simulation/limited_link.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace limited_link_test {

constexpr Instant at(int ms) {
  return Instant{} + std::chrono::milliseconds(ms);
}

TEST_CASE("a message takes its size over the bandwidth, and the next one follows", "[fleet]") {
  LimitedLink link(100'000);
  CHECK(link.next() == kNever);
  link.send(at(0), 50'000, 1);
  link.send(at(0), 10'000, 2);
  CHECK(link.next() == at(500));
  CHECK_FALSE(link.take(at(499)));
  CHECK(link.take(at(500)) == 1);
  CHECK(link.next() == at(600));
  CHECK(link.take(at(600)) == 2);
  CHECK(link.next() == kNever);
}

}  // namespace limited_link_test
}  // namespace signet

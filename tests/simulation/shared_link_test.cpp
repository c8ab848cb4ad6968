#include "simulation/shared_link.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace shared_link_test {

constexpr Instant at(int ms) {
  return Instant{} + std::chrono::milliseconds(ms);
}

TEST_CASE("a message takes its size over the bandwidth, and the next one follows", "[fleet]") {
  SharedLink link(100'000);
  CHECK(link.next() == kNever);
  link.send(at(0), 0, 50'000, 1);
  link.send(at(0), 0, 10'000, 2);
  CHECK(link.next() == at(500));
  CHECK_FALSE(link.take(at(499)));
  CHECK(link.take(at(500)) == 1);
  CHECK(link.next() == at(600));
  CHECK(link.take(at(600)) == 2);
  CHECK(link.next() == kNever);
}

TEST_CASE("two connections share a link, and a short message overtakes a long one", "[fleet]") {
  SharedLink link(100'000);
  link.send(at(0), 1, 50'000, 1);
  link.send(at(100), 0, 1'000, 2);
  CHECK(link.next() == at(120));
  CHECK(link.take(at(120)) == 2);
  CHECK_FALSE(link.take(at(120)));
  CHECK(link.next() == at(510));  // 1,000 bytes later than alone
  CHECK(link.take(at(510)) == 1);
}

}  // namespace shared_link_test
}  // namespace signet

#include "core/mqtt/keep_alive.hpp"

#include "tests/support/catch.hpp"

namespace signet::keep_alive_test {

using std::chrono::seconds;

TEST_CASE("a metered link pings more often only behind a router that forgets it", "[core][mqtt]") {
  KeepAlive link(true);
  const auto after = [&](std::initializer_list<int> connections_s) {
    for (const int lasted : connections_s) link.note_lost_connection(seconds(lasted));
    return link.interval().count();
  };
  CHECK(after({5, 5, 5, 440, 3600, 440, 3600}) == 220);
  CHECK(after({440, 221}) == 110);
  CHECK(after({220, 220, 110, 110, 60, 60}) == 30);
  CHECK(after({3600}) == 30);
  CHECK(after({90'000}) == 220);
}

TEST_CASE("a broker that limits the keep-alive gets the usual one", "[core][mqtt]") {
  KeepAlive link(true);
  link.note_rejected_identifier();
  CHECK(link.interval() == seconds(30));
}

TEST_CASE("other links always ping after 30 seconds", "[core][mqtt]") {
  KeepAlive link(false);
  for (const int lasted : {60, 60, 90'000}) {
    link.note_lost_connection(seconds(lasted));
    CHECK(link.interval() == seconds(30));
  }
}

}  // namespace signet::keep_alive_test

#include "core/platform/net/dialler.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "core/base/far_timers.hpp"
#include "core/platform/net/reach.hpp"
#include "tests/support/catch.hpp"

namespace signet::dialler_test {

using namespace std::chrono_literals;

const Endpoint kFirst{"198.51.100.10", 7300}, kSecond{"198.51.100.11", 7300};
const Endpoint kLocalName{"laptop.local", 7300}, kName{"laptop.test", 7300};

OwnNetworks network(const std::string& address, unsigned prefix = 24) {
  return {{*parse_ip_address(address), 96 + prefix}};
}

/// A board whose sockets behave like libzmq's. It knows no name but those in `answering`.
struct Board {
  Board(const std::vector<Endpoint>& addresses, OwnNetworks own, std::optional<LastRoute> last = {})
      : networks(std::move(own)), dialler(addresses, std::move(last), networks, now) {}

  void follow_orders() {
    if (now < dialler.due()) return;
    for (const auto& [route, opens] : dialler.step(now, networks)) {
      const auto is_it = [&to = route](const auto& one) { return one.first == to; };
      REQUIRE(std::erase_if(sockets, is_it) == (opens ? 0U : 1U));
      if (opens) sockets.emplace_back(route, now);
    }
    REQUIRE(dialler.due() > now);
    REQUIRE(sockets.size() <= Dialler::kAtOnce);
  }
  void try_once(const Route& route) {
    const std::string& host = route.to.host;
    if (!route.v6) tries[host].push_back(now);
    if (answering.contains(host)) {
      dialler.connected(route, answering.at(host));
      dialler.measured(round_trip);
      return dialler.heard();
    }
    dialler.failed(now, route,
                   is_host_name(host) ? Dialler::Failure::UnknownName : Dialler::Failure::NoAnswer);
  }
  /// Ends early when a connection is made. Returns the time that has passed.
  Duration pass(Duration time) {
    const Instant start = now;
    for (follow_orders(); !dialler.is_connected() && now <= start + time; follow_orders()) {
      const auto next = std::ranges::min_element(sockets, {}, &std::pair<Route, Instant>::second);
      const Instant try_at = next == sockets.end() ? kNever : next->second;
      if (std::min(try_at, dialler.due()) > start + time) {
        now = start + time;
        break;
      }
      now = std::min(try_at, dialler.due());
      if (now < try_at) continue;
      next->second = now + 2s;
      try_once(next->first);
    }
    return now - start;
  }
  /// Connects to `address`, and loses the coordinator.
  void meet(const Endpoint& address) {
    answering = {{address.host, kFirst.host}};
    REQUIRE(pass(1min) <= 2s);
    answering.clear();
    tries.clear();
    dialler.lost(now);
  }
  Duration shortest_gap(const Endpoint& to) const { return std::ranges::min(gaps(to)); }
  Duration longest_gap(const Endpoint& to) const { return std::ranges::max(gaps(to)); }
  std::vector<Duration> gaps(const Endpoint& to) const {
    const std::vector<Instant>& times = tries.at(to.host);
    std::vector<Duration> all;
    for (std::size_t i = 1; i < times.size(); ++i) all.push_back(times[i] - times[i - 1]);
    REQUIRE_FALSE(all.empty());
    return all;
  }

  Instant now{1000s};
  RoundTrip round_trip{1ms, true};
  OwnNetworks networks;
  Dialler dialler;
  std::vector<std::pair<Route, Instant>> sockets;  ///< with their next try
  std::map<std::string, std::string> answering;    ///< the IP address of each such host
  std::map<std::string, std::vector<Instant>> tries;
};

const std::vector<Endpoint> kToken{kFirst, kSecond, kLocalName, kName};
const OwnNetworks kHome = network("198.51.100.2"), kAway = network("192.0.2.2");

TEST_CASE("a neighbour is in a network of this machine", "[core][platform][dialler]") {
  CHECK(is_neighbour("198.51.100.255", kHome));
  CHECK(is_neighbour("::ffff:198.51.100.7", kHome));
  CHECK_FALSE(is_neighbour("198.51.101.2", kHome));
  CHECK(is_neighbour("198.51.101.2", network("198.51.100.2", 23)));
  CHECK_FALSE(is_neighbour("198.51.100.3", network("198.51.100.2", 32)));
  const OwnNetworks v6{{*parse_ip_address("2001:db8:1::2"), 64}};
  CHECK(is_neighbour("[2001:db8:1::10]", v6));
  CHECK_FALSE(is_neighbour("[2001:db8:2::10]", v6));
  CHECK(is_neighbour("[fe80::1%eth0]", {}));
  for (const char* name : {"", "cafe", "laptop.local", "1.2.3"})
    CHECK_FALSE(parse_ip_address(name));
  CHECK(is_neighbour("127.0.0.9", own_networks()));
}

TEST_CASE("a near board keeps trying, but asks for an unknown name only every ten seconds",
          "[core][platform][dialler]") {
  Board board(kToken, kHome);
  board.meet(kFirst);
  CHECK_FALSE(board.dialler.is_far());
  for (int i = 0; i < 1000; ++i) {
    board.pass(7s);
    board.dialler.restart(board.now);
  }
  for (const Endpoint& address : {kFirst, kSecond}) CHECK(board.longest_gap(address) <= 2250ms);
  for (const Endpoint& name : {kLocalName, kName}) {
    CHECK(board.shortest_gap(name) >= 10s);
    CHECK(board.longest_gap(name) < 11s);
  }
  board.answering = {{kSecond.host, kSecond.host}};
  CHECK(board.pass(1min) <= 2s);
  CHECK(board.dialler.last()->route.to == kSecond);
}

TEST_CASE("a board on a slow link leaves time for its handshake", "[core][platform][dialler]") {
  const auto [round_trip, pause] =
      GENERATE(table<Duration, Duration>({{1s, 280s}, {2s, 276s}, {4s, 262s}, {9s, 260s}}));
  Board board(kToken, kAway);
  board.round_trip = {round_trip, true};
  board.meet(kSecond);
  board.pass(2h);
  CHECK(board.longest_gap(kSecond) == pause);
}

TEST_CASE("a far board tries its last address after growing pauses, and the others seldom",
          "[core][platform][dialler]") {
  Board board(kToken, kAway);
  board.meet(kSecond);
  CHECK(board.dialler.is_far());
  board.pass(10min);
  board.tries.clear();
  for (int minute = 0; minute < 5 * 24 * 60; ++minute) {
    board.pass(1min);
    board.dialler.restart(board.now);  // as the session does
    board.dialler.retry(board.now);
  }
  CHECK(board.shortest_gap(kSecond) == kFarPauseMax);
  CHECK(board.longest_gap(kSecond) == kFarPauseMax);
  for (const Endpoint& other : {kFirst, kLocalName, kName})
    CHECK(board.shortest_gap(other) >= 90min);
  CHECK(board.longest_gap(kFirst) <= 90min + kFarPauseMax);
  // Its name server does not know the names.
  for (const Endpoint& name : {kLocalName, kName}) {
    CHECK(board.gaps(name).back() >= 24h);
    CHECK(board.longest_gap(name) <= 26h);
  }
  board.answering = {{kName.host, "203.0.113.5"}};
  SECTION("it waits") {
    CHECK(board.pass(48h) <= 26h);
  }
  SECTION("it gets a new address") {
    board.networks = network("203.0.113.9", 32);
    CHECK(board.pass(48h) <= 2s);
  }
  CHECK((board.dialler.last() == LastRoute{{kName}, "203.0.113.5", board.round_trip}));
}

TEST_CASE("a far board is back within half of the coordinator's absence",
          "[core][platform][dialler]") {
  for (Duration absence = 1s; absence < 20min; absence += absence / 8 + 1s) {
    Board board(kToken, kAway);
    board.meet(kFirst);
    board.pass(absence);
    CHECK((absence >= 5s || board.tries.size() <= 1));
    board.answering = {{kFirst.host, kFirst.host}};
    CHECK(board.pass(1h) <= std::clamp<Duration>(absence / 2, 2s, kFarPauseMax));
  }
}

TEST_CASE("a new address of the board ends a pause", "[core][platform][dialler]") {
  Board board(kToken, kAway);
  board.meet(kFirst);
  board.pass(20min);
  board.networks.clear();
  board.pass(10s);
  board.networks = std::vector{kAway, network("203.0.113.9", 32), kHome}.at(GENERATE(0U, 1U, 2U));
  SECTION("all addresses are tried") {
    board.answering = {{kSecond.host, kSecond.host}};
    CHECK(board.pass(1h) <= 2s);
  }
  SECTION("its route comes later") {
    board.pass(5s);
    board.answering = {{kFirst.host, kFirst.host}};
    CHECK(board.pass(1h) <= 10s);
  }
  CHECK(board.dialler.is_far() == (board.networks != kHome));
}

TEST_CASE("a restarted board knows its distance and its address", "[core][platform][dialler]") {
  const LastRoute last{{kName}, kFirst.host, RoundTrip{3ms}};
  CHECK_FALSE(Board({kName}, kHome, last).dialler.is_far());
  CHECK(Board({kName}, kHome).dialler.is_far());
  CHECK(Board({kName, kLocalName}, kHome).dialler.distance() == Distance::Unmeasured);
  CHECK_FALSE(Board({}, kAway).dialler.is_far());
  CHECK(Board(kToken, kAway).dialler.is_far());
  CHECK(Board({{"192.0.2.7", 7300}}, kAway, last).dialler.distance() == Distance::Unmeasured);

  const bool has_saved = GENERATE(false, true);
  Board board(kToken, kAway, has_saved ? std::optional(last) : std::nullopt);
  board.pass(10min);
  board.tries.clear();
  board.pass(30min);
  CHECK(board.tries.size() == (has_saved ? 1 : kToken.size()));
  CHECK(board.longest_gap(kName) == kFarPauseMax);
}

TEST_CASE("a neighbour is near only if it has answered quickly", "[core][platform][dialler]") {
  Board board({kFirst}, kHome);
  CHECK(board.dialler.is_far());
  const auto distance_with = [&board](RoundTrip trip) {
    board.round_trip = trip;
    board.meet(kFirst);
    const Dialler restarted({kFirst}, board.dialler.last(), kHome, board.now);
    CHECK(restarted.distance() == board.dialler.distance());
    CHECK(board.dialler.is_far() == (board.dialler.distance() != Distance::Near));
    return board.dialler.distance();
  };
  CHECK(distance_with({10ms, true}) == Distance::Near);
  CHECK(distance_with({11ms, true}) == Distance::Slow);
  CHECK(distance_with({50us, true}) == Distance::Near);
  // A tunnel has taken the coordinator's address.
  CHECK(distance_with({60ms, false}) == Distance::Slow);
  CHECK(distance_with({1ms, false}) == Distance::Near);
  // The machine may be busy for a night.
  for (int connection = 0; connection < 3; ++connection)
    CHECK(distance_with({900ms, false}) == Distance::Near);
  CHECK(distance_with({900ms, false}) == Distance::Slow);
}

TEST_CASE("a board waits eagerly for a coordinator on its own machine, but not for a tunnel",
          "[core][platform][dialler]") {
  const Endpoint own = GENERATE(Endpoint{"127.0.0.1", 7300}, Endpoint{"198.51.100.2", 7300});
  Board board({own}, own.host == "127.0.0.1" ? network(own.host, 8) : kHome);
  board.pass(1h);
  CHECK(board.longest_gap(own) == 2s);
  board.dialler.failed(board.now, {own}, Dialler::Failure::NoHandshake);
  CHECK(board.dialler.is_far());
}

TEST_CASE("an attempt gets its time, however short the pause is", "[core][platform][dialler]") {
  Board board({kFirst}, kAway);
  board.meet(kFirst);
  for (const Instant end = board.now + kAttemptMax; board.now < end; board.now += 100ms)
    REQUIRE(board.dialler.step(board.now, kAway).empty());
}

TEST_CASE("connections that bring no message do not end the pauses", "[core][platform][dialler]") {
  Instant now{1000s};
  Dialler dialler({kFirst}, {}, kAway, now);
  int connections = 0;
  bool is_open = false;
  for (const Instant end = now + 1h; now < end; now += 1s) {
    for (const auto& order : dialler.step(now, kAway)) is_open = order.opens;
    if (!is_open) continue;
    ++connections;
    dialler.connected({kFirst}, kFirst.host);
    dialler.lost(now);
  }
  CHECK(connections > 12);
  CHECK(connections < 35);
}

TEST_CASE("a far board tries an address in its own network each time",
          "[core][platform][dialler]") {
  const Endpoint own{"192.0.2.7", 7300};
  Board board({kFirst, own}, kAway);
  board.meet(kFirst);
  board.pass(20min);
  board.answering = {{own.host, own.host}};
  CHECK(board.pass(1h) <= kFarPauseMax);
  CHECK_FALSE(board.dialler.is_far());
}

TEST_CASE("addresses beyond the limit of sockets get their turn", "[core][platform][dialler]") {
  std::vector<Endpoint> many;
  for (int i = 10; i < 80; ++i) many.push_back({"198.51.100." + std::to_string(i), 7300});
  Board board(many, kHome);
  for (int i = 0; i < 3; ++i) {
    board.pass(10s);
    board.dialler.retry(board.now);
  }
  CHECK(board.tries.size() == many.size());
}

}  // namespace signet::dialler_test

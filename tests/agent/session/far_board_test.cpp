#include "core/base/far_timers.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet::far_board_test {

using namespace std::chrono_literals;
using test::SessionFixture;

/// An idle board behind a NAT that forgets a silent connection.
struct IdleBoard : SessionFixture {
  IdleBoard(bool far, std::uint16_t allowed) : is_far(far), allowed_s(allowed) { connect(); }

  void answer_hello() {
    REQUIRE(last_sent<Hello>() != nullptr);
    CHECK(last_sent<Hello>()->far == is_far);
    Refuse no_run{RefusalReason::NotBegun, "the coordinator has no run", {}};
    no_run.quiet_max_s = allowed_s;
    hear(no_run);
  }
  void connect() {
    step(Connected{is_far});
    answer_hello();
  }
  /// Returns the silence before the last message.
  Duration idle_for(Duration time) {
    Duration silence{};
    for (const Instant end = now + time; now < end;) {
      silence = session().deadline() - now;
      now += silence;
      step(TimePassed{});
      if (silence > nat_forgets) {
        ++losses;
        pass(1min);
        step(Disconnected{});
        pass(returns_after);
        connect();
        announced = 30s;
        continue;
      }
      CHECK(silence <= announced);
      const auto* heartbeat = last_sent<Heartbeat>();
      announced = std::chrono::seconds(std::max(30, heartbeat != nullptr ? heartbeat->quiet_s : 0));
      if (heartbeat != nullptr) CHECK(heartbeat->is_empty == is_far);
      if (heartbeat == nullptr) answer_hello();
    }
    return silence;
  }

  bool is_far;
  std::uint16_t allowed_s;
  Duration nat_forgets = 24h, returns_after = 1s, announced = 30s;
  int losses = 0;
};

TEST_CASE("only a far board is quiet, and only as its coordinator allows", "[agent][session]") {
  CHECK(IdleBoard(true, 290).idle_for(5h) == kFarHeartbeat);
  CHECK(IdleBoard(true, 100).idle_for(5h) == 100s);
  CHECK(IdleBoard(true, 0).idle_for(5h) == 28s);
  CHECK(IdleBoard(false, 290).idle_for(5h) == 28s);
}

TEST_CASE("a far board adapts to a NAT that forgets sooner", "[agent][session]") {
  const auto [forgets_s, interval_s, losses] =
      GENERATE(table<int, int, int>({{240, 220, 0}, {120, 110, 1}, {60, 55, 2}, {30, 28, 3}}));
  IdleBoard board(true, 290);
  board.nat_forgets = std::chrono::seconds(forgets_s);
  board.idle_for(24h);
  CHECK(board.losses == losses);
  CHECK(std::max(board.idle_for(1s), board.idle_for(1s)) == std::chrono::seconds(interval_s));
}

TEST_CASE("a coordinator that was away is not taken for a forgetful NAT", "[agent][session]") {
  IdleBoard board(true, 290);
  board.idle_for(10min);
  SECTION("it has slept") {
    board.nat_forgets = 100s;
    board.returns_after = 5min;
    board.idle_for(1s);
    REQUIRE(board.losses == 1);
    board.nat_forgets = 24h;
  }
  SECTION("it has restarted between two heartbeats") {
    board.pass(100s);
    board.step(Disconnected{});
    board.connect();
  }
  CHECK(board.idle_for(1h) == kFarHeartbeat);
}

}  // namespace signet::far_board_test

// A month of a far board in each state that lasts, with the real session and the real dialler.
#include "core/base/far_timers.hpp"
#include "core/platform/net/dialler.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet::month_test {

using namespace std::chrono_literals;

constexpr Duration kMonth = std::chrono::days(30);
constexpr std::size_t kBudget = 10'000'000;  // bytes
// IP bytes in both directions, with keys: rounded from captures, or estimated.
constexpr std::size_t kUnanswered = 420, kRefused = 100, kClosed = 450, kOtherKey = 1100,
                      kDenied = 1800, kLookUp = 220;
constexpr std::size_t kPerMessage = 139;  // ZeroMQ, CURVE, TCP/IP and the acknowledgement

struct Absence {
  const char* name;
  std::vector<Endpoint> addresses;
  OwnNetworks networks;
  bool has_connected;
  Dialler::Failure failure;
  std::size_t bytes, attempts_max;
};

TEST_CASE("a month without a coordinator costs a far board under 10 MB", "[agent][session]") {
  using enum Dialler::Failure;
  const Endpoint laptop{"198.51.100.10", 7300}, tunnel{"127.0.0.1", 7300};
  const std::vector<Endpoint> token{
      laptop, {"198.51.100.11", 7300}, {"laptop.local", 7300}, {"laptop", 7300}};
  const OwnNetworks modem{{*parse_ip_address("192.0.2.2"), 128},
                          {*parse_ip_address("127.0.0.1"), 104}};
  const OwnNetworks tap_vpn{{*parse_ip_address("198.51.100.2"), 120}};
  const Absence state = GENERATE_COPY(
      Absence{"asleep", token, modem, true, NoAnswer, kUnanswered, 10'100},
      Absence{"stopped", token, modem, true, NoAnswer, kRefused, 10'100},
      Absence{"never reached", token, modem, false, NoAnswer, kUnanswered, 5'600},
      Absence{"behind a tap VPN", {laptop}, tap_vpn, true, NoAnswer, kUnanswered, 9'300},
      Absence{"behind an SSH tunnel", {tunnel}, modem, true, NoHandshake, kClosed, 2'800},
      Absence{"never reached through it", {tunnel}, modem, false, NoHandshake, kClosed, 2'800},
      Absence{"another coordinator", token, modem, true, NoHandshake, kOtherKey, 3'500},
      Absence{"a web server", token, modem, true, Rejected, kClosed, 3'500},
      Absence{"revoked", token, modem, true, Denied, kDenied, 1'450});
  INFO(state.name);
  Instant now{1000s};
  std::optional<LastRoute> last;
  if (state.has_connected)
    last = {{state.addresses.front()}, state.addresses.front().host, RoundTrip{60ms}};
  Dialler dialler(state.addresses, last, state.networks, now);
  std::size_t attempts = 0, bytes = 0;
  // Steps of 20 s divide the longest pause, and keep the test quick.
  for (const Instant start = now; now < start + kMonth; now += now < start + 1h ? 1s : 20s) {
    dialler.retry(now);
    for (const auto& [route, opens] : dialler.step(now, state.networks)) {
      if (!opens) continue;
      const bool is_name = route.to.host.starts_with("laptop");
      attempts += is_name ? 0 : 1;
      bytes += is_name ? kLookUp : state.bytes;
      dialler.failed(now, route, is_name ? UnknownName : state.failure);
    }
  }
  CHECK(dialler.is_far());
  CHECK(attempts >= 720);
  CHECK(attempts <= state.attempts_max);
  CHECK(bytes <= kBudget);
}

enum class Coordinator { Idle, Gathers, WaitsForTrainer, StandsStill, HasUnfitJob, RefusesData };

/// A connected far board, whose coordinator answers at once.
struct ConnectedBoard : test::SessionFixture {
  explicit ConnectedBoard(Coordinator of) : coordinator(of) {
    serving = true;
    step(Connected{true});
    converse();
  }

  void tell(const Message& message) {
    count(message);
    hear(message);
    inbox.insert(inbox.end(), sent.begin(), sent.end());
  }
  void count(const Message& message) {
    ++messages;
    bytes += kPerMessage + encode(message).front().size();
  }
  void answer(const Hello& hello) {
    ++hellos;
    if (coordinator == Coordinator::Idle)
      return tell(Refuse{.reason = RefusalReason::NotBegun,
                         .text = "no run",
                         .round = {},
                         .quiet_max_s = kQuietMaxS});
    if (hello.ready && coordinator == Coordinator::RefusesData)
      return tell(Refuse{.reason = RefusalReason::DataMismatch,
                         .text = "other columns",
                         .round = {},
                         .serving = true});
    Welcome message;
    message.run = run;
    message.serving = true;
    message.begun = coordinator == Coordinator::StandsStill;
    message.normalisation = normalisation;
    put_job(job_text, hello.job_digests, message);
    texts += message.job.empty() ? 0U : 1U;
    tell(message);
  }
  void answer(const Heartbeat& beat) {
    if (beat.activity == Activity::Waiting) return;
    const Activity activity = coordinator == Coordinator::Gathers           ? Activity::Waiting
                              : coordinator == Coordinator::WaitsForTrainer ? Activity::Loading
                                                                            : Activity::Idle;
    tell(Heartbeat{.run = run,
                   .round = {},
                   .activity = activity,
                   .vote_received = true,
                   .quiet_s = kQuietMaxS});
  }
  /// Answers and works until nothing is left to do.
  void converse() {
    for (inbox = sent; !inbox.empty() || loaded < loads || training;) {
      for (const Message& message : std::exchange(inbox, {})) {
        if (!std::holds_alternative<Vote>(message)) count(message);
        if (const auto* hello = std::get_if<Hello>(&message)) answer(*hello);
        if (const auto* beat = std::get_if<Heartbeat>(&message)) answer(*beat);
      }
      sent.clear();
      if (std::exchange(loaded, loads) < loads) {
        coordinator == Coordinator::HasUnfitJob
            ? step(DataFailed{Error{ErrorKind::Mismatch, "other columns"}})
            : load();
      } else if (training) {
        trained();
      }
      inbox.insert(inbox.end(), sent.begin(), sent.end());
    }
  }
  void live(Duration time) {
    for (const Instant end = now + time; session().deadline() < end; converse()) {
      longest_silence = std::max(longest_silence, session().deadline() - now);
      now = session().deadline();
      step(TimePassed{});
    }
  }

  Coordinator coordinator;
  std::vector<Message> inbox;
  std::size_t loaded = 0, messages = 0, hellos = 0, texts = 0, bytes = 0;
  Duration longest_silence{};
};

TEST_CASE("a month of waiting costs a far board under 10 MB", "[agent][session]") {
  using enum Coordinator;
  const auto [coordinator, hellos_max, messages_max] =
      GENERATE(table<Coordinator, std::size_t, std::size_t>({{Idle, 31, 11'900},
                                                             {Gathers, 2, 23'600},
                                                             {WaitsForTrainer, 3, 23'600},
                                                             {StandsStill, 2, 23'600},
                                                             {HasUnfitJob, 740, 15'000},
                                                             {RefusesData, 1'480, 16'500}}));
  CAPTURE(coordinator);
  ConnectedBoard board(coordinator);
  board.live(kMonth);
  CHECK(board.hellos <= hellos_max);
  CHECK(board.messages <= messages_max);
  CHECK(board.bytes <= (coordinator == Idle ? 1'700'000 : kBudget));
  CHECK(board.texts == (coordinator == Idle ? 0U : 1U));
  CHECK(board.longest_silence == kFarHeartbeat);
  CHECK(board.reconnects == 0);
  CHECK_FALSE(board.exit);
}

TEST_CASE("a quiet board takes up the pace of a run that goes on", "[agent][session]") {
  const bool has_begun = GENERATE(false, true);
  ConnectedBoard board(has_begun ? Coordinator::StandsStill : Coordinator::Gathers);
  board.live(1h);
  has_begun ? board.update(0) : board.welcome(0);
  CHECK(board.training == RoundId{has_begun ? 1U : 0U});
  board.pass(board.job.round.heartbeat);
  REQUIRE(board.last_sent<Heartbeat>() != nullptr);
  CHECK(board.last_sent<Heartbeat>()->quiet_s == 0);
  board.pass(board.job.round.silence);
  CHECK(board.reconnects == 1);
}

TEST_CASE("a far board does not repeat a vote that is still on its way", "[agent][session]") {
  test::SessionFixture board;
  board.step(Connected{true});
  board.join_and_vote();
  // These heartbeats were sent before the vote could arrive.
  for (int second = 1; second <= 12; ++second) {
    board.pass(1s);
    board.beat(0, Activity::Idle, false);
    CHECK(board.votes.size() == (second <= 10 ? 1U : 2U));
  }
}

TEST_CASE("a quiet board notices that its coordinator is gone", "[agent][session]") {
  ConnectedBoard board(Coordinator::Gathers);
  board.live(1h);
  board.pass(kFarHeartbeat + board.job.round.silence);
  CHECK(board.reconnects == 0);
  board.pass(kConnectMax);
  CHECK(board.reconnects == 1);
}

TEST_CASE("a board says hello again if it has lost the text that a welcome names",
          "[agent][session]") {
  test::SessionFixture board;
  board.step(Connected{true});
  Welcome welcome;
  put_job(board.job_text, {job_digest(board.job_text)}, welcome);
  board.hear(welcome);
  CHECK(board.loads == 0);
  REQUIRE(board.last_sent<Hello>() != nullptr);
  CHECK(board.last_sent<Hello>()->job_digests.empty());
}

TEST_CASE("an agent that stays does not end when its key is denied", "[agent][session]") {
  AgentSession::Identity identity;
  identity.stays = true;
  Instant now{1000s};
  AgentSession session(identity, now);
  AgentActions actions;
  for (int hour = 0; hour < 720; ++hour) session.step(now += 1h, KeyDenied{}, actions);
  CHECK_FALSE(session.ended());
  CHECK(actions.size() == 10);  // its warnings
  CHECK(session.status_line().contains("join with a new token"));
  session.step(now, Connected{true}, actions);
  CHECK_FALSE(session.denial());
}

}  // namespace signet::month_test

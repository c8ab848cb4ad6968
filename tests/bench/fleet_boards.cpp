// Many boards in one process, for fleet.py.
//   bench_fleet COUNT                        prints COUNT lines "PUBLIC_KEY SECRET_KEY"
//   bench_fleet ADDRESS SERVER_KEY_FILE FILE runs the boards of FILE: "NAME PUBLIC_KEY SECRET_KEY"
// It prints "round K" when its first board has the parameters of round K. Each byte of its input is
// an order, which it answers with "done MESSAGES_SENT": h holds all gradients back, v releases
// them, a ages the connections, and any other byte does nothing.

#include <array>
#include <cstdio>
#include <deque>
#include <fstream>
#include <limits>
#include <string>

#include <sys/epoll.h>
#include <unistd.h>

#include "core/platform/clock.hpp"
#include "core/platform/process/process.hpp"
#include "tests/bench/fleet_board.hpp"

namespace signet::bench {
namespace {

constexpr std::uint32_t kInput = std::numeric_limits<std::uint32_t>::max();
constexpr int kTickMs = 100;
// Real boards each compute their own handshake. These share a thread, and would miss its timeout if
// all of them connected at once.
constexpr std::size_t kConnectingMax = 128;
// libzmq's queues reach their full size after 512 messages in each direction.
constexpr int kBurst = 32;
constexpr std::size_t kBursts = 16, kBurstsAtOnce = 16;

class Fleet {
 public:
  Fleet(const std::string& address, const std::string& server_key, const std::string& file)
      : site_{address, server_key} {
    site_.poller = ::epoll_create1(0);
    epoll_event input{EPOLLIN, {.u32 = kInput}};
    SIGNET_CHECK(::epoll_ctl(site_.poller, EPOLL_CTL_ADD, STDIN_FILENO, &input) == 0,
                 "the standard input is a pipe");
    std::ifstream lines(file);
    KeyPair keys;
    for (std::string name; lines >> name >> keys.public_key >> keys.secret_key;)
      boards_.emplace_back(site_, static_cast<std::uint32_t>(boards_.size()), name, keys);
  }

  /// Returns when all boards have ended, or the input is closed.
  int run() {
    while (running_ && site_.ended < boards_.size()) {
      for (; !site_.unconnected.empty() && site_.connecting < kConnectingMax;
           site_.unconnected.pop_front())
        boards_[site_.unconnected.front()].connect();
      std::array<epoll_event, 64> events{};
      const int ready = ::epoll_wait(site_.poller, events.data(), events.size(), kTickMs);
      for (int i = 0; i < ready; ++i) {
        const std::uint32_t number = events.at(static_cast<std::size_t>(i)).data.u32;
        number == kInput ? take_order() : boards_[number].serve();
        if (number == 0) report_round();
      }
      if (steady_now() >= next_tick_) serve_deadlines();
      if (bursts_left_ > 0) age(ready == 0);
    }
    return std::ranges::any_of(boards_, &FleetBoard::failed) ? 1 : 0;
  }

 private:
  static void say(const char* word, std::uint64_t number) {
    std::printf("%s %s\n", word, std::to_string(number).c_str());
    std::fflush(stdout);
  }

  void report_round() {
    const auto& replica = boards_.front().session().replica();
    if (replica && std::exchange(round_, replica->next_round()) != replica->next_round())
      say("round", round_.value);
  }

  void serve_deadlines() {
    const Instant now = steady_now();
    next_tick_ = now + std::chrono::milliseconds(kTickMs);
    for (std::size_t i = 0; i < boards_.size(); ++i)
      if (now >= site_.deadlines[i]) boards_[i].serve();
  }

  void take_order() {
    char order = 0;
    if (::read(STDIN_FILENO, &order, 1) != 1) running_ = false;
    if (order == 'h' || order == 'v') site_.holding = order == 'h';
    if (order == 'v')
      for (FleetBoard& board : boards_) board.serve();
    if (order == 'a') bursts_left_ = kBursts * boards_.size();
    if (bursts_left_ == 0) say("done", site_.sent);
  }

  /// Sends the next bursts when the earlier ones are answered, or nothing arrives any more.
  void age(bool quiet) {
    if (site_.received < answered_at_ && !quiet) return;
    answered_at_ = site_.received + kBurstsAtOnce * kBurst;
    for (std::size_t i = 0; i < kBurstsAtOnce && bursts_left_ > 0; ++i)
      boards_[--bursts_left_ % boards_.size()].send_heartbeats(kBurst);
    if (bursts_left_ == 0) say("done", site_.sent);
  }

  BoardSite site_;
  std::deque<FleetBoard> boards_;
  RoundId round_;
  Instant next_tick_{};
  std::size_t bursts_left_ = 0;
  std::uint64_t answered_at_ = 0;  // BoardSite::received after the answers to the last bursts
  bool running_ = true;
};

int run_boards(const std::vector<std::string>& arguments) {
  if (arguments.size() == 1) {
    for (unsigned long left = std::stoul(arguments[0]); left > 0; --left) {
      const KeyPair keys = make_key_pair();
      std::printf("%s %s\n", keys.public_key.c_str(), keys.secret_key.c_str());
    }
    return 0;
  }
  const auto server = arguments.size() == 3 ? read_key_file(arguments[1])
                                            : Error{ErrorKind::Malformed,
                                                    "use ./dev bench fleet to run this program"};
  if (server) return Fleet(arguments[0], server->public_key, arguments[2]).run();
  std::fprintf(stderr, "%s\n", server.error().message.c_str());
  return 2;
}

}  // namespace
}  // namespace signet::bench

int main(int argc, char** argv) {
  signet::keep_freed_memory();
  signet::raise_descriptor_limit();
  return signet::bench::run_boards({argv + 1, argv + argc});
}

#include "core/platform/process/open_files.hpp"

#include <algorithm>
#include <vector>

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/resource.h>
#include <unistd.h>

#include "core/base/endpoint.hpp"
#include "core/platform/net/transport.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet::open_files_test {

/// Lowers the soft limit while it exists.
class Limit {
 public:
  explicit Limit(rlim_t files) {
    ::getrlimit(RLIMIT_NOFILE, &before_);
    const rlimit lower{files, before_.rlim_max};
    ::setrlimit(RLIMIT_NOFILE, &lower);
  }
  ~Limit() { ::setrlimit(RLIMIT_NOFILE, &before_); }
  Limit(const Limit&) = delete;
  Limit& operator=(const Limit&) = delete;

 private:
  rlimit before_ = {};
};

TEST_CASE("too low a limit of open files is named with the remedy", "[coordinator][fleet]") {
  CHECK(OpenFiles{1024}.check(896));
  const Status low = OpenFiles{1024}.check(3000);
  REQUIRE_FALSE(low);
  CHECK(test::words_missing(low.error().message, {"round.agents is 3000", "1024 open files",
                                                  "only 896 boards", "LimitNOFILE=4096"}) == "");
  CHECK_FALSE(OpenFiles{20}.check(1));
}

bool is_closed(int client) {
  pollfd state{client, POLLRDHUP, 0};
  return ::poll(&state, 1, 0) == 1;
}

TEST_CASE("boards beyond the limit of open files leave descriptors free", "[coordinator][fleet]") {
  constexpr int kLimit = 256, kClients = 300, kForBoards = 192;
  std::vector<int> clients;  // above the limit, as if they belonged to other processes
  for (int i = 0; i < kClients; ++i) {
    const int made = ::socket(AF_INET, SOCK_STREAM, 0);
    clients.push_back(::fcntl(made, F_DUPFD, kLimit));
    ::close(made);
    REQUIRE(clients.back() >= kLimit);
  }
  const Limit limit(kLimit);
  const auto transport = CoordinatorTransport::open({"tcp://127.0.0.1:0", 1024});
  REQUIRE(transport);
  const std::uint16_t port = parse_endpoint((*transport)->agent_endpoint())->port;
  const sockaddr_in address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
  for (const int client : clients)
    REQUIRE(::connect(client, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  pollfd last{clients.back(), POLLRDHUP, 0};
  REQUIRE(::poll(&last, 1, 60'000) == 1);
  CHECK(std::ranges::count_if(clients, is_closed) >= kClients - kForBoards);
  CHECK_FALSE(is_closed(clients.front()));
  int free = 0;
  for (int descriptor = kForBoards; descriptor < kLimit; ++descriptor)
    free += ::fcntl(descriptor, F_GETFD) < 0 ? 1 : 0;
  CHECK(free >= kLimit - kForBoards - 1);  // the last one may not be released yet
  for (const int client : clients) ::close(client);
}

}  // namespace signet::open_files_test

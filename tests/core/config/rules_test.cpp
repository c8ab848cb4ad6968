#include "core/config/rules.hpp"

#include <set>
#include <string>

#include "core/config/exit_code.hpp"
#include "tests/core/config/source_tree.hpp"
#include "tests/support/catch.hpp"

namespace signet::config {

TEST_CASE("an address to connect to needs a host and a port", "[core][config]") {
  CHECK(connect_rule().accepts("tcp://host:7300"));
  CHECK_FALSE(connect_rule().accepts("tcp://*:7300"));
  CHECK_FALSE(connect_rule().accepts("tcp://host:0"));
  CHECK(listen_rule().accepts("tcp://*:7300"));
  CHECK(listen_rule().accepts("tcp://127.0.0.1:0"));
  CHECK_FALSE(listen_rule().accepts(""));
}

TEST_CASE("several addresses are separated by commas", "[core][config]") {
  using Parts = std::vector<std::string_view>;
  CHECK(split_addresses("tcp://a:1") == Parts{"tcp://a:1"});
  CHECK(split_addresses(" tcp://a:1 ,tcp://b:2") == Parts{"tcp://a:1", "tcp://b:2"});
  CHECK(split_addresses("") == Parts{""});
  CHECK(split_addresses("a,") == Parts{"a", ""});
}

TEST_CASE("loopback is this machine's own address, and no name that looks like it",
          "[core][config]") {
  for (const char* own :
       {"tcp://127.0.0.1:1", "tcp://127.9.9.9:1", "tcp://localhost:1", "tcp://[::1]:1"})
    CHECK(is_loopback(own));
  for (const char* other :
       {"tcp://0.0.0.0:1", "tcp://*:1", "tcp://127.example:1", "tcp://128.0.0.1:1",
        "tcp://localhost.example:1", "tcp://[::]:1", "tcp://[::1%eth0]:1", ""})
    CHECK_FALSE(is_loopback(other));
}

TEST_CASE("exit codes are the documented numbers, each with its own name", "[core][config]") {
  std::set<std::string> names;
  int number = 0;
  for (const auto& row : exit_codes()) {
    CHECK(static_cast<int>(row.code) == number++);
    CHECK(std::string(to_string(row.code)) == row.name);
    names.insert(row.name);
  }
  CHECK(names.size() == 13);
  CHECK(test::documented("exit") == exit_code_markdown());
}

}  // namespace signet::config

#include <string>
#include <vector>

#include "cli/orders.hpp"
#include "tests/cli/command_line.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace fleet_options_test {

using namespace test;
using Words = std::vector<std::string>;

FleetCommand command_of(const Words& words) {
  return options_of<FleetCommand>(words);
}

TEST_CASE("signet token creates, lists and withdraws tokens", "[cli]") {
  const auto plain = std::get<MakeToken>(command_of({"token"}).order);
  CHECK(plain.name.empty());
  CHECK(plain.addresses.empty());
  const auto made = std::get<MakeToken>(
      command_of({"token", "--name", "ada", "--address", "tcp://h:1", "--address", "tcp://i:2"})
          .order);
  CHECK(made.name == "ada");
  CHECK(made.addresses == Words{"tcp://h:1", "tcp://i:2"});
  CHECK(std::holds_alternative<ListTokens>(command_of({"token", "--list"}).order));
  CHECK(std::get<WithdrawToken>(command_of({"token", "--revoke", "3"}).order).number == 3);
  CHECK(std::get<WithdrawToken>(command_of({"token", "--revoke", "all"}).order).number == 0);
  check_usage({"token", "--revoke", "0"}, "1 or more");
  check_usage({"token", "--revoke", "x"}, "--revoke");
  check_usage({"token", "--revoke", "3", "--list"}, "cannot be combined");
  check_usage({"token", "--list", "--name", "ada"}, "cannot be combined");
}

TEST_CASE("signet token takes a number of boards and a time", "[cli]") {
  CHECK(std::get<MakeToken>(command_of({"token", "--uses", "500"}).order).uses == 500);
  CHECK_FALSE(std::get<MakeToken>(command_of({"token"}).order).expires_in_s);
  for (const auto& [text, seconds] :
       {std::pair{"45s", 45}, {"30m", 1800}, {"12h", 43'200}, {"7d", 604'800}, {"2w", 1'209'600}})
    CHECK(std::get<MakeToken>(command_of({"token", "--expires", text}).order).expires_in_s ==
          seconds);
  for (const char* text : {"7", "d", "0d", "1.5h", "7x", "3651d", "99999999999999999999s"})
    check_usage({"token", "--expires", text}, "such as 7d");
  for (const char* text : {"0", "65536"}) check_usage({"token", "--uses", text}, "1 to 65535");
  check_usage({"token", "--uses", "many"}, "--uses");
  check_usage({"token", "--uses", "2", "--name", "ada"}, "is for one board");
  check_usage({"token", "--list", "--uses", "2"}, "cannot be combined");
}

TEST_CASE("signet revoke and rename take names", "[cli]") {
  CHECK(std::get<RevokeAgent>(command_of({"revoke", "ada"}).order).name == "ada");
  const auto renamed = std::get<RenameAgent>(command_of({"rename", "ada", "bob"}).order);
  CHECK(renamed.name == "ada");
  CHECK(renamed.to == "bob");
  check_usage({"revoke"}, "name");
  check_usage({"rename", "ada"}, "to");
}

TEST_CASE("fleet commands find the coordinator like signet status", "[cli]") {
  const auto command =
      command_of({"revoke", "ada", "--state", "s", "--json", "--timeout-s", "0.5"});
  CHECK(command.asked.state_file == "s");
  CHECK(command.asked.json);
  CHECK(command.asked.timeout == std::chrono::milliseconds(500));
  check_usage({"revoke", "ada", "--timeout-s", "0"}, "--timeout-s");
  check_usage({"rename", "a", "b", "--state", "s", "--control", "c"}, "cannot be used together");
}

}  // namespace fleet_options_test
}  // namespace signet

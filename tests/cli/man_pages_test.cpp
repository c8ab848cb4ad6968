// The manual pages contain all commands and options of --help.
#include "tests/support/man_pages.hpp"

#include <string>

#include "cli/commands/options.hpp"
#include "coordinator/config/options.hpp"

namespace signet {
namespace man_pages_test {

using namespace test;

TEST_CASE("signet-coordinator(1) names every option of --help", "[cli][docs]") {
  const std::string text = page("coordinator/deploy/signet-coordinator.1");
  for (const char* command : {"run", "serve", "announce"}) {
    const Words named = named_by(parse_coordinator_options({command, "--help"}));
    CHECK(named.count("--fleet") == 1);
    CHECK(missing(named, text) == Words{});
    CHECK(text.find(std::string("signet-coordinator ") + command) != std::string::npos);
  }
}

TEST_CASE("signet(1) names every option of --help of every command", "[cli][docs]") {
  const std::string text = page("cli/deploy/signet.1");
  for (const char* command :
       {"status", "agents", "page", "rounds", "simulate", "token", "revoke", "rename", "forget",
        "predict", "evaluate", "export", "start", "stop", "resume", "runs"}) {
    const Words named = named_by(parse_signet_options({command, "--help"}));
    CHECK(named.count(std::string(command) == "export" ? "--to" : "--json") == 1);
    CHECK(missing(named, text) == Words{});
    CHECK(text.find(std::string("signet ") + command) != std::string::npos);
  }
}

TEST_CASE("help is another way to write --help", "[cli][docs]") {
  CHECK(named_by(parse_signet_options({"help", "export"})).count("--to") == 1);
  CHECK(named_by(parse_signet_options({"help"})).count("--version") == 1);
  CHECK(named_by(parse_coordinator_options({"help", "run"})).count("--fleet") == 1);
}

TEST_CASE("signet(1) names every option of init", "[cli][docs]") {
  const Words named = named_by(parse_signet_options({"init", "--help"}));
  CHECK(named.count("--label") == 1);
  CHECK(missing(named, page("cli/deploy/signet.1")) == Words{});
}

TEST_CASE("an option that a page forgets is seen", "[cli][docs]") {
  CHECK(missing({"--data", "--data-new"}, ".BI --data") == Words{"--data-new"});
}

}  // namespace man_pages_test
}  // namespace signet

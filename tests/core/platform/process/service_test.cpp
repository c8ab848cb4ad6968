#include "core/platform/process/service.hpp"

#include <string>
#include <vector>

#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/service_manager.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace service_test {

using namespace std::chrono_literals;

using test::Manager;
using Heard = std::vector<std::string>;

TEST_CASE("without a service manager there are no reports", "[core][platform]") {
  ServiceManager service;
  CHECK_FALSE(service.present());
  service.ready();
  service.stopping();
  service.reloading(steady_now());
  service.say(steady_now(), "round 1");
  service.alive(steady_now());
  CHECK_FALSE(service.listens(steady_now()));
  CHECK(service.due() == kNever);
}

TEST_CASE("the loop renews the status file every two seconds", "[core][platform]") {
  const test::TemporaryFolder folder;
  const std::string path = folder / "status";
  ::setenv("SIGNET_STATUS_FILE", path.c_str(), 1);
  ServiceManager service;
  ::unsetenv("SIGNET_STATUS_FILE");
  CHECK_FALSE(service.present());
  const Instant start = steady_now();
  service.say(start, "round 1");
  CHECK_FALSE(exists(path));
  service.alive(start);
  CHECK(service.due() == start + 2s);
  service.say(start + 1s, "round 2");
  service.alive(start + 1s);
  CHECK(to_text(*read_file(path)) == "round 1\n");
  service.alive(start + 2s);
  CHECK(to_text(*read_file(path)) == "round 2\n");
}

TEST_CASE("the service manager is informed of start, reload and end", "[core][platform]") {
  const Manager manager;
  const ServiceManager service;
  CHECK(service.present());
  service.ready();
  service.reloading(Instant(12345us));
  service.ready();
  service.stopping();
  CHECK(manager.heard() ==
        Heard{"READY=1", "RELOADING=1\nMONOTONIC_USEC=12345", "READY=1", "STOPPING=1"});
}

TEST_CASE("a new status is reported, at most once a second", "[core][platform]") {
  const Manager manager;
  ServiceManager service;
  const Instant start = steady_now();
  service.say(start, "round 1");
  service.say(start + 900ms, "round 2");
  CHECK_FALSE(service.listens(start + 999ms));
  CHECK(manager.heard() == Heard{"STATUS=round 1"});
  service.say(start + 1s, "round 1");
  CHECK(manager.heard().empty());
  service.say(start + 1s, "round 3");
  CHECK(manager.heard() == Heard{"STATUS=round 3"});
}

TEST_CASE("the watchdog is informed three times in its interval, for any speed of the loop",
          "[core][platform]") {
  const Manager manager("3000000");
  ServiceManager service;
  const Instant start = steady_now();
  CHECK(service.due() <= start);
  for (int turn = 0; turn < 100; ++turn) service.alive(start + turn * 30ms);
  CHECK(manager.heard() == Heard{"WATCHDOG=1", "WATCHDOG=1", "WATCHDOG=1"});
  CHECK(service.due() == start + 2040ms + 1s);
}

TEST_CASE("a long start repeatedly requests more time, and does not report that it is ready",
          "[core][platform]") {
  const Manager manager("3000000");
  ServiceManager service;
  const Instant start = steady_now();
  for (int second = 0; second < 10; ++second) service.extend(start + second * 1s);
  CHECK(manager.heard() == Heard{"EXTEND_TIMEOUT_USEC=60000000", "EXTEND_TIMEOUT_USEC=60000000"});
  Heard heard;
  {
    const LongStart loading;
    while (heard.empty()) heard = manager.heard();
  }
  CHECK(heard == Heard{"EXTEND_TIMEOUT_USEC=60000000"});
  CHECK(manager.heard().empty());
}

TEST_CASE("no message is sent if the service has no watchdog", "[core][platform]") {
  const Manager manager;
  ServiceManager service;
  service.alive(steady_now());
  CHECK(service.due() == kNever);
  CHECK(manager.heard().empty());
}

}  // namespace service_test
}  // namespace signet

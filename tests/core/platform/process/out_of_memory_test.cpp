#include "core/platform/process/out_of_memory.hpp"

#include <exception>
#include <new>

#include <sys/wait.h>
#include <unistd.h>

#include "tests/support/catch.hpp"

namespace signet::test {

TEST_CASE("a failed allocation that nobody handles ends with the given code", "[platform]") {
  const pid_t child = ::fork();
  if (child == 0) {
    exit_when_out_of_memory(42);
    try {
      throw std::bad_alloc();
    } catch (...) {
      std::terminate();
    }
  }
  int status = 0;
  REQUIRE(::waitpid(child, &status, 0) == child);
  REQUIRE(WIFEXITED(status));
  CHECK(WEXITSTATUS(status) == 42);
}

}  // namespace signet::test

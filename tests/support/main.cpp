#define CATCH_CONFIG_RUNNER
#include <cstdio>
#include <cstdlib>

#include "tests/support/catch.hpp"
#include "tests/support/unity_reporter.hpp"

int main(int argc, char** argv) {
  Catch::Session session;
  // suites.cmake selects tests by their file. The discovery of Catch2 3 takes only one argument.
  session.configData().filenamesAsTags = true;
  // Catch2 ends with the number of assertions that failed, which may be any code that means
  // something else.
  if (session.run(argc, argv) != 0) return EXIT_FAILURE;
  // What ctest looks for; where something failed that counts.
  if (signet::test::skipped_something) std::fputs("no failure, something was skipped\n", stderr);
  return EXIT_SUCCESS;
}

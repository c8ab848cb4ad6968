#include "tests/system/programs.hpp"

#include <cstdlib>
#include <deque>
#include <filesystem>
#include <string>

#include "tests/system/ordinary_user.hpp"

namespace signet::test {

namespace {

const char* kept(const std::string& path) {
  static std::deque<std::string> paths;
  return paths.emplace_back(accessible(path)).c_str();
}

/// The environment variable SIGNET_PROGRAMS names another build folder whose programs are tested.
const char* program_at(const char* built, const char* path) {
  const char* folder = std::getenv("SIGNET_PROGRAMS");
  return kept(folder == nullptr ? built : std::filesystem::absolute(folder) / path);
}

}  // namespace

const char* const kAgentProgram = program_at(SIGNET_AGENT, "agent/signet-agent");
const char* const kCoordinatorProgram =
    program_at(SIGNET_COORDINATOR, "coordinator/signet-coordinator");
const char* const kCliProgram = program_at(SIGNET_CLI, "cli/signet");
const char* const kTestsProgram = kept(SIGNET_TESTS);
const char* const kEmulator = SIGNET_EMULATOR;

}  // namespace signet::test

// Sockets between a process and its children.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/net/local_socket.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace {

/// The files of a process that was killed while it listened.
std::string socket_of_killed_process() {
  const pid_t child = ::fork();
  if (child == 0) {
    const auto listener = LocalListener::open(private_socket_path("killed"));
    ::_exit(listener ? 0 : 1);
  }
  int status = 1;
  REQUIRE(::waitpid(child, &status, 0) == child);
  REQUIRE(status == 0);
  return "/signet-" + std::to_string(child) + "-killed.sock";
}

}  // namespace

TEST_CASE("private sockets of killed processes are removed, and nothing else", "[core][platform]") {
  const test::TemporaryFolder folder;
  const char* before = std::getenv("XDG_RUNTIME_DIR");
  const std::string kept = before == nullptr ? "" : before;
  REQUIRE(::setenv("XDG_RUNTIME_DIR", folder.path().c_str(), 1) == 0);

  const std::string renamed = folder / "mine.sock", file = folder / "signet-999999999-file.sock";
  std::filesystem::rename(folder.path() + socket_of_killed_process(), renamed);
  std::filesystem::create_directory(file);
  const std::string dead = folder.path() + socket_of_killed_process();
  REQUIRE(std::filesystem::exists(dead));
  const auto own = LocalListener::open(private_socket_path("own"));
  REQUIRE(own);

  CHECK(private_socket_path("next") ==
        folder / ("signet-" + std::to_string(::getpid()) + "-next.sock"));
  CHECK_FALSE(std::filesystem::exists(dead));
  CHECK(std::filesystem::exists(renamed));
  CHECK(std::filesystem::exists(file));
  CHECK(std::filesystem::exists((*own)->path()));
  remove_private_sockets();
  CHECK_FALSE(std::filesystem::exists((*own)->path()));
  ::setenv("XDG_RUNTIME_DIR", kept.c_str(), 1);
}

}  // namespace signet

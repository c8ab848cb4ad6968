#include "core/platform/system_manager.hpp"

#include <array>
#include <cerrno>
#include <csignal>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

class Caffeinate : public WakeLock {
 public:
  explicit Caffeinate(pid_t id) : id_(id) {}
  ~Caffeinate() override {
    ::kill(id_, SIGKILL);
    while (::waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
  }

 private:
  pid_t id_;
};

}  // namespace

// launchd takes no notifications, and has no watchdog.
void notify_service_manager(const std::string& /*state*/) {}

std::optional<Duration> watchdog_timeout() {
  return std::nullopt;
}

Result<std::unique_ptr<WakeLock>> WakeLock::take() {
  // With -w, it also ends if this process is killed.
  std::string program = "/usr/bin/caffeinate", options = "-iw", own = std::to_string(::getpid());
  const std::array<char*, 4> words{program.data(), options.data(), own.data(), nullptr};
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes,
                             POSIX_SPAWN_CLOEXEC_DEFAULT);  // It must not hold our ports.
  pid_t child = 0;
  const int failed =
      ::posix_spawn(&child, words[0], nullptr, &attributes, words.data(), process_environment());
  ::posix_spawnattr_destroy(&attributes);
  if (failed != 0) return system_error(failed, program, "cannot be run");
  return std::unique_ptr<WakeLock>(std::make_unique<Caffeinate>(child));
}

}  // namespace signet

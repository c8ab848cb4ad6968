#include "core/platform/system_manager.hpp"

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>

#include <fcntl.h>
#include <systemd/sd-bus.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include "core/platform/net/metered.hpp"

namespace signet {
namespace {

constexpr std::uint64_t kPatienceUs = 1'000'000;

struct CloseBus {
  void operator()(sd_bus* bus) const { ::sd_bus_close_unref(bus); }
};
using Bus = std::unique_ptr<sd_bus, CloseBus>;

Error no_answer(int number) {
  // The errno of sd-bus if nobody has this name on the bus.
  const bool not_there = number == -EHOSTUNREACH;
  return {ErrorKind::Missing,
          std::string("cannot ask NetworkManager whether the connection is metered: ") +
              (not_there ? "NetworkManager is not running" : std::strerror(-number))};
}

/// logind holds the lock as long as this descriptor is open.
class Inhibitor : public WakeLock {
 public:
  explicit Inhibitor(int fd) : fd_(fd) {}
  ~Inhibitor() override { ::close(fd_); }

 private:
  int fd_;
};

Error no_inhibitor(int number) {
  if (number == -EACCES || number == -EPERM)
    return {ErrorKind::Denied,
            "polkit does not grant this user org.freedesktop.login1.inhibit-block-sleep"};
  return {ErrorKind::Missing,
          std::string("systemd-logind does not answer: ") + std::strerror(-number)};
}

}  // namespace

void notify_service_manager(const std::string& state) {
  ::sd_notify(0, state.c_str());
}

std::optional<Duration> watchdog_timeout() {
  std::uint64_t microseconds = 0;
  if (::sd_watchdog_enabled(0, &microseconds) <= 0) return std::nullopt;
  return std::chrono::microseconds(microseconds);
}

// "sleep" and not "idle", because desktops have idle timers of their own, which ask logind to
// suspend.
Result<std::unique_ptr<WakeLock>> WakeLock::take() {
  sd_bus* opened = nullptr;
  if (const int failed = ::sd_bus_open_system(&opened); failed < 0) return no_inhibitor(failed);
  const Bus bus(opened);
  ::sd_bus_set_method_call_timeout(bus.get(), 3 * kPatienceUs);  // polkit may have to start
  sd_bus_message* reply = nullptr;
  int failed =
      ::sd_bus_call_method(bus.get(), "org.freedesktop.login1", "/org/freedesktop/login1",
                           "org.freedesktop.login1.Manager", "Inhibit", nullptr, &reply, "ssss",
                           "sleep", "Signet", "A training run is in progress", "block");
  const std::unique_ptr<sd_bus_message, decltype(&::sd_bus_message_unref)> owned(
      reply, ::sd_bus_message_unref);
  int borrowed = -1;
  if (failed >= 0) failed = ::sd_bus_message_read(reply, "h", &borrowed);
  if (failed < 0) return no_inhibitor(failed);
  const int fd = ::fcntl(borrowed, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  if (fd < 0) return no_inhibitor(-errno);
  return std::unique_ptr<WakeLock>(std::make_unique<Inhibitor>(fd));
}

Result<bool> connection_is_metered() {
  sd_bus* opened = nullptr;
  if (const int failed = ::sd_bus_open_system(&opened); failed < 0) return no_answer(failed);
  const Bus bus(opened);
  ::sd_bus_set_method_call_timeout(bus.get(), kPatienceUs);
  std::uint32_t metered = 0;
  const int failed = ::sd_bus_get_property_trivial(
      bus.get(), "org.freedesktop.NetworkManager", "/org/freedesktop/NetworkManager",
      "org.freedesktop.NetworkManager", "Metered", nullptr, 'u', &metered);
  if (failed < 0) return no_answer(failed);
  // Values of NMMetered: unknown, yes, no, guessed yes, guessed no.
  if (metered == 1 || metered == 3) return true;
  if (metered == 2 || metered == 4) return false;
  return Error{ErrorKind::Malformed,
               "NetworkManager does not know whether the connection is metered"};
}

}  // namespace signet

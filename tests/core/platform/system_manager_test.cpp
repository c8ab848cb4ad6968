#include "core/platform/system_manager.hpp"

#include <array>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <string>
#include <thread>

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-bus.h>
#include <unistd.h>

#include "core/platform/net/metered.hpp"
#include "core/platform/system_calls.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace system_manager_test {

using test::TemporaryFolder;
using test::words_missing;

int say_hello(sd_bus_message* message, void* /*data*/, sd_bus_error* /*error*/) {
  return ::sd_bus_reply_method_return(message, "s", ":1.1");
}

/// Hands out the descriptor at `data`, or refuses if that is -1.
int inhibit(sd_bus_message* message, void* data, sd_bus_error* error) {
  const int fd = *static_cast<int*>(data);
  const char *what = "", *who = "", *why = "", *mode = "";
  ::sd_bus_message_read(message, "ssss", &what, &who, &why, &mode);
  if (fd < 0 || std::string(what) + " " + mode != "sleep block")
    return ::sd_bus_error_set_const(error, SD_BUS_ERROR_ACCESS_DENIED, "no");
  return ::sd_bus_reply_method_return(message, "h", fd);
}

const sd_bus_vtable kLoginTable[] = {
    SD_BUS_VTABLE_START(0),
    SD_BUS_METHOD("Inhibit", "ssss", "h", inhibit, SD_BUS_VTABLE_UNPRIVILEGED), SD_BUS_VTABLE_END};
const sd_bus_vtable kBusTable[] = {
    SD_BUS_VTABLE_START(0), SD_BUS_METHOD("Hello", "", "s", say_hello, SD_BUS_VTABLE_UNPRIVILEGED),
    SD_BUS_VTABLE_END};
const sd_bus_vtable kManagerTable[] = {
    SD_BUS_VTABLE_START(0), SD_BUS_PROPERTY("Metered", "u", nullptr, 0, 0), SD_BUS_VTABLE_END};

/// A system bus with a NetworkManager and a logind on it, for one question.
class FakeBus {
 public:
  explicit FakeBus(std::uint32_t metered, int inhibitor = -1)
      : metered_(metered),
        inhibitor_(inhibitor),
        listener_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const std::string path = folder_ / "bus";
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::strncpy(address.sun_path, path.c_str(), sizeof address.sun_path - 1);
    REQUIRE(::bind(listener_, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0);
    REQUIRE(::listen(listener_, 1) == 0);
    ::setenv("DBUS_SYSTEM_BUS_ADDRESS", ("unix:path=" + path).c_str(), 1);
    server_ = std::thread([this] { serve(); });
  }
  ~FakeBus() {
    ::shutdown(listener_, SHUT_RDWR);
    server_.join();
    ::close(listener_);
    ::unsetenv("DBUS_SYSTEM_BUS_ADDRESS");
  }
  FakeBus(const FakeBus&) = delete;
  FakeBus& operator=(const FakeBus&) = delete;

 private:
  void serve() {
    const int fd = ::accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd < 0) return;
    sd_bus* bus = nullptr;
    sd_id128_t id{};
    id.bytes[0] = 1;
    if (::sd_bus_new(&bus) >= 0 && ::sd_bus_set_fd(bus, fd, fd) >= 0 &&
        ::sd_bus_set_server(bus, 1, id) >= 0 && ::sd_bus_set_anonymous(bus, 1) >= 0 &&
        ::sd_bus_start(bus) >= 0 &&
        ::sd_bus_add_object_vtable(bus, nullptr, "/org/freedesktop/DBus", "org.freedesktop.DBus",
                                   kBusTable, nullptr) >= 0 &&
        ::sd_bus_add_object_vtable(bus, nullptr, "/org/freedesktop/login1",
                                   "org.freedesktop.login1.Manager", kLoginTable,
                                   &inhibitor_) >= 0 &&
        ::sd_bus_add_object_vtable(bus, nullptr, "/org/freedesktop/NetworkManager",
                                   "org.freedesktop.NetworkManager", kManagerTable,
                                   &metered_) >= 0) {
      int done = 0;
      while ((done = ::sd_bus_process(bus, nullptr)) >= 0)
        if (done == 0 && ::sd_bus_wait(bus, 5'000'000) <= 0) break;
    }
    ::sd_bus_close_unref(bus);
  }

  std::uint32_t metered_;
  int inhibitor_;
  TemporaryFolder folder_;
  int listener_;
  std::thread server_;
};

TEST_CASE("NetworkManager reports whether the connection is metered", "[core][platform]") {
  for (const std::uint32_t metered : {1U, 2U, 3U, 4U}) {
    INFO(metered);
    const FakeBus bus(metered);
    const auto known = connection_is_metered();
    INFO((known ? "" : known.error().message));
    REQUIRE(known);
    CHECK(*known == (metered == 1 || metered == 3));
  }
}

TEST_CASE("NetworkManager may report an unknown state", "[core][platform]") {
  const FakeBus bus(0);
  const auto known = connection_is_metered();
  REQUIRE_FALSE(known);
  CHECK(known.error().message == "NetworkManager does not know whether the connection is metered");
}

TEST_CASE("without D-Bus it is unknown whether the connection is metered", "[core][platform]") {
  const TemporaryFolder folder;
  ::setenv("DBUS_SYSTEM_BUS_ADDRESS", ("unix:path=" + (folder / "none")).c_str(), 1);
  const auto known = connection_is_metered();
  ::unsetenv("DBUS_SYSTEM_BUS_ADDRESS");
  REQUIRE_FALSE(known);
  CHECK(known.error().kind == ErrorKind::Missing);
  CHECK(words_missing(known.error().message, {"NetworkManager", "metered", "No such file"}) == "");
}

TEST_CASE("a wake lock holds logind's descriptor until it is destroyed", "[core][platform]") {
  std::array<int, 2> ends{};
  REQUIRE(open_pipe(ends));
  auto lock = [&] {
    const FakeBus bus(0, ends[1]);
    return WakeLock::take();
  }();
  REQUIRE(lock);
  ::close(ends[1]);
  pollfd released{ends[0], POLLIN, 0};
  CHECK(::poll(&released, 1, 0) == 0);
  lock->reset();
  CHECK(::poll(&released, 1, 0) == 1);
  ::close(ends[0]);
}

TEST_CASE("a refused wake lock names the right that is missing", "[core][platform]") {
  const FakeBus bus(0);
  const auto lock = WakeLock::take();
  REQUIRE_FALSE(lock);
  CHECK(lock.error().kind == ErrorKind::Denied);
  CHECK(words_missing(lock.error().message, {"polkit", "inhibit-block-sleep"}) == "");
}

}  // namespace system_manager_test
}  // namespace signet

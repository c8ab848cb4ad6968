#include "core/platform/net/metered.hpp"

#include <cstdint>
#include <cstring>
#include <memory>
#include <string>

#include <systemd/sd-bus.h>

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

}  // namespace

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

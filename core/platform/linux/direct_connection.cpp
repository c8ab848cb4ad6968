#include "core/platform/net/direct_connection.hpp"

#include <chrono>

#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/socket.h>

namespace signet {

std::optional<Duration> direct_round_trip(int descriptor) {
  tcp_info info = {};
  socklen_t size = sizeof info;
  // An emulator may fill in only the first fields.
  if (::getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
      info.tcpi_min_rtt == 0 || info.tcpi_snd_mss > kSegmentMax)
    return std::nullopt;
  return std::chrono::microseconds(info.tcpi_min_rtt);
}

}  // namespace signet

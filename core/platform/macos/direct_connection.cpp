#include "core/platform/net/direct_connection.hpp"

namespace signet {

std::optional<Duration> direct_round_trip(int /*descriptor*/) {
  return std::nullopt;  // macOS has no agent.
}

}  // namespace signet

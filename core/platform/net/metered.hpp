#pragma once

#include "core/base/result.hpp"

namespace signet {

/// True if NetworkManager knows or guesses that this machine's connection is paid by volume. The
/// query over D-Bus usually takes a millisecond, but may take seconds. Fails with Missing if D-Bus
/// or NetworkManager do not run, or Malformed if NetworkManager does not know.
Result<bool> connection_is_metered();

}  // namespace signet

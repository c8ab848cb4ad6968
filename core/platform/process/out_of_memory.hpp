#pragma once

#include <string>

namespace signet {

/// From now on, an allocation that fails and is not handled ends the process with `code` instead of
/// an abort. `advice` follows "not enough memory" in the message. Call it before threads start.
void exit_when_out_of_memory(int code,
                             const std::string& advice = "use a smaller model, batch or data set");

}  // namespace signet

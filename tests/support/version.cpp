#include "core/base/version.hpp"

namespace signet {

// Fixed, so that a commit does not link all test programs again.
const char* const kVersion = "0.0.0";

}  // namespace signet

#pragma once

#include <string_view>

#include "core/base/result.hpp"

namespace signet {

/// Writes to the standard output immediately; returns false if its reader has closed it. Fails like
/// writing a file.
Result<bool> write_to_reader(std::string_view text);

}  // namespace signet

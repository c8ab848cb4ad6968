#pragma once

#include <string>
#include <string_view>

namespace signet {

/// Replaces letters followed by combining marks by single characters. macOS writes file names with
/// separate marks ("u" and two dots), other systems write "\u00fc". Text that is not UTF-8 stays as
/// it is.
std::string composed(std::string_view text);

}  // namespace signet

#pragma once

#include <string>
#include <string_view>

namespace signet {

/// Compresses `text` with gzip (RFC 1952), optimised for speed.
std::string compressed(std::string_view text);

/// True if this value of the header Accept-Encoding allows gzip (RFC 9110, section 12.5.3).
bool accepts_gzip(std::string_view accepted);

}  // namespace signet

#pragma once

#include <string>

namespace signet {

/// Such as "40 s", "12 min" or "5 h", with the precision of a remark.
std::string time_text(double seconds);
/// Such as "71 %".
std::string percent_text(double share);

}  // namespace signet

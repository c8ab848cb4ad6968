#include "core/platform/process/last_line.hpp"

#include <utility>

namespace signet {

void LastLine::add(std::string_view piece) {
  for (const char c : piece) {
    if (c == '\n' || c == '\r') {
      if (!current_.empty()) previous_ = std::exchange(current_, {});
    } else if (static_cast<unsigned char>(c) >= ' ' && c != '\x7f' && current_.size() < kBytesMax) {
      if (c != ' ' || !current_.empty()) current_ += c;
    }
  }
}

}  // namespace signet

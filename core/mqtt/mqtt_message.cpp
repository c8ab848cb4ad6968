#include "core/mqtt/mqtt_message.hpp"

#include <string_view>

namespace signet {

std::string topic_part(const std::string& name) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string part;
  for (const char c : name) {
    const unsigned code = static_cast<unsigned char>(c);
    if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-') {
      part += c;
    } else if (c == '_' || c == '.') {
      part += c == '_' ? "__" : "_d";
    } else {
      part += {'_', 'x', digits[code / 16], digits[code % 16]};
    }
  }
  return part;
}

}  // namespace signet

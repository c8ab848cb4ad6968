#include "cli/qr_code.hpp"

#include <cstddef>
#include <memory>

#include <qrencode.h>

#include "core/platform/terminal.hpp"

namespace signet {

namespace {

// Width of the light border that readers need.
constexpr int kBorder = 2;
constexpr const char* kWhiteOnBlack = "\x1b[40;97m";
constexpr const char* kPlain = "\x1b[0m";

bool is_light(const QRcode& code, int x, int y) {
  if (x < 0 || y < 0 || x >= code.width || y >= code.width) return true;
  return (code.data[static_cast<std::size_t>(y * code.width + x)] & 1U) == 0;
}

}  // namespace

std::string qr_code(const std::string& text) {
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(
      QRcode_encodeString(text.c_str(), 0, QR_ECLEVEL_L, QR_MODE_8, 1), &QRcode_free);
  if (code == nullptr) return "";
  std::string drawn;
  for (int y = -kBorder; y < code->width + kBorder; y += 2) {
    if (wants_colour()) drawn += kWhiteOnBlack;
    for (int x = -kBorder; x < code->width + kBorder; ++x) {
      const bool upper = is_light(*code, x, y), lower = is_light(*code, x, y + 1);
      drawn += upper && lower ? "\u2588" : upper ? "\u2580" : lower ? "\u2584" : " ";
    }
    if (wants_colour()) drawn += kPlain;
    drawn += "\n";
  }
  return drawn;
}

}  // namespace signet

#include "core/pictures/exif.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

namespace signet {
namespace {

constexpr std::string_view kExifName("Exif\0\0", 6);

/// Reads numbers, with a check of their positions.
class Numbers {
 public:
  Numbers(ByteView bytes, bool big_endian) : bytes_(bytes), big_endian_(big_endian) {}

  std::optional<std::uint32_t> at(std::size_t place, std::size_t width) const {
    if (place > bytes_.size() || width > bytes_.size() - place) return std::nullopt;
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < width; ++i) {
      const std::size_t next = big_endian_ ? i : width - 1 - i;
      value = value << 8 | std::to_integer<std::uint32_t>(bytes_[place + next]);
    }
    return value;
  }

 private:
  ByteView bytes_;
  bool big_endian_;
};

bool has_at(ByteView bytes, std::size_t place, std::string_view text) {
  return place <= bytes.size() && text.size() <= bytes.size() - place &&
         to_text(bytes.subspan(place, text.size())) == text;
}

}  // namespace

Orientation exif_orientation(ByteView exif) {
  constexpr std::uint32_t orientation_tag = 274;
  const bool big_endian = has_at(exif, 0, "MM");
  if (!big_endian && !has_at(exif, 0, "II")) return {};
  const Numbers numbers(exif, big_endian);
  const std::size_t directory = numbers.at(4, 4).value_or(0);
  const std::size_t entries = numbers.at(directory, 2).value_or(0);
  for (std::size_t i = 0; i < entries; ++i) {
    const std::size_t entry = directory + 2 + 12 * i;
    const auto tag = numbers.at(entry, 2);
    if (!tag) return {};
    if (*tag != orientation_tag) continue;
    const auto number = static_cast<int>(numbers.at(entry + 8, 2).value_or(1));
    return {number >= 1 && number <= 8 ? number : 1};
  }
  return {};
}

ByteView jpeg_exif(ByteView file) {
  constexpr std::uint32_t app1 = 0xFFE1, start_of_scan = 0xFFDA;
  const Numbers numbers(file, true);
  for (std::size_t at = 2; true;) {
    const auto marker = numbers.at(at, 2), length = numbers.at(at + 2, 2);
    if (!marker || !length || *marker < 0xFF00 || *marker == start_of_scan || *length < 2)
      return {};
    if (*marker == 0xFFFF) {  // a fill byte
      ++at;
      continue;
    }
    if (*marker == app1 && has_at(file, at + 4, kExifName)) {
      const ByteView rest = file.subspan(at + 4 + kExifName.size());
      const std::size_t size = *length - 2 - std::min<std::size_t>(*length - 2, kExifName.size());
      return rest.first(std::min(rest.size(), size));
    }
    at += 2 + *length;
  }
}

ByteView png_exif(ByteView file) {
  const Numbers numbers(file, true);
  for (std::size_t at = 8; true;) {
    const auto length = numbers.at(at, 4);
    if (!length || *length > file.size() - at) return {};
    if (has_at(file, at + 4, "eXIf")) {
      const ByteView rest = file.subspan(at + 8);
      return rest.first(std::min<std::size_t>(rest.size(), *length));
    }
    at += 12 + std::size_t{*length};  // its length, type and checksum
  }
}

ByteView webp_exif(ByteView file) {
  const Numbers numbers(file, false);
  for (std::size_t at = 12; true;) {
    const auto length = numbers.at(at + 4, 4);
    if (!length || *length > file.size() - at - 8) return {};
    const ByteView chunk = file.subspan(at + 8, *length);
    // Some programs keep the name that the data have in a JPEG file.
    if (has_at(file, at, "EXIF"))
      return chunk.subspan(has_at(chunk, 0, kExifName) ? kExifName.size() : 0);
    at += 8 + chunk.size() + chunk.size() % 2;
  }
}

}  // namespace signet

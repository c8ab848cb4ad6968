#include "core/pictures/exif.hpp"

#include <algorithm>
#include <climits>
#include <cstdint>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>

#include <libexif/exif-data.h>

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

bool is_exif_segment(ByteView segment) {
  return has_at(segment, 0, kExifName);
}

Orientation segment_orientation(ByteView segment) {
  const std::unique_ptr<ExifData, void (*)(ExifData*)> data(exif_data_new(), exif_data_unref);
  if (!data) throw std::bad_alloc();
  exif_data_unset_option(data.get(), EXIF_DATA_OPTION_FOLLOW_SPECIFICATION);  // It adds entries.
  exif_data_load_data(data.get(), reinterpret_cast<const unsigned char*>(segment.data()),
                      static_cast<unsigned>(std::min<std::size_t>(segment.size(), INT_MAX)));
  const ExifEntry* entry = exif_content_get_entry(data->ifd[EXIF_IFD_0], EXIF_TAG_ORIENTATION);
  if (entry == nullptr || entry->data == nullptr || entry->size < 2) return {};
  const int number = exif_get_short(entry->data, exif_data_get_byte_order(data.get()));
  return {number >= 1 && number <= 8 ? number : 1};
}

Orientation exif_orientation(ByteView exif) {
  return segment_orientation(view_bytes(std::string(kExifName) + to_text(exif)));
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

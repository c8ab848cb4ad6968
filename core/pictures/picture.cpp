#include "core/pictures/picture.hpp"

#include "core/base/error.hpp"
#include "core/pictures/exif.hpp"
#include "core/pictures/fit.hpp"
#include "core/pictures/jpeg.hpp"
#include "core/pictures/png.hpp"
#include "core/pictures/webp.hpp"

namespace signet {
namespace {

bool starts_as(ByteView bytes, std::string_view start, std::size_t at = 0) {
  return bytes.size() >= at + start.size() && to_text(bytes.subspan(at, start.size())) == start;
}

/// Recognises other formats of telephones and browsers, so that the error can name them.
std::string_view other_kind(ByteView bytes) {
  if (starts_as(bytes, "ftypavif", 4)) return "AVIF";
  if (starts_as(bytes, "ftyp", 4)) return "HEIC";
  if (starts_as(bytes, "GIF8")) return "GIF";
  if (starts_as(bytes, "BM")) return "BMP";
  if (starts_as(bytes, "II*") || starts_as(bytes, "MM")) return "TIFF";
  return "";
}

}  // namespace

bool is_picture(ByteView bytes) {
  return is_jpeg(bytes) || is_png(bytes) || is_webp(bytes);
}

Result<std::vector<std::uint8_t>> read_picture(ByteView bytes, const std::string& file,
                                               const PictureForm& form) {
  if (is_jpeg(bytes)) {
    const auto picture = decode_jpeg(bytes, file, form);
    if (!picture) return picture.error();
    return fit(picture->pixels, picture->turned, form);
  }
  if (is_png(bytes)) {
    const auto pixels = decode_png(bytes, file);
    if (!pixels) return pixels.error();
    return fit(*pixels, exif_orientation(png_exif(bytes)), form);
  }
  if (is_webp(bytes)) {
    const auto pixels = decode_webp(bytes, file);
    if (!pixels) return pixels.error();
    return fit(*pixels, exif_orientation(webp_exif(bytes)), form);
  }
  const std::string_view kind = other_kind(bytes);
  if (bytes.empty()) return error_in({file}, ErrorKind::Malformed, "is empty", "copy it again");
  if (kind.empty())
    return error_in({file}, ErrorKind::Malformed, "is not a JPEG, PNG or WebP file",
                    "copy it again, or remove it");
  return error_in({file}, ErrorKind::Malformed, "is " + std::string(kind),
                  "save it as JPEG or PNG");
}

}  // namespace signet

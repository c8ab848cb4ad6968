#include "core/pictures/webp.hpp"

#include <webp/decode.h>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/pictures/whole_picture.hpp"

namespace signet {
namespace {

Error damaged_webp(const std::string& file, VP8StatusCode status) {
  if (status == VP8_STATUS_OUT_OF_MEMORY)
    return error_in({file}, ErrorKind::Full, "there is not enough memory to decode it",
                    "save it with fewer pixels, or as JPEG");
  const bool truncated = status == VP8_STATUS_NOT_ENOUGH_DATA;
  return error_in({file}, ErrorKind::Malformed,
                  truncated ? "damaged WebP (the file is truncated)" : "damaged WebP",
                  "copy it again, or remove it", truncated ? Cause::Truncated : Cause::Damaged);
}

/// Besides the result, libwebp holds four bytes for each pixel of a lossless picture, and up to
/// five for its transparency.
std::size_t bytes_per_pixel(const WebPBitstreamFeatures& form) {
  constexpr int lossless = 2;
  if (form.has_alpha != 0) return 9;
  return form.format == lossless ? 7 : 3;
}

}  // namespace

bool is_webp(ByteView bytes) {
  return bytes.size() >= 12 && to_text(bytes.first(4)) == "RIFF" &&
         to_text(bytes.subspan(8, 4)) == "WEBP";
}

Result<Pixels> decode_webp(ByteView bytes, const std::string& file) {
  const auto* data = reinterpret_cast<const std::uint8_t*>(bytes.data());
  WebPDecoderConfig config;
  SIGNET_CHECK(WebPInitDecoderConfig(&config) != 0, "the libwebp of the build");
  const WebPBitstreamFeatures& form = config.input;
  if (const auto status = WebPGetFeatures(data, bytes.size(), &config.input);
      status != VP8_STATUS_OK)
    return damaged_webp(file, status);
  if (form.has_animation != 0)
    return error_in({file}, ErrorKind::Malformed, "is an animated WebP",
                    "save one of its frames as a picture");
  Pixels pixels{static_cast<std::size_t>(form.width), static_cast<std::size_t>(form.height), 3, {}};
  if (auto fits =
          check_whole_size(file, pixels.width, pixels.height, pixels.width * bytes_per_pixel(form));
      !fits)
    return fits.error();
  const int channels = form.has_alpha != 0 ? 4 : 3;
  pixels.values.resize(pixels.width * pixels.height * static_cast<std::size_t>(channels));
  config.output.colorspace = channels == 4 ? MODE_RGBA : MODE_RGB;
  config.output.is_external_memory = 1;
  config.output.u.RGBA = {pixels.values.data(), form.width * channels, pixels.values.size()};
  if (const auto status = WebPDecode(data, bytes.size(), &config); status != VP8_STATUS_OK)
    return damaged_webp(file, status);
  if (channels == 4) blend_with_white(pixels.values, 4);
  return pixels;
}

}  // namespace signet

#include "tests/core/pictures/made_pictures.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <map>

#include <jpeglib.h>
#include <webp/encode.h>
#include <zlib.h>

namespace signet::test {
namespace made_pictures {

std::string number(std::uint32_t value, std::size_t width, bool big_endian) {
  std::string text;
  for (std::size_t i = 0; i < width; ++i)
    text += static_cast<char>(value >> 8 * (big_endian ? width - 1 - i : i) & 0xFFU);
  return text;
}

std::string chunk(const std::string& type, const std::string& content) {
  const std::string summed = type + content;
  const auto sum =
      crc32(0, reinterpret_cast<const Bytef*>(summed.data()), static_cast<uInt>(summed.size()));
  return number(static_cast<std::uint32_t>(content.size()), 4, true) + summed +
         number(static_cast<std::uint32_t>(sum), 4, true);
}

std::string deflated(const std::string& text) {
  uLongf size = compressBound(static_cast<uLong>(text.size()));
  std::string packed(size, '\0');
  compress(reinterpret_cast<Bytef*>(packed.data()), &size,
           reinterpret_cast<const Bytef*>(text.data()), static_cast<uLong>(text.size()));
  packed.resize(size);
  return packed;
}

/// Creates a PNG file.
class PngWriter {
 public:
  PngWriter(const Pixels& pixels, const PngOptions& options) : pixels_(pixels), options_(options) {
    for (std::size_t i = 0; options.kind == PngKind::Palette && i < count(); ++i)
      colours_.emplace(colour(i), colours_.size());
  }

  Bytes write() {
    const int colour_type =
        options_.kind == PngKind::Palette
            ? 3
            : (pixels_.channels == 3 ? 2 : 0) + (options_.kind == PngKind::Alpha ? 4 : 0);
    std::string file = "\x89PNG\r\n\x1a\n";
    file += chunk("IHDR", number(static_cast<std::uint32_t>(pixels_.width), 4, true) +
                              number(static_cast<std::uint32_t>(pixels_.height), 4, true) +
                              static_cast<char>(options_.kind == PngKind::Deep ? 16 : 8) +
                              static_cast<char>(colour_type) + std::string(2, '\0') +
                              static_cast<char>(options_.interlaced ? 1 : 0));
    if (options_.orientation > 0) file += chunk("eXIf", exif_of(options_.orientation, true));
    if (options_.kind == PngKind::Palette) file += chunk("PLTE", palette());
    file += chunk("IDAT", deflated(options_.interlaced ? passes() : rows(0, 0, 1, 1)));
    file += chunk("IEND", "");
    return to_bytes(view_bytes(file));
  }

 private:
  std::size_t count() const { return pixels_.width * pixels_.height; }

  std::string colour(std::size_t i) const {
    const std::size_t width = pixels_.channels;
    std::string text;
    for (std::size_t c = 0; c < width; ++c)
      text += static_cast<char>(pixels_.values[i * width + c]);
    return text;
  }

  std::string palette() const {
    std::vector<std::string> by_number(colours_.size());
    for (const auto& [text, place] : colours_)
      by_number[place] = text.size() == 3 ? text : std::string(3, text[0]);
    std::string all;
    for (const std::string& text : by_number) all += text;
    return all;
  }

  std::string pixel(std::size_t i) const {
    std::string text = colour(i);
    if (options_.kind == PngKind::Palette)
      return std::string(1, static_cast<char>(colours_.at(text)));
    if (options_.kind == PngKind::Alpha)
      text += std::ranges::count(options_.clear, i) > 0 ? '\0' : '\xFF';
    if (options_.kind != PngKind::Deep) return text;
    std::string deep;
    for (const char c : text) deep.append(2, c);
    return deep;
  }

  /// Every step-th pixel, beginning with (left, top). Each row begins with its filter (none).
  std::string rows(std::size_t left, std::size_t top, std::size_t step_x,
                   std::size_t step_y) const {
    std::string text;
    if (left >= pixels_.width) return text;
    for (std::size_t y = top; y < pixels_.height; y += step_y) {
      text += '\0';
      for (std::size_t x = left; x < pixels_.width; x += step_x)
        text += pixel(y * pixels_.width + x);
    }
    return text;
  }

  /// The passes of Adam7 (PNG specification, section 8.2).
  std::string passes() const {
    return rows(0, 0, 8, 8) + rows(4, 0, 8, 8) + rows(0, 4, 4, 8) + rows(2, 0, 4, 4) +
           rows(0, 2, 2, 4) + rows(1, 0, 2, 2) + rows(0, 1, 1, 2);
  }

  const Pixels& pixels_;
  const PngOptions& options_;
  std::map<std::string, std::size_t> colours_;
};

/// CMYK values of `pixels`, with 255 for no ink.
std::vector<std::uint8_t> cmyk_of(const Pixels& pixels) {
  std::vector<std::uint8_t> cmyk;
  for (std::size_t i = 0; i < pixels.values.size(); i += 3) {
    cmyk.insert(cmyk.end(), pixels.values.begin() + static_cast<std::ptrdiff_t>(i),
                pixels.values.begin() + static_cast<std::ptrdiff_t>(i + 3));
    cmyk.push_back(255);
  }
  return cmyk;
}

}  // namespace made_pictures

std::string exif_of(int orientation, bool big_endian) {
  const auto put = [&](std::uint32_t value, std::size_t width) {
    return made_pictures::number(value, width, big_endian);
  };
  const std::string maker = put(271, 2) + put(2, 2) + put(4, 4) + std::string("cam\0", 4);
  const std::string turned = put(274, 2) + put(3, 2) + put(1, 4) +
                             put(static_cast<std::uint32_t>(orientation), 2) + put(0, 2);
  return std::string(big_endian ? "MM" : "II") + put(42, 2) + put(8, 4) + put(2, 2) + maker +
         turned + put(0, 4);
}

Bytes png_of(const Pixels& pixels, const PngOptions& options) {
  return made_pictures::PngWriter(pixels, options).write();
}

Bytes png_that_claims(std::uint32_t side) {
  using namespace made_pictures;
  const std::string size = number(side, 4, true);
  const std::string header = size + size + std::string("\x08\x02\0\0\0", 5);
  return to_bytes(view_bytes("\x89PNG\r\n\x1a\n" + chunk("IHDR", header) +
                             chunk("IDAT", deflated(std::string(1000, '\0')))));
}

Bytes jpeg_of(const Pixels& pixels, const JpegOptions& options) {
  jpeg_compress_struct info{};
  jpeg_error_mgr errors{};
  info.err = jpeg_std_error(&errors);
  jpeg_create_compress(&info);
  unsigned char* file = nullptr;
  unsigned long size = 0;
  jpeg_mem_dest(&info, &file, &size);
  std::vector<std::uint8_t> values = options.cmyk ? made_pictures::cmyk_of(pixels) : pixels.values;
  const std::size_t channels = options.cmyk ? 4 : pixels.channels;
  info.image_width = static_cast<JDIMENSION>(pixels.width);
  info.image_height = static_cast<JDIMENSION>(pixels.height);
  info.input_components = static_cast<int>(channels);
  info.in_color_space = options.cmyk ? JCS_CMYK : channels == 3 ? JCS_RGB : JCS_GRAYSCALE;
  jpeg_set_defaults(&info);
  for (int i = 0; i < info.num_components; ++i)
    info.comp_info[i].h_samp_factor = info.comp_info[i].v_samp_factor = 1;
  jpeg_set_quality(&info, options.quality, TRUE);
  if (options.progressive) jpeg_simple_progression(&info);
  jpeg_start_compress(&info, TRUE);
  if (options.orientation > 0) {
    const std::string exif = std::string("Exif\0\0", 6) + exif_of(options.orientation);
    jpeg_write_marker(&info, JPEG_APP0 + 1, reinterpret_cast<const JOCTET*>(exif.data()),
                      static_cast<unsigned>(exif.size()));
  }
  while (info.next_scanline < info.image_height) {
    JSAMPROW row = values.data() + info.next_scanline * pixels.width * channels;
    jpeg_write_scanlines(&info, &row, 1);
  }
  jpeg_finish_compress(&info);
  jpeg_destroy_compress(&info);
  const auto* start = reinterpret_cast<const std::byte*>(file);
  Bytes bytes(start, start + size);
  std::free(file);
  return bytes;
}

Bytes webp_of(const Pixels& pixels, const WebpOptions& options) {
  const auto little = [](std::size_t value, std::size_t width) {
    return made_pictures::number(static_cast<std::uint32_t>(value), width, false);
  };
  const auto riff = [&](const std::string& type, const std::string& content) {
    return type + little(content.size(), 4) + content + std::string(content.size() % 2, '\0');
  };
  std::vector<std::uint8_t> values(pixels.width * pixels.height * 4, 255);
  for (std::size_t i = 0; i < pixels.values.size(); ++i)
    values[i / 3 * 4 + i % 3] = pixels.values[i];
  for (const std::size_t pixel : options.clear) values[pixel * 4 + 3] = 0;
  const auto width = static_cast<int>(pixels.width), height = static_cast<int>(pixels.height);
  std::uint8_t* file = nullptr;
  const std::size_t size =
      options.lossy ? WebPEncodeRGBA(values.data(), width, height, width * 4, 95, &file)
                    : WebPEncodeLosslessRGBA(values.data(), width, height, width * 4, &file);
  std::string chunks(file + 12, file + size);
  WebPFree(file);
  if (options.orientation > 0 || options.animated)
    chunks = riff("VP8X", little(options.animated ? 2 : 8, 4) + little(pixels.width - 1, 3) +
                              little(pixels.height - 1, 3)) +
             riff("ODD ", "x") + chunks + riff("EXIF", exif_of(options.orientation));
  return to_bytes(view_bytes(riff("RIFF", "WEBP" + chunks)));
}

Pixels plain_picture(std::size_t width, std::size_t height, std::vector<std::uint8_t> colour) {
  Pixels pixels{width, height, colour.size(), {}};
  for (std::size_t i = 0; i < width * height; ++i)
    pixels.values.insert(pixels.values.end(), colour.begin(), colour.end());
  return pixels;
}

}  // namespace signet::test

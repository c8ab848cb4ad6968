#include "core/pictures/png.hpp"

#include <algorithm>
#include <array>
#include <csetjmp>
#include <cstring>
#include <utility>

#include <png.h>

#include "core/base/error.hpp"
#include "core/pictures/whole_picture.hpp"

namespace signet {
namespace {

/// libpng reports errors with longjmp(), which skips destructors. Objects with a destructor are
/// therefore members, and functions that call libpng have none on their stack.
class PngDecoder {
 public:
  explicit PngDecoder(ByteView bytes) : rest_(bytes) {
    png_ = png_create_read_struct(
        PNG_LIBPNG_VER_STRING, this,
        [](png_structp png, png_const_charp why) { decoder_of(png).fail(why); },
        [](png_structp, png_const_charp) {});
    if (png_ != nullptr) info_ = png_create_info_struct(png_);
  }
  ~PngDecoder() { png_destroy_read_struct(&png_, &info_, nullptr); }
  PngDecoder(const PngDecoder&) = delete;
  PngDecoder& operator=(const PngDecoder&) = delete;

  bool read_header() {
    if (info_ == nullptr) return false;
    if (setjmp(back_) != 0) return false;
    png_set_read_fn(png_, this, [](png_structp png, png_bytep into, std::size_t count) {
      static_cast<PngDecoder*>(png_get_io_ptr(png))->take(into, count);
    });
    // Skips all chunks that pixels do not need. libpng would allocate whatever length they claim,
    // and unpack their texts.
    png_set_keep_unknown_chunks(png_, PNG_HANDLE_CHUNK_NEVER, nullptr, -1);
    png_read_info(png_, info_);
    // Converts all formats to 8 bits of grey or colour, with an alpha channel if there is
    // transparency.
    png_set_scale_16(png_);
    png_set_expand(png_);
    png_set_interlace_handling(png_);
    png_read_update_info(png_, info_);
    return true;
  }

  std::size_t width() const { return png_get_image_width(png_, info_); }
  std::size_t height() const { return png_get_image_height(png_, info_); }
  std::size_t row_bytes() const { return png_get_rowbytes(png_, info_); }

  bool read_pixels() {
    if (setjmp(back_) != 0) return false;
    values_.resize(row_bytes() * height());
    rows_.resize(height());
    for (std::size_t y = 0; y < rows_.size(); ++y) rows_[y] = values_.data() + y * row_bytes();
    png_read_image(png_, rows_.data());
    return true;
  }

  Pixels take_pixels() {
    const std::size_t channels = png_get_channels(png_, info_);
    Pixels pixels{width(), height(), channels < 3 ? std::size_t{1} : std::size_t{3}, {}};
    if (channels != pixels.channels) blend_with_white(values_, channels);
    pixels.values = std::move(values_);
    return pixels;
  }
  const char* problem() const { return message_.data(); }
  Cause cause() const { return truncated_ ? Cause::Truncated : Cause::Damaged; }

 private:
  static PngDecoder& decoder_of(png_structp png) {
    return *static_cast<PngDecoder*>(png_get_error_ptr(png));
  }

  [[noreturn]] void fail(const char* why) {
    std::strncpy(message_.data(), why, message_.size() - 1);
    std::longjmp(back_, 1);
  }

  void take(png_bytep into, std::size_t count) {
    truncated_ = count > rest_.size();
    if (truncated_) fail("the file is truncated");
    std::memcpy(into, rest_.data(), count);
    rest_ = rest_.subspan(count);
  }

  ByteView rest_;
  bool truncated_ = false;
  png_structp png_ = nullptr;
  png_infop info_ = nullptr;
  std::jmp_buf back_{};
  std::array<char, 100> message_{};
  std::vector<std::uint8_t> values_;
  std::vector<png_bytep> rows_;
};

Error damaged_png(const std::string& file, const PngDecoder& decoder) {
  return error_in({file}, ErrorKind::Malformed,
                  "damaged PNG (" + std::string(decoder.problem()) + ")",
                  "copy it again, or remove it", decoder.cause());
}

}  // namespace

bool is_png(ByteView bytes) {
  return bytes.size() >= 8 && to_text(bytes.first(8)) == "\x89PNG\r\n\x1a\n";
}

Result<Pixels> decode_png(ByteView bytes, const std::string& file) {
  PngDecoder decoder(bytes);
  if (!decoder.read_header()) return damaged_png(file, decoder);
  if (auto fits = check_whole_size(file, decoder.width(), decoder.height(), decoder.row_bytes());
      !fits)
    return fits.error();
  if (!decoder.read_pixels()) return damaged_png(file, decoder);
  return decoder.take_pixels();
}

}  // namespace signet

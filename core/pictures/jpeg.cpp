#include "core/pictures/jpeg.hpp"

#include <algorithm>
#include <array>
#include <csetjmp>
#include <cstdio>
#include <span>
#include <utility>

#include <jpeglib.h>
// The numbers of the messages depend on the version, which jpeglib.h defines.
#include <jerror.h>

#include "core/base/error.hpp"
#include "core/pictures/fit.hpp"

namespace signet {
namespace {

/// libjpeg reports errors with longjmp(), which skips destructors. Objects with a destructor are
/// therefore members, and functions that call libjpeg have none on their stack.
class JpegDecoder {
 public:
  JpegDecoder(ByteView bytes, const PictureForm& wanted) : bytes_(bytes), wanted_(wanted) {
    info_.err = jpeg_std_error(&errors_);
    info_.client_data = this;
    errors_.error_exit = [](j_common_ptr info) { decoder_of(info).fail(); };
    errors_.emit_message = [](j_common_ptr info, int level) {
      if (level < 0) decoder_of(info).warn();
    };
  }
  ~JpegDecoder() { jpeg_destroy_decompress(&info_); }
  JpegDecoder(const JpegDecoder&) = delete;
  JpegDecoder& operator=(const JpegDecoder&) = delete;

  bool read_header() {
    if (setjmp(back_) != 0) return false;
    jpeg_create_decompress(&info_);
    // Its parameter is const only in newer versions of the library.
    jpeg_mem_src(&info_, reinterpret_cast<unsigned char*>(const_cast<std::byte*>(bytes_.data())),
                 static_cast<unsigned long>(bytes_.size()));
    jpeg_save_markers(&info_, JPEG_APP0 + 1, 0xFFFF);
    jpeg_read_header(&info_, TRUE);
    turned_ = saved_orientation();
    many_scans_ = jpeg_has_multiple_scans(&info_) != 0;
    choose_colours();
    choose_size();
    jpeg_calc_output_dimensions(&info_);
    return true;
  }

  std::size_t width() const { return info_.image_width; }
  std::size_t height() const { return info_.image_height; }

  bool has_many_scans() const { return many_scans_; }

  /// Memory for the decoded picture and, with several scans, for the coefficients of all blocks.
  std::uint64_t bytes_needed() const {
    const std::uint64_t decoded =
        std::uint64_t{info_.output_width} * info_.output_height * row_values();
    return decoded + (many_scans_ ? held_bytes() : 0);
  }

  bool read_pixels() {
    if (setjmp(back_) != 0) return false;
    limit_scans();
    jpeg_start_decompress(&info_);
    pixels_.width = info_.output_width;
    pixels_.height = info_.output_height;
    const std::size_t row = pixels_.width * row_values();
    pixels_.values.resize(row * pixels_.height);
    while (info_.output_scanline < info_.output_height && !damaged_) {
      JSAMPROW at = pixels_.values.data() + row * info_.output_scanline;
      jpeg_read_scanlines(&info_, &at, 1);
    }
    if (!damaged_) jpeg_finish_decompress(&info_);
    return !damaged_;
  }

  JpegPicture take() {
    if (info_.out_color_space == JCS_CMYK) convert_cmyk();
    return {std::move(pixels_), turned_};
  }
  const char* problem() const { return message_.data(); }

 private:
  static JpegDecoder& decoder_of(j_common_ptr info) {
    return *static_cast<JpegDecoder*>(info->client_data);
  }

  Orientation saved_orientation() const {
    for (const auto* marker = info_.marker_list; marker != nullptr; marker = marker->next)
      if (const auto segment = std::as_bytes(std::span(marker->data, marker->data_length));
          is_exif_segment(segment))
        return segment_orientation(segment);
    return {};
  }

  /// Number of values per pixel in the decoder's output.
  std::size_t row_values() const { return static_cast<std::size_t>(info_.out_color_components); }

  std::uint64_t held_bytes() const {
    std::uint64_t blocks = 0, most = 1;
    for (int i = 0; i < info_.num_components; ++i) {
      const jpeg_component_info& part = info_.comp_info[i];
      const auto size = static_cast<std::uint64_t>(part.h_samp_factor) *
                        static_cast<std::uint64_t>(part.v_samp_factor);
      blocks += size;
      most = std::max(most, size);
    }
    return std::uint64_t{width()} * height() * blocks / most * sizeof(JCOEF);
  }

  [[noreturn]] void fail() {
    keep_message();
    std::longjmp(back_, 1);
  }

  void keep_message() {
    if (message_[0] != '\0') return;
    errors_.format_message(reinterpret_cast<j_common_ptr>(&info_), message_.data());
  }

  /// Ignores warnings that do not affect pixels: cameras write unusual headers and bytes between
  /// segments, and some omit the end marker. All others mean damage.
  void warn() {
    const int code = errors_.msg_code;
    const bool harmless = code == JWRN_EXTRANEOUS_DATA || code == JWRN_ADOBE_XFORM ||
                          code == JWRN_JFIF_MAJOR || code == JWRN_NOT_SEQUENTIAL ||
                          code == JWRN_BOGUS_PROGRESSION || (code == JWRN_JPEG_EOF && !many_scans_);
    if (harmless) return;
    keep_message();
    damaged_ = true;
  }

  void choose_colours() {
    const bool cmyk = info_.jpeg_color_space == JCS_CMYK || info_.jpeg_color_space == JCS_YCCK;
    const bool grey = !cmyk && (wanted_.channels == 1 || info_.jpeg_color_space == JCS_GRAYSCALE);
    info_.out_color_space = cmyk ? JCS_CMYK : grey ? JCS_GRAYSCALE : JCS_RGB;
    pixels_.channels = grey ? 1 : 3;
  }

  void choose_size() {
    const PictureForm stored = form_before(wanted_, turned_);
    info_.scale_num = 1;
    info_.scale_denom = 8;
    while (info_.scale_denom > 1 && (width() / info_.scale_denom < 2 * stored.width ||
                                     height() / info_.scale_denom < 2 * stored.height))
      info_.scale_denom /= 2;
  }

  /// Limits the time for a small file with thousands of scans, each of which processes the whole
  /// picture.
  void limit_scans() {
    progress_.progress_monitor = [](j_common_ptr info) {
      constexpr int scans_max = 200;
      auto& decoder = decoder_of(info);
      if (decoder.info_.input_scan_number <= scans_max) return;
      decoder.errors_.msg_code = JERR_BAD_PROGRESSION;
      decoder.fail();
    };
    info_.progress = &progress_;
  }

  /// Converts CMYK to RGB. Like Adobe's programs, most write 255 for no ink.
  void convert_cmyk() {
    std::vector<std::uint8_t>& values = pixels_.values;
    for (std::size_t i = 0; i < pixels_.width * pixels_.height; ++i)
      for (std::size_t c = 0; c < 3; ++c)
        values[3 * i + c] =
            static_cast<std::uint8_t>((values[4 * i + c] * values[4 * i + 3] + 127) / 255);
    values.resize(pixels_.width * pixels_.height * 3);
  }

  ByteView bytes_;
  PictureForm wanted_;
  jpeg_decompress_struct info_{};
  jpeg_error_mgr errors_{};
  jpeg_progress_mgr progress_{};
  std::jmp_buf back_{};
  std::array<char, JMSG_LENGTH_MAX> message_{};
  bool many_scans_ = false, damaged_ = false;
  Pixels pixels_;
  Orientation turned_;
};

Error damaged_jpeg(const std::string& file, const JpegDecoder& decoder) {
  return error_in({file}, ErrorKind::Malformed,
                  "damaged JPEG (" + std::string(decoder.problem()) + ")",
                  "copy it again, or remove it", Cause::Damaged);
}

}  // namespace

bool is_jpeg(ByteView bytes) {
  return bytes.size() >= 3 && to_text(bytes.first(3)) == "\xFF\xD8\xFF";
}

Result<JpegPicture> decode_jpeg(ByteView bytes, const std::string& file,
                                const PictureForm& wanted) {
  JpegDecoder decoder(bytes, wanted);
  if (!decoder.read_header()) return damaged_jpeg(file, decoder);
  if (decoder.width() > kPixelsMax / decoder.height() || decoder.bytes_needed() > kWholeBytesMax)
    return error_in({file}, ErrorKind::Mismatch,
                    std::to_string(decoder.width()) + "x" + std::to_string(decoder.height()) +
                        " pixels are too many" +
                        (decoder.has_many_scans() ? " for a progressive JPEG" : ""),
                    "save the picture with fewer pixels");
  if (!decoder.read_pixels()) return damaged_jpeg(file, decoder);
  return decoder.take();
}

}  // namespace signet

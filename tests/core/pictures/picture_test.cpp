#include "core/pictures/picture.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <string>

#include "tests/core/pictures/made_pictures.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace picture_test {

using Values = std::vector<std::uint8_t>;

/// Four quarters of different colours.
Pixels quarters(std::size_t size) {
  Pixels pixels{size, size, 3, {}};
  constexpr std::uint8_t colours[4][3] = {
      {200, 30, 40}, {20, 180, 60}, {10, 50, 220}, {240, 230, 90}};
  for (std::size_t y = 0; y < size; ++y)
    for (std::size_t x = 0; x < size; ++x) {
      const auto& colour = colours[(y * 2 / size) * 2 + x * 2 / size];
      pixels.values.insert(pixels.values.end(), std::begin(colour), std::end(colour));
    }
  return pixels;
}
const Values kQuarters{200, 20, 10, 240, 30, 180, 50, 230, 40, 60, 220, 90};

/// The largest difference; 256 if the numbers of values differ.
int distance(const Result<Values>& read, const Values& wanted) {
  if (!read) UNSCOPED_INFO(read.error().message);
  if (!read || read->size() != wanted.size()) return 256;
  int most = 0;
  for (std::size_t i = 0; i < wanted.size(); ++i)
    most = std::max(most, std::abs(int{(*read)[i]} - int{wanted[i]}));
  return most;
}

std::string problem_with(ByteView bytes, const PictureForm& form = {1, 8, 8}) {
  const auto read = read_picture(bytes, "shot", form);
  return read ? "" : read.error().message;
}

bool mentions(const std::string& text, const std::string& part) {
  INFO(text);
  return text.find(part) != std::string::npos;
}

TEST_CASE("all formats of PNG are decoded", "[pictures]") {
  const Pixels colour = quarters(10);
  const Pixels grey{5, 3, 1, {0, 17, 34, 51, 68, 85, 102, 119, 136, 153, 170, 187, 204, 221, 255}};
  for (const PngKind kind : {PngKind::Plain, PngKind::Palette, PngKind::Alpha, PngKind::Deep})
    for (const bool interlaced : {false, true}) {
      const PngOptions options{kind, interlaced};
      INFO("kind " << static_cast<int>(kind) << (interlaced ? ", interlaced" : ""));
      CHECK(distance(read_picture(png_of(colour, options), "shot", {3, 2, 2}), kQuarters) == 0);
      CHECK(distance(read_picture(png_of(grey, options), "shot", {1, 3, 5}), grey.values) == 0);
    }
}

TEST_CASE("transparent parts of a PNG become white", "[pictures]") {
  PngOptions options{PngKind::Alpha};
  options.clear = {0, 3};
  CHECK(distance(read_picture(png_of({2, 2, 1, {0, 10, 20, 0}}, options), "shot", {1, 2, 2}),
                 {255, 10, 20, 255}) == 0);
}

TEST_CASE("all formats of JPEG are decoded", "[pictures]") {
  JpegOptions progressive, cmyk;
  progressive.progressive = true;
  cmyk.cmyk = true;
  for (const std::size_t size : {16U, 64U, 480U}) {  // the last ones are decoded smaller
    const Pixels colour = quarters(size);
    for (const JpegOptions& options : {JpegOptions{}, progressive, cmyk}) {
      INFO(size << (options.progressive ? " progressive" : "") << (options.cmyk ? " cmyk" : ""));
      CHECK(distance(read_picture(jpeg_of(colour, options), "shot", {3, 2, 2}), kQuarters) <= 4);
      CHECK(distance(read_picture(jpeg_of(colour, options), "shot", {1, 2, 2}),
                     {82, 119, 57, 217}) <= 4);
    }
  }
  const Pixels grey = plain_picture(40, 30, {99});
  CHECK(distance(read_picture(jpeg_of(grey), "shot", {3, 1, 1}), {99, 99, 99}) <= 1);
}

TEST_CASE("lossless, lossy and transparent WebP are decoded", "[pictures]") {
  CHECK(is_picture(webp_of(quarters(10))));
  CHECK(distance(read_picture(webp_of(quarters(10)), "shot", {3, 2, 2}), kQuarters) == 0);
  CHECK(distance(read_picture(webp_of(quarters(64), {.lossy = true}), "shot", {3, 2, 2}),
                 kQuarters) <= 4);
  const Pixels three{3, 1, 3, {1, 2, 3, 4, 5, 6, 7, 8, 9}};
  CHECK(distance(read_picture(webp_of(three, {.clear = {1}}), "shot", {3, 1, 3}),
                 {1, 255, 7, 2, 255, 8, 3, 255, 9}) == 0);
  CHECK(mentions(problem_with(webp_of(three, {.animated = true})), "shot: is an animated WebP"));
}

TEST_CASE("a photo is turned upright by the orientation of its camera", "[pictures]") {
  JpegOptions jpeg;
  jpeg.orientation = 6;  // the file's left column is the top
  const Values turned{10, 200, 240, 20, 50, 30, 230, 180, 220, 40, 90, 60};
  CHECK(distance(read_picture(jpeg_of(quarters(64), jpeg), "shot", {3, 2, 2}), turned) <= 4);
  PngOptions png;
  png.orientation = 6;
  CHECK(distance(read_picture(png_of(quarters(64), png), "shot", {3, 2, 2}), turned) == 0);
  CHECK(distance(read_picture(webp_of(quarters(64), {.orientation = 6}), "shot", {3, 2, 2}),
                 turned) == 0);
}

TEST_CASE("truncated and damaged pictures are refused", "[pictures]") {
  JpegOptions progressive;
  progressive.progressive = true;
  for (const Bytes& whole :
       {jpeg_of(quarters(64)), jpeg_of(quarters(64), progressive), png_of(quarters(64)),
        webp_of(quarters(64)), webp_of(quarters(64), {.lossy = true})}) {
    CHECK(problem_with(whole).empty());
    for (const std::size_t part : {1U, 3U, 5U, 7U, 9U})
      CHECK(
          mentions(problem_with(ByteView(whole).first(whole.size() * part / 10)), "copy it again"));
  }
  Bytes torn = png_of(quarters(64));
  torn[torn.size() / 2] ^= std::byte{0x55};
  CHECK(mentions(problem_with(torn), "damaged PNG"));
}

TEST_CASE("a PNG chunk with a wrong length needs no memory", "[pictures]") {
  const auto peak_kilobytes = [] {
    std::ifstream status("/proc/self/status");
    for (std::string line; std::getline(status, line);)
      if (line.starts_with("VmPeak:")) return std::stoll(line.substr(7));
    return 0LL;
  };
  const long long before = peak_kilobytes();
  if (before == 0) SKIP("this system does not report the peak of memory");
  for (const std::string type : {"eXIf", "tEXt", "zTXt", "iTXt", "iCCP", "sPLT", "pCAL", "sCAL"}) {
    INFO(type);
    Bytes png = png_of(quarters(64));
    const std::string chunk = "\x1f\xff\xff\xff" + type + "MM";  // 512 MiB
    const ByteView bytes = view_bytes(chunk);
    png.insert(png.begin() + 33, bytes.begin(), bytes.end());  // after IHDR
    CHECK(mentions(problem_with(png), "damaged PNG"));
    CHECK(peak_kilobytes() - before < 100'000);
  }
}

TEST_CASE("a JPEG without an end marker is accepted", "[pictures]") {
  const Bytes whole = jpeg_of(quarters(64));
  CHECK(problem_with(ByteView(whole).first(whole.size() - 2)).empty());
}

TEST_CASE("the error names other file formats", "[pictures]") {
  CHECK(mentions(problem_with({}), "shot: is empty"));
  CHECK(mentions(problem_with(view_bytes("hello there")), "is not a JPEG, PNG or WebP file"));
  CHECK(mentions(problem_with(view_bytes("....ftypheic....")), "is HEIC; save it as JPEG"));
  CHECK(mentions(problem_with(view_bytes("RIFF....WEBPVP8 ")), "damaged WebP"));
}

TEST_CASE("a small file with a huge picture in its header is refused at once", "[pictures]") {
  CHECK(
      mentions(problem_with(png_that_claims(50'000)), "50000x50000 pixels need more than 128 MB"));
  Bytes webp = webp_of(quarters(8));
  std::fill_n(webp.begin() + 21, 3, std::byte{0xFF});  // two sides of 14 bits
  webp[24] = std::byte{0x0F};
  CHECK(mentions(problem_with(webp), "16384x16384 pixels need more than 128 MB"));
  Bytes jpeg = jpeg_of(plain_picture(8, 8, {1}));
  const std::array frame{std::byte{0xFF}, std::byte{0xC0}};
  const auto at = std::search(jpeg.begin(), jpeg.end(), frame.begin(), frame.end()) + 5;
  std::fill(at, at + 4, std::byte{0xF0});
  CHECK(mentions(problem_with(jpeg), "61680x61680 pixels are too many"));
}

}  // namespace picture_test
}  // namespace signet::test

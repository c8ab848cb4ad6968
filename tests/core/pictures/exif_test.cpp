#include "core/pictures/exif.hpp"

#include <string>

#include "core/pictures/jpeg.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace exif_test {

int number_in(const std::string& exif) {
  return exif_orientation(view_bytes(exif)).number;
}

int number_in_jpeg(ByteView file) {
  const auto picture = decode_jpeg(file, "a.jpg", {1, 2, 2});
  REQUIRE(picture);
  return picture->turned.number;
}

TEST_CASE("the orientation of a JPEG file is found after other segments", "[pictures]") {
  const auto segment = [](char marker, const std::string& content) {
    return std::string{'\xFF', marker, '\0', static_cast<char>(content.size() + 2)} + content;
  };
  const std::string comment = segment('\xFE', "Exif in a comment");
  const std::string xmp = segment('\xE1', "http://ns.adobe.com/xap/1.0/");
  const std::string exif = segment('\xE1', std::string("Exif\0\0", 6) + exif_of(8));
  const std::string plain = to_text(jpeg_of(plain_picture(3, 2, {80})));
  for (const std::string& before :
       {comment, xmp, segment('\xE2', "ICC_PROFILE") + comment + xmp + comment}) {
    const std::string start = plain.substr(0, 2) + before;
    CHECK(number_in_jpeg(view_bytes(start + exif + plain.substr(2))) == 8);
    CHECK(number_in_jpeg(view_bytes(start + plain.substr(2))) == 1);
  }
}

TEST_CASE("the orientation is read in both byte orders", "[pictures]") {
  for (int number = 1; number <= 8; ++number) {
    CHECK(number_in(exif_of(number, false)) == number);
    CHECK(number_in(exif_of(number, true)) == number);
  }
}

TEST_CASE("a picture without a valid orientation is upright", "[pictures]") {
  CHECK(number_in("") == 1);
  CHECK(number_in("II") == 1);
  CHECK(number_in("neither") == 1);
  CHECK(number_in(exif_of(0)) == 1);
  CHECK(number_in(exif_of(9)) == 1);
  const std::string whole = exif_of(6);
  for (std::size_t size = 0; size < 32; ++size) CHECK(number_in(whole.substr(0, size)) == 1);
  std::string far = whole;
  far[7] = '\x7F';  // the directory lies beyond the end
  CHECK(number_in(far) == 1);
}

TEST_CASE("EXIF data are found in JPEG, PNG and WebP files", "[pictures]") {
  const Pixels pixels = plain_picture(3, 2, {80});
  JpegOptions jpeg;
  jpeg.orientation = 6;
  CHECK(number_in_jpeg(jpeg_of(pixels, jpeg)) == 6);
  CHECK(number_in_jpeg(jpeg_of(pixels)) == 1);
  PngOptions png;
  png.orientation = 3;
  CHECK(exif_orientation(png_exif(png_of(pixels, png))).number == 3);
  const std::string named = std::string("RIFF....WEBPEXIF\x0a\0\0\0Exif\0\0", 26) + "II*!";
  CHECK(to_text(webp_exif(view_bytes(named))) == "II*!");
  CHECK(webp_exif(view_bytes(named).first(29)).empty());
  CHECK(png_exif(png_of(pixels)).empty());
}

}  // namespace exif_test
}  // namespace signet::test

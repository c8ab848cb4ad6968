#include "core/pictures/exif.hpp"

#include <string>

#include "tests/core/pictures/made_pictures.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace exif_test {

int number_in(const std::string& exif) {
  return exif_orientation(view_bytes(exif)).number;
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
  CHECK(jpeg_orientation(jpeg_of(pixels, jpeg)).number == 6);
  CHECK(jpeg_orientation(jpeg_of(pixels)).number == 1);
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

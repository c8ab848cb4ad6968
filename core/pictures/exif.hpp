#pragma once

#include "core/base/bytes.hpp"

namespace signet {

/// Orientation of the camera: 1 to 8 as in the EXIF standard (tag 274). 1 is upright; 5 to 8
/// exchange width and height.
struct Orientation {
  int number = 1;

  bool swaps_sides() const { return number >= 5; }
};

/// The orientation in EXIF data (a TIFF header and its first directory); upright if it is missing
/// or invalid.
Orientation exif_orientation(ByteView exif);

/// The EXIF data of a JPEG file (segment APP1), a PNG file (chunk eXIf) or a WebP file (chunk
/// EXIF); empty if there are none.
ByteView jpeg_exif(ByteView file);
ByteView png_exif(ByteView file);
ByteView webp_exif(ByteView file);

}  // namespace signet

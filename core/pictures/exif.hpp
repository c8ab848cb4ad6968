#pragma once

#include "core/base/bytes.hpp"

namespace signet {

/// Orientation of the camera: 1 to 8 as in the EXIF standard (tag 274). 1 is upright; 5 to 8
/// exchange width and height.
struct Orientation {
  int number = 1;

  bool swaps_sides() const { return number >= 5; }
};

/// True if this APP1 segment of a JPEG file has EXIF data. Others have XMP, for example.
bool is_exif_segment(ByteView segment);

/// The orientation in such a segment, or in EXIF data, which begin with a TIFF header (libexif).
/// Upright if it is missing or invalid.
Orientation segment_orientation(ByteView segment);
Orientation exif_orientation(ByteView exif);

/// The EXIF data of a PNG file (chunk eXIf) or a WebP file (chunk EXIF), which libexif does not
/// find itself; empty if there are none.
ByteView png_exif(ByteView file);
ByteView webp_exif(ByteView file);

}  // namespace signet

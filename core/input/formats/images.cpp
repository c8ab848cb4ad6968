// JPEG, PNG and WebP files, in a folder for each class.
#include <span>

#include "core/base/error.hpp"
#include "core/data/array.hpp"
#include "core/input/formats/format.hpp"
#include "core/pictures/picture.hpp"

namespace signet {
namespace {

std::string_view picture_input(std::span<const std::size_t> input) {
  if (input.size() == 3 && (input[0] == 1 || input[0] == 3)) return "";
  return "[1, height, width] for grey pictures or [3, height, width] for colour";
}

/// The step of the backbone decodes the file.
Status pass_photo(const Source& source, ByteStream& bytes, RowSink& sink) {
  const auto file = bytes.rest();
  InputRow row{.line = 1, .label_text = source.label};
  if (file) {
    row.features = std::span(reinterpret_cast<const std::uint8_t*>(file->data()), file->size());
  } else {
    row.problem = file.error();
  }
  if (auto begun = sink.begin({.file = bytes.name(), .is_photo_file = bool{file}}); !begun)
    return begun;
  return sink.add(row);
}

Status read_image(Reading& reading, const Source& source, ByteStream& bytes, RowSink& sink) {
  if (reading.spec.media.has_backbone()) return pass_photo(source, bytes, sink);
  const std::vector<std::size_t>& input = reading.spec.input;
  if (const std::string needed(picture_input(input)); !needed.empty())
    return error_in(
        {bytes.name()}, ErrorKind::Mismatch,
        "pictures need model.input = " + needed + ", but model.input is " + shape_text(input), "",
        Cause::WrongInputShape);
  const auto file = bytes.rest();
  const auto values =
      file ? read_picture(*file, bytes.name(), {input[0], input[1], input[2]}) : file.error();
  InputRow row{.line = 1, .label_text = source.label};
  if (values) {
    row.features = std::span(*values);
  } else {
    row.problem = values.error();
  }
  if (auto begun = sink.begin({bytes.name(), input}); !begun) return begun;
  return sink.add(row);
}

}  // namespace

Format images_format() {
  // Includes formats that cannot be read, so that they are reported.
  static constexpr std::string_view kEndings[] = {".png",  ".jpg",  ".jpeg", ".jpe",  ".jfif",
                                                  ".heic", ".heif", ".avif", ".webp", ".gif",
                                                  ".bmp",  ".tif",  ".tiff"};
  return {.name = "images",
          .endings = kEndings,
          .file_is_sample = true,
          .items = "pictures",
          .recognises = [](std::string_view start) { return is_picture(view_bytes(start)); },
          .read = read_image,
          .input_needed = picture_input};
}

}  // namespace signet

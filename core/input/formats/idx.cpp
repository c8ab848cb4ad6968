// IDX files, as those of MNIST: NAME-images-idx3-ubyte and NAME-labels-idx1-ubyte.
#include <algorithm>
#include <span>
#include <utility>

#include "core/input/arrays/idx_file.hpp"
#include "core/input/formats/format.hpp"

namespace signet {
namespace {

Result<std::vector<std::int32_t>> idx_labels(const Reading& reading, const std::string& images,
                                             std::size_t samples) {
  if (!reading.has_labels()) return std::vector<std::int32_t>();
  const auto path = file_beside(images, "images-idx3", "labels-idx1");
  if (!path) return path.error();
  const auto bytes = read_expanded(*path, reading.files);
  if (!bytes) return bytes.error();
  return checked_labels(reading.spec, parse_idx_labels(*bytes, *path), *path, images, samples);
}

/// Appends pieces until `buffer` has `size` bytes, or the file ends.
Status fill_buffer(ByteStream& bytes, std::size_t size, Bytes& buffer) {
  while (buffer.size() < size) {
    const auto piece = bytes.next();
    if (!piece) return piece.error();
    if (piece->empty()) break;
    buffer.insert(buffer.end(), piece->begin(), piece->end());
  }
  return {};
}

/// Reads images of bytes in pieces, so that a board needs memory only for its shard.
Status read_idx_bytes(const Reading& reading, ByteStream& bytes, RowSink& sink) {
  constexpr std::size_t header_max = 4 + 4 * 255;
  Bytes buffer;
  if (auto filled = fill_buffer(bytes, header_max, buffer); !filled) return filled;
  const auto header = parse_idx_header(buffer, bytes.name());
  if (!header) return header.error();
  const auto shape = sample_shape_for(bytes.name(), header->shape, {});
  if (!shape) return shape.error();
  const std::size_t width = *element_count(*shape), rows = header->shape[0];
  // The header may be wrong, so the length of the file limits the estimate.
  const auto expected = std::min<std::uint64_t>(rows, bytes.expected() / width * 9 / 8 + 1);
  if (auto begun = sink.begin({bytes.name(), *shape, {}, expected}); !begun) return begun;
  const auto labels = idx_labels(reading, bytes.name(), rows);
  std::size_t at = header->size, before = 0, index = 0;
  do {
    for (; buffer.size() - at >= width; at += width, ++index) {
      if (!labels || index >= rows) continue;  // Damage of this file is reported first.
      InputRow row{index + 1, std::span(reinterpret_cast<const std::uint8_t*>(&buffer[at]), width)};
      if (!labels->empty()) row.label = (*labels)[index];
      if (auto added = sink.add(row); !added) return added;
    }
    buffer.erase(buffer.begin(), buffer.begin() + static_cast<std::ptrdiff_t>(at));
    before += std::exchange(at, 0);
    if (auto filled = fill_buffer(bytes, width, buffer); !filled) return filled;
  } while (buffer.size() >= width);
  if (auto fits =
          check_file_size(bytes.name(), before + buffer.size(), header->size, header->shape, 1);
      !fits)
    return fits;
  return labels ? Status() : labels.error();
}

bool has_idx_type(std::string_view start, char type) {
  return start.size() > 3 && start[0] == 0 && start[1] == 0 && start[2] == type;
}

Status read_idx(Reading& reading, const Source& /*source*/, ByteStream& bytes, RowSink& sink) {
  if (has_idx_type(bytes.start(), 0x08)) return read_idx_bytes(reading, bytes, sink);
  auto file = bytes.rest();
  auto array = file ? parse_idx(std::exchange(*file, {}), bytes.name()) : file.error();
  if (!array) return array.error();
  if (auto begun = begin_array(reading, bytes.name(), *array, sink); !begun) return begun;
  const auto labels = idx_labels(reading, bytes.name(), array->shape[0]);
  return labels ? add_array(*array, *labels, {}, sink) : labels.error();
}

}  // namespace

Format idx_format() {
  static constexpr std::string_view kEndings[] = {"-images-idx3-ubyte"};
  return {.name = "idx",
          .endings = kEndings,
          .train_file = "train-images-idx3-ubyte",
          .test_file = "t10k-images-idx3-ubyte",
          .recognises =
              [](std::string_view start) {
                return has_idx_type(start, 0x08) || has_idx_type(start, 0x0D);
              },
          .read = read_idx};
}

}  // namespace signet

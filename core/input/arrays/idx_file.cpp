#include "core/input/arrays/idx_file.hpp"

#include "core/base/error.hpp"

namespace signet {
namespace {

constexpr std::uint8_t kIdxByte = 0x08, kIdxFloat = 0x0D;

/// Parses the header and checks the length of the file.
Result<IdxHeader> read_idx_header(ByteView bytes, const std::string& file) {
  auto header = parse_idx_header(bytes, file);
  if (!header) return header;
  const std::size_t element = header->of_bytes ? 1 : 4;
  if (auto fits = check_file_size(file, bytes.size(), header->size, header->shape, element); !fits)
    return fits.error();
  return header;
}

}  // namespace

Result<IdxHeader> parse_idx_header(ByteView bytes, const std::string& file) {
  if (bytes.size() < 4)
    return error_in(
        {file}, ErrorKind::Malformed,
        "has only " + std::to_string(bytes.size()) + " bytes, but an IDX header has at least 8",
        "the file is truncated: copy it again", Cause::Truncated);
  const auto magic = load_number<std::uint32_t>(bytes.data(), true);
  IdxHeader header;
  const auto type = static_cast<std::uint8_t>(magic >> 8 & 0xffU);
  header.of_bytes = type == kIdxByte;
  const std::size_t rank = magic & 0xffU;
  if (magic >> 16 != 0 || rank == 0)
    return error_in({file}, ErrorKind::Malformed,
                    "starts with the number " + std::to_string(magic) +
                        ", but an IDX file starts with 2051 (images) or 2049 (labels)",
                    "check that it is the right file, and not compressed");
  if (type != kIdxByte && type != kIdxFloat)
    return error_in({file}, ErrorKind::Mismatch,
                    "IDX type " + std::to_string(type) + " is not supported",
                    "save bytes (type 8) or 32-bit floats (type 13)");
  header.size = 4 + 4 * rank;
  if (bytes.size() < header.size)
    return error_in({file}, ErrorKind::Malformed,
                    "has only " + std::to_string(bytes.size()) + " bytes, but its header needs " +
                        std::to_string(header.size),
                    "the file is truncated: copy it again", Cause::Truncated);
  for (std::size_t i = 0; i < rank; ++i)
    header.shape.push_back(load_number<std::uint32_t>(bytes.data() + 4 + 4 * i, true));
  return header;
}

Result<FeatureArray> parse_idx(ByteView bytes, const std::string& file) {
  auto header = read_idx_header(bytes, file);
  if (!header) return header.error();
  const ByteView data = bytes.subspan(header->size);
  FeatureArray array{std::move(header->shape), {}};
  if (header->of_bytes) {
    std::vector<std::uint8_t> values(data.size());
    if (!data.empty()) std::memcpy(values.data(), data.data(), data.size());
    array.values = std::move(values);
  } else {
    std::vector<float> values(data.size() / 4);
    for (std::size_t i = 0; i < values.size(); ++i)
      values[i] = load_number<float>(data.data() + 4 * i, true);
    array.values = std::move(values);
  }
  return array;
}

Result<std::vector<std::int64_t>> parse_idx_labels(ByteView bytes, const std::string& file) {
  const auto header = read_idx_header(bytes, file);
  if (!header) return header.error();
  if (header->shape.size() != 1 || !header->of_bytes)
    return error_in({file}, ErrorKind::Mismatch, "labels must be one byte per sample",
                    "this file holds " + std::string(header->of_bytes ? "bytes" : "floats") +
                        " with the shape " + shape_text(header->shape) +
                        "; check that the image and label files are not swapped");
  std::vector<std::int64_t> labels;
  labels.reserve(bytes.size() - header->size);
  for (const std::byte b : bytes.subspan(header->size))
    labels.push_back(std::to_integer<std::int64_t>(b));
  return labels;
}

}  // namespace signet

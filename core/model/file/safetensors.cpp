#include "core/model/file/safetensors.hpp"

#include <algorithm>
#include <cstring>
#include <optional>

#include "core/base/cause.hpp"
#include "core/base/json.hpp"
#include "core/model/shape.hpp"

namespace signet {
namespace {

/// Limit of the reference implementation; larger headers are attacks.
constexpr std::uint64_t kTensorHeaderMax = 100'000'000;

Error file_error(ErrorKind kind, std::string message, Cause cause = {}) {
  return {kind, "safetensors: " + std::move(message), cause};
}
Error tensor_error(ErrorKind kind, const std::string& name, std::string message) {
  return file_error(kind, "tensor '" + name + "' " + std::move(message));
}

/// Formats that users may confuse with ours, detected by their first bytes.
std::optional<Error> foreign_format(ByteView file) {
  struct Format {
    std::string_view start;
    const char* what;
  };
  constexpr Format formats[] = {
      {"PK\x03\x04",
       "a zip archive, such as a PyTorch or Keras model; use a .safetensors file instead"},
      {"\x89HDF\r\n", "an HDF5 file, such as a Keras model; use a .safetensors file instead"},
      {"GGUF", "a GGUF file; use a .safetensors file instead"},
      {"\x93NUMPY", "a NumPy array; use a .safetensors file instead"},
      {"\x1f\x8b", "compressed with gzip; decompress it first"},
  };
  const std::string_view text(reinterpret_cast<const char*>(file.data()), file.size());
  // The length of a header may look like any of them, but the header itself begins with a brace.
  if (text.size() > 8 && text[8] == '{') return std::nullopt;
  for (const auto& [start, what] : formats)
    if (text.starts_with(start))
      return file_error(ErrorKind::Malformed, "the file is " + std::string(what));
  // ModelProto of ONNX: field 1 is the version of the format, field 2 the name of the producer.
  if (text.size() > 3 && text[0] == '\x08' && (text[2] == '\x12' || text[2] == '\x3a'))
    return file_error(ErrorKind::Malformed,
                      "the file is an ONNX model, which cannot be used here; use the "
                      ".safetensors file from which it was exported");
  return std::nullopt;
}

/// Position of a tensor's bytes after the header.
struct Extent {
  std::uint64_t begin = 0, end = 0;
};

struct SplitFile {
  Json header;
  ByteView data;
};

Result<SplitFile> split_file(ByteView file) {
  if (auto foreign = foreign_format(file)) return *std::move(foreign);
  std::uint64_t header_size = 0;
  if (file.size() < sizeof(header_size)) {
    return file_error(
        ErrorKind::Malformed,
        "the file has only " + std::to_string(file.size()) +
            " bytes, too few for a header; the file is incomplete or not a safetensors file");
  }
  std::memcpy(&header_size, file.data(), sizeof(header_size));
  const ByteView rest = file.subspan(sizeof(header_size));
  if (header_size > rest.size() || header_size > kTensorHeaderMax) {
    return file_error(
        ErrorKind::Malformed,
        "this file of " + std::to_string(file.size()) + " bytes claims to have a header of " +
            std::to_string(header_size) +
            " bytes, which is too large; the file is incomplete or not a safetensors file",
        Cause::WrongHeaderLength);
  }
  const ByteView text = rest.first(static_cast<std::size_t>(header_size));
  Json header = parse_json(to_text(text));
  if (!header.is_object()) {
    return file_error(ErrorKind::Malformed, "the header is not a JSON object");
  }
  return SplitFile{std::move(header), rest.subspan(text.size())};
}

std::optional<Shape> read_sizes(const Json& tensor, const char* key) {
  const auto found = tensor.find(key);
  if (found == tensor.end() || !found->is_array()) return std::nullopt;
  Shape sizes;
  for (const Json& size : *found) {
    if (!size.is_number_unsigned()) return std::nullopt;
    const auto value = size.get<std::uint64_t>();
    if (value > SIZE_MAX) return std::nullopt;
    sizes.push_back(static_cast<std::size_t>(value));
  }
  return sizes;
}

/// Checks an entry of the header against the corresponding block.
Result<Extent> read_extent(const Json& tensor, const ParameterBlock& block, std::size_t data_size) {
  if (!tensor.is_object() || !tensor.contains("dtype") || !tensor["dtype"].is_string()) {
    return tensor_error(ErrorKind::Malformed, block.name, "has no dtype");
  }
  const auto dtype = tensor["dtype"].get<std::string>();
  if (dtype != "F32") {
    return tensor_error(ErrorKind::Mismatch, block.name,
                        "has dtype " + dtype + ", but the model needs F32; convert it");
  }
  const auto shape = read_sizes(tensor, "shape");
  const auto offsets = read_sizes(tensor, "data_offsets");
  if (!shape || !offsets || offsets->size() != 2) {
    return tensor_error(ErrorKind::Malformed, block.name, "has no shape or no data_offsets");
  }
  if (*shape != block.shape) {
    return tensor_error(ErrorKind::Mismatch, block.name,
                        "has shape " + shape_text(*shape) + ", but the model needs " +
                            shape_text(block.shape) + "; use a file that matches this model");
  }
  const std::size_t begin = (*offsets)[0], end = (*offsets)[1];
  if (begin > end || end > data_size || end - begin != block.size * sizeof(float)) {
    return tensor_error(ErrorKind::Malformed, block.name,
                        "has data_offsets " + std::to_string(begin) + " to " + std::to_string(end) +
                            ", which must hold " + shape_text(block.shape) +
                            " floats and lie within the " + std::to_string(data_size) +
                            " bytes of data");
  }
  return Extent{begin, end};
}

/// Size of a value in bytes; none for an unknown dtype.
std::optional<std::size_t> value_size(const std::string& dtype) {
  static constexpr std::pair<std::string_view, std::size_t> kSizes[] = {
      {"BOOL", 1}, {"U8", 1},  {"I8", 1},  {"F8_E4M3", 1}, {"F8_E5M2", 1},
      {"I16", 2},  {"U16", 2}, {"F16", 2}, {"BF16", 2},    {"I32", 4},
      {"U32", 4},  {"F32", 4}, {"I64", 8}, {"U64", 8},     {"F64", 8}};
  for (const auto& [name, size] : kSizes)
    if (name == dtype) return size;
  return std::nullopt;
}

/// Checks an entry of the header.
Result<TensorView> read_tensor(const std::string& name, const Json& entry, ByteView data) {
  const bool has_dtype = entry.is_object() && entry.contains("dtype") && entry["dtype"].is_string();
  if (!has_dtype) return tensor_error(ErrorKind::Malformed, name, "has no dtype");
  auto shape = read_sizes(entry, "shape");
  const auto offsets = read_sizes(entry, "data_offsets");
  if (!shape || !offsets || offsets->size() != 2)
    return tensor_error(ErrorKind::Malformed, name, "has no shape or no data_offsets");
  const std::size_t begin = (*offsets)[0], end = (*offsets)[1];
  const auto dtype = entry["dtype"].get<std::string>();
  const auto values = count_elements(*shape), bytes = value_size(dtype);
  const bool right_size = !bytes || (values && end - begin == *values * *bytes);
  if (begin > end || end > data.size() || !right_size)
    return tensor_error(ErrorKind::Malformed, name,
                        "has data_offsets " + std::to_string(begin) + " to " + std::to_string(end) +
                            " for " + shape_text(*shape) + " values of " + dtype + " within " +
                            std::to_string(data.size()) + " bytes; the file is damaged");
  return TensorView{name, dtype, std::move(*shape), data.subspan(begin, end - begin)};
}

/// The format requires that tensors cover the data without gaps or overlaps.
Status check_coverage(std::vector<Extent> extents, std::size_t data_size) {
  std::sort(extents.begin(), extents.end(), [](const Extent& a, const Extent& b) {
    return a.begin != b.begin ? a.begin < b.begin : a.end < b.end;
  });
  std::uint64_t covered = 0;
  for (const Extent& extent : extents) {
    if (extent.begin != covered) {
      return file_error(ErrorKind::Malformed, "tensors overlap or leave a hole at byte " +
                                                  std::to_string(covered) + " of the data");
    }
    covered = extent.end;
  }
  if (covered == data_size) return {};
  return file_error(ErrorKind::Malformed, "tensors take " + std::to_string(covered) +
                                              " bytes, but the data has " +
                                              std::to_string(data_size));
}

Status check_names(const Json& header, const std::vector<ParameterBlock>& blocks,
                   bool has_backbone) {
  for (const auto& entry : header.items()) {
    const auto& name = entry.key();
    const bool known = std::any_of(blocks.begin(), blocks.end(),
                                   [&](const ParameterBlock& block) { return block.name == name; });
    if (!known && name != "__metadata__" && !(has_backbone && name == kBackboneTensor)) {
      return tensor_error(ErrorKind::Mismatch, name,
                          "is not part of the model; use a file that matches this model");
    }
  }
  return {};
}

Json header_of_blocks(const std::vector<ParameterBlock>& blocks, const Metadata& metadata) {
  Json header = Json::object();
  for (const auto& [key, value] : metadata) header["__metadata__"][key] = value;
  std::size_t end = 0;
  for (const ParameterBlock& block : blocks) {
    SIGNET_CHECK(block.offset == end, "blocks follow each other");
    end += block.size;
    header[block.name] = {{"dtype", "F32"},
                          {"shape", block.shape},
                          {"data_offsets", {block.offset * sizeof(float), end * sizeof(float)}}};
  }
  return header;
}

std::size_t bytes_of_blocks(const std::vector<ParameterBlock>& blocks) {
  return blocks.empty() ? 0 : (blocks.back().offset + blocks.back().size) * sizeof(float);
}

Bytes with_length(const Json& header) {
  std::string text = print_json(header);
  text.append((8 - text.size() % 8) % 8, ' ');

  const auto header_size = static_cast<std::uint64_t>(text.size());
  Bytes start(sizeof(header_size) + text.size());
  std::memcpy(start.data(), &header_size, sizeof(header_size));
  std::memcpy(start.data() + sizeof(header_size), text.data(), text.size());
  return start;
}

}  // namespace

Bytes safetensors_header(const std::vector<ParameterBlock>& blocks, const Metadata& metadata,
                         std::size_t backbone_bytes) {
  Json header = header_of_blocks(blocks, metadata);
  const std::size_t end = bytes_of_blocks(blocks);
  if (backbone_bytes > 0)
    header[std::string(kBackboneTensor)] = {{"dtype", "U8"},
                                            {"shape", Shape{backbone_bytes}},
                                            {"data_offsets", {end, end + backbone_bytes}}};
  return with_length(header);
}

Bytes safetensors_header(const std::vector<ParameterBlock>& blocks, const Metadata& metadata,
                         const std::vector<TensorView>& others) {
  Json header = header_of_blocks(blocks, metadata);
  std::size_t end = bytes_of_blocks(blocks);
  for (const TensorView& tensor : others) {
    header[tensor.name] = {{"dtype", tensor.dtype},
                           {"shape", tensor.shape},
                           {"data_offsets", {end, end + tensor.data.size()}}};
    end += tensor.data.size();
  }
  return with_length(header);
}

Bytes to_safetensors(const std::vector<ParameterBlock>& blocks, std::span<const float> parameters,
                     const Metadata& metadata, ByteView backbone) {
  SIGNET_CHECK(
      parameters.size() == (blocks.empty() ? 0 : blocks.back().offset + blocks.back().size),
      "one value for each parameter of the blocks");
  Bytes file = safetensors_header(blocks, metadata, backbone.size());
  file.reserve(file.size() + parameters.size_bytes() + backbone.size());
  for (const ByteView part : {view_bytes(parameters), backbone})
    file.insert(file.end(), part.begin(), part.end());
  return file;
}

std::optional<std::size_t> header_bytes(ByteView start) {
  std::uint64_t size = 0;
  if (start.size() <= sizeof size || start[sizeof size] != std::byte{'{'}) return std::nullopt;
  std::memcpy(&size, start.data(), sizeof size);
  if (size > start.size() - sizeof size) return std::nullopt;
  return sizeof size + static_cast<std::size_t>(size);
}

Result<Metadata> metadata_from_safetensors(ByteView file) {
  const auto split = split_file(file);
  if (!split) return split.error();
  Metadata metadata;
  const auto found = split->header.find("__metadata__");
  if (found == split->header.end()) return metadata;
  for (const auto& entry : found->items()) {
    if (!entry.value().is_string())
      return file_error(ErrorKind::Malformed, "__metadata__ must contain only strings");
    metadata.emplace_back(entry.key(), entry.value().get<std::string>());
  }
  return metadata;
}

Result<std::vector<TensorView>> tensors_in_safetensors(ByteView file) {
  const auto split = split_file(file);
  if (!split) return split.error();
  std::vector<TensorView> tensors;
  std::vector<Extent> extents;
  for (const auto& entry : split->header.items()) {
    if (entry.key() == "__metadata__") continue;
    auto tensor = read_tensor(entry.key(), entry.value(), split->data);
    if (!tensor) return tensor.error();
    const auto begin = static_cast<std::uint64_t>(tensor->data.data() - split->data.data());
    extents.push_back({begin, begin + tensor->data.size()});
    tensors.push_back(std::move(*tensor));
  }
  const auto coverage = check_coverage(std::move(extents), split->data.size());
  if (!coverage) return coverage.error();
  return tensors;
}

Result<std::vector<float>> parameters_from_safetensors(ByteView file,
                                                       const std::vector<ParameterBlock>& blocks,
                                                       ByteView* backbone) {
  const auto split = split_file(file);
  if (!split) return split.error();
  const auto names = check_names(split->header, blocks, backbone != nullptr);
  if (!names) return names.error();

  std::vector<float> parameters;
  std::vector<Extent> extents;
  for (const ParameterBlock& block : blocks) {
    const auto tensor = split->header.find(block.name);
    if (tensor == split->header.end()) {
      return tensor_error(
          ErrorKind::Mismatch, block.name,
          "(" + shape_text(block.shape) + ") is missing; use a file that matches this model");
    }
    const auto extent = read_extent(*tensor, block, split->data.size());
    if (!extent) return extent.error();
    extents.push_back(*extent);
    parameters.resize(block.offset + block.size);
    std::memcpy(parameters.data() + block.offset,
                split->data.data() + static_cast<std::size_t>(extent->begin),
                block.size * sizeof(float));
  }
  if (backbone != nullptr) {
    const std::string name(kBackboneTensor);
    const auto entry = split->header.find(name);
    if (entry == split->header.end())
      return tensor_error(ErrorKind::Mismatch, name,
                          "is missing; use the original model file, as Signet wrote it");
    const auto tensor = read_tensor(name, *entry, split->data);
    if (!tensor) return tensor.error();
    *backbone = tensor->data;
    const auto begin = static_cast<std::uint64_t>(backbone->data() - split->data.data());
    extents.push_back({begin, begin + backbone->size()});
  }
  const auto coverage = check_coverage(std::move(extents), split->data.size());
  if (!coverage) return coverage.error();
  return parameters;
}

}  // namespace signet

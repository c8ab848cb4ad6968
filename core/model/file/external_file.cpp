#include "core/model/file/external_file.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>

#include "core/base/json.hpp"

namespace signet {
namespace {

/// A list in a JSON object; an empty one if the key is absent, null if it is of another type.
const Json* list_in(const Json& object, const char* key) {
  static const Json empty = Json::array();
  const auto found = object.find(key);
  if (found == object.end()) return &empty;
  return found->is_array() ? &*found : nullptr;
}

bool is_size(const Json& value) {
  return value.is_number_unsigned() && value.get<std::uint64_t>() <= kElementsMax;
}

/// NaN for anything that is not a finite float.
float float_of(const Json& value) {
  using Limits = std::numeric_limits<float>;
  const bool fits = value.is_number() && std::abs(value.get<double>()) <= double{Limits::max()};
  return fits ? value.get<float>() : Limits::quiet_NaN();
}

std::optional<NamedTensor> tensor_of(const Json& entry) {
  const auto name = entry.find("name"), row = entry.find("fixed_row");
  const Json *shape = list_in(entry, "shape"), *values = list_in(entry, "values");
  if (name == entry.end() || !name->is_string() || shape == nullptr || values == nullptr ||
      (row != entry.end() && !is_size(*row)))
    return std::nullopt;
  NamedTensor tensor{name->get<std::string>(), {}};
  for (const Json& size : *shape) {
    if (!is_size(size)) return std::nullopt;
    tensor.shape.push_back(size.get<std::size_t>());
  }
  for (const Json& value : *values) tensor.values.push_back(float_of(value));
  if (row != entry.end() && !values->empty()) tensor.fixed_row = row->get<std::uint32_t>();
  return tensor;
}

bool read_list(const Json* list, std::vector<NamedTensor>& tensors) {
  if (list == nullptr) return false;
  for (const Json& entry : *list) {
    auto tensor = tensor_of(entry);
    if (!tensor) return false;
    tensors.push_back(*std::move(tensor));
  }
  return true;
}

bool is_statistic(const TensorView& tensor) {
  return tensor.name.ends_with("running_mean") || tensor.name.ends_with("running_var");
}

/// Counters, indices and masks cannot be parameters.
bool is_integer(const TensorView& tensor) {
  return tensor.dtype.starts_with('I') || tensor.dtype.starts_with('U') || tensor.dtype == "BOOL";
}

/// True for the names that Signet gives to a whole vector.
bool is_unnamed(const std::vector<NamedTensor>& parameters) {
  return parameters.size() == 1 &&
         (parameters[0].name == "parameters" || parameters[0].name.ends_with(".parameters"));
}

/// signet.save() puts buffers into the metadata, because older coordinators take every tensor for a
/// parameter.
Status add_saved_buffers(ByteView file, ExternalTensors& tensors) {
  const auto metadata = metadata_from_safetensors(file);
  if (!metadata) return metadata.error();
  const auto found = std::ranges::find(*metadata, "signet_tensors", &Metadata::value_type::first);
  if (found == metadata->end() || !tensors.buffers.empty()) return {};
  auto saved = tensors_from_json(found->second);
  if (!saved) return saved.error();
  tensors.buffers = std::move(saved->buffers);
  return {};
}

/// Converts a piece at a time, because one tensor may be the whole model.
Status add_floats(const TensorView& tensor, std::vector<float>& values) {
  constexpr std::size_t kPieceBytes = std::size_t{1} << 16U;
  TensorView piece = tensor;
  ByteView rest = tensor.data;
  do {  // also checks the dtype of an empty tensor
    piece.data = rest.first(std::min(rest.size(), kPieceBytes));
    rest = rest.subspan(piece.data.size());
    const auto floats = floats_of(piece);
    if (!floats) return floats.error();
    values.insert(values.end(), floats->begin(), floats->end());
  } while (!rest.empty());
  return {};
}

Result<ExternalFile> split_tensors(std::vector<TensorView> views, std::size_t dimension) {
  std::erase_if(views, is_integer);
  std::ranges::stable_sort(views, {}, [](const TensorView& view) { return view.data.data(); });
  std::uint64_t count = 0;
  for (const TensorView& view : views) count += count_elements(view.shape).value_or(0);
  ExternalFile model;
  if (count >= dimension) model.parameters.reserve(dimension);
  for (const TensorView& view : views) {
    const bool is_buffer = count != dimension && is_statistic(view);
    NamedTensor tensor{view.name, view.shape};
    if (auto added = add_floats(view, is_buffer ? tensor.values : model.parameters); !added)
      return added.error();
    (is_buffer ? model.tensors.buffers : model.tensors.parameters).push_back(std::move(tensor));
  }
  return model;
}

}  // namespace

Result<ExternalFile> read_external_file(ByteView file, std::size_t dimension) {
  auto views = tensors_in_safetensors(file);
  if (!views) return views.error();
  auto model = split_tensors(*std::move(views), dimension);
  if (!model) return model;
  if (model->parameters.size() != dimension)
    return Error{ErrorKind::Mismatch,
                 "has " + std::to_string(model->parameters.size()) +
                     " values, but model.parameters is " + std::to_string(dimension) +
                     "; correct model.parameters. If the file includes frozen or constant tensors, "
                     "make a copy without them instead: in Python, call signet.load(path, model), "
                     "then signet.save(model, new_path)"};
  if (!std::ranges::all_of(model->parameters, [](float value) { return std::isfinite(value); }))
    return Error{ErrorKind::Malformed, "has values that are not finite"};
  if (is_unnamed(model->tensors.parameters)) model->tensors.parameters.clear();
  if (auto added = add_saved_buffers(file, model->tensors); !added) return added.error();
  if (auto valid = check_tensors(model->tensors, dimension); !valid) return valid.error();
  return model;
}

std::vector<ByteView> ModelParts::views() const {
  std::vector<ByteView> all{header};
  all.insert(all.end(), values.begin(), values.end());
  return all;
}

Bytes ModelParts::joined() const {
  std::size_t size = header.size();
  for (const ByteView part : values) size += part.size();
  Bytes file;
  file.reserve(size);
  for (const ByteView part : views()) file.insert(file.end(), part.begin(), part.end());
  return file;
}

ModelParts safetensors_parts(const std::vector<ParameterBlock>& blocks,
                             std::span<const float> parameters, Metadata metadata,
                             const SharedTensors& tensors) {
  if (!tensors || tensors->parameters.empty() || tensors->matching == TensorMatching::ByPosition)
    return {safetensors_header(blocks, metadata, 0), {view_bytes(parameters)}};
  std::vector<ParameterBlock> named;
  std::vector<ByteView> values;
  std::size_t offset = 0;
  const auto add_block = [&](const NamedTensor& tensor) {
    ParameterBlock& block = named.emplace_back();
    block.name = tensor.name;
    block.shape = tensor.shape;
    block.offset = offset;
    block.size = elements_of(tensor.shape);
    offset += block.size;
  };
  for (const NamedTensor& tensor : tensors->parameters) {
    const auto own = parameters.subspan(offset, elements_of(tensor.shape));
    const std::span<const float> fixed = tensor.values;
    const std::size_t row = tensor.fixed_row * fixed.size();
    for (const auto part : {own.first(row), fixed, own.subspan(row + fixed.size())})
      values.push_back(view_bytes(part));
    add_block(tensor);
  }
  for (const NamedTensor& tensor : tensors->buffers) {
    values.push_back(view_bytes(std::span<const float>(tensor.values)));
    add_block(tensor);
  }
  if (!tensors->buffers.empty())
    metadata.emplace_back("buffers_round", std::to_string(tensors->buffers_round));
  return {safetensors_header(named, metadata, 0), std::move(values)};
}

std::string tensors_to_json(const ExternalTensors& tensors) {
  Json json{{"parameters", Json::array()}, {"buffers", Json::array()}};
  for (const NamedTensor& tensor : tensors.parameters) {
    Json entry{{"name", tensor.name}, {"shape", tensor.shape}};
    if (!tensor.values.empty()) {
      entry["fixed_row"] = tensor.fixed_row;
      entry["values"] = tensor.values;
    }
    json["parameters"].push_back(std::move(entry));
  }
  for (const NamedTensor& tensor : tensors.buffers)
    json["buffers"].push_back(
        Json{{"name", tensor.name}, {"shape", tensor.shape}, {"values", tensor.values}});
  return print_json(json);
}

Result<ExternalTensors> tensors_from_json(std::string_view text) {
  // Bounds the number of lists, each of which takes much more memory than text.
  constexpr auto kListsMax =
      static_cast<std::ptrdiff_t>(4 * kTensorBytesMax / tensor_bytes(0, 0, 0));
  const Error invalid{ErrorKind::Malformed, "the list of tensors is invalid (docs/trainer.md)"};
  if (std::ranges::count(text, '[') + std::ranges::count(text, '{') > kListsMax) return invalid;
  const Json json = parse_json(text);
  ExternalTensors tensors;
  if (!json.is_object() || !read_list(list_in(json, "parameters"), tensors.parameters) ||
      !read_list(list_in(json, "buffers"), tensors.buffers))
    return invalid;
  return tensors;
}

}  // namespace signet

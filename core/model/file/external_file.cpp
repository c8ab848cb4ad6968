#include "core/model/file/external_file.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/base/json.hpp"
#include "core/model/untrained_state.hpp"

namespace signet {
namespace {

/// The key of a file's metadata that has the JSON of tensors_from_json().
constexpr const char* kTensorsKey = "signet_tensors";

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

/// False if the key has another type than `value`, which stays as it is if the key is absent.
template <typename T>
bool read_field(const Json& object, const char* key, T& value) {
  const auto found = object.find(key);
  if (found == object.end()) return true;
  if (found->type() != Json(value).type()) return false;
  value = found->get<T>();
  return true;
}

std::string hex_of_data(ByteView data) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const std::byte byte : data) {
    text += kDigits[std::to_integer<std::size_t>(byte) / 16];
    text += kDigits[std::to_integer<std::size_t>(byte) % 16];
  }
  return text;
}

std::optional<Bytes> data_of_hex(std::string_view text) {
  if (text.size() % 2 != 0) return std::nullopt;
  Bytes data;
  for (std::size_t at = 0; at < text.size(); at += 2) {
    const auto value = from_text<std::uint8_t>(text.substr(at, 2), 16);
    if (!value) return std::nullopt;
    data.push_back(std::byte{*value});
  }
  return data;
}

std::optional<RawTensor> raw_tensor_of(const Json& entry) {
  auto named = tensor_of(entry);
  std::string dtype, hex;
  if (!named || !read_field(entry, "dtype", dtype) || !read_field(entry, "data", hex))
    return std::nullopt;
  auto data = data_of_hex(hex);
  if (!data) return std::nullopt;
  return RawTensor{std::move(named->name), dtype, std::move(named->shape), *std::move(data)};
}

template <typename Tensor>
bool read_list(const Json* list, std::optional<Tensor> (*read)(const Json&),
               std::vector<Tensor>& tensors) {
  if (list == nullptr) return false;
  for (const Json& entry : *list) {
    auto tensor = read(entry);
    if (!tensor) return false;
    tensors.push_back(*std::move(tensor));
  }
  return true;
}

bool read_state(const Json& json, UntrainedState& state) {
  if (const auto loss = json.find("first_loss"); loss != json.end())
    state.first_loss = float_of(*loss);
  return json.is_object() &&
         read_list(list_in(json, "constants"), raw_tensor_of, state.constants) &&
         read_list(list_in(json, "changing"), raw_tensor_of, state.changing) &&
         read_field(json, "frozen_digest", state.frozen_digest) &&
         read_field(json, "keeps_statistics", state.keeps_statistics);
}

/// Without `has_data`, each entry only names a tensor of the same file.
Json json_of_state(const UntrainedState& state, bool has_data) {
  const auto list_of = [&](const std::vector<RawTensor>& tensors) {
    Json list = Json::array();
    for (const RawTensor& tensor : tensors) {
      Json entry{{"name", tensor.name}};
      if (has_data) {
        entry["dtype"] = tensor.dtype;
        entry["shape"] = tensor.shape;
        entry["data"] = hex_of_data(tensor.data);
      }
      list.push_back(std::move(entry));
    }
    return list;
  };
  return {{"constants", list_of(state.constants)},
          {"changing", list_of(state.changing)},
          {"frozen_digest", state.frozen_digest},
          {"first_loss", state.first_loss},
          {"keeps_statistics", state.keeps_statistics}};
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

/// The tensors that the metadata describe. signet.save() puts their values there, too.
Result<ExternalTensors> tensors_in_metadata(ByteView file) {
  const auto metadata = metadata_from_safetensors(file);
  if (!metadata) return metadata.error();
  const auto found = std::ranges::find(*metadata, kTensorsKey, &Metadata::value_type::first);
  return found == metadata->end() ? ExternalTensors() : tensors_from_json(found->second);
}

/// Moves the tensors that `state` names from `views` into it.
void take_untrained(std::vector<TensorView>& views, UntrainedState& state) {
  std::map<std::string, RawTensor*> wanted;
  for (auto* list : {&state.constants, &state.changing})
    for (RawTensor& tensor : *list) wanted[tensor.name] = &tensor;
  std::erase_if(views, [&](const TensorView& view) {
    const auto found = wanted.find(view.name);
    if (found == wanted.end()) return false;
    *found->second = {view.name, view.dtype, view.shape, to_bytes(view.data)};
    return true;
  });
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
  auto saved = tensors_in_metadata(file);
  if (!saved) return saved.error();
  if (saved->state) take_untrained(*views, *saved->state);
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
  if (model->tensors.buffers.empty()) model->tensors.buffers = std::move(saved->buffers);
  model->tensors.state = std::move(saved->state);
  if (auto valid = check_tensors(model->tensors, dimension); !valid) return valid.error();
  return model;
}

Result<std::size_t> count_external_parameters(ByteView file) {
  auto views = tensors_in_safetensors(file);
  if (!views) return views.error();
  auto saved = tensors_in_metadata(file);
  if (!saved) return saved.error();
  if (saved->state) take_untrained(*views, *saved->state);
  std::size_t count = 0;
  for (const TensorView& view : *views)
    if (!is_integer(view) && !is_statistic(view)) count += count_elements(view.shape).value_or(0);
  return count;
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
  if (tensors->has_buffers())
    metadata.emplace_back("buffers_round", std::to_string(tensors->buffers_round));
  std::vector<TensorView> untrained;
  if (const auto& state = tensors->state; state && *state != UntrainedState()) {
    metadata.emplace_back(kTensorsKey, print_json(Json{{"state", json_of_state(*state, false)}}));
    for (const RawTensor* tensor : untrained_tensors(*state)) {
      untrained.push_back({tensor->name, tensor->dtype, tensor->shape, tensor->data});
      values.emplace_back(tensor->data);
    }
  }
  return {safetensors_header(named, metadata, untrained), std::move(values)};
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
  if (tensors.state) json["state"] = json_of_state(*tensors.state, true);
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
  if (!json.is_object() || !read_list(list_in(json, "parameters"), tensor_of, tensors.parameters) ||
      !read_list(list_in(json, "buffers"), tensor_of, tensors.buffers))
    return invalid;
  const auto state = json.find("state");
  if (state != json.end() && !read_state(*state, tensors.state.emplace())) return invalid;
  return tensors;
}

}  // namespace signet

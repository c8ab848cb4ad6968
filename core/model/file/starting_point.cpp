#include "core/model/file/starting_point.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string_view>
#include <utility>

#include "core/model/file/safetensors.hpp"
#include "core/model/shape.hpp"

namespace signet {
namespace starting_point_detail {

/// Splits "fc1.weight" into "fc1" and "weight", and "weight" into "" and "weight".
std::pair<std::string_view, std::string_view> split_name(std::string_view name) {
  const auto dot = name.rfind('.');
  if (dot == std::string_view::npos) return {"", name};
  return {name.substr(0, dot), name.substr(dot + 1)};
}

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Removes the leading digits of `text` and returns them without leading zeros.
std::string_view take_number(std::string_view& text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_digit) - text.begin();
  std::string_view digits = text.substr(0, static_cast<std::size_t>(end));
  text.remove_prefix(digits.size());
  while (digits.size() > 1 && digits.front() == '0') digits.remove_prefix(1);
  return digits;
}

/// Natural order, in which "layer9" precedes "layer10".
bool comes_before(std::string_view a, std::string_view b) {
  while (!a.empty() && !b.empty()) {
    if (is_digit(a.front()) && is_digit(b.front())) {
      const auto x = take_number(a), y = take_number(b);
      if (x != y) return x.size() != y.size() ? x.size() < y.size() : x < y;
    } else if (a.front() != b.front()) {
      return a.front() < b.front();
    } else {
      a.remove_prefix(1);
      b.remove_prefix(1);
    }
  }
  return a.size() < b.size();
}

/// A layer of the file or of the model.
template <typename Part>
struct LayerParts {
  std::string name;
  const Part* weight = nullptr;
  const Part* bias = nullptr;
};
struct Source : LayerParts<TensorView> {
  bool taken = false;
};
using Wanted = LayerParts<ParameterBlock>;

/// Groups weights and biases by their prefix, in the order of its first occurrence.
template <typename Layer, typename Part>
std::vector<Layer> layers_of(const std::vector<Part>& parts) {
  std::vector<Layer> layers;
  for (const Part& part : parts) {
    const auto [name, role] = split_name(part.name);
    if (role != "weight" && role != "bias") continue;
    auto found = std::ranges::find(layers, name, &Layer::name);
    if (found == layers.end()) {
      layers.emplace_back();
      found = layers.end() - 1;
      found->name = name;
    }
    (role == "weight" ? found->weight : found->bias) = &part;
  }
  return layers;
}

bool fits(const Wanted& layer, const Source& source) {
  return !source.taken && source.weight != nullptr && source.weight->shape == layer.weight->shape &&
         (source.bias == nullptr || source.bias->shape == layer.bias->shape);
}

Status copy(const TensorView& tensor, const ParameterBlock& block, std::vector<float>& into) {
  const auto floats = floats_of(tensor);
  if (!floats) return floats.error();
  if (!std::ranges::all_of(*floats, [](float value) { return std::isfinite(value); }))
    return Error{ErrorKind::Malformed, "tensor '" + tensor.name +
                                           "' has values that are not finite: the training failed "
                                           "or the file is damaged"};
  std::ranges::copy(*floats, into.begin() + static_cast<std::ptrdiff_t>(block.offset));
  return {};
}

Status take(const Wanted& layer, Source& source, StartingPoint& into) {
  if (auto copied = copy(*source.weight, *layer.weight, into.parameters); !copied) return copied;
  if (source.bias != nullptr)
    if (auto copied = copy(*source.bias, *layer.bias, into.parameters); !copied) return copied;
  source.taken = true;
  into.taken.push_back({layer.name, source.name});
  return {};
}

template <typename Layer>
std::string shapes_text(const std::vector<Layer>& layers) {
  std::string text;
  for (const Layer& layer : layers)
    if (layer.weight != nullptr)
      text += (text.empty() ? "" : ", ") + (layer.name.empty() ? "" : layer.name + " ") +
              shape_text(layer.weight->shape);
  return text.empty() ? "none" : text;
}

/// Uses the sources that match, and keeps the other layers in `layers`.
template <typename IsMatch>
Status take_all(std::vector<Wanted>& layers, std::vector<Source>& sources, StartingPoint& into,
                IsMatch is_match) {
  std::vector<Wanted> left;
  for (const Wanted& layer : layers) {
    const auto found = std::ranges::find_if(sources, [&](const Source& source) {
      return fits(layer, source) && is_match(layer, source);
    });
    if (found == sources.end()) {
      left.push_back(layer);
    } else if (auto taken = take(layer, *found, into); !taken) {
      return taken;
    }
  }
  layers = std::move(left);
  return {};
}

}  // namespace starting_point_detail

Result<StartingPoint> begin_with(ByteView file, const std::vector<ParameterBlock>& blocks,
                                 std::vector<float> random) {
  namespace detail = starting_point_detail;
  using detail::Source;
  using detail::Wanted;
  const auto tensors = tensors_in_safetensors(file);
  if (!tensors) return tensors.error();
  auto sources = detail::layers_of<Source>(*tensors);
  std::ranges::stable_sort(sources, detail::comes_before, &Source::name);
  const auto all = detail::layers_of<Wanted>(blocks);
  auto left = all;
  StartingPoint start;
  start.parameters = std::move(random);
  const auto same_name = [](const Wanted& a, const Source& b) { return a.name == b.name; };
  if (auto taken = detail::take_all(left, sources, start, same_name); !taken) return taken.error();
  const auto any = [](const Wanted& /*layer*/, const Source& /*source*/) { return true; };
  if (auto taken = detail::take_all(left, sources, start, any); !taken) return taken.error();
  if (start.taken.empty())
    return Error{ErrorKind::Mismatch, "no layer in this file (" + detail::shapes_text(sources) +
                                          ") has the same shape as any layer in the job (" +
                                          detail::shapes_text(all) + ")"};
  for (const auto& [layer, source] : start.taken) {
    start.has_first |= layer == all.front().name && source == sources.front().name;
    start.has_last |= layer == all.back().name && source == sources.back().name;
  }
  for (const Wanted& layer : left) start.random.push_back(layer.name);
  for (const TensorView& tensor : *tensors) {
    const auto [name, role] = detail::split_name(tensor.name);
    const bool used = std::ranges::any_of(sources, [&, n = name, r = role](const Source& source) {
      return source.taken && source.name == n && (r == "weight" || r == "bias");
    });
    if (!used && tensor.name != kBackboneTensor) start.not_needed.push_back(tensor.name);
  }
  return start;
}

}  // namespace signet

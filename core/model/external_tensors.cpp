#include "core/model/external_tensors.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <string_view>

namespace signet {
namespace {

constexpr std::size_t kNameMax = 512, kAxesMax = 16;
constexpr std::string_view kVariance = "running_var";

bool is_valid_name(const std::string& name) {
  return !name.empty() && name.size() <= kNameMax && name != "__metadata__" &&
         std::ranges::none_of(name, [](char c) { return static_cast<unsigned char>(c) < ' '; });
}

Status check_tensor(const NamedTensor& tensor, bool is_buffer) {
  if (!is_valid_name(tensor.name))
    return Error{ErrorKind::Malformed, "the name of a tensor must have 1 to " +
                                           std::to_string(kNameMax) + " printable characters"};
  const auto error = [&](const char* what) {
    return Error{ErrorKind::Malformed, "tensor '" + tensor.name + "' " + what};
  };
  const auto count = count_elements(tensor.shape);
  if (!count || tensor.shape.size() > kAxesMax) return error("is too large");
  const bool is_row = !tensor.shape.empty() && tensor.fixed_row < tensor.shape[0] &&
                      tensor.values.size() == *count / tensor.shape[0];
  if (is_buffer ? tensor.values.size() != *count : !tensor.values.empty() && !is_row)
    return error("has values that do not fit its shape");
  if (!std::ranges::all_of(tensor.values, [](float value) { return std::isfinite(value); }))
    return error("has values that are not finite");
  if (tensor.name.ends_with(kVariance) &&
      std::ranges::any_of(tensor.values, [](float value) { return value < 0; }))
    return error("has a negative variance");
  return {};
}

/// The mean of `value_of(buffers)` over the boards, weighted by their samples.
template <typename Value>
double weighted_mean(const std::vector<BoardBuffers>& boards, Value value_of) {
  double sum = 0, samples = 0;
  for (const BoardBuffers& board : boards) {
    sum += board.samples * value_of(*board.buffers);
    samples += board.samples;
  }
  return sum / samples;
}

double mean_at(const std::vector<BoardBuffers>& boards, std::size_t tensor, std::size_t i) {
  return weighted_mean(boards, [&](const auto& all) { return double{all[tensor].values[i]}; });
}

double variance_at(const std::vector<BoardBuffers>& boards, std::size_t tensor, std::size_t i) {
  const double mean = mean_at(boards, tensor, i);
  return weighted_mean(boards, [&](const auto& all) {
    const double difference = double{all[tensor].values[i]} - mean;
    return difference * difference;
  });
}

}  // namespace

std::uint64_t tensor_bytes(const ExternalTensors& tensors) {
  std::uint64_t bytes = 0;
  for (const auto* list : {&tensors.parameters, &tensors.buffers})
    for (const NamedTensor& tensor : *list)
      bytes += tensor_bytes(tensor.name.size(), tensor.shape.size(), tensor.values.size());
  return bytes;
}

Status check_tensors(const ExternalTensors& tensors, std::size_t dimension) {
  if (const std::uint64_t bytes = tensor_bytes(tensors); bytes > kTensorBytesMax)
    return Error{ErrorKind::Malformed, "the model's buffers and tensor names take " +
                                           std::to_string(bytes) + " bytes; the limit is " +
                                           std::to_string(kTensorBytesMax)};
  std::set<std::string_view> names;
  for (const auto* list : {&tensors.parameters, &tensors.buffers})
    for (const NamedTensor& tensor : *list) {
      if (auto valid = check_tensor(tensor, list == &tensors.buffers); !valid) return valid;
      if (!names.insert(tensor.name).second)
        return Error{ErrorKind::Malformed, "two tensors have the name '" + tensor.name + "'"};
    }
  std::uint64_t count = 0;
  for (const NamedTensor& tensor : tensors.parameters) count += elements_of(tensor.shape);
  if (names.empty() || count == dimension) return {};
  return Error{ErrorKind::Malformed, "the tensors have " + std::to_string(count) +
                                         " parameters, but the model has " +
                                         std::to_string(dimension)};
}

bool same_layout(const std::vector<NamedTensor>& a, const std::vector<NamedTensor>& b) {
  return std::ranges::equal(a, b, [](const NamedTensor& x, const NamedTensor& y) {
    return x.name == y.name && x.shape == y.shape;
  });
}

std::vector<NamedTensor> merge_buffers(const std::vector<BoardBuffers>& boards) {
  std::vector<NamedTensor> merged = *boards.front().buffers;
  std::map<std::string, std::size_t> places;
  for (std::size_t t = 0; t < merged.size(); ++t) places[merged[t].name] = t;
  for (std::size_t t = 0; t < merged.size(); ++t) {
    const std::string& name = merged[t].name;
    const auto mean =
        name.ends_with(kVariance)
            ? places.find(name.substr(0, name.size() - kVariance.size()) + "running_mean")
            : places.end();
    const bool has_mean = mean != places.end() && merged[mean->second].shape == merged[t].shape;
    for (std::size_t i = 0; i < merged[t].values.size(); ++i) {
      const double value =
          mean_at(boards, t, i) + (has_mean ? variance_at(boards, mean->second, i) : 0);
      merged[t].values[i] =
          static_cast<float>(std::min(value, double{std::numeric_limits<float>::max()}));
    }
  }
  return merged;
}

}  // namespace signet

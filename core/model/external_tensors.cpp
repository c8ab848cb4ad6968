#include "core/model/external_tensors.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <string_view>

#include "core/model/untrained_state.hpp"

namespace signet {
namespace {

constexpr std::size_t kNameMax = 512, kAxesMax = 16;
constexpr std::string_view kVariance = "running_var";

bool is_valid_name(const std::string& name) {
  return !name.empty() && name.size() <= kNameMax && name != "__metadata__" &&
         std::ranges::none_of(name, [](char c) { return static_cast<unsigned char>(c) < ' '; });
}

/// Adds the name to those of the other tensors.
Status check_tensor_name(const std::string& name, std::set<std::string_view>& names) {
  if (!is_valid_name(name))
    return Error{ErrorKind::Malformed, "the name of a tensor must have 1 to " +
                                           std::to_string(kNameMax) + " printable characters"};
  if (names.insert(name).second) return {};
  return Error{ErrorKind::Malformed, "two tensors have the name '" + name + "'"};
}

Status check_untrained(const UntrainedState& state, std::set<std::string_view>& names) {
  constexpr std::size_t kDigestMax = 64;
  const auto is_digest = [](const std::string& text) {
    return text.size() <= kDigestMax &&
           text.find_first_not_of("0123456789abcdef") == std::string::npos;
  };
  if (!is_digest(state.frozen_digest) || !is_digest(state.constants_digest) ||
      !std::isfinite(state.first_loss) || state.first_loss < 0)
    return Error{ErrorKind::Malformed, "the tensors have an invalid digest or first loss"};
  for (const RawTensor* tensor : untrained_tensors(state)) {
    if (auto valid = check_tensor_name(tensor->name, names); !valid) return valid;
    const auto count = count_elements(tensor->shape), bytes = raw_value_bytes(tensor->dtype);
    if (!count || !bytes || tensor->shape.size() > kAxesMax ||
        tensor->data.size() != std::uint64_t{*count} * *bytes)
      return Error{ErrorKind::Malformed,
                   "tensor '" + tensor->name + "' has data that do not fit its type and shape"};
  }
  return {};
}

Status check_tensor(const NamedTensor& tensor, bool is_buffer) {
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
  if (tensors.state)
    for (const RawTensor* tensor : untrained_tensors(*tensors.state))
      bytes += tensor_bytes(tensor->name.size(), tensor->shape.size(), 0) + tensor->data.size();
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
      if (auto valid = check_tensor_name(tensor.name, names); !valid) return valid;
      if (auto valid = check_tensor(tensor, list == &tensors.buffers); !valid) return valid;
    }
  if (tensors.state)
    if (auto valid = check_untrained(*tensors.state, names); !valid) return valid;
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

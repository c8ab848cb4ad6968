#include "core/model/untrained_state.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <limits>
#include <set>
#include <string>
#include <utility>

namespace signet {
namespace untrained_state_detail {

std::set<std::string> names_in(const UntrainedState& state) {
  std::set<std::string> names;
  for (const RawTensor* tensor : untrained_tensors(state)) names.insert(tensor->name);
  return names;
}

template <typename Float>
double largest_in(ByteView data) {
  double largest = 0;
  for (std::size_t at = 0; at + sizeof(Float) <= data.size(); at += sizeof(Float)) {
    Float value = 0;
    std::memcpy(&value, &data[at], sizeof(Float));
    if (std::isnan(value)) return std::numeric_limits<double>::infinity();
    largest = std::max(largest, std::abs(double{value}));
  }
  return largest;
}

}  // namespace untrained_state_detail

std::optional<std::size_t> raw_value_bytes(std::string_view dtype) {
  static constexpr std::pair<std::string_view, std::size_t> kSizes[] = {
      {"BOOL", 1}, {"U8", 1},  {"I8", 1},  {"I16", 2}, {"I32", 4},
      {"I64", 8},  {"F32", 4}, {"F64", 8}, {"C64", 8}};
  for (const auto& [name, size] : kSizes)
    if (name == dtype) return size;
  return std::nullopt;
}

std::vector<const RawTensor*> untrained_tensors(const UntrainedState& state) {
  std::vector<const RawTensor*> all;
  for (const auto* list : {&state.constants, &state.changing})
    for (const RawTensor& tensor : *list) all.push_back(&tensor);
  return all;
}

bool affects_model(const UntrainedState& state) {
  return !state.constants.empty() || !state.changing.empty() || !state.frozen_digest.empty();
}

bool fits_run(const UntrainedState& file, const UntrainedState& run) {
  using untrained_state_detail::names_in;
  return (file.frozen_digest.empty() || file.frozen_digest == run.frozen_digest) &&
         std::ranges::includes(names_in(run), names_in(file));
}

bool same_names(const UntrainedState& a, const UntrainedState& b) {
  return a.frozen_digest == b.frozen_digest &&
         std::ranges::equal(a.constants, b.constants, {}, &RawTensor::name, &RawTensor::name) &&
         std::ranges::equal(a.changing, b.changing, {}, &RawTensor::name, &RawTensor::name);
}

double largest_change(const UntrainedState& state) {
  using untrained_state_detail::largest_in;
  double largest = 1;
  for (const RawTensor& tensor : state.changing) {
    if (tensor.dtype == "F64") largest = std::max(largest, largest_in<double>(tensor.data));
    if (tensor.dtype == "F32" || tensor.dtype == "C64")
      largest = std::max(largest, largest_in<float>(tensor.data));
  }
  return largest;
}

bool withhold_values(ExternalTensors& report) {
  const bool had_values =
      report.has_buffers() || (report.state && !report.state->constants.empty());
  report.buffers.clear();
  if (report.state) report.state = UntrainedState{.is_withheld = true};
  return had_values;
}

void take_tensors(const UntrainedState& report, UntrainedState& run) {
  const std::set<std::string> known = untrained_state_detail::names_in(run);
  for (const RawTensor& tensor : report.constants)
    if (!known.contains(tensor.name)) run.constants.push_back(tensor);
  std::set<std::string_view> changed;
  for (const RawTensor& tensor : report.changing) changed.insert(tensor.name);
  for (auto* list : {&run.constants, &run.changing})
    std::erase_if(*list, [&](const RawTensor& tensor) { return changed.contains(tensor.name); });
  run.changing.insert(run.changing.end(), report.changing.begin(), report.changing.end());
  if (run.frozen_digest.empty()) run.frozen_digest = report.frozen_digest;
}

}  // namespace signet

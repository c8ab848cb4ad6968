#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <limits>

#include "core/model/file/safetensors.hpp"

namespace signet {
namespace tensor_values_detail {

/// Converts IEEE 754 binary16.
float from_half(std::uint16_t bits) {
  const int exponent = (bits >> 10) & 31, fraction = bits & 1023;
  float size = 0;
  if (exponent == 31)
    size = fraction == 0 ? std::numeric_limits<float>::infinity()
                         : std::numeric_limits<float>::quiet_NaN();
  else if (exponent == 0)
    size = std::ldexp(static_cast<float>(fraction), -24);
  else
    size = std::ldexp(static_cast<float>(1024 + fraction), exponent - 25);
  return (bits & 0x8000U) != 0 ? -size : size;
}

/// Converts bfloat16, the upper half of a float.
float from_brain(std::uint16_t bits) {
  return std::bit_cast<float>(static_cast<std::uint32_t>(bits) << 16U);
}

template <typename Convert>
std::vector<float> converted(ByteView data, Convert convert) {
  std::vector<std::uint16_t> bits(data.size() / sizeof(std::uint16_t));
  std::memcpy(bits.data(), data.data(), bits.size() * sizeof(std::uint16_t));
  std::vector<float> values(bits.size());
  std::ranges::transform(bits, values.begin(), convert);
  return values;
}

}  // namespace tensor_values_detail

Result<std::vector<float>> floats_of(const TensorView& tensor) {
  namespace detail = tensor_values_detail;
  if (tensor.dtype == "F16") return detail::converted(tensor.data, detail::from_half);
  if (tensor.dtype == "BF16") return detail::converted(tensor.data, detail::from_brain);
  if (tensor.dtype != "F32")
    return Error{ErrorKind::Mismatch, "tensor '" + tensor.name + "' has dtype " + tensor.dtype +
                                          ", but F32, F16 or BF16 is needed; convert it"};
  std::vector<float> values(tensor.data.size() / sizeof(float));
  if (!values.empty()) std::memcpy(values.data(), tensor.data.data(), tensor.data.size());
  return values;
}

}  // namespace signet

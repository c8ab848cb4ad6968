#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

/// The parts of an ONNX file (onnx.proto of onnx.ai) that a backbone needs, as views of its bytes.
namespace signet::onnx_file {

/// Values of TensorProto.DataType.
inline constexpr std::uint64_t kFloat32 = 1, kInt64 = 7;

struct Tensor {
  std::string_view name = {};
  std::vector<std::int64_t> shape = {};
  std::uint64_t type = 0;
  std::string_view raw = {};                ///< little-endian values
  std::vector<std::int64_t> integers = {};  ///< the first ones, if they are not raw
  bool is_external = false;                 ///< its values are in another file
};

struct Attribute {
  std::vector<std::int64_t> integers = {};  ///< one, or the first ones of a list
  std::optional<float> number = {};
  std::string_view text = {};
  std::optional<Tensor> tensor = {};
};

struct Node {
  std::string_view op = {}, domain = {};
  std::vector<std::string_view> inputs = {}, outputs = {};  ///< an omitted input is ""
  std::map<std::string_view, Attribute> attributes = {};
};

/// An input or output of the graph.
struct Port {
  std::string_view name = {};
  std::vector<std::int64_t> shape = {};  ///< 0: any size
};

struct Model {
  std::vector<Node> nodes = {};  ///< each after those whose outputs it takes
  std::map<std::string_view, Tensor> tensors = {};
  std::vector<Port> inputs = {}, outputs = {};
};

/// Fails with Malformed (damaged, or no ONNX file) or Mismatch (too large).
Result<Model> parse(ByteView file);

/// The errors of parse().
Error damaged();
Error too_large(std::string_view what);

}  // namespace signet::onnx_file

#include "core/backbone/onnx_file.hpp"

#include <bit>
#include <string>
#include <utility>

#include "core/backbone/protobuf.hpp"
#include "core/base/error.hpp"
#include "core/data/settings/media_words.hpp"

namespace signet::onnx_file {
namespace {

// Limits, because a few bytes of the file make an entry that needs much more memory.
constexpr std::size_t kEntriesMax = 200'000, kIntegersMax = 16;

/// The numbers of the fields are those of onnx.proto.
class Parser {
 public:
  bool is_too_large() const { return entries_ > kEntriesMax; }

  Model model(std::string_view message) {
    Model model;
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag == 7) read_graph(field.bytes, model);
    });
    return model;
  }

 private:
  bool has_room() { return ++entries_ <= kEntriesMax; }

  /// Lists of integers may be packed, or have a field for each.
  static void add_integers(const ProtoField& field, std::vector<std::int64_t>& list) {
    if (!field.has_length && list.size() < kIntegersMax)
      list.push_back(static_cast<std::int64_t>(field.number));
    const char *at = field.bytes.data(), *end = at + field.bytes.size();
    while (at != end && list.size() < kIntegersMax)
      list.push_back(static_cast<std::int64_t>(protozero::decode_varint(&at, end)));
  }

  static Tensor tensor(std::string_view message) {
    Tensor tensor;
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag == 1) add_integers(field, tensor.shape);
      if (field.tag == 2) tensor.type = field.number;
      if (field.tag == 4 || field.tag == 9) tensor.raw = field.bytes;  // packed floats, or raw
      if (field.tag == 7) add_integers(field, tensor.integers);
      if (field.tag == 8) tensor.name = field.bytes;
      if (field.tag == 14) tensor.is_external = field.number == 1;
    });
    return tensor;
  }

  static std::pair<std::string_view, Attribute> attribute(std::string_view message) {
    std::string_view name;
    Attribute value;
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag == 1) name = field.bytes;
      if (field.tag == 2)
        value.number = std::bit_cast<float>(static_cast<std::uint32_t>(field.number));
      if (field.tag == 3 || field.tag == 8) add_integers(field, value.integers);
      if (field.tag == 4) value.text = field.bytes;
      if (field.tag == 5) value.tensor = tensor(field.bytes);
    });
    return {name, std::move(value)};
  }

  Node node(std::string_view message) {
    Node node;
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag == 1 && has_room()) node.inputs.push_back(field.bytes);
      if (field.tag == 2 && has_room()) node.outputs.push_back(field.bytes);
      if (field.tag == 4) node.op = field.bytes;
      if (field.tag == 5 && has_room()) node.attributes.insert(attribute(field.bytes));
      if (field.tag == 7) node.domain = field.bytes;
    });
    return node;
  }

  static Port port(std::string_view message) {
    Port port{last_field(message, 1).bytes};
    const std::string_view tensor_type = last_field(last_field(message, 2).bytes, 1).bytes;
    for_each_field(last_field(tensor_type, 2).bytes, [&](const ProtoField& size) {
      if (size.tag == 1 && port.shape.size() < kIntegersMax)
        port.shape.push_back(static_cast<std::int64_t>(last_field(size.bytes, 1).number));
    });
    return port;
  }

  void read_graph(std::string_view message, Model& model) {
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag == 1 && has_room()) model.nodes.push_back(node(field.bytes));
      if (field.tag == 11 && has_room()) model.inputs.push_back(port(field.bytes));
      if (field.tag == 12 && has_room()) model.outputs.push_back(port(field.bytes));
      if (field.tag != 5 || !has_room()) return;
      const Tensor constant = tensor(field.bytes);
      model.tensors.emplace(constant.name, constant);
    });
  }

  std::size_t entries_ = 0;
};

}  // namespace

Error damaged() {
  return make_error(ErrorKind::Malformed, "is damaged, incomplete or not an ONNX file",
                    "copy or export it again (docs/sound.md)", Cause::Damaged);
}

Error too_large(std::string_view what) {
  return make_error(ErrorKind::Mismatch,
                    "is too large for a backbone: it has more than " + std::string(what),
                    "use a smaller network");
}

Result<Model> parse(ByteView file) {
  if (file.size() > kBackboneBytesMax) return too_large("128 MiB");
  try {
    Parser parser;
    Model model = parser.model(text_view(file));
    if (parser.is_too_large()) return too_large("200000 operators, names and attributes");
    if (model.nodes.empty() || model.outputs.empty()) return damaged();
    return model;
  } catch (const protozero::exception&) {
    return damaged();
  }
}

}  // namespace signet::onnx_file

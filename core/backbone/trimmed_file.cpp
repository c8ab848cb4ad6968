#include "core/backbone/trimmed_file.hpp"

#include <set>
#include <string>

#include "core/backbone/needed_nodes.hpp"
#include "core/backbone/protobuf.hpp"

namespace signet {
namespace {

/// Floats of any shape. The numbers of the fields are those of onnx.proto.
void write_output(std::string& graph, std::string_view name) {
  protozero::pbf_writer message(graph), port(message, 12);
  port.add_string(1, name.data(), name.size());
  protozero::pbf_writer type(port, 2), tensor(type, 1);
  tensor.add_uint64(1, onnx_file::kFloat32);
}

}  // namespace

Result<Bytes> without_classifier(Bytes file) {
  const auto model = onnx_file::parse(file);
  if (!model) return model.error();
  const onnx_file::Port* input = only_input(*model);
  if (input == nullptr) return file;
  const NeededNodes needed = needed_nodes(*model, input->name);
  if (needed.result == model->outputs[0].name) return file;
  std::set<std::string_view> names;
  for (const onnx_file::Node* node : needed.nodes)
    names.insert(node->inputs.begin(), node->inputs.end());
  const std::set nodes(needed.nodes.begin(), needed.nodes.end());
  std::size_t next_node = 0;
  // Nodes, initializers and inputs. parse() has shown that these messages are intact.
  const auto is_kept = [&](const ProtoField& field) {
    if (field.tag == 1) return nodes.contains(&model->nodes[next_node++]);
    if (field.tag == 5) return names.contains(last_field(field.bytes, 8).bytes);
    if (field.tag == 11) return names.contains(last_field(field.bytes, 1).bytes);
    return field.tag == 2;  // the graph's name
  };
  return to_bytes(view_bytes(with_fields_changed(text_view(file), 7, [&](std::string_view graph) {
    std::string kept;
    for_each_field(graph, [&](const ProtoField& field) {
      if (is_kept(field)) kept += field.encoded;
    });
    write_output(kept, needed.result);
    return kept;
  })));
}

}  // namespace signet

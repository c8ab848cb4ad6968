#include "core/wire/tensors_codec.hpp"

#include "core/wire/aligned_header.hpp"
#include "schemas/tensors_generated.h"

namespace signet {
namespace {

using TensorList = flatbuffers::Vector<flatbuffers::Offset<fb::Tensor>>;

flatbuffers::Offset<TensorList> write_list(flatbuffers::FlatBufferBuilder& builder,
                                           const std::vector<NamedTensor>& tensors) {
  std::vector<flatbuffers::Offset<fb::Tensor>> list;
  for (const NamedTensor& tensor : tensors) {
    std::vector<std::uint32_t> sizes;
    for (const std::size_t size : tensor.shape) sizes.push_back(static_cast<std::uint32_t>(size));
    const auto name = builder.CreateString(tensor.name);
    const auto shape = builder.CreateVector(sizes);
    const auto values = builder.CreateVector(tensor.values);
    list.push_back(fb::CreateTensor(builder, name, shape, values, tensor.fixed_row));
  }
  return builder.CreateVector(list);
}

/// Many entries may refer to the same bytes, so this can be far more than the size of the frame.
std::uint64_t decoded_bytes(const TensorList& list) {
  std::uint64_t bytes = 0;
  for (const fb::Tensor* tensor : list)
    bytes +=
        tensor_bytes(tensor->name()->size(), tensor->shape()->size(), tensor->values()->size());
  return bytes;
}

std::vector<NamedTensor> read_list(const TensorList& list) {
  std::vector<NamedTensor> tensors;
  for (const fb::Tensor* tensor : list)
    tensors.push_back({tensor->name()->str(),
                       Shape(tensor->shape()->begin(), tensor->shape()->end()),
                       std::vector<float>(tensor->values()->begin(), tensor->values()->end()),
                       tensor->fixed_row()});
  return tensors;
}

}  // namespace

Bytes encode_tensors(const Tensors& message) {
  flatbuffers::FlatBufferBuilder builder;
  const ExternalTensors& tensors = message.tensors;
  const auto parameters = write_list(builder, tensors.parameters);
  const auto buffers = write_list(builder, tensors.buffers);
  builder.Finish(fb::CreateTensors(builder, message.run.value, message.round.value, message.digest,
                                   parameters, buffers, tensors.buffers_round,
                                   static_cast<std::uint8_t>(tensors.matching)),
                 fb::TensorsIdentifier());
  return finish_frame(builder);
}

bool is_tensors_frame(ByteView frame) {
  return frame.size() >= 8 && fb::TensorsBufferHasIdentifier(frame.data());
}

Result<Tensors> decode_tensors(ByteView frame) {
  if (!is_tensors_frame(frame)) return Error{ErrorKind::Malformed, "tensors: unknown identifier"};
  constexpr auto kTablesMax =
      static_cast<flatbuffers::uoffset_t>(1 + kTensorBytesMax / tensor_bytes(0, 0, 0));
  const AlignedHeader header(frame);
  const auto* root = header.open<fb::Tensors>(fb::TensorsIdentifier(), kTablesMax);
  if (root == nullptr || root->matching() > static_cast<std::uint8_t>(TensorMatching::ByPosition))
    return Error{ErrorKind::Malformed, "tensors: invalid FlatBuffers data"};
  if (decoded_bytes(*root->parameters()) + decoded_bytes(*root->buffers()) > kTensorBytesMax)
    return Error{ErrorKind::Malformed,
                 "tensors: more than " + std::to_string(kTensorBytesMax) + " bytes"};
  return Tensors{{root->run()},
                 {root->round()},
                 root->digest(),
                 {read_list(*root->parameters()), read_list(*root->buffers()),
                  root->buffers_round(), static_cast<TensorMatching>(root->matching())}};
}

}  // namespace signet

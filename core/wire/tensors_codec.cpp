#include "core/wire/tensors_codec.hpp"

#include <utility>

#include "core/wire/aligned_header.hpp"
#include "schemas/tensors_generated.h"

namespace signet {
namespace {

using TensorList = flatbuffers::Vector<flatbuffers::Offset<fb::Tensor>>;
using RawTensorList = flatbuffers::Vector<flatbuffers::Offset<fb::RawTensor>>;

auto write_shape(flatbuffers::FlatBufferBuilder& builder, const Shape& shape) {
  std::vector<std::uint32_t> sizes;
  for (const std::size_t size : shape) sizes.push_back(static_cast<std::uint32_t>(size));
  return builder.CreateVector(sizes);
}

flatbuffers::Offset<TensorList> write_list(flatbuffers::FlatBufferBuilder& builder,
                                           const std::vector<NamedTensor>& tensors) {
  std::vector<flatbuffers::Offset<fb::Tensor>> list;
  for (const NamedTensor& tensor : tensors) {
    const auto name = builder.CreateString(tensor.name);
    const auto shape = write_shape(builder, tensor.shape);
    const auto values = builder.CreateVector(tensor.values);
    list.push_back(fb::CreateTensor(builder, name, shape, values, tensor.fixed_row));
  }
  return builder.CreateVector(list);
}

flatbuffers::Offset<RawTensorList> write_list(flatbuffers::FlatBufferBuilder& builder,
                                              const std::vector<RawTensor>& tensors) {
  std::vector<flatbuffers::Offset<fb::RawTensor>> list;
  for (const RawTensor& tensor : tensors) {
    const auto name = builder.CreateString(tensor.name);
    const auto dtype = builder.CreateString(tensor.dtype);
    const auto shape = write_shape(builder, tensor.shape);
    const auto data = builder.CreateVector(
        reinterpret_cast<const std::uint8_t*>(tensor.data.data()), tensor.data.size());
    list.push_back(fb::CreateRawTensor(builder, name, dtype, shape, data));
  }
  return builder.CreateVector(list);
}

flatbuffers::Offset<fb::UntrainedState> write_untrained(flatbuffers::FlatBufferBuilder& builder,
                                                        const UntrainedState& state) {
  const auto constants = write_list(builder, state.constants);
  const auto changing = write_list(builder, state.changing);
  const auto constants_digest = builder.CreateString(state.constants_digest);
  const auto frozen_digest = builder.CreateString(state.frozen_digest);
  return fb::CreateUntrainedState(builder, constants, changing, constants_digest, frozen_digest,
                                  state.first_loss, state.keeps_statistics, state.is_withheld);
}

/// Many entries may refer to the same bytes, so this can be far more than the size of the frame.
std::uint64_t decoded_bytes(const TensorList& list) {
  std::uint64_t bytes = 0;
  for (const fb::Tensor* tensor : list)
    bytes +=
        tensor_bytes(tensor->name()->size(), tensor->shape()->size(), tensor->values()->size());
  return bytes;
}

std::uint64_t decoded_bytes(const RawTensorList& list) {
  constexpr std::uint64_t kTypeMax = 4;  // A valid type is part of the tensor's overhead.
  std::uint64_t bytes = 0;
  for (const fb::RawTensor* tensor : list)
    bytes += tensor_bytes(tensor->name()->size(), tensor->shape()->size(), 0) +
             tensor->data()->size() +
             (tensor->dtype()->size() > kTypeMax ? tensor->dtype()->size() : 0);
  return bytes;
}

std::uint64_t decoded_bytes(const fb::Tensors& root) {
  const fb::UntrainedState* state = root.state();
  return decoded_bytes(*root.parameters()) + decoded_bytes(*root.buffers()) +
         (state == nullptr
              ? 0
              : decoded_bytes(*state->constants()) + decoded_bytes(*state->changing()));
}

std::vector<RawTensor> read_list(const RawTensorList& list) {
  std::vector<RawTensor> tensors;
  for (const fb::RawTensor* tensor : list)
    tensors.push_back(
        {tensor->name()->str(), tensor->dtype()->str(),
         Shape(tensor->shape()->begin(), tensor->shape()->end()),
         to_bytes(std::as_bytes(std::span(tensor->data()->data(), tensor->data()->size())))});
  return tensors;
}

std::optional<UntrainedState> read_untrained(const fb::UntrainedState* state) {
  if (state == nullptr) return std::nullopt;
  return UntrainedState{read_list(*state->constants()),
                        read_list(*state->changing()),
                        state->constants_digest()->str(),
                        state->frozen_digest()->str(),
                        state->first_loss(),
                        state->keeps_statistics(),
                        state->is_withheld()};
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
  const auto state = tensors.state ? write_untrained(builder, *tensors.state)
                                   : flatbuffers::Offset<fb::UntrainedState>();
  builder.Finish(fb::CreateTensors(builder, message.run.value, message.round.value, message.digest,
                                   parameters, buffers, tensors.buffers_round,
                                   static_cast<std::uint8_t>(tensors.matching), state),
                 fb::TensorsIdentifier());
  return finish_frame(builder);
}

bool is_tensors_frame(ByteView frame) {
  return frame.size() >= 8 && fb::TensorsBufferHasIdentifier(frame.data());
}

Result<Tensors> decode_tensors(ByteView frame) {
  if (!is_tensors_frame(frame)) return Error{ErrorKind::Malformed, "tensors: unknown identifier"};
  constexpr auto kTablesMax =
      static_cast<flatbuffers::uoffset_t>(2 + kTensorBytesMax / tensor_bytes(0, 0, 0));
  const AlignedHeader header(frame);
  const auto* root = header.open<fb::Tensors>(fb::TensorsIdentifier(), kTablesMax);
  if (root == nullptr || root->matching() > static_cast<std::uint8_t>(TensorMatching::ByPosition))
    return Error{ErrorKind::Malformed, "tensors: invalid FlatBuffers data"};
  if (decoded_bytes(*root) > kTensorBytesMax)
    return Error{ErrorKind::Malformed,
                 "tensors: more than " + std::to_string(kTensorBytesMax) + " bytes"};
  return Tensors{
      {root->run()},
      {root->round()},
      root->digest(),
      {read_list(*root->parameters()), read_list(*root->buffers()), root->buffers_round(),
       static_cast<TensorMatching>(root->matching()), read_untrained(root->state())}};
}

Bytes encode_constants(std::vector<RawTensor> constants) {
  Tensors message;
  message.tensors.state.emplace().constants = std::move(constants);
  return encode_tensors(message);
}

Result<std::vector<RawTensor>> decode_constants(ByteView file) {
  auto message = decode_tensors(file);
  if (!message) return message.error();
  if (!message->tensors.state) return Error{ErrorKind::Malformed, "tensors: has no constants"};
  return std::move(message->tensors.state->constants);
}

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/model/shape.hpp"

namespace signet {

/// A tensor of an external model.
struct NamedTensor {
  std::string name;
  Shape shape;
  /// A buffer has all of its values here. A parameter has none, or those of one row that is not
  /// trained, such as the padding of an embedding: votes move even coordinates without a gradient.
  std::vector<float> values = {};
  std::uint32_t fixed_row = 0;  ///< the number of that row

  bool operator==(const NamedTensor&) const = default;
};

/// A tensor of any type, whose values Signet passes on bit for bit.
struct RawTensor {
  std::string name, dtype;  ///< as in a safetensors file: "mask", "BOOL"
  Shape shape;
  Bytes data;

  bool operator==(const RawTensor&) const = default;
};

/// What a model has besides its trained parameters and its merged buffers. See untrained_state.hpp.
struct UntrainedState {
  /// Such as frozen layers. A board reports only those that the run lacks.
  std::vector<RawTensor> constants = {};
  /// Buffers that change in training. They come from one board, because their mean may be wrong.
  std::vector<RawTensor> changing = {};
  /// In the coordinator's messages, in place of `constants`: the digest of a file with them.
  std::string constants_digest = {};
  /// The trainers' digest of the tensors that stay out of the model file; empty without any.
  std::string frozen_digest = {};
  /// The loss of the untrained model, by which trainers judge the merged buffers; 0: unknown.
  float first_loss = 0;
  bool keeps_statistics = false;  ///< a board trains with the merged buffers
  bool is_withheld = false;       ///< see withhold_values()

  bool operator==(const UntrainedState&) const = default;
};

/// How the trainers of a run read the parameter vector. These numbers are part of the protocol.
enum class TensorMatching : std::uint8_t { Unknown = 0, ByName = 1, ByPosition = 2 };

/// The parts of an external model besides its parameter vector.
struct ExternalTensors {
  std::vector<NamedTensor> parameters;  ///< in the order of the vector; empty: they have no names
  std::vector<NamedTensor> buffers;     ///< such as the statistics of batch normalisation
  std::uint64_t buffers_round = 0;      ///< the buffers belong to x_k of this round
  TensorMatching matching = TensorMatching::Unknown;
  std::optional<UntrainedState> state = {};  ///< none if the sender does not know of it

  /// True if these tensors only fit the parameters of one round.
  bool has_buffers() const { return !buffers.empty() || (state && !state->changing.empty()); }
  bool has_merged_buffers() const { return has_buffers() && buffers_round > 0; }
  bool operator==(const ExternalTensors&) const = default;
};
using SharedTensors = std::shared_ptr<const ExternalTensors>;

/// Limit of the size of ExternalTensors, so that they fit into a message beside a job.
inline constexpr std::size_t kTensorBytesMax = std::size_t{3} << 20;

/// The bytes that a tensor counts towards kTensorBytesMax, by the lengths of its three lists.
constexpr std::uint64_t tensor_bytes(std::uint64_t name, std::uint64_t shape,
                                     std::uint64_t values) {
  constexpr std::uint64_t kOverhead = 256;
  return kOverhead + name + 4 * (shape + values);
}
std::uint64_t tensor_bytes(const ExternalTensors& tensors);

/// Checks untrusted tensors for a model of `dimension` parameters: size, names, shapes and values.
/// Fails with Malformed.
Status check_tensors(const ExternalTensors& tensors, std::size_t dimension);

/// True if both lists have the same names and shapes in the same order.
bool same_layout(const std::vector<NamedTensor>& a, const std::vector<NamedTensor>& b);

/// The buffers of one board, and its number of samples.
struct BoardBuffers {
  const std::vector<NamedTensor>* buffers = nullptr;
  double samples = 1;
};

/// The weighted mean of the buffers of one or more boards, which must have the same layout. A
/// "running_var" also gets the variance of its "running_mean" over the boards, which makes it the
/// variance of the pooled data.
std::vector<NamedTensor> merge_buffers(const std::vector<BoardBuffers>& boards);

}  // namespace signet

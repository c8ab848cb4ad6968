#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/layers/layer_type.hpp"
#include "core/model/shape.hpp"

namespace signet {

/// Properties of the samples that pass through a layer.
struct Pass {
  std::size_t samples = 0;
  std::size_t first_sample = 0;  ///< index of the first one in the batch
  bool training = false;         ///< false: dropout has no effect
  std::uint64_t noise_seed = 0;

  /// The first part of a batch overwrites the gradient of the parameters, and the others add to it.
  bool adds() const { return first_sample > 0; }
};

/// Inputs and outputs of a backward pass. "Gradient of x" means d loss / d x.
struct BackwardPass {
  std::span<const float> parameters;  ///< of this layer
  std::span<const float> input;       ///< the input of forward(), unless the layer is elementwise
  std::span<const float> output;      ///< the output of forward(), only if needs_output() is true
  std::span<const float> output_gradient;  ///< [samples, outputs]
  std::span<float> input_gradient;  ///< [samples, inputs], overwritten; empty if it is not needed
  /// For this layer's parameters; see Pass::adds(). Empty if it is not needed.
  std::span<float> parameters_gradient;
};

/// Gets the gradient of a layer's parameters in pieces, from the first to the last.
using GradientPieces = std::function<void(std::span<const float>)>;

/// A part of the parameters of a layer.
struct LayerBlock {
  std::string_view role;  ///< "weight" or "bias"
  Shape shape;
  std::size_t inputs = 0;  ///< number of values that an output sums; 0: starts at zero
};

/// One layer of a feed-forward network, applied to a batch.
///
/// Samples are contiguous and channels first (channel, row, column). Layers keep their scratch
/// memory, and what backward() needs besides input and output. After the largest batch, they
/// allocate no more memory. backward() must follow the forward() with the same Pass.
class Layer {
 public:
  explicit Layer(Shape output) : output_(std::move(output)) {}
  virtual ~Layer() = default;

  const Shape& output_shape() const { return output_; }

  /// The parameters of the layer in the order of memory.
  virtual std::vector<LayerBlock> blocks() const { return {}; }
  /// True if the output is the input in another shape. A network does not compute such a layer.
  virtual bool only_reshapes() const { return false; }
  /// True if each output depends only on the input at the same position. Input and output may then
  /// share memory, as may both gradients, and backward() does not read the input.
  virtual bool is_elementwise() const { return false; }
  /// True if backward() reads the output, so that later layers must not overwrite it.
  virtual bool needs_output() const { return false; }
  /// False if backward() does not read the input, so that its memory may be used again.
  virtual bool needs_input() const { return !is_elementwise(); }

  virtual void forward(const Pass& pass, std::span<const float> parameters,
                       std::span<const float> input, std::span<float> output) = 0;
  virtual void backward(const Pass& pass, const BackwardPass& flow) = 0;

  /// True for write_pieces() instead of a parameters_gradient: a layer with many parameters, whose
  /// gradient follows from few values.
  virtual bool gives_pieces() const { return false; }
  /// Computes the gradient of the parameters from `flow.input` and `flow.output_gradient`, after
  /// backward(). `room` is memory that may grow.
  virtual void write_pieces(const Pass& /*pass*/, const BackwardPass& /*flow*/,
                            std::vector<float>& /*room*/, const GradientPieces& /*take*/) {}

  /// Adds the squared norm of each sample's own gradient of the parameters to `squares`
  /// ([pass.samples]), or a slightly larger number. It is not finite if the sample's input or
  /// gradient is not. May overwrite `flow.parameters_gradient`, and needs no `flow.output`.
  virtual void add_squared_norms(const Pass& pass, const BackwardPass& flow,
                                 std::span<double> squares);

 private:
  Shape output_;
};

/// Creates layer `index` of a model for samples of shape `input`. Fails with Mismatch: "job line
/// 14: layer 3 (conv2d): kernel 5 does not fit ...".
MadeLayer make_layer(const LayerSpec& spec, const Shape& input, std::size_t index);

/// Description for errors: "job line 14: layer 3 (conv2d)", without the line if it is unknown.
std::string layer_place(const LayerSpec& spec, std::size_t index);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/data/batch.hpp"
#include "core/model/frozen_part.hpp"
#include "core/model/spec.hpp"

namespace signet {

class Layer;
/// Gets a gradient in pieces, from the first trained parameter to the last.
using GradientPieces = std::function<void(std::span<const float>)>;

/// Sums of losses and correct predictions over some samples.
struct Judgement {
  std::size_t samples = 0;
  /// Number of samples whose label is the largest output (the first one of equal outputs, never
  /// NaN). 0 unless the loss is softmax cross-entropy, the only one for classes.
  std::size_t correct = 0;
  double loss_sum = 0;   ///< in the unit of the training loss, summed over samples
  double error_sum = 0;  ///< of a regression: see absolute_error()

  void add(const Judgement& other);
  /// Empty without samples.
  ModelScore score(LossKind kind) const;
  double loss() const { return samples == 0 ? 0 : loss_sum / static_cast<double>(samples); }
  double accuracy() const {
    return samples == 0 ? 0 : static_cast<double>(correct) / static_cast<double>(samples);
  }
};

/// A named, contiguous part of the parameter vector: a weight matrix or a bias.
struct ParameterBlock {
  std::string name;                ///< "0.conv2d.weight": index of the layer, kind, role
  std::vector<std::size_t> shape;  ///< dense weight [units, inputs]; conv [channels, in, k, k]
  std::size_t offset = 0, size = 0;
};

/// A feed-forward network over one flat float32 parameter vector.
///
/// Computes the stochastic gradient g~_{k,j} of Algorithm 1, line 3. The loss is the mean over the
/// batch. A sample has input()[0] * input()[1] * ... floats, channels first. Parameters have the
/// order of the layers, weights (row by row) before biases; see blocks().
///
/// Memory: scratch grows with the first batches to about 8 MiB, or more if a single sample needs
/// more, and is reused. Larger batches are processed in parts.
///
/// Spans must have the right size, and labels must be classes; otherwise the program aborts. NaN
/// and infinity in data or parameters propagate to the loss.
///
/// Repeated calls give the same bits on one machine; other machines and instruction sets may differ
/// in the last bits. Use one object per thread; threads may share parameters that they only read.
class Network {
 public:
  /// Fails with Mismatch if the shapes of layers are incompatible. The message names the layer
  /// (index from 0, and kind), its input shape, its requirements, and its line in the job file:
  /// "job line 14: layer 3 (conv2d): kernel 5 does not fit its input 64x4x4 ...". Sizes and sums of
  /// sizes are limited to 2^28.
  static Result<Network> create(const ModelSpec& spec);

  Network(Network&&) noexcept;
  Network& operator=(Network&&) noexcept;
  ~Network();

  std::size_t dimension() const { return dimension_; }
  const FrozenPart& frozen() const { return frozen_; }
  /// Number of trained parameters.
  std::size_t trained_count() const { return dimension_ - frozen_.size(); }
  std::size_t outputs_count() const;
  /// Limit of the memory for values between layers in bytes, for batches of at most `samples`.
  std::size_t scratch_bytes(std::size_t samples = std::size_t{1} << 31U) const;
  const std::vector<ParameterBlock>& blocks() const { return blocks_; }

  /// Initial parameters x_0: uniform in +-sqrt(6 / inputs) for layers before a ReLU, +-sqrt(3 /
  /// inputs) for others (He and LeCun), biases 0. A layer is before a ReLU if no other activation
  /// and no other layer with parameters is in between.
  ///
  /// A pure function of the seed: block b of blocks() takes one number per parameter from
  /// Rng(mix(seed, b)), as (2 u - 1) * bound. Only uses integer and correctly rounded float
  /// arithmetic, so that all machines get the same bits.
  std::vector<float> initial_parameters(std::uint64_t seed) const;

  /// Returns the mean loss of `batch` and overwrites `gradient` ([trained_count()]) with the
  /// gradient for the trained parameters. `noise_seed` selects the units that dropout disables,
  /// depending on the position in the batch. Each micro-batch of a round therefore needs its own
  /// seed.
  double loss_and_gradient(std::span<const float> parameters, const BatchView& batch,
                           std::uint64_t noise_seed, std::span<float> gradient);
  /// The same gradient in pieces, which `take` gets while they are in the cache. Takes memory for
  /// all of it only if the batch is processed in parts.
  double loss_and_pieces(std::span<const float> parameters, const BatchView& batch,
                         std::uint64_t noise_seed, const GradientPieces& take);

  /// Adds the gradient of each sample's loss to `sum` ([trained_count()]), after clipping it to the
  /// norm 1 and multiplying it by `scale`. Samples without a finite gradient are left out. Returns
  /// the sum of the losses. Needs memory for the gradients of all layers' outputs.
  double add_clipped_gradients(std::span<const float> parameters, const BatchView& batch,
                               std::uint64_t noise_seed, double scale, std::span<float> sum);

  /// Judges `batch` without dropout. `found` ([batch.size], or empty) gets the class of the largest
  /// output of each sample, -1 where an output is no number; only a loss with labels fills it.
  Judgement judge(std::span<const float> parameters, const BatchView& batch,
                  std::span<std::int32_t> found = {});

  /// Computes the outputs of samples without dropout; for a classifier, those before the softmax.
  /// Shapes: features [samples, inputs], normalised; outputs [samples, outputs_count()].
  void predict(std::span<const float> parameters, std::span<const float> features,
               std::span<float> outputs);

 private:
  Network();
  /// Appends a layer, whose specification is specs[index].
  Status append(std::unique_ptr<Layer> layer, const std::vector<LayerSpec>& specs,
                std::size_t index);
  template <typename Gradient>
  double add_gradient(std::span<const float> parameters, const BatchView& batch,
                      std::uint64_t noise_seed, const Gradient& gradient);

  class Body;
  std::unique_ptr<Body> body_;
  std::vector<ParameterBlock> blocks_;
  std::size_t dimension_ = 0;
  FrozenPart frozen_;
};

/// The model as a board trains it: including the layers that each board has for itself.
ModelSpec board_model(ModelSpec spec);
bool has_local_layers(const ModelSpec& spec);

/// Network::frozen() for a valid model.
FrozenPart frozen_part(const ModelSpec& spec);

}  // namespace signet

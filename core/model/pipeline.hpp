#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <span>
#include <vector>

#include "core/model/layers/layer.hpp"

namespace signet {

/// A sequence of layers, with the memory for the values between them.
///
/// Shapes: features [samples, features_count], outputs [samples, outputs_count].
///
/// Elementwise layers overwrite their input unless it is still needed, and gradients alternate
/// between two buffers, which first hold the values that backward() does not read. Memory grows up
/// to the largest call.
class Pipeline {
 public:
  explicit Pipeline(std::size_t features_count)
      : gradient_widths_{features_count, 0}, outputs_count_(features_count) {}

  /// Appends a layer with the next `parameters_count` floats of the parameter vector. Gradients do
  /// not contain them unless it is `trainable`.
  void add(std::unique_ptr<Layer> layer, std::size_t parameters_count, bool trainable = true);

  std::size_t outputs_count() const { return outputs_count_; }
  /// Memory for each additional sample of a call, in floats.
  std::size_t floats_per_sample() const;

  /// Returns the outputs, which are valid until the next forward().
  std::span<const float> forward(const Pass& pass, std::span<const float> parameters,
                                 std::span<const float> features);

  /// Memory for the gradient of the loss with respect to the outputs, [samples, outputs_count].
  std::span<float> output_gradient(std::size_t samples);

  /// Writes or adds (Pass::adds()) the gradient of the trainable parameters. Uses output_gradient()
  /// and the state of forward() for the same pass. Skips the layers before the first one with such
  /// parameters, and the gradient of that layer's input.
  void backward(const Pass& pass, std::span<const float> parameters,
                std::span<const float> features, std::span<float> gradient);
  /// The same, but gives the gradient to `take` and needs no memory for all of it.
  void backward(const Pass& pass, std::span<const float> parameters,
                std::span<const float> features, const GradientPieces& take);
  /// The same, but adds the gradient of each sample to `sum`, clipped to the norm 1 and multiplied
  /// by `scale`. Samples without a finite gradient are left out.
  void add_clipped(const Pass& pass, std::span<const float> parameters,
                   std::span<const float> features, double scale, std::span<float> sum);

 private:
  struct Stage {
    std::unique_ptr<Layer> layer;
    std::size_t first_parameter = 0, parameters_count = 0;
    std::size_t first_gradient = 0, gradients_count = 0;  ///< of its trainable parameters
    std::size_t inputs_count = 0, outputs_count = 0;
    std::size_t buffer = 0;  ///< index of its output in buffers_
    /// For pieces: the gradient of the parameters or, if the layer writes them, of the output.
    /// For clipping: that of the output.
    std::vector<float> gradient;
  };
  struct Buffer {
    std::size_t width = 0;  ///< floats per sample
    bool passes = false;    ///< backward() reads none of it: it is in gradients_[wider()]
    std::vector<float> memory;
  };

  bool may_overwrite_input(const Layer& layer) const;
  bool may_pass_input(const Layer& layer) const;
  std::size_t wider() const { return gradient_widths_[1] > gradient_widths_[0] ? 1 : 0; }
  void measure_gradients();
  std::span<const float> values_of(std::size_t buffer) const {
    return buffers_[buffer].passes ? gradients_[wider()] : buffers_[buffer].memory;
  }
  std::span<float> values_of(std::size_t buffer) {
    return buffers_[buffer].passes ? gradients_[wider()] : buffers_[buffer].memory;
  }
  std::span<const float> input_of(std::size_t stage, std::size_t samples,
                                  std::span<const float> features) const;
  void grow(std::size_t samples);
  /// The values of a stage for `count` samples from `first` on, with the gradient that it has kept.
  BackwardPass kept_flow(std::size_t stage, std::span<const float> parameters,
                         std::span<const float> features, std::size_t first,
                         std::size_t count) const;
  /// The factor that clips each sample's gradient, or 0.
  std::vector<float> clipping_factors(const Pass& pass, std::span<const float> parameters,
                                      std::span<const float> features, double scale);
  /// `gradient_of(stage, its output's gradient)` is the memory for that of its parameters.
  template <typename GradientOf>
  void go_back(const Pass& pass, std::span<const float> parameters, std::span<const float> features,
               GradientOf gradient_of);

  std::vector<Stage> stages_;
  std::vector<Buffer> buffers_;
  std::array<std::vector<float>, 2> gradients_;
  std::array<std::size_t, 2> gradient_widths_{};  ///< floats per sample of each
  std::size_t passing_width_ = 0;                 ///< of the widest buffer that passes
  std::size_t outputs_count_;
  std::size_t first_trained_ = 0;  ///< first stage with trainable parameters, or stages_.size()
  std::size_t parameters_count_ = 0, gradients_count_ = 0;
  std::vector<float> room_;  ///< for pieces of a gradient
};

}  // namespace signet

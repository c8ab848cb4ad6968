#include <algorithm>

#include "core/model/layers/layer.hpp"
#include "core/model/products/patches.hpp"
#include "core/model/products/products.hpp"
#include "core/model/products/sparse_convolution.hpp"
#include "core/model/sums.hpp"

namespace signet {
namespace {

/// Limit of the patch matrix in floats: 256 KiB fit into the second-level cache of small boards.
/// Larger images are processed in strips.
constexpr std::size_t kPatchesMax = std::size_t{1} << 16;

/// Cross-correlation with zero padding, which frameworks call convolution: Y[o, y, x] = b[o] + sum
/// over c, i, j of W[o, c, i, j] X[c, y * stride + i, x * stride + j].
///
/// Shapes: W [channels out, channels in, kernel height, kernel width], b [channels out]; with one
/// dimension, W has no height.
///
/// For each sample and each strip of output rows, patches are a matrix P [patch, positions]. Then
/// Y = W P, dW' += P dY', dP = W' dY, and dX is the sum of dP at its original positions. For dW, P
/// is read from the image without a copy.
class Conv2d final : public Layer {
 public:
  Conv2d(const Window& window, const LayerSpec& spec)
      : Layer({spec.channels, window.out_height, window.out_width}),
        window_(window),
        channels_(spec.channels),
        padding_(padding_of(spec)),
        one_dimensional_(is_one_dimensional(spec.kind)),
        offsets_(patch_offsets(window)),
        sparse_(window, spec.channels),
        padded_(is_padded() ? window.image_size() : 0) {
    const std::size_t row = window.patch_size() * window.out_width;
    const std::size_t rows_max = std::max<std::size_t>(1, kPatchesMax / row);
    const std::size_t strips = (window.out_height + rows_max - 1) / rows_max;
    strip_rows_ = (window.out_height + strips - 1) / strips;
  }

  std::vector<LayerBlock> blocks() const override {
    Shape weight{channels_, window_.channels, window_.kernel.height, window_.kernel.width};
    if (one_dimensional_) weight.erase(weight.begin() + 2);
    return {{"weight", std::move(weight), window_.patch_size()}, {"bias", {channels_}, 0}};
  }

  void forward(const Pass& pass, std::span<const float> parameters, std::span<const float> input,
               std::span<float> output) override {
    const LeftMatrix weight = weight_rows(parameters);
    const float* bias = parameters.data() + weights_count();
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const float* image = padded_image(input.data() + sample * input_size());
      float* y = output.data() + sample * output_size();
      for (std::size_t o = 0; o < channels_; ++o) {
        std::fill_n(y + o * window_.positions(), window_.positions(), bias[o]);
      }
      for_each_strip([&](std::size_t first_row, std::size_t rows) {
        const std::size_t columns = rows * window_.out_width;
        pack_patches(window_, offsets_, image, first_row, rows, products_.width(),
                     products_.panels(window_.patch_size(), columns));
        products_.multiply_panels(weight, channels_, columns,
                                  {y + first_row * window_.out_width, window_.positions()});
      });
    }
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    const bool trains = !flow.parameters_gradient.empty(), passes = !flow.input_gradient.empty();
    const auto zeros = std::ranges::count(flow.output_gradient, 0.0F);
    const std::size_t values = flow.output_gradient.size();
    const bool sparse = sparse_.is_faster(values, values - static_cast<std::size_t>(zeros));
    weight_gradient_.assign(trains ? weights_count() : 0, 0.0F);
    if (sparse)
      sparse_.begin(flow.parameters.first(passes ? weights_count() : 0), weight_gradient_);
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const float* y_gradient = flow.output_gradient.data() + sample * output_size();
      if (trains) {
        const float* image = padded_image(flow.input.data() + sample * input_size());
        sparse ? sparse_.add_weight_gradient(image, y_gradient)
               : add_weight_gradient(image, y_gradient);
        add_bias_gradient(y_gradient, flow.parameters_gradient.subspan(weights_count()));
      }
      if (passes)
        write_input_gradient(flow.parameters, y_gradient, sparse,
                             flow.input_gradient.data() + sample * input_size());
    }
    if (!trains) return;
    const auto weight_gradient = flow.parameters_gradient.first(weights_count());
    sparse ? sparse_.end(weight_gradient) : put_weight_gradient(weight_gradient);
  }

 private:
  bool is_padded() const { return padding_ != HeightWidth{}; }
  std::size_t weights_count() const { return channels_ * window_.patch_size(); }
  std::size_t input_height() const { return window_.height - 2 * padding_.height; }
  std::size_t input_width() const { return window_.width - 2 * padding_.width; }
  std::size_t input_size() const { return window_.channels * input_height() * input_width(); }
  std::size_t output_size() const { return channels_ * window_.positions(); }

  LeftMatrix weight_rows(std::span<const float> parameters) const {
    return {parameters.data(), window_.patch_size(), nullptr, window_.patch_size()};
  }

  template <typename Work>
  void for_each_strip(Work work) const {
    for (std::size_t row = 0; row < window_.out_height; row += strip_rows_) {
      work(row, std::min(strip_rows_, window_.out_height - row));
    }
  }

  /// The image itself, or its copy inside padded_, whose border is always zero.
  const float* padded_image(const float* image) {
    if (!is_padded()) return image;
    for_each_image_row([&](std::size_t inner, std::size_t padded) {
      std::copy_n(image + inner, input_width(), padded_.data() + padded);
    });
    return padded_.data();
  }

  /// Calls work(offset without padding, offset with padding) for each row of the image.
  template <typename Work>
  void for_each_image_row(Work work) const {
    for (std::size_t channel = 0; channel < window_.channels; ++channel) {
      for (std::size_t y = 0; y < input_height(); ++y) {
        work((channel * input_height() + y) * input_width(),
             (channel * window_.height + y + padding_.height) * window_.width + padding_.width);
      }
    }
  }

  void add_weight_gradient(const float* image, const float* y_gradient) {
    for_each_strip([&](std::size_t first_row, std::size_t rows) {
      LeftMatrix patches;
      patches.data = image + first_row * window_.stride.height * window_.width;
      patches.row_offsets = offsets_.data();
      patches.run_length = window_.out_width;
      patches.step = window_.stride.width;
      patches.runs = rows;
      patches.run_step = window_.stride.height * window_.width;
      const float* strip = y_gradient + first_row * window_.out_width;
      products_.multiply(patches, window_.patch_size(), {strip, 1, window_.positions(), channels_},
                         {weight_gradient_.data(), channels_});
    });
  }

  void add_bias_gradient(const float* y_gradient, std::span<float> bias_gradient) const {
    for (std::size_t o = 0; o < channels_; ++o) {
      bias_gradient[o] += sum_in_order(y_gradient + o * window_.positions(), window_.positions());
    }
  }

  /// weight_gradient_ is [patch, channels out] unless it is that of sparse_.
  void put_weight_gradient(std::span<float> gradient) const {
    const std::size_t patch = window_.patch_size();
    for (std::size_t o = 0; o < channels_; ++o)
      for (std::size_t i = 0; i < patch; ++i)
        gradient[o * patch + i] += weight_gradient_[i * channels_ + o];
  }

  void write_input_gradient(std::span<const float> parameters, const float* y_gradient, bool sparse,
                            float* input_gradient) {
    float* image = is_padded() ? padded_gradient() : input_gradient;
    sparse ? sparse_.write_image_gradient(y_gradient, image)
           : write_image_gradient(parameters, y_gradient, image);
    if (!is_padded()) return;
    for_each_image_row([&](std::size_t inner, std::size_t padded) {
      std::copy_n(image + padded, input_width(), input_gradient + inner);
    });
  }

  void write_image_gradient(std::span<const float> parameters, const float* y_gradient,
                            float* image) {
    std::fill_n(image, window_.image_size(), 0.0F);
    const std::size_t patch = window_.patch_size();
    const LeftMatrix weight{parameters.data(), 1, nullptr, channels_, patch};
    for_each_strip([&](std::size_t first_row, std::size_t rows) {
      const std::size_t columns = rows * window_.out_width;
      patches_.resize(std::max(patches_.size(), patch * columns));
      products_.multiply(
          weight, patch,
          {y_gradient + first_row * window_.out_width, window_.positions(), 1, columns},
          {patches_.data(), columns, 1, false});
      scatter_patches(window_, patches_.data(), first_row, rows, image);
    });
  }

  float* padded_gradient() {
    padded_gradient_.resize(window_.image_size());
    return padded_gradient_.data();
  }

  Window window_;
  std::size_t channels_, strip_rows_ = 0;
  HeightWidth padding_;
  bool one_dimensional_;
  std::vector<std::uint32_t> offsets_;  ///< of the elements of a patch
  Products products_;
  SparseConvolution sparse_;
  std::vector<float> weight_gradient_, patches_, padded_, padded_gradient_;
};

}  // namespace

MadeLayer make_conv2d(const LayerSpec& spec, const Shape& input) {
  if (spec.channels == 0) {
    return Error{ErrorKind::Mismatch, "channels is 0, must be at least 1"};
  }
  const auto window = make_conv_window(spec, input);
  if (!window) return window.error();
  if (!count_elements({spec.channels, window->patch_size()}) ||
      !count_elements({spec.channels, window->out_height, window->out_width})) {
    return Error{ErrorKind::Mismatch, std::to_string(spec.channels) +
                                          " channels over an input of " + shape_text(input) +
                                          " need more than the " + std::to_string(kElementsMax) +
                                          " values allowed; use fewer channels"};
  }
  return std::unique_ptr<Layer>(std::make_unique<Conv2d>(*window, spec));
}

}  // namespace signet

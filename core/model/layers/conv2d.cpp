#include <algorithm>

#include "core/base/check.hpp"
#include "core/model/layers/layer.hpp"
#include "core/model/matrix.hpp"
#include "core/model/products/patches.hpp"
#include "core/model/products/products.hpp"
#include "core/model/products/sparse_convolution.hpp"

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
    SIGNET_CHECK(row > 0, "a window has at least one value and one position");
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
    const auto b = as_array(parameters.last(channels_));
    ProductKernel& kernel = products_.kernel();
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const float* image = padded_image(input.data() + sample * input_size());
      auto Y = output_of(output, sample);
      for (Index o = 0; o < Y.rows(); ++o) Y.row(o).setConstant(b[o]);
      for_each_strip([&](std::size_t first_row, std::size_t rows) {
        const std::size_t columns = rows * window_.out_width;
        pack_patches(window_, offsets_, image, first_row, rows, kernel.width(),
                     kernel.panels(window_.patch_size(), columns));
        kernel.multiply_panels(weight, channels_, columns,
                               {Y.data() + first_row * window_.out_width, window_.positions()});
      });
    }
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    const bool trains = !flow.parameters_gradient.empty(), passes = !flow.input_gradient.empty();
    const auto zeros = std::ranges::count(flow.output_gradient, 0.0F);
    const std::size_t values = flow.output_gradient.size();
    const bool sparse = sparse_.is_faster(values, values - static_cast<std::size_t>(zeros));
    if (trains && !pass.adds()) as_array(flow.parameters_gradient).setZero();
    weight_gradient_.assign(trains ? weights_count() : 0, 0.0F);
    if (sparse)
      sparse_.begin(flow.parameters.first(passes ? weights_count() : 0), weight_gradient_);
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const auto dy = output_of(flow.output_gradient, sample);
      if (trains) {
        const float* image = padded_image(flow.input.data() + sample * input_size());
        sparse ? sparse_.add_weight_gradient(image, dy.data())
               : add_weight_gradient(image, dy.data());
        auto db = as_array(flow.parameters_gradient.last(channels_));
        for (Index o = 0; o < dy.rows(); ++o) db[o] += sum_of(dy.row(o));
      }
      if (passes)
        write_input_gradient(flow.parameters, dy, sparse,
                             flow.input_gradient.data() + sample * input_size());
    }
    if (!trains) return;
    const auto weight_gradient = flow.parameters_gradient.first(weights_count());
    if (sparse) return sparse_.end(weight_gradient);
    as_matrix(weight_gradient, channels_, window_.patch_size()) +=
        as_matrix(std::span(weight_gradient_), window_.patch_size(), channels_).transpose();
  }

 private:
  bool is_padded() const { return padding_ != HeightWidth{}; }
  std::size_t weights_count() const { return channels_ * window_.patch_size(); }
  std::size_t input_height() const { return window_.height - 2 * padding_.height; }
  std::size_t input_width() const { return window_.width - 2 * padding_.width; }
  std::size_t input_size() const { return window_.channels * input_height() * input_width(); }
  std::size_t output_size() const { return channels_ * window_.positions(); }

  /// Y or dY of one sample: [channels out, positions].
  template <typename Value>
  ViewOf<Matrix, Value> output_of(std::span<Value> batch, std::size_t sample) const {
    return as_matrix(batch.subspan(sample * output_size()), channels_, window_.positions());
  }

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
      products_.kernel().multiply(patches, window_.patch_size(),
                                  {strip, 1, window_.positions(), channels_},
                                  {weight_gradient_.data(), channels_});
    });
  }

  void write_input_gradient(std::span<const float> parameters, const Eigen::Map<const Matrix>& dy,
                            bool sparse, float* input_gradient) {
    float* image = is_padded() ? padded_gradient() : input_gradient;
    sparse ? sparse_.write_image_gradient(dy.data(), image)
           : write_image_gradient(parameters, dy, image);
    if (!is_padded()) return;
    for_each_image_row([&](std::size_t inner, std::size_t padded) {
      std::copy_n(image + padded, input_width(), input_gradient + inner);
    });
  }

  void write_image_gradient(std::span<const float> parameters, const Eigen::Map<const Matrix>& dy,
                            float* image) {
    std::fill_n(image, window_.image_size(), 0.0F);
    const std::size_t patch = window_.patch_size();
    const auto W = as_matrix(parameters, channels_, patch);
    for_each_strip([&](std::size_t first_row, std::size_t rows) {
      const std::size_t columns = rows * window_.out_width;
      patches_.resize(std::max(patches_.size(), patch * columns));
      const auto strip = dy.middleCols(to_index(first_row * window_.out_width), to_index(columns));
      products_.multiply(W.transpose(), strip, as_matrix(std::span(patches_), patch, columns));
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
  std::vector<float> weight_gradient_;  ///< [patch, channels out], unless it is that of sparse_
  std::vector<float> patches_, padded_, padded_gradient_;
};

MadeLayer make_conv2d(const LayerSpec& spec, const Shape& input, std::size_t) {
  if (spec.channels == 0) {
    return Error{ErrorKind::Mismatch, "channels is 0, but must be at least 1"};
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

OnnxOperator conv_onnx(const LayerSpec& spec) {
  return {"Conv", onnx_window(spec)};
}

constexpr SizeKey kChannelsKey{
    "channels", "number of output channels", &LayerSpec::channels, 1, 65536, "channels"};
constexpr SizeKey kConv1dKeys[] = {kChannelsKey, kernel_key(1, "length"),
                                   stride_key(1, "step between positions", "1"),
                                   padding_key(1, "zeros at both ends")};
constexpr SizeKey kConv2dKeys[] = {kChannelsKey, kernel_key(2, "height and width"),
                                   stride_key(2, "step between positions", "1"),
                                   padding_key(2, "zeros around the input")};

}  // namespace

constinit const LayerType kConv1dLayer = {
    .meaning = "convolution of {channels, length}",
    .sizes = kConv1dKeys,
    .has_parameters = true,
    .window_dimensions = 1,
    .make = make_conv2d,
    .onnx = conv_onnx,
};
constinit const LayerType kConv2dLayer = {
    .meaning = "convolution of {channels, height, width}",
    .sizes = kConv2dKeys,
    .has_parameters = true,
    .window_dimensions = 2,
    .make = make_conv2d,
    .onnx = conv_onnx,
};

}  // namespace signet

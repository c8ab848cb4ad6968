#include <algorithm>

#include "core/model/layers/layer.hpp"
#include "core/model/products/products.hpp"

namespace signet {
namespace {

/// Limit of a piece of the gradient in floats: 256 KiB fit into the second-level cache of small
/// boards.
constexpr std::size_t kPieceMax = std::size_t{1} << 16;
/// Whole tiles of all instruction sets, see products.inc.
constexpr std::size_t kTileRows = 24;

/// Y = X W' + b. Shapes: X [samples, inputs], W [units, inputs], b [units], Y [samples, units].
class Dense final : public Layer {
 public:
  Dense(std::size_t inputs, std::size_t units) : Layer({units}), inputs_(inputs), units_(units) {}

  std::vector<LayerBlock> blocks() const override {
    return {{"weight", {units_, inputs_}, inputs_}, {"bias", {units_}, 0}};
  }

  void forward(const Pass& pass, std::span<const float> parameters, std::span<const float> input,
               std::span<float> output) override {
    const float* weight = parameters.data();
    const float* bias = weight + units_ * inputs_;
    for (std::size_t sample = 0; sample < pass.samples; ++sample)
      std::copy_n(bias, units_, output.data() + sample * units_);
    // The smaller factor is the one that is rearranged.
    if (units_ >= pass.samples) {
      products_.multiply({weight, inputs_, nullptr, inputs_}, units_,
                         {input.data(), 1, inputs_, pass.samples}, {output.data(), 1, units_});
    } else {
      products_.multiply({input.data(), inputs_, nullptr, inputs_}, pass.samples,
                         {weight, 1, inputs_, units_}, {output.data(), units_});
    }
  }

  bool gives_pieces() const override { return true; }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    if (!flow.parameters_gradient.empty()) add_parameters_gradient(pass, flow);
    if (flow.input_gradient.empty()) return;
    products_.multiply({flow.output_gradient.data(), units_, nullptr, units_}, pass.samples,
                       {flow.parameters.data(), inputs_, 1, inputs_},
                       {flow.input_gradient.data(), inputs_, 1, false});
  }

  void write_pieces(const Pass& pass, const BackwardPass& flow, std::vector<float>& room,
                    const GradientPieces& take) override {
    std::size_t rows_max = std::clamp<std::size_t>(kPieceMax / inputs_, 1, units_);
    if (rows_max > kTileRows) rows_max -= rows_max % kTileRows;
    room.resize(std::max({room.size(), rows_max * inputs_, units_}));
    for (std::size_t first = 0; first < units_; first += rows_max) {
      const std::size_t rows = std::min(rows_max, units_ - first);
      multiply_weight_gradient(pass, flow, first, rows, {room.data(), inputs_, 1, false});
      take(std::span(room).first(rows * inputs_));
    }
    std::fill_n(room.begin(), units_, 0.0F);
    add_bias_gradient(pass, flow, room.data());
    take(std::span(room).first(units_));
  }

 private:
  void add_parameters_gradient(const Pass& pass, const BackwardPass& flow) {
    multiply_weight_gradient(pass, flow, 0, units_, {flow.parameters_gradient.data(), inputs_});
    add_bias_gradient(pass, flow, flow.parameters_gradient.data() + units_ * inputs_);
  }
  /// For some rows of the weights.
  void multiply_weight_gradient(const Pass& pass, const BackwardPass& flow, std::size_t first,
                                std::size_t rows, const ProductTarget& target) {
    products_.multiply({flow.output_gradient.data() + first, 1, nullptr, pass.samples, units_},
                       rows, {flow.input.data(), inputs_, 1, inputs_}, target);
  }
  void add_bias_gradient(const Pass& pass, const BackwardPass& flow, float* gradient) const {
    const float* y_gradient = flow.output_gradient.data();
    for (std::size_t sample = 0; sample < pass.samples; ++sample)
      for (std::size_t i = 0; i < units_; ++i) gradient[i] += y_gradient[sample * units_ + i];
  }

  std::size_t inputs_, units_;
  Products products_;
};

}  // namespace

MadeLayer make_dense(const LayerSpec& spec, const Shape& input) {
  if (spec.units == 0) {
    return Error{ErrorKind::Mismatch, "units is 0, must be at least 1"};
  }
  if (input.size() != 1) {
    return Error{ErrorKind::Mismatch, "needs a flat input, but gets " + shape_text(input) +
                                          "; put a flatten layer before it"};
  }
  if (!count_elements({spec.units, input[0]})) {
    return Error{ErrorKind::Mismatch, std::to_string(spec.units) + " units over an input of " +
                                          shape_text(input) + " need more weights than the " +
                                          std::to_string(kElementsMax) +
                                          " allowed; use fewer units"};
  }
  return std::unique_ptr<Layer>(std::make_unique<Dense>(input[0], spec.units));
}

}  // namespace signet

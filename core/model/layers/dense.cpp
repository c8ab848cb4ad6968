#include <algorithm>

#include "core/model/layers/layer.hpp"
#include "core/model/matrix.hpp"
#include "core/model/products/products.hpp"

namespace signet {
namespace {

/// Size of a piece of the gradient in floats: 256 KiB fit into the second-level cache of small
/// boards.
constexpr std::size_t kPieceMax = std::size_t{1} << 16;
/// Whole tiles of all instruction sets, see kernel.inc.
constexpr std::size_t kTileRows = 24;

/// Y = X W' + b, so that dX = dY W, dW = dY' X, and db is the sum of the rows of dY.
/// Shapes: X [samples, inputs], W [units, inputs], b [units], Y [samples, units].
class Dense final : public Layer {
 public:
  Dense(std::size_t inputs, std::size_t units) : Layer({units}), inputs_(inputs), units_(units) {}

  std::vector<LayerBlock> blocks() const override {
    return {{"weight", {units_, inputs_}, inputs_}, {"bias", {units_}, 0}};
  }

  void forward(const Pass& pass, std::span<const float> parameters, std::span<const float> input,
               std::span<float> output) override {
    const auto X = as_matrix(input, pass.samples, inputs_);
    const auto W = weight(parameters);
    auto Y = as_matrix(output, pass.samples, units_);
    Y.rowwise() = bias(parameters);
    if (pass.training) {
      products_.multiply_add(X, W.transpose(), Y);
    } else {
      // A prediction must not depend on the samples that happen to arrive with it.
      products_.multiply_add_rows(X, W.transpose(), Y);
    }
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    const auto X = as_matrix(flow.input, pass.samples, inputs_);
    const auto dy = as_matrix(flow.output_gradient, pass.samples, units_);
    if (!flow.input_gradient.empty())
      products_.multiply(dy, weight(flow.parameters),
                         as_matrix(flow.input_gradient, pass.samples, inputs_));
    if (flow.parameters_gradient.empty()) return;
    auto dw = weight(flow.parameters_gradient);
    auto db = bias(flow.parameters_gradient);
    for_each_piece(pass, [&](Index first, Index rows) {
      auto piece = dw.middleRows(first, rows);
      products_.compute(Product::of(dy.middleCols(first, rows).transpose(), X, piece, pass.adds()));
    });
    if (!pass.adds()) db.setZero();
    for (const auto& row : dy.rowwise()) db += row;
  }

  bool gives_pieces() const override { return true; }

  void write_pieces(const Pass& pass, const BackwardPass& flow, std::vector<float>& room,
                    const GradientPieces& take) override {
    const auto X = as_matrix(flow.input, pass.samples, inputs_);
    const auto dy = as_matrix(flow.output_gradient, pass.samples, units_);
    room.resize(std::max({room.size(), piece_rows(pass) * inputs_, units_}));
    for_each_piece(pass, [&](Index first, Index rows) {
      auto dw = Matrix::Map(room.data(), rows, X.cols());
      products_.multiply(dy.middleCols(first, rows).transpose(), X, dw);
      take({dw.data(), static_cast<std::size_t>(dw.size())});
    });
    auto db = as_row(std::span(room).first(units_));
    db.setZero();
    for (const auto& row : dy.rowwise()) db += row;
    take({db.data(), units_});
  }

  // The gradient of one sample is the outer product of dY and [X, 1].
  void add_squared_norms(const Pass& pass, const BackwardPass& flow,
                         std::span<double> squares) override {
    const auto X = as_matrix(flow.input, pass.samples, inputs_);
    const auto dy = as_matrix(flow.output_gradient, pass.samples, units_);
    for (Index i = 0; i < X.rows(); ++i)
      as_array(squares)[i] +=
          (double{X.row(i).squaredNorm()} + 1) * dy.row(i).cast<double>().squaredNorm();
  }

 private:
  // Views of the parameters, or of their gradient.
  template <typename Value>
  ViewOf<Matrix, Value> weight(std::span<Value> values) const {
    return as_matrix(values, units_, inputs_);
  }
  template <typename Value>
  ViewOf<Eigen::RowVectorXf, Value> bias(std::span<Value> values) const {
    return as_row(values.last(units_));
  }

  /// Rows of dW in a piece. Each product copies X, so that a piece is not smaller than X.
  std::size_t piece_rows(const Pass& pass) const {
    const std::size_t rows = std::max(kPieceMax / inputs_, pass.samples);
    if (rows >= units_) return units_;
    return rows > kTileRows ? rows - rows % kTileRows : rows;
  }
  /// Calls work(first row, rows). backward() and write_pieces() give the same bits because they
  /// compute the same products.
  template <typename Work>
  void for_each_piece(const Pass& pass, Work work) const {
    const std::size_t rows = piece_rows(pass);
    for (std::size_t first = 0; first < units_; first += rows)
      work(to_index(first), to_index(std::min(rows, units_ - first)));
  }

  std::size_t inputs_, units_;
  Products products_;
};

MadeLayer make_dense(const LayerSpec& spec, const Shape& input, std::size_t) {
  if (spec.units == 0) {
    return Error{ErrorKind::Mismatch, "units is 0, but must be at least 1"};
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

constexpr SizeKey kDenseKeys[] = {{"units", "outputs", &LayerSpec::units, 1, 1U << 20, "units"}};

}  // namespace

constinit const LayerType kDenseLayer = {
    .meaning = "fully connected layer",
    .sizes = kDenseKeys,
    .has_parameters = true,
    .make = make_dense,
    .onnx = [](const LayerSpec&) { return OnnxOperator{"Gemm", {{"transB", {1}, false}}}; },
};

}  // namespace signet

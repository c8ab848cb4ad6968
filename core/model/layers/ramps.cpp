// A piecewise-linear encoding of normalised numbers (Gorishniy, Rubachev and Babenko, 2022, "On
// Embeddings for Numerical Features in Tabular Deep Learning"), with fixed intervals. A dense layer
// can then give each interval of an input its own slope, and learns thresholds sooner.
#include "core/model/layers/ramps.hpp"

#include <algorithm>
#include <cmath>

#include "core/model/layers/layer.hpp"

namespace signet {
namespace {

/// The output of a sample is its inputs, then the first ramp of each input, and so on.
class Ramps final : public Layer {
 public:
  Ramps(std::size_t inputs, std::size_t count)
      : Layer({inputs * (count + 1)}), inputs_(inputs), count_(count) {}

  void forward(const Pass& pass, std::span<const float>, std::span<const float> input,
               std::span<float> output) override {
    float* y = output.data();
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const auto x = input.subspan(sample * inputs_, inputs_);
      y = std::ranges::copy(x, y).out;
      for (std::size_t ramp = 0; ramp < count_; ++ramp) {
        const float offset = ramp_offset(ramp, count_);
        for (const float value : x) *y++ = std::clamp(kRampSlope * value + offset, -1.0F, 1.0F);
      }
    }
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    if (flow.input_gradient.empty()) return;
    const float* dy = flow.output_gradient.data();
    for (std::size_t sample = 0; sample < pass.samples; ++sample) {
      const auto x = flow.input.subspan(sample * inputs_, inputs_);
      const auto dx = flow.input_gradient.subspan(sample * inputs_, inputs_);
      for (float& slope : dx) slope = *dy++;
      for (std::size_t ramp = 0; ramp < count_; ++ramp) {
        const float offset = ramp_offset(ramp, count_);
        for (std::size_t i = 0; i < inputs_; ++i, ++dy)
          if (std::abs(kRampSlope * x[i] + offset) < 1) dx[i] += kRampSlope * *dy;
      }
    }
  }

 private:
  std::size_t inputs_, count_;
};

MadeLayer make_ramps(const LayerSpec& spec, const Shape& input, std::size_t) {
  if (spec.units == 0) return Error{ErrorKind::Mismatch, "count is 0, but must be at least 1"};
  if (input.size() != 1)
    return Error{ErrorKind::Mismatch, "needs a flat input, but gets " + shape_text(input) +
                                          "; put a flatten layer before it"};
  if (!count_elements({spec.units + 1, input[0]}))
    return Error{ErrorKind::Mismatch, "gives more than the " + std::to_string(kElementsMax) +
                                          " values allowed; set a lower count"};
  return std::unique_ptr<Layer>(std::make_unique<Ramps>(input[0], spec.units));
}

constexpr SizeKey kRampsKeys[] = {
    {"count", "ramps for each input", &LayerSpec::units, 1, 16, "ramps"}};

}  // namespace

constinit const LayerType kRampsLayer = {
    .meaning =
        "keeps each input x and appends `count` ramp features, `clamp(2 * (x - k), -1, 1)`, one "
        "for each offset k; the offsets are 1 apart and centred on 0",
    .sizes = kRampsKeys,
    .make = make_ramps,
};

}  // namespace signet

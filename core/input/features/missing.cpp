// Replaces the numbers of data.missing by NaN. They are compared as 32-bit floats, as in ONNX.
#include <algorithm>
#include <cmath>
#include <memory>
#include <span>

#include "core/input/features/step.hpp"

namespace signet {
namespace {

class MissingStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status add(InputRow& row) override {
    row.features = without_codes(row.features, features_);
    row.targets = without_codes(row.targets, targets_);
    return RowFilter::add(row);
  }

 private:
  std::span<const float> without_codes(const FeatureView& from, std::vector<float>& values) const {
    values.clear();
    append_floats(from, values);
    for (const float code : codes_) std::ranges::replace(values, code, NAN);
    return values;
  }

  std::vector<float> codes_ = missing_numbers(spec()), features_, targets_;
};

}  // namespace

std::unique_ptr<RowSink> make_missing(Reading& reading, RowSink& next) {
  return missing_numbers(reading.spec).empty() ? nullptr
                                               : std::make_unique<MissingStep>(reading, next);
}

}  // namespace signet

// data.derive = "running"; core/data/anomaly/running.hpp defines the inputs.
#include "core/data/anomaly/running.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/input/derived/deriver.hpp"

namespace signet {
namespace {

class Running final : public DerivedInputs {
 public:
  Running(const DataSpec& spec, const std::vector<std::string>& columns)
      : inputs_(running_inputs(spec, columns)), weights_(running_weights(spec.series)) {}

  bool add(const SeriesPlace& place, std::span<const float> row, std::span<float> inputs) override {
    const std::size_t kept = std::min<std::size_t>(place.rows, weights_.size()) - 1;
    rows_.resize(std::min(rows_.size(), kept * row.size()));
    rows_.insert(rows_.begin(), row.begin(), row.end());
    if (!place.ends_sample) return false;
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
      const auto [column, kind] = inputs_[i];
      if (kind == RunningInput::Kind::Step) {
        inputs[i] =
            static_cast<float>(std::min(std::sqrt(mean_of(column, row.size(), true)), kLargest));
      } else if (kind == RunningInput::Kind::Mean || std::isnan(row[column])) {
        inputs[i] = static_cast<float>(mean_of(column, row.size(), false));
      } else {
        inputs[i] = row[column];
      }
    }
    return true;
  }

 private:
  static constexpr double kLargest = std::numeric_limits<float>::max();

  /// The weighted mean of the values or of the squared steps; NaN if there are none.
  double mean_of(std::size_t column, std::size_t width, bool of_steps) const {
    double sum = 0, weights = 0;
    const std::size_t end = rows_.size() - (of_steps ? width : 0);
    for (std::size_t at = column, back = 0; at < end; at += width, ++back) {
      const double value = double{rows_[at]} - (of_steps ? double{rows_[at + width]} : 0);
      if (std::isnan(value)) continue;
      sum += weights_[back] * (of_steps ? value * value : value);
      weights += weights_[back];
    }
    return weights > 0 ? sum / weights : std::nan("");
  }

  std::vector<RunningInput> inputs_;
  std::vector<double> weights_;
  std::vector<float> rows_;  // of the window since the last gap, the last one first
};

}  // namespace

std::unique_ptr<DerivedInputs> make_running(const DataSpec& spec,
                                            const std::vector<std::string>& columns) {
  return std::make_unique<Running>(spec, columns);
}

}  // namespace signet

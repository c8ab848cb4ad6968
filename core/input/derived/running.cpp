// data.derive = "running"; core/data/anomaly/running.hpp defines the inputs.
#include "core/data/anomaly/running.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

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
    sums_.assign((row.size() + kLanes - 1) / kLanes, std::nullopt);
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
      const auto [column, kind] = inputs_[i];
      if (kind == RunningInput::Kind::Last && !std::isnan(row[column])) {
        inputs[i] = row[column];
        continue;
      }
      std::optional<Sums>& sums = sums_[column / kLanes];
      if (!sums) sums = sums_from(column - column % kLanes, row.size());
      inputs[i] =
          static_cast<float>(kind == RunningInput::Kind::Step
                                 ? std::min(std::sqrt(sums->steps.mean(column % kLanes)), kLargest)
                                 : sums->values.mean(column % kLanes));
    }
    return true;
  }

 private:
  static constexpr double kLargest = std::numeric_limits<float>::max();
  /// Neighbouring columns are added up together, each in the order of its rows.
  static constexpr std::size_t kLanes = 2;
  using Lanes = double __attribute__((vector_size(kLanes * sizeof(double))));

  struct WeightedSum {
    Lanes sum = {}, weights = {};

    /// Leaves out NaN.
    void add(Lanes terms, Lanes weight) {
      const auto is_number = terms >= -std::numeric_limits<double>::infinity();
      sum += is_number ? weight * terms : Lanes{};
      weights += is_number ? weight : Lanes{};
    }
    /// NaN if there are no terms.
    double mean(std::size_t lane) const {
      return weights[lane] > 0 ? sum[lane] / weights[lane] : std::nan("");
    }
  };
  struct Sums {
    WeightedSum values, steps;  ///< the steps are squared
  };

  Sums sums_from(std::size_t column, std::size_t width) const {
    const std::size_t second = column + 1 < width ? 1 : 0;
    Sums sums;
    Lanes later = {NAN, NAN}, later_weight = {};
    for (std::size_t at = column, back = 0; at < rows_.size(); at += width, ++back) {
      const Lanes values = {double{rows_[at]}, double{rows_[at + second]}};
      const Lanes weight = {weights_[back], weights_[back]};
      sums.values.add(values, weight);
      sums.steps.add((later - values) * (later - values), later_weight);
      later = values;
      later_weight = weight;
    }
    return sums;
  }

  std::vector<RunningInput> inputs_;
  std::vector<double> weights_;
  std::vector<float> rows_;                // of the window since the last gap, the last one first
  std::vector<std::optional<Sums>> sums_;  // of this window, for each kLanes columns
};

}  // namespace

std::unique_ptr<DerivedInputs> make_running(const DataSpec& spec,
                                            const std::vector<std::string>& columns) {
  return std::make_unique<Running>(spec, columns);
}

}  // namespace signet

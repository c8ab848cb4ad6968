// data.derive = "running"; core/data/anomaly/running.hpp defines the inputs.
#include "core/data/anomaly/running.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>
#include <optional>
#include <utility>

#include "core/input/derived/deriver.hpp"

namespace signet {
namespace {

class Running final : public DerivedInputs {
 public:
  Running(const DataSpec& spec, const std::vector<std::string>& columns)
      : inputs_(running_inputs(spec, columns)),
        weights_(running_weights(spec.series)),
        totals_(weights_.size() + 1),
        blocks_((columns.size() + kLanes - 1) / kLanes) {
    std::partial_sum(weights_.begin(), weights_.end(), totals_.begin() + 1);
  }

  bool add(const SeriesPlace& place, std::span<const float> row, std::span<float> inputs) override {
    rows_ = std::min({rows_ + 1, std::size_t{place.rows}, weights_.size()});
    const std::size_t previous =
        std::exchange(newest_, rows_ == 1 ? 0 : (newest_ + 1) % weights_.size());
    for (std::size_t i = 0; i < blocks_.size(); ++i)
      keep(row.subspan(i * kLanes), previous, blocks_[i]);
    if (!place.ends_sample) return false;
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
      const auto [column, kind] = inputs_[i];
      if (kind == RunningInput::Kind::Last && !std::isnan(row[column])) {
        inputs[i] = row[column];
        continue;
      }
      Block& block = blocks_[column / kLanes];
      if (!std::exchange(block.has_means, true))
        block.complete_rows >= rows_ ? find_means<true>(block) : find_means<false>(block);
      inputs[i] = static_cast<float>(
          kind == RunningInput::Kind::Step
              ? std::min(std::sqrt(block.means.at(kLanes + column % kLanes)), kLargest)
              : block.means.at(column % kLanes));
    }
    return true;
  }

 private:
  static constexpr double kLargest = std::numeric_limits<float>::max();
  /// Neighbouring columns are added up together, each in the order of its rows.
  static constexpr std::size_t kLanes = 4;
  /// The values of these columns in one row, and then the squares of their steps to that row.
  using Terms = std::array<double, 2 * kLanes>;

  struct Block {
    std::vector<Terms> ring;        ///< of the window's rows
    std::size_t complete_rows = 0;  ///< the newest ones that have no NaN
    Terms means{};                  ///< NaN if there are no terms
    bool has_means = false;
  };

  void keep(std::span<const float> values, std::size_t previous, Block& block) const {
    if (block.ring.size() == newest_) block.ring.emplace_back();
    Terms& terms = block.ring[newest_];
    const Terms& before = block.ring[previous];
    bool is_complete = true;
    for (std::size_t i = 0; i < std::min(kLanes, values.size()); ++i) {
      terms[i] = double{values[i]};
      const double step = rows_ == 1 ? 0 : terms[i] - before[i];
      terms[kLanes + i] = step * step;
      is_complete = is_complete && !std::isnan(terms[i]) && !std::isnan(step);
    }
    block.complete_rows = is_complete ? block.complete_rows + 1 : 0;
    block.has_means = false;
  }

  /// Leaves out NaN, and the step to the oldest row, which begins outside the window.
  template <bool IsComplete>
  void find_means(Block& block) const {
    using Pair = double __attribute__((vector_size(2 * sizeof(double))));
    // NOLINTNEXTLINE(modernize-avoid-c-arrays): a template would drop the attribute.
    Pair sums[kLanes] = {}, weights[kLanes] = {};
    const auto add_row = [&](const Terms& terms, double weight, std::size_t pairs) {
      const Pair both = {weight, weight};
#pragma GCC unroll 4
      for (std::size_t i = 0; i < pairs; ++i) {
        const Pair values = {terms[2 * i], terms[2 * i + 1]};
        if constexpr (IsComplete) {
          sums[i] += both * values;
        } else {
          const auto is_number = values >= -std::numeric_limits<double>::infinity();
          sums[i] += is_number ? both * values : Pair{};
          weights[i] += is_number ? both : Pair{};
        }
      }
    };
    std::size_t at = newest_;
    for (std::size_t back = 0; back + 1 < rows_; ++back, at = (at == 0 ? weights_.size() : at) - 1)
      add_row(block.ring[at], weights_[back], kLanes);
    add_row(block.ring[at], weights_[rows_ - 1], kLanes / 2);
#pragma GCC unroll 8
    for (std::size_t i = 0; i < 2 * kLanes; ++i) {
      const double total = IsComplete ? totals_[rows_ - i / kLanes] : weights[i / 2][i % 2];
      block.means[i] = total > 0 ? sums[i / 2][i % 2] / total : std::nan("");
    }
  }

  std::vector<RunningInput> inputs_;
  std::vector<double> weights_, totals_;  // totals_[n] is the sum of the first n weights
  std::vector<Block> blocks_;
  std::size_t rows_ = 0,
              newest_ = 0;  // those of the window since the last gap, and its last one's place
};

}  // namespace

std::unique_ptr<DerivedInputs> make_running(const DataSpec& spec,
                                            const std::vector<std::string>& columns) {
  return std::make_unique<Running>(spec, columns);
}

}  // namespace signet

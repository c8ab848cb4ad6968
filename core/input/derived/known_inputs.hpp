#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/data/derived/changes.hpp"
#include "core/input/derived/deriver.hpp"

namespace signet {

/// Completes the samples of Deriver with the inputs of data.known, which are in later rows of their
/// series: those that are less than half of data.row_interval away from the steps.
class KnownInputs {
 public:
  /// The value of a column at a distance from the sample; NaN if it is unknown.
  using Other = std::function<float(const std::string& column, std::int64_t ahead_ms)>;

  KnownInputs(const DataSpec& spec, const std::vector<std::string>& columns);

  std::size_t count() const { return inputs_.size(); }

  void add_row(const SeriesPlace& place, std::span<const float> row);
  /// Sets these inputs of a sample that ends at `ms`, and returns how many have a value. `other`
  /// may be empty; its values take precedence.
  std::size_t fill(std::uint32_t series, std::optional<std::int64_t> ms, std::span<float> sample,
                   const Other& other = {}) const;
  /// Frees the rows that samples from `ms` on do not need.
  void forget_before(std::uint32_t series, std::int64_t ms);

 private:
  struct Column {
    std::string name;
    std::size_t in_row, last_input;
  };
  struct Input {
    std::size_t place, column;
    std::int64_t ahead_ms;
  };
  using Values = std::map<std::int64_t, float>;

  float nearest(const Values& values, std::int64_t ms) const;

  std::int64_t near_ms_;
  std::vector<Column> columns_;
  std::vector<Input> inputs_;
  std::map<std::uint32_t, std::vector<Values>> series_;  // those of each column
};

}  // namespace signet

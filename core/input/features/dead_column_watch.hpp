#pragma once

#include <functional>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/data/usual_gaps.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// Finds the dead columns (usual_gaps.hpp) in the rows that a model is applied to.
class DeadColumnWatch {
 public:
  struct Column {
    std::string name;
    std::string feature;  ///< differs from `name` for a category
  };

  /// `reading` must have trained inputs, and outlive the object.
  explicit DeadColumnWatch(Reading& reading) : reading_(reading) {}

  void add_column(Column column) { columns_.push_back(std::move(column)); }

  /// Sets the dead columns of a row with these `values`, unless it is old, and warns of each once.
  void check(InputRow& row, std::span<const float> values, bool is_new);

  /// True if the column may be empty for any time.
  bool is_excused(const std::string& feature) const;

 private:
  struct State {
    ColumnSilence silence;
    SilenceLimits limits;
    bool is_told = false;
  };

  void warn(const InputRow& row, const State& state);

  Reading& reading_;
  std::vector<Column> columns_;
  // The sensor of one device may die while those of the others report, so each group counts alone.
  std::map<std::string, std::vector<State>, std::less<>> groups_;
  std::vector<DeadColumn> dead_;  // of the last row
};

}  // namespace signet

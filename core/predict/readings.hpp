// The *readings* of a sample are the values that a person would look at: one for each measured
// column, in its own unit.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/model/file/model_card.hpp"

namespace signet {

/// True for a classifier with a normal class.
bool names_faults(const ModelCard& card);

/// Where a reading is among a model's inputs.
struct ReadingColumn {
  enum class Form { Plain, Logarithm, Amplitude };

  std::string name;
  std::size_t input = 0;
  Form form = Form::Plain;

  /// Converts a value of the input.
  float in_own_unit(float value) const;
};

/// A reading is the value of a sample's last row. A long window of statistics has the mean of each
/// column instead, and its variation. Empty for models without alarms or without named columns.
std::vector<ReadingColumn> reading_columns(const ModelCard& card);

}  // namespace signet

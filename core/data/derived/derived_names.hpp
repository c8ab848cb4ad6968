#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {

// The inputs of data.derive have names such as "kw:last": a column, and what is computed from it.
// The first inputs are one for each column, all of one kind, so that a model's names tell its
// columns. The inputs of a column of derived_features(), such as "wind=N" or "hour_sin", do not
// depend on the other columns.

std::string derived_name(const std::string& column, std::string_view what);

/// The names of a sample's inputs, if its rows have these columns. Without data.derive, they are
/// the columns.
std::vector<std::string> input_names(const DataSpec& spec, const std::vector<std::string>& columns);

/// The reverse: the columns, in an order that gives the same inputs again.
std::vector<std::string> source_columns(const DataSpec& spec,
                                        const std::vector<std::string>& inputs);

}  // namespace signet

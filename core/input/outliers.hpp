#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/settings/spec.hpp"
#include "core/data/storage/column_ends.hpp"

namespace signet {

/// Replaces outliers, such as the 65535 of a failed temperature sensor, by the nearest other value.
/// A single one would spoil the mean and deviation of its column, and each gradient of its sample.
///
/// Outliers are at most one in a hundred values of a column (but at least one value may be), all at
/// its ends, and at least twenty times as far from the median as all other values. Columns are not
/// changed if they have fewer than eight values, or if all other values are equal.
///
/// OutlierRule::Auto keeps them if they may be rare events: more than two, more than one in a
/// thousand, and not all of them usual error codes, or one and the same huge number.
///
/// `pass` visits [rows, names.size()]; NaN values are ignored. Adds a remark for each column with
/// outliers. Fails like `pass`.
Status replace_outliers(OutlierRule rule, const FloatPass& pass,
                        const std::vector<std::string>& names, std::vector<std::string>& remarks);

/// `pass` with NaN in all rows for which `is_spared` is true. These rows are never changed.
FloatPass sparing_rows(FloatPass pass, std::size_t width,
                       std::function<bool(std::size_t row)> is_spared);

}  // namespace signet

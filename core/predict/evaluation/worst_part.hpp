#pragma once

#include <optional>
#include <string>

#include "core/base/data_files.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Evaluates each file at `path` alone, or each folder if the files are in several, as those of
/// boards often are. A part that has no samples by itself does not count. None if there are fewer
/// than two parts, and for formats whose files are single samples. With `blends`, the
/// results are those of past_forecasts().
std::optional<WorstPart> find_worst_part(Predictor& predictor, const std::string& path,
                                         const DataFiles& files, bool blends = false);

}  // namespace signet

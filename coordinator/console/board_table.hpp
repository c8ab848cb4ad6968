#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "coordinator/console/fault_figures.hpp"
#include "coordinator/round/evaluation/holdout_result.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// The heading of a table of figures like `score`, after an empty line: "Accuracy on SAMPLES".
std::string figures_title(const ModelScore& score, const Quality& quality,
                          const std::string& samples);

/// The results of the shared and the adapted model on each board; "" without boards. Of a large
/// fleet, it has the boards with the worst results.
std::string board_table(const AdaptedResults& results, const Quality& quality, ScoreStyle measure);
/// The same for all boards; docs/formats.md lists the keys.
nlohmann::ordered_json board_list(const AdaptedResults& results);

}  // namespace signet

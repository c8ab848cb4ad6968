// A model fits the levels that it was trained with. A board could find others in the middle of a
// run: after a restart, its log may have grown.
#pragma once

#include <optional>
#include <string>

#include "agent/model/board_models.hpp"
#include "core/job/job.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The card of the board's saved model of `run`, whose means are the levels to go on with. None if
/// there is no such file, or the job has no levels. A run without a planned end has none either,
/// because it follows the log, and has time to learn new levels.
std::optional<ModelCard> card_with_run_levels(const BoardModels& files, const Job& job,
                                              const std::string& run);

}  // namespace signet

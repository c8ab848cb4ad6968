// The span of a board's first rows (quiet_blocks.hpp) is a key in its model files. Each model
// inherits it from the *judge* of the log, so that no rollback and no edited or renamed job moves
// it.
#pragma once

#include <optional>
#include <string>

#include "agent/model/board_models.hpp"
#include "agent/model/stored_model.hpp"
#include "core/predict/alarms/first_rows.hpp"

namespace signet {

/// True for a model of faults that the board has taken. Only such a model can be the judge.
bool can_judge(const StoredModel& file);

/// None if the board was given the judge before it had trained. A judge of 0.10 has the end in a
/// file beside it, and one of 0.9 has its whole trained period.
std::optional<FirstRows> saved_first_rows(const BoardModels& files, const StoredModel& judge);

/// The part of the log's `present` span that the board has trained on in `run`, by its own files of
/// that run. None if it has no such file.
std::optional<FirstRows> trained_rows(const FirstRows& present, const BoardModels& files,
                                      const std::string& run);

/// Adds the key, or replaces it. It is also written without a span, to tell such a file from one of
/// an earlier version.
void set_first_rows(const std::optional<FirstRows>& first, Metadata& metadata);

/// Removes the job's file of 0.10, once the model in use has the span.
void remove_old_first_rows_file(const BoardModels& files, const std::string& job);

}  // namespace signet

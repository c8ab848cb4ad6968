// Brings what earlier releases have saved into the present form, right after it is read. These
// functions change no file, because questions about a saved run must not write.
#pragma once

#include <optional>
#include <span>

#include "coordinator/control/answers.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/json.hpp"

namespace signet {

/// Turns the deployments of version 1, which releases up to 0.11 wrote, or of version 2 into those
/// of version 3. restore_histories() adds what only the runs' folders have. Returns false if they
/// are damaged.
bool migrate_deployments(Json& file, std::uint64_t version);

/// Completes the results of a state file. Damaged parts stay as they are, for the reader to report.
void migrate_results(Json& results);

/// The saved ending, or one that follows from the rounds if a release without endings has written
/// the last of them.
StoredEnding migrated_ending(const std::optional<StoredEnding>& saved, const StatusAnswer& status);

/// Gives a run that is done the outcome of its model, which releases up to 0.6 did not save.
void migrate_outcome(StatusAnswer& status);

/// Fills in the recalls of the `last` model if only the results of its evaluation were saved.
void migrate_recalls(std::span<const ClassAnswer> evaluated, Coverage& last);

}  // namespace signet

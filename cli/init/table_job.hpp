#pragma once

#include <span>

#include "cli/init/command.hpp"
#include "cli/init/job_draft.hpp"
#include "core/base/data_files.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// A job for tables. Fails like survey_in_layout() and choose_uses(), and with Mismatch if no
/// column is left to learn from. `findings` describe the columns even then.
Result<JobDraft> draft_table_job(const InitCommand& command, std::span<const Sources> boards,
                                 const DataFiles& files, Findings& findings);

}  // namespace signet

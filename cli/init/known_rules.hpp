#pragma once

#include "cli/init/job_draft.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// Adds data.known_rules to the draft: all rules for a download of Open-Meteo, and "covered_rows"
/// for other files, unless the first target follows the known columns clearly better with other
/// rules. Fails like parse_job() and read_rows().
Status add_known_rules(JobDraft& draft, const std::string& known_file, const Sources& sources,
                       const DataFiles& files);

}  // namespace signet

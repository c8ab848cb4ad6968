#pragma once

#include <set>
#include <span>
#include <string>

#include "cli/init/job_draft.hpp"
#include "core/input/sizes.hpp"

namespace signet {

/// Lists the classes in the draft if gathering them would split or lose one: if labels of several
/// letters differ only in case, or data.missing has a label. Returns true if it does.
bool list_classes(std::span<const DataSizes> boards, JobDraft& draft, Findings& findings);

/// For a job with periods, which gathers its classes as they are spelled.
void warn_of_spellings(const std::set<std::string>& classes, Findings& findings);

/// The line of the report with the `classes` of all rows.
std::string classes_line(const std::set<std::string>& classes);

}  // namespace signet

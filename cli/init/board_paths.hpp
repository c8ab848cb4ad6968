#pragma once

#include <string>
#include <vector>

#include "cli/init/command.hpp"
#include "cli/init/job_draft.hpp"
#include "core/input/formats/format.hpp"

namespace signet {

/// True for a folder named "boards", in any letter case.
bool is_named_boards(const std::string& folder);

/// The data of each board if command.data is the folder of all boards; else empty. docs/rules.md
/// has the rules. `format` and `sources` are what the folder has as one board; `format` is null if
/// it has nothing. Adds a warning if it cannot be told.
std::vector<std::string> find_board_paths(const InitCommand& command, const Format* format,
                                          const Sources& sources, const DataFiles& files,
                                          Findings& findings);

}  // namespace signet

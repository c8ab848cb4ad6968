#pragma once

#include <string>

#include "cli/init/command.hpp"
#include "core/input/sources.hpp"

namespace signet {

struct TimeSpelling {
  std::string time_from = {};  ///< the value of data.time_from; "" if the job needs none
  std::string doubt = {};      ///< why the times are unread or wrong, with a remedy; or ""
};

/// Judges the times in the first rows of one board's tables. Fails like Table, and with Mismatch if
/// --time-from names a column that they lack.
Result<TimeSpelling> find_time_spelling(const InitCommand& command, const Sources& sources,
                                        const DataFiles& files);

}  // namespace signet

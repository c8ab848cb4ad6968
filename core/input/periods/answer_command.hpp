#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/input/periods/new_line.hpp"

namespace signet {

/// How to call `signet label` or `signet-agent label` so that it reaches the log of an alarm.
struct LabelCall {
  std::string program;       ///< up to the times, such as "sudo signet-agent label"
  std::string options = {};  ///< each after a space
};

/// The line for a shell that marks a period, whose group is as group_name() gives it. Fails with
/// Malformed if the label has control characters, which a terminal would obey and not show.
Result<std::string> answer_command(const LabelCall& call, const NewLine& line);

}  // namespace signet

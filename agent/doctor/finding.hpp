#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// The result of one check.
struct Finding {
  enum class Level {
    Ok,
    Warning,  ///< does not prevent voting
    Unseen,   ///< unknown, because this user lacks the permission
    Problem,  ///< prevents voting
  };

  std::string check;  ///< one word, such as "keys"
  Level level = Level::Ok;
  std::string text;                       ///< result in one line
  std::string advice = {};                ///< remedy; "" if none is needed
  ExitCode code = ExitCode::Other;        ///< for a problem: exit code of `signet-agent run`
  std::vector<std::string> details = {};  ///< lines of a table or list below the text

  bool operator==(const Finding&) const = default;
};
using Findings = std::vector<Finding>;

/// Converts an error to a problem, with its remedy as the advice.
Finding problem_of(const std::string& check, const Error& error, ExitCode code);

/// Done if the board can vote, otherwise the code of the first problem, or Other if a check was not
/// possible.
ExitCode exit_code_of(const Findings& findings);

/// A line for each finding, followed by its remedy, and finally whether the board can vote.
std::string to_text(const Findings& findings);
/// {"can_vote": bool, "exit_code": n, "checks": [{"check", "level", "text", "advice"}]}, with
/// "details" if there are any.
std::string to_json(const Findings& findings);

}  // namespace signet

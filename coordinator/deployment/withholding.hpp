// When `serve` does not offer the useful model of a retraining; docs/rules.md has the rules.
#pragma once

#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"

namespace signet {

/// What speaks against the model of a job's last run. It follows from the present record, and so
/// from later calls of rename() and release().
struct Withholding {
  std::vector<std::string> absent = {};  ///< boards that it needs, and that took no part
  std::vector<LostClass> lost = {};
  std::vector<std::string> ahead = {};  ///< see Deployments::boards_ahead()
  bool loss_has_risen = false;

  bool holds() const {
    return !absent.empty() || !lost.empty() || !ahead.empty() || loss_has_risen;
  }
  /// The cause in a few words, such as "it was trained without 'c'"; "" unless holds().
  std::string text() const;
};

/// Needs a job that has finished a run.
Withholding withholding_of(const Deployments& deployments, const std::string& job);

/// "'a', 'b', 'c' and 4 more".
std::string few_names(const std::vector<std::string>& names);

}  // namespace signet

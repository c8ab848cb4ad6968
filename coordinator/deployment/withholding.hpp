// When `serve` does not offer the useful model of a retraining; docs/rules.md has the rules.
#pragma once

#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"

namespace signet {

/// What speaks against the model of a job's last run. It follows from the present record, and so
/// from later calls of rename() and forget().
struct Withholding {
  std::vector<std::string> absent = {};  ///< see JobRecord::lacking_boards()
  std::vector<LostClass> lost = {};
  std::vector<std::string> ahead = {};  ///< see Deployments::boards_ahead()
  bool loss_has_risen = false;
  bool loss_is_worse = false;  ///< see JobRecord::has_worse_loss(); this ends after a week

  bool holds() const {
    return !absent.empty() || !lost.empty() || !ahead.empty() || loss_has_risen || loss_is_worse;
  }
  /// The cause in a few words, such as "it was trained without 'c'"; "" unless holds().
  std::string text() const;
};

/// Needs a job that has finished a run.
Withholding withholding_of(const Deployments& deployments, const std::string& job);

/// True if the job's runs have been withheld for an absence for so many days.
bool is_withheld_for(const JobRecord& job, double days);

/// The boards of a class that the job's last run has not measured, because they missed its
/// evaluation.
std::vector<std::string> unmeasured_boards(const ClassRecall& earlier, const JobRecord& job);

/// The classes that the model last offered to all knows, and that of the last run does not.
std::vector<std::string> lost_class_names(const JobRecord& job);

/// Such as "'b', 'c' and the class 'clog'". No name is left out, because the owner decides by them.
std::string losses_text(const std::vector<std::string>& boards,
                        const std::vector<std::string>& classes);
/// The same for all that a deployment of the job's last run gives up; "" if there is nothing.
std::string losses_text(const JobRecord& job);

/// A health line names so many boards for each problem.
inline constexpr std::size_t kBoardsNamed = 4;

}  // namespace signet

// When `serve` does not offer the useful model of a retraining; docs/rules.md has the rules.
#pragma once

#include <string>
#include <vector>

#include "coordinator/deployment/history.hpp"

namespace signet {

/// What speaks against the model of the job's last run. It follows from the present history, and so
/// from boards that were renamed or forgotten since. `ahead` is Deployments::boards_ahead().
Withholding withholding_of(const JobHistory& job, const std::vector<std::string>& ahead);

/// True if the job's runs have been withheld for an absence for so many days.
bool is_withheld_for(const JobHistory& job, double days);

/// The boards of a class that the job's last run has not measured, because they missed its
/// evaluation.
std::vector<std::string> unmeasured_boards(const ClassRecall& earlier, const JobHistory& job);
/// True if test data have measured the class before, and nothing has measured the last run.
bool lacks_test_data(const ClassRecall& earlier, const JobHistory& job);

/// The classes that the reference knows, and the model of the last run does not.
std::vector<std::string> lost_class_names(const JobHistory& job);

/// Such as "'b', 'c' and the class 'clog'". No name is left out, because the owner decides by them.
std::string losses_text(const std::vector<std::string>& boards,
                        const std::vector<std::string>& classes);
/// The same for all that a deployment of the run gives up; "" if there is nothing.
std::string losses_text(const JobHistory& job, const JudgedRun& run);

/// A health line names so many boards for each problem.
inline constexpr std::size_t kBoardsNamed = 4;

}  // namespace signet

#pragma once

#include <string>
#include <vector>

#include "coordinator/control/job_health.hpp"

namespace signet {

/// The problems of a job's boards, and of other boards that use its models; the worst first.
std::vector<JobProblem> board_problems(const HealthFacts& facts, const std::string& name,
                                       const JobRecord& job);

/// "the model in use is worst on 'attic', with 44 %", by the results that the job's boards have
/// reported; "" if there are none.
std::string worst_in_use(const Deployments& deployments, const std::string& name);

}  // namespace signet

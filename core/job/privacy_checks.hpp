#pragma once

#include <string>
#include <vector>

#include "core/job/job.hpp"

namespace signet {

/// A setting that the guarantee of a private job would not cover, or that such a job lacks.
struct PrivacyConflict {
  std::string key;
  std::string what;  ///< the reason and a remedy
};

/// Agents check this as well, because they do not trust the coordinator.
std::vector<PrivacyConflict> privacy_conflicts(const Job& job);

/// The settings with which a board, or a simulation, reads the training data of this job.
DataSpec training_data_spec(const Job& job);

}  // namespace signet

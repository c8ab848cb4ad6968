#pragma once

#include "coordinator/control/states.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "core/model/spec.hpp"

namespace signet {

inline ModelUse model_use_of(const Job& job) {
  if (external_parameters(job.model) > 0) return ModelUse::External;
  if (has_local_layers(job.model) || job.normalise == Normalise::Board)
    return ModelUse::OnlyOnBoards;
  return job.normalise == Normalise::Level ? ModelUse::NeedsLevels : ModelUse::Direct;
}

}  // namespace signet

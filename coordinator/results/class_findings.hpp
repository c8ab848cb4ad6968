// An accuracy of 99.9 % says nothing about a rare fault, so a result also says what the model
// finds.
#pragma once

#include "coordinator/control/saved_quality.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Sets the weakest class of `quality`, and adds the warnings about classes that the model misses.
/// `model` is the coverage of the same round.
void add_class_findings(const Job& job, const Coverage& model, Quality& quality);

}  // namespace signet

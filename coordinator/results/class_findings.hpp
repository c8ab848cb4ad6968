// An accuracy of 99.9 % says nothing about a rare fault, so a result also says what the model
// finds.
#pragma once

#include "coordinator/control/saved_quality.hpp"
#include "coordinator/deployment/history.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Sets the weakest class and the false alarms of `quality`, and adds the warnings about classes
/// that the model misses. `model` is the coverage of the same round.
void add_class_findings(const Job& job, const Coverage& model, Quality& quality);

/// True if the job is one for faults, and the model has learned none of those that were measured.
bool finds_no_fault(const Job& job, const Coverage& model);

/// Names the classes of `model` that are not among the `earlier` ones of the job's last good run.
/// Without such a run, or after a change of the label, no class is new.
void add_new_classes(const Job& job, const KnownClasses& earlier, const Coverage& model,
                     Quality& quality);

}  // namespace signet

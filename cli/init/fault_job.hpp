// What `init --faults` adds to a classifier's job, and when `init --label` suggests that option.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "cli/init/job_draft.hpp"
#include "core/base/data_files.hpp"
#include "core/job/job.hpp"

namespace signet {

class Dataset;

/// The normal class of a job that takes its labels from periods.
inline constexpr const char* kNormalWithoutLabels = "normal";

/// The number of samples of each class that a board has.
using ClassSamples = std::map<std::string, std::size_t>;
ClassSamples count_classes(const Dataset& data);

/// True if one of the classes of these `boards` together is rare, or if they have only one class,
/// so that the others may be rare.
bool has_rare_class(std::span<const ClassSamples> boards);

/// The keys of [data] that make a classifier a job for faults.
std::vector<DraftKey> fault_keys(const std::string& normal_class);

/// The label that has the most samples on these boards. Fails like load_dataset().
Result<std::string> most_frequent_class(std::span<const std::string> paths, const DataSpec& spec,
                                        const DataFiles& files);

/// A warning if a plain classifier would learn a fault together with the level of the few boards
/// that have it; otherwise "". One class must be on every board and have most samples, another on
/// fewer than half of the boards, and the levels must be over two deviations apart in some input.
/// `classes` has an entry for each of `paths`. Fails like load_dataset().
Result<std::string> doubt_of_levels(std::span<const std::string> paths,
                                    std::span<const ClassSamples> classes, const Job& job,
                                    const DataFiles& files);

}  // namespace signet

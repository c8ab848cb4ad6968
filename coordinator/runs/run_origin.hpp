// Where the model of a run with model.retrain = "continue" comes from.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/base/result.hpp"

namespace signet {

/// The copy of the continued model in the run's folder, and the run's model.start.
inline constexpr const char* kContinuedModel = "continued.model";

/// origin.json in the run's folder.
struct RunOrigin {
  std::uint64_t revocations = 0;  ///< DeploymentRecord::revocations at the run's start
  std::uint64_t run = 0;      ///< whose model it continues if that fits the boards' data; 0: none
  std::uint64_t samples = 0;  ///< of that run
  std::uint64_t fresh_samples = 0;  ///< of the last run that began with a new model
  bool carries = false;             ///< that run had votes with a carry
  /// Each board's DataSizes::marks_digest when it last trained the model.
  std::map<std::string, std::uint64_t> marks = {};
};

/// None if the run has no readable one.
std::optional<RunOrigin> read_origin(const std::string& folder);
/// Fails like write_file_atomically().
Status save_origin(const std::string& folder, const RunOrigin& origin);

/// StatusAnswer::continued of the run in `folder`, whose state file has `job_text`.
std::string continued_run(const std::string& folder, const std::string& job_text);

}  // namespace signet

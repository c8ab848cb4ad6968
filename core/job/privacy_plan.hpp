#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/data/summary.hpp"
#include "core/job/job.hpp"
#include "core/privacy/accountant.hpp"

namespace signet {

inline constexpr double kDefaultDelta = 1e-5;

/// The settings of a private job, with all defaults resolved.
struct PrivacyPlan {
  double epsilon = 0, delta = 0;
  std::uint64_t votes = 0;  ///< with which a board reaches `epsilon`
  Mechanism mechanism;
  PrivacyLoss of_vote;

  /// The epsilon of so many votes, but at most of `votes`, since boards send no more.
  double epsilon_after(std::uint64_t sent) const;
};

/// None if the job is not private. Takes about 30 ms, to find the noise.
std::optional<PrivacyPlan> privacy_plan(const Job& job);

/// The normalisation of a private job, which follows from its ranges and not from any data.
Normalisation private_normalisation(const Job& job);

/// The range of a column, or of all inputs for "": that of the job, or of its data format. Null if
/// neither has one.
const ColumnRange* range_of(const Job& job, const std::string& column);

}  // namespace signet

#pragma once

#include <optional>

namespace signet {

/// The privacy budget of a board over all runs, as values of epsilon. They follow from its settings
/// and the number of its votes, and depend on no sample.
struct BoardBudget {
  std::optional<double> limit = {};  ///< privacy.epsilon_max; none: it has none, or has not said
  std::optional<double> spent = {};  ///< none also if the ledger cannot be read
  std::optional<double> left = {};   ///< about the largest epsilon of a job that it can complete

  bool operator==(const BoardBudget&) const = default;
};

}  // namespace signet

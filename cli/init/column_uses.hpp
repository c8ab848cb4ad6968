#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/init/command.hpp"
#include "cli/init/table_survey.hpp"
#include "cli/init/table_times.hpp"
#include "core/base/result.hpp"

namespace signet {

enum class ColumnUse { Label, Target, Feature, Category, Time, Group, LeftOut };

/// The roles of the surveyed columns in a job.
struct ColumnUses {
  std::vector<ColumnUse> uses;       ///< for each column
  std::vector<std::string> reasons;  ///< why a column is left out; "" for others
  std::vector<std::string> warnings;
  TableTimes times;
  std::vector<std::size_t> known;       ///< the features and categories of --known
  std::vector<std::size_t> logarithms;  ///< the features with a long tail
  /// Of a classifier: its classes are not rare, and show in most features, or the table is sparse.
  bool many_features_matter = false;

  /// The indices of the columns with this use.
  std::vector<std::size_t> with(ColumnUse use) const;
};

/// Follows the command, and docs/rules.md for the other columns. Fails with Mismatch if the
/// command names a column that the table lacks, or that does not suit its use.
Result<ColumnUses> choose_uses(const InitCommand& command, const TableSurvey& survey);

/// Of a column with more words, describe_uses() shows only so many.
inline constexpr std::size_t kWordsShown = 4;

/// A line for each column, with its use and contents.
std::vector<std::string> describe_uses(const TableSurvey& survey, const ColumnUses& uses);

}  // namespace signet

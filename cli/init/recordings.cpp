#include "cli/init/recordings.hpp"

#include <algorithm>
#include <set>

#include "core/base/median.hpp"

namespace signet {

std::size_t usual_recording_rows(const TableSurvey& survey, const ColumnUses& uses) {
  const auto groups = uses.with(ColumnUse::Group), labels = uses.with(ColumnUse::Label);
  const auto answers = labels.empty() ? uses.with(ColumnUse::Target) : labels;
  std::vector<std::size_t> lengths;
  std::set<std::string> names;
  for (std::size_t row = 0; row < survey.rows; ++row) {
    const auto changes = [&](std::size_t column) {
      return survey.columns[column].cells[row] != survey.columns[column].cells[row - 1];
    };
    const bool begins_file = row == 0 || std::ranges::binary_search(survey.file_starts, row);
    if (begins_file) names.clear();
    if (begins_file || std::ranges::any_of(groups, changes)) {
      if (!groups.empty() && !names.insert(survey.columns[groups[0]].cells[row]).second) return 0;
      lengths.push_back(0);
    } else if (std::ranges::any_of(answers, changes)) {
      return 0;
    }
    ++lengths.back();
  }
  return lengths.size() < 2 ? 0 : median_of(std::move(lengths), Middle::Upper);
}

}  // namespace signet

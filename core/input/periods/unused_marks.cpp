#include "core/input/periods/unused_marks.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/period_files.hpp"

namespace signet {

std::vector<std::string> unused_marks(const DataSpec& spec, const std::string& path,
                                      const DataSizes& sizes, const DataFiles& files) {
  const auto is_fault = [&](const std::string& label) {
    return !label.empty() && lower_case(label) != lower_case(spec.normal_class);
  };
  if (!takes_labels_from_periods(spec) || !spec.gathers_classes ||
      std::ranges::any_of(sizes.classes, is_fault))
    return {};
  const auto sources = find_with_periods(spec, path, Part::Train, files, true);
  if (!sources) return {};  // The next reading of the log reports this.
  PeriodFiles names(path, files.list);
  for (const Source& file : sources->files) names.tables_of(file.path);
  std::vector<std::string> remarks = names.remarks();
  const LogPeriods periods(spec, sources->files, files, LogPeriods::Use::Labels);
  for (const auto& [file, table] : periods.tables()) {
    const auto first = std::ranges::find_if(table.periods, is_fault, &Period::label);
    if (first == table.periods.end()) continue;
    const std::string of_group =
        first->group.empty() ? "" : " of the group " + quoted_text(first->group);
    remarks.push_back(place_text(first->place) + ": the period from " +
                      period_time_text(first->from) + " has no rows" + of_group + " in " +
                      printable(path) + "; check the line, and whether old files were deleted");
  }
  return remarks;
}

}  // namespace signet

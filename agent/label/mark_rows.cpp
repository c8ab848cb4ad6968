#include "agent/label/mark_rows.hpp"

#include <algorithm>
#include <vector>

#include "agent/label/mark_files.hpp"
#include "agent/label/marking.hpp"
#include "agent/label/period_survey.hpp"
#include "agent/label/table_edit.hpp"
#include "core/base/cause.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {
namespace {

MarkOutcome outcome_by_rows(const Period& period, const LogPeriods& log) {
  if (log.rows_of(period) > 0) return MarkOutcome::Taken;
  if (log.newest() && !period.shares_clock(*log.newest())) return MarkOutcome::OtherClock;
  const bool is_older = log.oldest() && !period.outlasts(*log.oldest(), 0);
  return is_older ? MarkOutcome::BeforeLog : MarkOutcome::NoRows;
}

/// The marks are the only table of this pass, and have one label, so that they cannot conflict.
Result<PeriodSurvey> survey_marks(std::span<const Mark* const> marks, LogSettings& settings,
                                  const DataFiles& files) {
  std::vector<NewLine> lines;
  for (const Mark* mark : marks) {
    lines.push_back(line_of(*mark));
    lines.back().label = "marked";
  }
  settings.table = "the coordinator's marks";
  for (Source& file : settings.sources.files) file.period_tables.clear();
  const DataFiles with_marks = with_table_text(files, settings, table_text(lines));
  return survey_periods(settings, with_marks);
}

/// The marks that an error of the pass refuses, with their outcome; none if it is not their fault.
std::map<const Mark*, MarkOutcome> refused_by(const Error& error, const std::string& table,
                                              std::span<const Mark* const> marks,
                                              const BoardLog& log) {
  constexpr std::uint64_t kFirstLine = 2;
  std::map<const Mark*, MarkOutcome> refused;
  if (error.cause == Cause::PeriodsWithoutTimes && !log.jobs.empty()) {
    for (const Mark* mark : marks) refused[mark] = MarkOutcome::NoRows;
    return refused;
  }
  const std::uint64_t line = error.place.file == table ? error.place.line : 0;
  if (line < kFirstLine || line - kFirstLine >= marks.size()) return refused;
  const Mark* wrong = marks[static_cast<std::size_t>(line - kFirstLine)];
  if (error.cause != Cause::PeriodsOnOtherClock) return {{wrong, MarkOutcome::Overlap}};
  for (const Mark* mark : marks)
    if (mark->from.offset_min.has_value() == wrong->from.offset_min.has_value())
      refused[mark] = MarkOutcome::OtherClock;
  return refused;
}

}  // namespace

Result<MarkRows> find_rows(std::span<const Mark* const> marks, const BoardLog& log,
                           LogSettings settings, const DataFiles& files) {
  MarkRows found;
  for (std::vector<const Mark*> open(marks.begin(), marks.end()); !open.empty();) {
    const auto survey = survey_marks(open, settings, files);
    if (!survey) {
      auto refused = refused_by(survey.error(), settings.table, open, log);
      if (refused.empty()) return survey.error();
      std::erase_if(open, [&refused](const Mark* mark) { return refused.contains(mark); });
      found.outcomes.merge(refused);
      continue;
    }
    const LogPeriods& periods = *survey->periods;
    const auto table = periods.tables().find(settings.table);
    if (!periods.newest() || table == periods.tables().end()) break;
    found.newest_row = log_time(*periods.newest());
    for (std::size_t i = 0; i < std::min(open.size(), table->second.periods.size()); ++i)
      found.outcomes[open[i]] = outcome_by_rows(table->second.periods[i], periods);
    break;
  }
  return found;
}

}  // namespace signet

#include "agent/label/marking.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "agent/label/label_output.hpp"
#include "agent/label/marking_report.hpp"
#include "agent/label/table_edit.hpp"
#include "agent/label/table_file.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

DataFiles with_table_text(DataFiles files, LogSettings& log, const std::string& text) {
  for (Source& file : log.sources.files)
    if (std::ranges::count(file.period_tables, log.table) == 0)
      file.period_tables.push_back(log.table);
  files.open = [open = files.open, table = log.table, text](const std::string& path) {
    if (path != table) return open(path);
    return Result(OpenedFile{text.size(), [rest = to_bytes(view_bytes(text))]() mutable {
                               return Result(std::exchange(rest, {}));
                             }});
  };
  return files;
}

std::vector<std::string> known_classes(const BoardLog& log, const DataSpec& spec) {
  std::vector<std::string> known{spec.normal_class};
  for (const KnownJob& job : log.jobs)
    if (job.use == PeriodUse::Labels)
      known.insert(known.end(), job.spec.class_names.begin(), job.spec.class_names.end());
  return known;
}

namespace label_detail {

/// A line with the same start comes first, because the command then corrects it.
std::string spelling_of(const NewLine& line, const PeriodTable& table, const BoardLog& log,
                        const DataSpec& spec) {
  const Period typed = line.period();
  std::vector<std::string> known = known_classes(log, spec);
  for (const Period& period : table.periods) {
    if (have_same_start(period, typed) &&
        known_spelling(line.label, {period.label}) == period.label)
      return period.label;
    known.push_back(period.label);
  }
  return known_spelling(line.label, known);
}

Error error_without_rows(const BoardLog& log, const Period& period, const LogPeriods& periods) {
  const auto& newest = periods.newest();
  if (newest && !period.shares_clock(*newest)) return other_clock(period, *newest);
  const std::string of_group =
      period.group.empty() ? "" : " of the group " + quoted_text(period.group);
  const bool lacks_clock = newest && !newest->has_clock;
  return with_advice_on_job(
      log, make_error(ErrorKind::Mismatch, "the period has no rows" + of_group + " in " + log.path,
                      periods.span_text() + ", so check the times",
                      lacks_clock ? Cause::PeriodsWithoutTimes : Cause::NoSamples));
}

ExitCode refuse_change(const Error& error) {
  return refuse(ExitCode::Data, with_remedy(error, "nothing was changed"));
}

}  // namespace label_detail

ExitCode mark_period(const BoardLog& log, LogSettings settings, NewLine line,
                     const BoardModels& models, const DataFiles& files) {
  using namespace label_detail;
  const TableFile file(settings.table);
  const auto table = file.is_new() ? empty_table(settings.table)
                                   : read_period_table(settings.table, settings.spec, files);
  if (!table) return refuse(ExitCode::Data, table.error());
  line.label = spelling_of(line, *table, log, settings.spec);
  const auto edit = edit_table(*table, line, settings.spec);
  if (!edit) return refuse_change(edit.error());
  if (edit->text == table->text)
    return answer(place_text(table->periods[edit->index].place) + " has this period already\n");

  const DataFiles edited = with_table_text(files, settings, edit->text);
  const auto survey = survey_periods(settings, edited, line.period());
  if (!survey) return refuse_change(with_advice_on_job(log, survey.error()));
  const Period& period = survey->periods->tables().at(settings.table).periods.at(edit->index);
  if (survey->periods->rows_of(period) == 0)
    return refuse_change(error_without_rows(log, period, *survey->periods));
  if (auto written = file.write(edit->text); !written)
    return refuse(ExitCode::Other, written.error());
  return report_marking({log, settings, *survey, period, edit->replaced}, models, files);
}

}  // namespace signet

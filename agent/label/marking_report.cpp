#include "agent/label/marking_report.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "agent/label/job_alarms.hpp"
#include "agent/label/label_output.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace label_detail {

std::string replaced_text(const Period& old) {
  return "replaced the period " +
         (old.label.empty() ? "without a label" : "of " + quoted_text(old.label)) +
         (old.to ? " that ended at " + period_time_text(*old.to) : " that had no end");
}

std::string rows_text(const Marking& marking) {
  const Period& period = marking.period;
  const LogPeriods& periods = *marking.survey.periods;
  const std::string rows = counted(periods.rows_of(period), "row");
  std::string text = place_text(period.place) + ": " +
                     (marking.replaced ? replaced_text(*marking.replaced) + ", and " : "") +
                     (period.label.empty() ? "left out " + rows
                                           : "marked " + rows + " as " + quoted_text(period.label));
  if (period.outlasts(*periods.newest(), 0))
    text += ", and all later ones until " +
            (period.to ? period_time_text(*period.to) : "you repeat this command with an end");
  return text + "\n";
}

std::string next_step(const Marking& marking) {
  const BoardLog& log = marking.log;
  const bool is_normal =
      lower_case(marking.period.label) == lower_case(marking.settings.spec.normal_class);
  if (log.use() == PeriodUse::Labels || (log.use() == PeriodUse::LeavesOut && is_normal))
    return "the next run of the job " + quoted_text(log.jobs.front().name) + " uses it\n";
  std::string faults = "a job from `signet init --faults` uses it in its next run\n";
  if (log.use() == PeriodUse::None) return faults;
  return "the job " + quoted_text(log.jobs.front().name) + " leaves it out of its training; " +
         faults;
}

/// The faults that the tables and the models had before, without one that was just corrected.
std::vector<std::string> earlier_faults(const Marking& marking) {
  const bool keeps_class = marking.replaced && marking.replaced->label == marking.period.label;
  std::vector<std::string> names;
  for (const auto& [path, table] : marking.survey.periods->tables())
    for (const Period& period : table.periods)
      if (&period != &marking.period || keeps_class) names.push_back(period.label);
  for (const KnownJob& job : marking.log.jobs)
    if (job.use == PeriodUse::Labels)
      names.insert(names.end(), job.spec.class_names.begin(), job.spec.class_names.end());
  std::erase(names, "");
  std::erase(names, marking.settings.spec.normal_class);
  sort_classes(names);
  return names;
}

bool is_of_fault(const Marking& marking) {
  const std::string& label = marking.period.label;
  return !label.empty() && lower_case(label) != lower_case(marking.settings.spec.normal_class);
}

void warn_of_times(const Marking& marking) {
  const std::string place = place_text(marking.period.place);
  if (marking.survey.normal.width() == 0) {
    log_warning("the log has no normal rows to compare with; check the times in {}", place);
  } else {
    log_warning(
        "no column clearly differs from normal in this period, and a wrong hour would teach "
        "nothing; compare the times with the log's clock, and correct them in {}",
        place);
  }
}

void warn_of_new_class(const Marking& marking) {
  const std::string& label = marking.period.label;
  const std::vector<std::string> faults = earlier_faults(marking);
  if (!faults.empty() && std::ranges::count(faults, label) == 0)
    log_warning(
        "the class {} is new beside {}; if it is a typing error, repeat this command with "
        "the right class",
        quoted_text(label), names_text(faults));
}

/// Warns if the period covers other rows than its owner may expect.
void warn_of_reach(const Marking& marking) {
  const Period& period = marking.period;
  const WrittenTime& newest = *marking.survey.periods->newest();
  if (period.to && marking.survey.periods->covers_new_rows(period))
    log_warning(
        "the period ends in the future, {} after the log's last row; if that is a typing error, "
        "repeat this command with the right end",
        counted(static_cast<std::uint64_t>(ms_between(newest, *period.to) / kMsPerDay), "day"));
  if (const auto& groups = marking.survey.groups; groups.size() > 1)
    log_warning("the period labels the rows of {}; to limit it to one, add the column {} in {}",
                names_text({groups.begin(), groups.end()}),
                quoted_text(marking.settings.spec.series.group_column), place_text(period.place));
  for (const std::string& doubt :
       {marking.log.doubt_of_sharing, marking.log.doubt_of_use(marking.settings.table)})
    if (!doubt.empty()) log_warning("{}", doubt);
}

}  // namespace label_detail

ExitCode report_marking(const Marking& marking, const BoardModels& models, const DataFiles& files) {
  using namespace label_detail;
  const PeriodSurvey& survey = marking.survey;
  const std::string contrasts = contrast_text(survey);
  // A fault may show only in a combination of columns, such as wind without power.
  const bool is_unseen = is_of_fault(marking) && contrasts.empty();
  const bool is_alarm = is_unseen && is_within_alarm(marking.period, marking.log, models, files);
  std::string evidence;
  if (!contrasts.empty()) evidence = "these columns differ most from normal there:\n" + contrasts;
  if (is_alarm) evidence = "the model in use names a fault in these rows\n";
  const ExitCode code = answer(rows_text(marking) + evidence + next_step(marking));
  for (const std::string& remark : survey.remarks) log_warning("{}", remark);
  if (is_unseen && !is_alarm) warn_of_times(marking);
  if (is_of_fault(marking)) warn_of_new_class(marking);
  warn_of_reach(marking);
  return code;
}

}  // namespace signet

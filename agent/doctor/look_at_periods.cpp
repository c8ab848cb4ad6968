#include "agent/doctor/look_at_periods.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "agent/label/period_survey.hpp"
#include "core/base/cause.hpp"
#include "core/base/text.hpp"
#include "core/input/formats/format.hpp"
#include "core/platform/files/data_files.hpp"

namespace signet {
namespace {

constexpr const char* kPeriodsCheck = "periods";

/// An error only keeps the board from voting if a job minds it. Anomaly jobs ignore a file without
/// the header, and a log without times.
Finding finding_of_error(const BoardLog& log, const Error& error) {
  Finding finding = problem_of(kPeriodsCheck, error, ExitCode::Data);
  const bool is_wrong_table = is_of_periods(error) && (error.kind != ErrorKind::Mismatch ||
                                                       error.cause != Cause::UnreadablePeriods);
  const bool is_minded =
      log.use() == PeriodUse::Labels || (is_wrong_table && log.doubt_of_use("").empty());
  if (!is_minded) finding.level = Finding::Level::Warning;
  return finding;
}

Finding finding_of_survey(const BoardLog& log, const PeriodSurvey& survey) {
  const LogPeriods& periods = *survey.periods;
  Finding finding{kPeriodsCheck, Finding::Level::Ok, ""};
  for (const auto& [path, table] : periods.tables()) {
    finding.text +=
        (finding.text.empty() ? "" : "; ") + path + ": " + counted(table.periods.size(), "period");
    if (table.periods.empty()) continue;
    for (std::string& line : period_lines(periods, table))
      finding.details.push_back(std::move(line));
    finding.advice = log.doubt_of_use(path);
    if (finding.advice.empty()) finding.advice = log.doubt_of_sharing;
  }
  const std::vector<std::string> remarks = periods.remarks();
  finding.details.insert(finding.details.end(), remarks.begin(), remarks.end());
  if (!remarks.empty() || !finding.advice.empty()) finding.level = Finding::Level::Warning;
  return finding;
}

void look_at_log(const BoardLog& log, const DataFiles& files, Findings& findings) {
  DataSpec spec;
  spec.format = text_format().name;
  const auto plain = find_sources(spec, {log.path}, Part::Train, files.list, true);
  spec.normal_class = "normal";
  const auto found = find_sources(spec, {log.path}, Part::Train, files.list, true);
  if (!found || !plain) return;  // The check of the data reports this.
  // A job for faults remarks on files with nearly the name of a table.
  for (const std::string& remark : found->remarks)
    if (std::ranges::count(plain->remarks, remark) == 0)
      findings.push_back({kPeriodsCheck, Finding::Level::Warning, remark});
  if (std::ranges::all_of(found->files,
                          [](const Source& file) { return file.period_tables.empty(); }))
    return;
  const auto settings = settings_of(log, "", files);
  const auto survey = settings ? survey_periods(*settings, files) : settings.error();
  if (!survey) return findings.push_back(finding_of_error(log, survey.error()));
  if (!survey->periods->tables().empty()) findings.push_back(finding_of_survey(log, *survey));
}

}  // namespace

void look_at_periods(const AgentConfig& config, const std::vector<BoardLog>& logs,
                     Findings& findings) {
  const DataFiles files = config.own_files(plain_files());
  for (const BoardLog& log : logs)
    if (has_tables(log, files)) look_at_log(log, files, findings);
}

}  // namespace signet

#include "agent/label/label.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agent/config/config_paths.hpp"
#include "agent/label/new_line.hpp"
#include "agent/label/period_survey.hpp"
#include "agent/label/table_file.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/input/periods/period_times.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {
namespace label_detail {

ExitCode refuse(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

ExitCode answer(const std::string& text) {
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

bool is_of_service(const LabelOptions& options) {
  return options.config_file ? options.config_file == DoctorOptions{}.config_file
                             : !options.data_path || is_visible(DoctorOptions{}.config_file);
}

/// With --data, the board needs no configuration.
Result<AgentConfig> config_of(const LabelOptions& options) {
  if (!options.config_file && !is_of_service(options)) return AgentConfig();
  const std::string file = options.config_file.value_or(DoctorOptions{}.config_file);
  const auto text = read_file(file);
  if (!text)
    return with_remedy(text.error(),
                       "give the board's configuration with --config FILE, or its "
                       "log with --data PATH");
  auto config = parse_agent_config(to_text(*text), file);
  return config ? with_paths_of(*std::move(config), file, is_visible) : config;
}

/// The logs that the options allow.
Result<std::vector<BoardLog>> chosen_logs(const LabelOptions& options, const AgentConfig& config,
                                          const std::string& state_folder) {
  std::vector<BoardLog> logs = board_logs(config, state_folder);
  if (!options.job && !options.data_path) return logs;
  const std::string path =
      options.data_path.value_or(config.data_path_of(options.job.value_or("")));
  if (path.empty())
    return make_error(ErrorKind::Missing, "this board has no data for that job",
                      "check its name in [data.paths] of the configuration file");
  std::erase_if(logs, [&](const BoardLog& log) { return log.path != path; });
  if (logs.empty()) logs.push_back({path});
  return logs;
}

/// The periods of one log, as a text.
Result<std::string> list_periods(const BoardLog& log, const DataFiles& files) {
  const auto settings = settings_of(log, "", files);
  const auto survey = settings ? survey_periods(*settings, files) : settings.error();
  if (!survey) return survey.error();
  for (const std::string& remark : survey->remarks) log_warning("{}", remark);
  std::string text;
  for (const auto& [path, table] : survey->periods->tables()) {
    text += path + ": " + counted(table.periods.size(), "period") + "\n";
    if (table.periods.empty()) continue;
    for (const std::string& line : period_lines(*survey->periods, table)) text += line + "\n";
    if (const std::string doubt = log.doubt_of_use(path); !doubt.empty()) log_warning("{}", doubt);
  }
  if (text.empty())
    text = log.path + " has no periods yet; `signet-agent label FROM TO CLASS` adds one to " +
           settings->table + "\n";
  return text + survey->periods->span_text() + "\n";
}

ExitCode list_all(std::vector<BoardLog> logs, const DataFiles& files) {
  if (logs.size() > 1)
    std::erase_if(logs, [&](const BoardLog& log) { return !has_tables(log, files); });
  if (logs.empty()) return refuse(ExitCode::Configuration, only_log({}, files).error());
  ExitCode code = ExitCode::Done;
  for (const BoardLog& log : logs) {
    const auto text = list_periods(log, files);
    // Among several logs, one may have no times because it is for another kind of job.
    const bool is_other = !text && logs.size() > 1 && log.use() != PeriodUse::Labels &&
                          text.error().cause == Cause::PeriodsWithoutTimes;
    if (is_other) continue;
    code = std::max(code, text ? answer(*text) : refuse(ExitCode::Data, text.error()));
  }
  return code;
}

/// Lets the reading of `log` find `text` in its table.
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

bool is_same(const Period& one, const Period& other) {
  const auto key_of = [](const Period& period) {
    const auto end_ms = period.to ? std::optional(period.to->latest_utc_ms(0)) : std::nullopt;
    return std::tuple(period.label, period.group, period.from.has_offset,
                      period.from.latest_utc_ms(0), end_ms);
  };
  return key_of(one) == key_of(other);
}

std::string contrast_text(const PeriodSurvey& survey, const std::vector<Contrast>& contrasts) {
  constexpr std::size_t kShown = 3;
  if (contrasts.empty()) return "";
  std::string text = "these columns differ most from normal there:\n";
  for (const Contrast& one : std::span(contrasts).first(std::min(kShown, contrasts.size())))
    text += fmt::format("  {}: about {} in {} % of the rows; normal is {} to {}\n",
                        printable(survey.columns[one.column]), value_text(double{one.median}),
                        std::lround(100 * one.share), value_text(double{one.low}),
                        value_text(double{one.high}));
  return text;
}

/// Adds one line to the table of one log.
class Labelling {
 public:
  Labelling(const BoardLog& log, LogSettings settings, NewLine line, const DataFiles& files)
      : log_(log), settings_(std::move(settings)), line_(std::move(line)), files_(files) {}

  ExitCode run() {
    const TableFile file(settings_.table);
    const auto table = file.is_new() ? empty_table(settings_.table, line_)
                                     : read_period_table(settings_.table, settings_.spec, files_);
    if (!table) return refuse(ExitCode::Data, table.error());
    const auto same = std::ranges::find_if(
        table->periods, [this](const Period& other) { return is_same(period_, other); });
    if (same != table->periods.end())
      return answer(place_text(same->place) + " has this period already\n");
    const auto text = with_line(*table, line_);
    const auto survey = text ? try_out(*text) : text.error();
    if (!survey) return refuse(ExitCode::Data, with_remedy(survey.error(), "nothing was added"));
    if (auto written = file.write(*text); !written) return refuse(ExitCode::Other, written.error());
    return report(*survey);
  }

 private:
  static Period period_of(const NewLine& line) {
    Period period = *parse_period(line.from, line.to, DateOrder::Unknown);
    period.label = line.label;
    period.group = line.group;
    return period;
  }

  const Period& added(const PeriodSurvey& survey) const {
    return survey.periods->tables().at(settings_.table).periods.back();
  }

  /// Reads the log as if its table had this text.
  Result<PeriodSurvey> try_out(const std::string& text) {
    const DataFiles files = with_table_text(files_, settings_, text);
    auto survey = survey_periods(settings_, files, period_);
    if (!survey) return survey;
    const LogPeriods& periods = *survey->periods;
    const std::vector<Period>& all = periods.tables().at(settings_.table).periods;
    if (all.empty() || !is_same(all.back(), period_))
      return error_in({settings_.table}, ErrorKind::Malformed, "a new line would be misread",
                      "check the quotes at the end of the file, and its header");
    if (periods.rows_of(added(*survey)) > 0) return survey;
    if (periods.newest() && !period_.shares_clock(*periods.newest()))
      return other_clock(period_, *periods.newest());
    const std::string of_group =
        line_.group.empty() ? "" : " of the group " + quoted_text(line_.group);
    return make_error(ErrorKind::Mismatch, "the period has no rows" + of_group + " in " + log_.path,
                      periods.span_text() + ", so check the times", Cause::NoSamples);
  }

  bool is_fault() const {
    return !line_.label.empty() &&
           lower_case(line_.label) != lower_case(settings_.spec.normal_class);
  }

  /// The faults that the tables and the models had before.
  std::vector<std::string> earlier_faults(const PeriodSurvey& survey) const {
    std::vector<std::string> names;
    for (const auto& [path, table] : survey.periods->tables())
      for (const Period& period : table.periods)
        if (&period != &added(survey)) names.push_back(period.label);
    for (const KnownJob& job : log_.jobs)
      if (job.use == PeriodUse::Labels)
        names.insert(names.end(), job.spec.class_names.begin(), job.spec.class_names.end());
    std::erase(names, "");
    std::erase(names, settings_.spec.normal_class);
    sort_classes(names);
    return names;
  }

  void warn_of_doubts(const PeriodSurvey& survey, bool differs) const {
    const std::string place = place_text(added(survey).place);
    for (const std::string& remark : survey.remarks) log_warning("{}", remark);
    if (is_fault() && survey.normal.width() == 0) {
      log_warning("the log has no normal rows to compare with; check the times in {}", place);
    } else if (is_fault() && !differs) {
      log_warning(
          "no column clearly differs from normal in this period, and a wrong hour would teach "
          "nothing; compare the times with the log's clock, and correct them in {}",
          place);
    }
    const std::vector<std::string> faults = earlier_faults(survey);
    if (is_fault() && !faults.empty() && std::ranges::count(faults, line_.label) == 0)
      log_warning("the class {} is new beside {}; if it is a typing error, correct it in {}",
                  quoted_text(line_.label), names_text(faults), place);
    if (survey.groups.size() > 1)
      log_warning("the period labels the rows of {}; to limit it to one, add the column {} in {}",
                  names_text({survey.groups.begin(), survey.groups.end()}),
                  quoted_text(settings_.spec.series.group_column), place);
    if (const std::string doubt = log_.doubt_of_use(settings_.table); !doubt.empty())
      log_warning("{}", doubt);
  }

  std::string next_step() const {
    if (log_.use() == PeriodUse::Labels)
      return "the next run of the job " + quoted_text(log_.jobs.front().name) + " uses it\n";
    std::string faults = "a job from `signet init --faults` uses it in its next run\n";
    if (log_.use() == PeriodUse::None) return faults;
    return "the job " + quoted_text(log_.jobs.front().name) + " leaves it out of its training; " +
           faults;
  }

  ExitCode report(const PeriodSurvey& survey) const {
    const Period& period = added(survey);
    const std::vector<Contrast> contrasts = contrasts_of(survey.watched, survey.normal);
    const std::string rows = counted(survey.periods->rows_of(period), "row");
    const ExitCode code =
        answer(place_text(period.place) + ": " +
               (line_.label.empty() ? "left out " + rows
                                    : "marked " + rows + " as " + quoted_text(line_.label)) +
               (period.to ? "" : ", and all later ones until this line gets an end") + "\n" +
               contrast_text(survey, contrasts) + next_step());
    warn_of_doubts(survey, !contrasts.empty());
    return code;
  }

  const BoardLog& log_;
  LogSettings settings_;
  NewLine line_;
  const DataFiles& files_;
  Period period_ = period_of(line_);
};

NewLine typed_line(const LabelOptions& options) {
  NewLine line{options.period.at(0), options.period.at(1), options.period.at(2)};
  const std::string group = options.group.value_or("");
  const std::size_t sign = group.find('=');
  if (sign != std::string::npos) line.group_column = group.substr(0, sign);
  line.group = group.substr(sign + 1);  // all of it if there is no sign
  return line;
}

ExitCode add_period(NewLine line, std::vector<BoardLog> logs, const DataFiles& files) {
  const auto log = only_log(std::move(logs), files);
  if (!log) return refuse(ExitCode::Configuration, log.error());
  auto settings = settings_of(*log, line.group_column, files);
  if (!settings) return refuse(ExitCode::Data, settings.error());
  line.group_column = settings->spec.series.group_column;
  if (!line.group.empty() && line.group_column.empty())
    return refuse(ExitCode::Usage,
                  make_error(ErrorKind::Missing, "--group: no known job names the column of groups",
                             "give it as --group COLUMN=VALUE"));
  return Labelling(*log, *std::move(settings), std::move(line), files).run();
}

}  // namespace label_detail

ExitCode run_label(const LabelOptions& options, const std::string& service_folder) {
  using namespace label_detail;
  std::optional<NewLine> line;
  if (!options.period.empty()) {
    auto checked = checked_line(typed_line(options));
    if (!checked) return refuse(ExitCode::Usage, checked.error());
    line = *std::move(checked);
  }
  const auto config = config_of(options);
  const std::string state = is_of_service(options) ? service_folder : service_state_folder();
  auto logs = config ? chosen_logs(options, *config, state) : config.error();
  if (!logs) return refuse(ExitCode::Configuration, logs.error());
  DataFiles files = machine_files();
  files.renamed = config->renamed;
  return line ? add_period(*std::move(line), *std::move(logs), files)
              : list_all(*std::move(logs), files);
}

}  // namespace signet

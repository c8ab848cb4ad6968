#include "agent/label/label.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "agent/config/config_paths.hpp"
#include "agent/label/label_output.hpp"
#include "agent/label/mark_files.hpp"
#include "agent/label/marking.hpp"
#include "agent/label/period_list.hpp"
#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {
namespace label_detail {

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
  std::vector<BoardLog> logs = board_logs(config, state_folder, options.data_path.value_or(""));
  if (!options.job && !options.data_path) return logs;
  const std::string path =
      options.data_path.value_or(config.data_path_of(options.job.value_or("")));
  if (path.empty())
    return make_error(ErrorKind::Missing, "this board has no data for that job",
                      "check its name in [data.paths] of the configuration file");
  std::erase_if(logs, [&](const BoardLog& log) { return !is_same_path(log.path, path); });
  if (options.job)
    for (BoardLog& log : logs) log.prefer(*options.job);
  return logs;
}

/// The commands in a list of alarms must reach the same log as the typed one. They need no --data,
/// because only a log of the configuration has jobs.
AlarmListing listing_for(const LabelOptions& options, const AgentConfig& config,
                         const std::string& state_folder) {
  const bool is_service = is_of_service(options);
  return {.models = models_of_board(config, state_folder),
          .call = {is_service ? "sudo signet-agent label" : "signet-agent label",
                   options.config_file ? " --config " + shell_word(*options.config_file) : ""},
          .names_job = options.job || !config.job_paths.empty(),
          .remedy_without_model =
              is_service ? "with sudo, or with the --config of an agent that was started by hand"
                         : "in the agent's working folder, with its --config"};
}

NewLine typed_line(const LabelOptions& options) {
  NewLine line{options.period.at(0), options.period.at(1), options.period.at(2)};
  line.set_group(options.group.value_or(""));
  return line;
}

ExitCode add_period(const NewLine& typed, std::vector<BoardLog> logs, const BoardModels& models,
                    const DataFiles& files) {
  const auto log = only_log(std::move(logs), files);
  if (!log) return refuse(ExitCode::Configuration, log.error());
  auto settings = settings_of(*log, typed.group_column, files);
  auto line = checked_line(typed, settings ? settings->spec : spec_of_jobs(*log));
  if (!line) return refuse(ExitCode::Usage, line.error());
  if (!settings) return refuse(ExitCode::Data, settings.error());
  line->group_column = settings->spec.series.group_column;
  if (!line->group.empty() && line->group_column.empty())
    return refuse(ExitCode::Usage,
                  make_error(ErrorKind::Missing, "--group: no known job names the column of groups",
                             "give it as --group COLUMN=VALUE"));
  if (const auto start = parse_time(typed.from); start && start->is_ambiguous())
    log_warning("{} is read as {}; if that is wrong, write the year first in {}",
                quoted_text(typed.from), line->from, settings->table);
  return mark_period(*log, *std::move(settings), *std::move(line), models, files);
}

}  // namespace label_detail

ExitCode run_label(const LabelOptions& options, const std::string& service_folder) {
  using namespace label_detail;
  auto config = config_of(options);
  const std::string state = is_of_service(options) ? service_folder : service_state_folder();
  if (config) config = with_saved_settings(*std::move(config), state);
  auto logs = config ? chosen_logs(options, *config, state) : config.error();
  if (!logs) return refuse(ExitCode::Configuration, logs.error());
  config->further_periods = mark_tables(*config, state);
  const DataFiles files = config->own_files(machine_files());
  if (!options.period.empty())
    return add_period(typed_line(options), *std::move(logs), models_of_board(*config, state),
                      files);
  return list_periods(*std::move(logs), listing_for(options, *config, state), files);
}

}  // namespace signet

#include "agent/label/board_logs.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "agent/board/enrolled_name.hpp"
#include "agent/data/file_stamps.hpp"
#include "agent/model/board_labels.hpp"
#include "agent/model/saved_jobs.hpp"
#include "agent/upkeep/saved_settings.hpp"
#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/sources.hpp"
#include "core/model/file/model_card.hpp"
#include "core/platform/files/files.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace {

KnownJob known_job(const ModelLabels& model) {
  const auto card = card_from_metadata(model.metadata, nullptr);  // An external model has none.
  if (!card) return {model.text("job")};
  KnownJob job{card->job, PeriodUse::None, input_settings(*card)};
  if (takes_labels_from_periods(job.spec)) job.use = PeriodUse::Labels;
  if (card->model.loss == LossKind::Reconstruction && format_named(job.spec.format).has_columns() &&
      !is_of_private_job(model))
    job.use = PeriodUse::LeavesOut;
  return job;
}

/// The newest first. A job may have been edited since its model was trained, so the newer of its
/// two files has its settings.
std::vector<KnownJob> known_jobs(const BoardModels& files) {
  std::map<std::string, std::pair<std::filesystem::file_time_type, KnownJob>> by_name;
  for (const ModelLabels& model : files.in_use())
    by_name[model.text("job")] = {stamp_of(model.path).changed, known_job(model)};
  for (SavedJob& saved : saved_jobs(files)) {
    const auto changed = stamp_of(saved.path).changed;
    const auto model = by_name.find(saved.name);
    if (model != by_name.end() && model->second.first >= changed) continue;
    if (model != by_name.end() && model->second.second.use == PeriodUse::Labels &&
        saved.data.gathers_classes)
      saved.data.class_names = model->second.second.spec.class_names;
    by_name[saved.name] = {changed, {saved.name, PeriodUse::Labels, std::move(saved.data)}};
  }
  std::vector<KnownJob> jobs;
  jobs.reserve(by_name.size());
  for (auto& [name, known] : by_name) jobs.push_back(std::move(known.second));
  std::ranges::stable_sort(jobs, std::greater(),
                           [&](const KnownJob& job) { return by_name.at(job.name).first; });
  return jobs;
}

std::filesystem::path plain_path(const std::string& path) {
  std::error_code unknown;  // Both paths then stay relative.
  return (std::filesystem::current_path(unknown) / path / "").lexically_normal();
}

std::set<std::filesystem::path> files_of(const BoardLog& log) {
  std::set<std::filesystem::path> paths;
  const std::string format(text_format().name);
  if (const auto found = find_sources(format, {log.path}, Part::Train, list_folder, true))
    for (const Source& file : found->files) paths.insert(plain_path(file.path));
  return paths;
}

/// Two patterns for the same files are one log.
std::string doubt_of_sharing(const BoardLog& log, const std::vector<BoardLog>& all) {
  const std::string table = period_table_of_path(log.path, list_folder);
  for (const BoardLog& other : all) {
    const bool ignores_periods = !other.jobs.empty() && other.use() == PeriodUse::None;
    if (&other == &log || ignores_periods ||
        !is_same_path(table, period_table_of_path(other.path, list_folder)))
      continue;
    if (const auto files = files_of(other); !files.empty() && files != files_of(log))
      return table + " also belongs to " + other.path +
             ", so its periods mark the rows of both logs; to keep them apart, give each log a "
             "folder of its own";
  }
  return "";
}

}  // namespace

bool is_same_path(const std::string& one, const std::string& other) {
  return plain_path(one) == plain_path(other);
}

BoardModels models_of_board(const AgentConfig& config, const std::string& state_folder) {
  ModelRules rules = config.model;
  if (rules.file.empty() && !state_folder.empty()) rules.file = state_folder + "/model.safetensors";
  if (rules.file.empty() && !config.key_file.empty())
    rules.first_name = EnrolledName(config.key_file, "").first();
  return {rules, config.name.empty() ? name_from_host(host_name()) : config.name};
}

std::string settings_path_of(const AgentConfig& config, const std::string& state_folder) {
  return models_of_board(config, state_folder).path_with(kSettingsSuffix);
}

AgentConfig with_saved_settings(AgentConfig config, const std::string& state_folder) {
  apply_settings(read_settings(settings_path_of(config, state_folder)), config);
  return config;
}

void BoardLog::prefer(const std::string& job) {
  std::stable_partition(jobs.begin(), jobs.end(), [&](const KnownJob& known) {
    return known.name == job && known.use != PeriodUse::None;
  });
}

std::string BoardLog::doubt_of_use(const std::string& table) const {
  std::vector<std::string> known = others;
  for (const KnownJob& job : jobs) known.push_back(job.name);
  // A job of data.paths may not have run yet.
  const auto is_unknown = [&](const std::string& job) {
    return std::ranges::count(known, job) == 0;
  };
  if (use() != PeriodUse::None || known.empty() || std::ranges::any_of(named, is_unknown))
    return "";
  return "none of this board's known jobs (" + names_text(known) + ") reads " + table +
         "; start a job from `signet init --faults` for this log";
}

std::vector<BoardLog> board_logs(const AgentConfig& config, const std::string& state_folder,
                                 const std::string& further_path) {
  std::vector<BoardLog> logs;
  if (!config.data_path.empty()) logs.push_back({config.data_path});
  for (const auto& [job, path] : config.job_paths) {
    const auto same = std::ranges::find(logs, path, &BoardLog::path);
    (same != logs.end() ? *same : logs.emplace_back(BoardLog{path})).named.push_back(job);
  }
  const auto is_further = [&](const BoardLog& log) { return is_same_path(log.path, further_path); };
  if (!further_path.empty() && std::ranges::none_of(logs, is_further))
    logs.push_back({further_path});
  for (const KnownJob& job : known_jobs(models_of_board(config, state_folder))) {
    for (BoardLog& log : logs)
      if (log.path == config.data_path_of(job.name)) {
        log.jobs.push_back(job);
      } else {
        log.others.push_back(job.name);
      }
  }
  for (BoardLog& log : logs) std::ranges::stable_sort(log.jobs, {}, &KnownJob::use);
  for (BoardLog& log : logs) log.doubt_of_sharing = doubt_of_sharing(log, logs);
  return logs;
}

bool has_tables(const BoardLog& log, const DataFiles& files) {
  const auto found =
      find_sources(std::string(text_format().name), {log.path}, Part::Train, files.list, true);
  if (!found) return found.error().kind == ErrorKind::Denied;
  const Format* format = format_of(found->files[0].path, "");
  return format == nullptr || format->has_columns();
}

Result<BoardLog> only_log(std::vector<BoardLog> logs, const DataFiles& files) {
  if (logs.size() > 1)
    std::erase_if(logs, [&](const BoardLog& log) { return !has_tables(log, files); });
  if (logs.empty())
    return make_error(ErrorKind::Missing, "this board has no log",
                      "set path in [data] of the configuration file, or give --data PATH");
  const auto has_labels = [](const BoardLog& log) { return log.use() == PeriodUse::Labels; };
  if (std::ranges::any_of(logs, has_labels)) std::erase_if(logs, std::not_fn(has_labels));
  if (logs.size() == 1) return std::move(logs.front());
  std::string choices;
  for (const BoardLog& log : logs)
    choices += (choices.empty() ? "" : " or ") + (log.named.empty()
                                                      ? "--data " + shell_word(log.path)
                                                      : "--job " + shell_word(log.named.front()));
  return make_error(ErrorKind::Mismatch, "this board has " + counted(logs.size(), "log"),
                    "choose one with " + choices);
}

}  // namespace signet

#include "agent/label/board_logs.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "agent/board/enrolled_name.hpp"
#include "agent/model/board_labels.hpp"
#include "agent/model/board_models.hpp"
#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/formats/format.hpp"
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

}  // namespace

std::vector<ModelLabels> models_in_use(const AgentConfig& config, const std::string& state_folder) {
  ModelRules rules = config.model;
  if (rules.file.empty() && !state_folder.empty()) rules.file = state_folder + "/model.safetensors";
  if (rules.file.empty() && !config.key_file.empty())
    rules.first_name = EnrolledName(config.key_file, "").first();
  return BoardModels(rules, config.name.empty() ? name_from_host(host_name()) : config.name)
      .in_use();
}

std::string BoardLog::doubt_of_use(const std::string& table) const {
  std::vector<std::string> known = others;
  for (const KnownJob& job : jobs) known.push_back(job.name);
  // A job for faults has no model before its first fault.
  const auto is_unknown = [&](const std::string& job) {
    return std::ranges::count(known, job) == 0;
  };
  if (use() != PeriodUse::None || known.empty() || std::ranges::any_of(named, is_unknown))
    return "";
  return "none of this board's known jobs (" + names_text(known) + ") reads " + table +
         "; start a job from `signet init --faults` for this log, unless one awaits its first "
         "fault";
}

std::vector<BoardLog> board_logs(const AgentConfig& config, const std::string& state_folder) {
  std::vector<BoardLog> logs;
  if (!config.data_path.empty()) logs.push_back({config.data_path});
  for (const auto& [job, path] : config.job_paths) {
    const auto same = std::ranges::find(logs, path, &BoardLog::path);
    (same != logs.end() ? *same : logs.emplace_back(BoardLog{path})).named.push_back(job);
  }
  for (const ModelLabels& model : models_in_use(config, state_folder)) {
    const KnownJob job = known_job(model);
    for (BoardLog& log : logs)
      if (log.path == config.data_path_of(job.name)) {
        log.jobs.push_back(job);
      } else {
        log.others.push_back(job.name);
      }
  }
  for (BoardLog& log : logs) std::ranges::stable_sort(log.jobs, {}, &KnownJob::use);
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

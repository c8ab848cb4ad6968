#include "agent/model/board_models.hpp"

#include <filesystem>
#include <utility>

#include "core/base/name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace {

std::string newest_path(const ModelRules& rules, const std::string& agent_name) {
  if (!rules.file.empty()) return rules.file;
  if (!service_state_folder().empty()) return service_state_folder() + "/model.safetensors";
  // The coordinator may have chosen the name.
  return (is_name(agent_name) ? agent_name : "model") + std::string(kModelSuffix);
}

void report_failure(const std::string& path, const Error& error) {
  const bool in_sandbox =
      !service_state_folder().empty() && !path.starts_with(service_state_folder() + "/");
  const std::string remedy =
      error.kind == ErrorKind::Mismatch ? ""
      : in_sandbox ? "; a service may only write there after `systemctl edit signet-agent` with "
                     "ReadWritePaths=" +
                         folder_of(path)
                   : "; set model.file in the agent's configuration to use another path";
  log_warning("the model was not written: {}{}", error.message, remedy);
}

}  // namespace

BoardModels::BoardModels(const ModelRules& rules, const std::string& agent_name)
    : copies_newest_(!rules.file.empty() || !service_state_folder().empty()),
      // Programs of other users read the files of a service.
      options_{.onnx = rules.onnx, .is_public = copies_newest_},
      newest_(newest_path(rules, agent_name), options_) {}

/// The file of the job whose model is in NAME.safetensors. Earlier versions wrote none, so that it
/// is made if it is missing.
std::optional<ModelLabels> BoardModels::secure_newest() const {
  const auto newest = read_labels(newest_.path());
  if (!newest || !is_name(newest->text("job"))) return std::nullopt;
  const std::string path = marked_path(newest_.path(), newest->text("job"));
  if (!exists(path)) {
    const auto content = read_file(newest_.path());
    if (!content || !write_public_file(path, *content)) return std::nullopt;  // it is kept by date
  }
  return read_labels(path);
}

void BoardModels::write(const TrainedModel& model, const ModelFiles::About& about) const {
  const auto original = copies_newest_ ? secure_newest() : std::nullopt;
  const ModelFiles of_job(marked_path(newest_.path(), model.card.job), options_);
  Status written = of_job.write(model, about);
  if (written && copies_newest_) written = newest_.write_copy(model, about, original);
  if (!written) return report_failure(newest_.path(), written.error());
  log_info("the model is in {}{}", copies_newest_ ? newest_.path() + " and " : "", of_job.path());
}

std::vector<std::string> BoardModels::list() const {
  const std::filesystem::path newest = newest_.path();
  const std::string prefix = newest.stem().string() + ".";
  std::vector<std::string> paths;
  const auto names = names_in(folder_of(newest_.path()), kModelSuffix);
  if (!names) return {newest_.path()};
  for (const std::string& name : *names)
    if (name.starts_with(prefix) && name.find(".diverged.", prefix.size()) == std::string::npos)
      paths.push_back(newest.parent_path() / name);
  return paths;
}

std::vector<ModelLabels> BoardModels::in_use() const {
  std::vector<ModelLabels> files;
  for (const std::string& path : copies_newest_ ? std::vector{newest_.path()} : list())
    if (auto labels = read_labels(path))
      if (copies_newest_ || path == marked_path(newest_.path(), labels->text("job")))
        files.push_back(*std::move(labels));
  return files;
}

}  // namespace signet

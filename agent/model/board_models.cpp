#include "agent/model/board_models.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "agent/model/board_labels.hpp"
#include "core/base/name.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace {

constexpr const char* kUnusedMark = "training";
constexpr std::string_view kReferenceSuffix = ".reference";

std::string without_suffix(const std::string& path) {
  return path.substr(0, path.size() - kModelSuffix.size());
}

/// The files beside `path` that are named like it, with a mark and `suffix`.
std::vector<std::string> marked_files(const std::string& path, std::string_view suffix) {
  const std::filesystem::path given = path;
  const std::string prefix = given.stem().string() + ".";
  std::vector<std::string> paths;
  if (const auto names = names_in(folder_of(path), suffix))
    for (const std::string& name : *names)
      if (name.starts_with(prefix)) paths.push_back(given.parent_path() / name);
  return paths;
}

/// The earlier models of the file at `path`, the newest first.
std::vector<ModelLabels> dated_files(const std::string& path) {
  std::vector<std::pair<std::filesystem::file_time_type, ModelLabels>> found;
  const std::size_t mark = without_suffix(path).size();
  for (const std::string& other : marked_files(path, kModelSuffix)) {
    // The date must be the only mark.
    const std::string marks = without_suffix(other).substr(mark);
    if (marks.rfind('.') != 0 || !is_dated_name(marks)) continue;
    std::error_code ignored;  // It then counts as the oldest.
    if (auto labels = read_labels(other))
      found.emplace_back(std::filesystem::last_write_time(other, ignored), *std::move(labels));
  }
  std::ranges::stable_sort(found, {}, [](const auto& file) { return file.first; });
  std::vector<ModelLabels> files;
  files.reserve(found.size());
  for (auto& [time, labels] : found) files.push_back(std::move(labels));
  std::ranges::reverse(files);
  return files;
}

void delete_file(const std::string& path) {
  if (auto removed = remove_file(path); !removed) log_warning("{}", removed.error().message);
}

void delete_oldest(const std::string& path) {
  std::size_t count = 0;
  for (const ModelLabels& file : dated_files(path)) {
    if (!holdout_of(file) || ++count <= BoardModels::kReplacedMax) continue;
    delete_file(without_suffix(file.path) + ".onnx");
    delete_file(file.path);
  }
}

std::string newest_path(const ModelRules& rules, const std::string& agent_name) {
  if (!rules.file.empty()) return rules.file;
  if (!service_state_folder().empty()) return service_state_folder() + "/model.safetensors";
  if (!rules.first_name.empty()) return rules.first_name + std::string(kModelSuffix);
  // The coordinator may have chosen the name.
  return (is_name(agent_name) ? agent_name : "model") + std::string(kModelSuffix);
}

void report_failure(const std::string& path, const Error& error) {
  const bool in_sandbox =
      !service_state_folder().empty() && !path.starts_with(service_state_folder() + "/");
  const std::string remedy =
      error.kind == ErrorKind::Mismatch ? ""
      : in_sandbox ? "; to let the service write there, run `systemctl edit signet-agent` and, "
                     "under [Service], add ReadWritePaths=" +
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

std::string BoardModels::job_path(const std::string& job) const {
  return ModelFiles(marked_path(newest_.path(), job), options_).path();
}

std::string BoardModels::path_with(const std::string& suffix) const {
  return without_suffix(newest_.path()) + suffix;
}

Status BoardModels::write(const TrainedModel& model, const ModelFiles::About& about,
                          Copy copy) const {
  const std::string& job = model.card.job;
  const auto original = copies_newest_ ? secure_newest() : std::nullopt;
  const bool copies =
      copies_newest_ && (copy == Copy::Always || !original || original->text("job") == job);
  const ModelFiles of_job(job_path(job), options_);
  Status written = of_job.write(model, about);
  if (written && copies) written = newest_.write_copy(model, about, original);
  delete_old(job);
  if (!written) {
    report_failure(newest_.path(), written.error());
    return written;
  }
  const std::string unused = marked_path(of_job.path(), kUnusedMark);
  if (const auto labels = read_labels(unused);
      labels && labels->text("job") == job && labels->run() == model.card.run)
    delete_file(unused);
  log_info("the model is in {}{}", copies ? newest_.path() + " and " : "", of_job.path());
  return {};
}

Status BoardModels::repair_copy(const TrainedModel& model, const ModelFiles::About& about) const {
  if (!copies_newest_) return {};
  const auto newest = read_labels(newest_.path());
  if (newest &&
      (newest->text("job") != model.card.job || newest->text("digest") == model.card.digest))
    return {};
  // The job's own file has kept the earlier model.
  return newest_.write_copy(model, about, newest);
}

void BoardModels::write_unused(const TrainedModel& model, const ModelFiles::About& about) const {
  const std::string path = marked_path(job_path(model.card.job), kUnusedMark);
  const Status written = ModelFiles(path, {.is_public = options_.is_public}).write(model, about);
  if (written) {
    log_info("the model of this run is saved in {}, but is not in use", path);
  } else {
    report_failure(path, written.error());
  }
  delete_old(model.card.job);
}

void BoardModels::delete_old(const std::string& job) const {
  const std::string path = job_path(job), unused = marked_path(path, kUnusedMark);
  for (const std::string& file :
       {path, marked_path(path, "diverged"), unused, marked_path(unused, "diverged")})
    delete_oldest(file);
  if (copies_newest_) delete_oldest(newest_.path());

  std::vector<ModelLabels> kept = dated_files(path);
  if (auto used = read_labels(path)) kept.push_back(*std::move(used));
  std::set<std::string> references;
  for (const ModelLabels& file : kept) references.insert(reference_path(job, file.text("digest")));
  const std::size_t size = reference_path(job, std::string(16, '0')).size();
  for (const std::string& file : marked_files(path, kReferenceSuffix))
    if (file.size() == size && !references.contains(file)) delete_file(file);

  remove_unfinished_writes(path);
  if (copies_newest_) remove_unfinished_writes(newest_.path());
}

std::string BoardModels::reference_path(const std::string& job, const std::string& digest) const {
  return without_suffix(job_path(job)) + "." + digest + std::string(kReferenceSuffix);
}

Status BoardModels::write_reference(const TrainedModel& model,
                                    std::span<const float> reference) const {
  return write_file_atomically(reference_path(model.card.job, model.card.digest),
                               to_safetensors(model.network.blocks(), reference, Metadata()));
}

std::optional<std::vector<float>> BoardModels::read_reference(const TrainedModel& model) const {
  const auto file = read_file(reference_path(model.card.job, model.card.digest));
  if (!file) return std::nullopt;
  auto parameters = parameters_from_safetensors(*file, model.network.blocks());
  return parameters ? std::optional(*std::move(parameters)) : std::nullopt;
}

std::optional<ModelLabels> BoardModels::newest() const {
  return copies_newest_ ? read_labels(newest_.path()) : std::nullopt;
}

std::optional<ModelLabels> BoardModels::current(const std::string& job) const {
  auto labels = read_labels(job_path(job));
  if (!labels) labels = newest();  // of an earlier version
  return labels && labels->text("job") == job ? labels : std::nullopt;
}

std::optional<ModelLabels> BoardModels::in_training(const std::string& job) const {
  return read_labels(marked_path(job_path(job), kUnusedMark));
}

std::vector<ModelLabels> BoardModels::in_use() const {
  std::vector<ModelLabels> files;
  for (const std::string& path : list())
    if (auto labels = read_labels(path))
      if (const std::string job = labels->text("job");
          is_name(job) && (path == marked_path(newest_.path(), job) ||
                           (copies_newest_ && path == newest_.path() && !exists(job_path(job)))))
        files.push_back(*std::move(labels));
  return files;
}

std::vector<ModelLabels> BoardModels::replaced(const std::string& job) const {
  return dated_files(job_path(job));
}

std::vector<std::string> BoardModels::list() const {
  std::vector<std::string> paths = marked_files(newest_.path(), kModelSuffix);
  const std::size_t marks = without_suffix(newest_.path()).size();
  std::erase_if(paths, [marks](const std::string& path) {
    return path.find(".diverged.", marks + 1) != std::string::npos;
  });
  return paths;
}

}  // namespace signet

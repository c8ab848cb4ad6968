#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/export/model_files.hpp"

namespace signet {

/// True if the file is cut off, or does not match its checksums. Reads all of it.
bool is_damaged(const ModelLabels& file);

/// The model files of a board. NAME.JOB.safetensors is the model in use of each job, and
/// NAME.safetensors a copy of the newest one. Without model.file and a service, NAME is the agent's
/// first name in the working folder, and there is no copy, because the coordinator may use that
/// name.
class BoardModels {
 public:
  /// So many replaced models of each job are kept, besides those that earlier versions wrote.
  static constexpr std::size_t kReplacedMax = 5;

  /// When a model also becomes NAME.safetensors.
  enum class Copy { Always, UnlessOfOtherJob };

  BoardModels(const ModelRules& rules, const std::string& agent_name);

  /// Puts the model into use, and logs the result. Fails like ModelFiles::write().
  Status write(const TrainedModel& model, const ModelFiles::About& about, Copy copy) const;
  /// Writes NAME.safetensors again if a crash has left an earlier model of this job there.
  Status repair_copy(const TrainedModel& model, const ModelFiles::About& about) const;
  /// Saves the model of a run as NAME.JOB.training.safetensors, until one of that run is in use.
  /// Logs the result.
  void write_unused(const TrainedModel& model, const ModelFiles::About& about) const;

  /// Renames the `damaged` files in use to NAME.damaged. Of a job's file and its copy, a sound one
  /// replaces the other.
  void mend(const std::function<bool(const ModelLabels&)>& damaged) const;

  /// The model in use of a job; none if there is no readable one.
  std::optional<ModelLabels> current(const std::string& job) const;
  /// The model that write_unused() has saved; none if there is no readable one.
  std::optional<ModelLabels> in_training(const std::string& job) const;
  /// NAME.safetensors; none if there is no such copy.
  std::optional<ModelLabels> newest() const;
  /// The model in use of each job.
  std::vector<ModelLabels> in_use() const;
  /// The models of a job that were in use, the newest first.
  std::vector<ModelLabels> replaced(const std::string& job) const;
  /// The files of all jobs and runs, without diverged models.
  std::vector<std::string> list() const;
  /// NAME followed by `suffix`, for other files of this board.
  std::string path_with(const std::string& suffix) const;

  // An adapted model has learned from all samples. Its reference is a copy that was adapted without
  // the held-out ones, and stands for it in comparisons.
  Status write_reference(const TrainedModel& model, std::span<const float> reference) const;
  std::optional<std::vector<float>> read_reference(const TrainedModel& model) const;

 private:
  std::string job_path(const std::string& job) const;
  std::string reference_path(const std::string& job, const std::string& digest) const;
  std::optional<ModelLabels> secure_newest() const;
  void delete_old(const std::string& job) const;

  bool copies_newest_;
  ModelFiles::Options options_;
  ModelFiles newest_;
};

}  // namespace signet

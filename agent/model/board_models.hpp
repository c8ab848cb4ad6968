#pragma once

#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/export/model_files.hpp"

namespace signet {

/// The model files of a board. NAME.JOB.safetensors is the model of each job, and NAME.safetensors
/// a copy of the newest one. Without model.file and a service, NAME is the agent's name in the
/// working folder, and there is no copy, because the coordinator may use that name.
class BoardModels {
 public:
  BoardModels(const ModelRules& rules, const std::string& agent_name);

  /// Logs the result.
  void write(const TrainedModel& model, const ModelFiles::About& about) const;
  /// The files of all jobs and runs, without diverged models.
  std::vector<std::string> list() const;
  /// The newest file, or without a copy of the newest model, the current file of each job.
  std::vector<ModelLabels> in_use() const;

 private:
  std::optional<ModelLabels> secure_newest() const;

  bool copies_newest_;
  ModelFiles::Options options_;
  ModelFiles newest_;
};

}  // namespace signet

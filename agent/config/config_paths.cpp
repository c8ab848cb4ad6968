#include "agent/config/config_paths.hpp"

#include <vector>

namespace signet {

AgentConfig with_paths_of(AgentConfig config, const std::string& file, const PathExists& exists) {
  const std::string folder = file.substr(0, file.rfind('/') + 1);  // "" for the working folder
  std::vector<std::string*> paths{&config.data_path, &config.key_file, &config.model.file,
                                  &config.trainer_socket, &config.privacy.ledger};
  for (auto* of_jobs : {&config.job_paths, &config.watched_paths})
    for (auto& [job, path] : *of_jobs) paths.push_back(&path);
  for (std::string* path : paths) {
    if (path->empty() || path->front() == '/') continue;
    const std::string beside = folder + *path;
    if (exists(beside) || !exists(*path)) *path = beside;
  }
  return config;
}

}  // namespace signet

#include "agent/model/run_levels.hpp"

#include <utility>

#include "agent/model/stored_model.hpp"

namespace signet {

std::optional<ModelCard> card_with_run_levels(const BoardModels& files, const Job& job,
                                              const std::string& run) {
  if (job.normalise != Normalise::Level || job.rate.horizon == Horizon::Open) return std::nullopt;
  for (const auto& file : {files.in_training(job.name), files.current(job.name)}) {
    if (!file || file->run() != run) continue;
    if (auto stored = read_stored(file)) return std::move(stored->model.card);
  }
  return std::nullopt;
}

}  // namespace signet

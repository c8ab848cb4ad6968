#include "coordinator/results/result_store.hpp"

#include <utility>

namespace signet {

Result<RunResults::Saved> recover_results(Store& store) {
  auto ending = store.ending();
  if (!ending) return ending.error();
  const auto bytes = store.blob(Blob::Quality);
  auto quality = bytes ? unpack_quality(*bytes) : bytes.error();
  if (!quality) return quality.error();
  auto evaluations = store.evaluations();
  if (!evaluations) return evaluations.error();
  return RunResults::Saved{*std::move(ending), *std::move(quality), *std::move(evaluations)};
}

Status save_result(Store& store, const ResultAction& action) {
  if (const auto* save = std::get_if<SaveEvaluation>(&action))
    return store.save_evaluation(save->evaluation);
  if (const auto* quality = std::get_if<SavedQuality>(&action))
    return store.save_blob(Blob::Quality, pack_quality(*quality));
  if (const auto* ending = std::get_if<StoredEnding>(&action)) return store.save_ending(*ending);
  return {};
}

}  // namespace signet

#include "coordinator/results/model_file.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

ExportedModel folded(ExportedModel model, const Job& job, const Normalisation& normalisation) {
  if (normalisation.whitening.units.empty()) return model;
  std::vector<float> parameters = fold_whitening(job.model, normalisation, model.parameters);
  model.digest = digest(std::span<const float>(parameters));
  model.owner = std::make_shared<const SnapshotRecord>(
      SnapshotRecord{model.round, model.digest, std::move(parameters)});
  model.parameters = model.owner->parameters;
  return model;
}

ModelCard shared_card(const Job& job, RunId run, const ExportedModel& model,
                      const Normalisation& normalisation) {
  ModelCard card = model_card(job);
  card.run = to_hex(run.value);
  add_rounds(model.round.value, privacy_plan(job), card);
  card.digest = to_hex(model.digest);
  card.tensors = model.tensors;
  card.scales_on_boards = normalises_on_boards(job);
  card.levels_on_boards = job.normalise == Normalise::Level;
  card.shared_layers_only = card.scales_on_boards || has_local_layers(job.model);
  add_data(normalisation, card);
  return card;
}

ModelFile::ModelFile(const std::string& path, Job job, RunId run, bool onnx)
    : files_(path, {.onnx = onnx}), job_(std::move(job)), run_(run) {}

std::optional<KeptModel> ModelFile::best() const {
  const auto labels = files_.best(to_hex(run_.value));
  if (!labels) return std::nullopt;
  return KeptModel{labels->path, labels->round(), labels->score()};
}

Status ModelFile::write(const ExportedModel& of_run, const Normalisation& normalisation,
                        const Dataset* test) const {
  const ExportedModel model = folded(of_run, job_, normalisation);
  ModelCard card = shared_card(job_, run_, model, normalisation);
  if (card.model.loss == LossKind::Reconstruction)
    card.normal_errors = quantiles_of_counts(model.error_counts);
  if (test != nullptr) add_data_figures(card, model.parameters, *test);
  card.rows.recording_rows_max = 0;  // The boards may have longer recordings than the test data.
  return files_.write({card, network_of(card), model.parameters}, {model.score, model.diverged});
}

}  // namespace signet

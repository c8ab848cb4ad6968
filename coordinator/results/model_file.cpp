#include "coordinator/results/model_file.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/normal_errors.hpp"

namespace signet {

ModelFile::ModelFile(const std::string& path, Source source)
    : files_(path, {.onnx = source.onnx}),
      card_(std::move(source.card)),
      privacy_(std::move(source.privacy)) {
  card_.run = to_hex(source.run.value);
}

Status ModelFile::write(const ExportedModel& model, const Normalisation& normalisation,
                        const Dataset* test) const {
  ModelCard card = card_;
  add_rounds(model.round.value, privacy_, card);
  card.digest = to_hex(model.digest);
  card.tensors = model.tensors;
  if (card.model.loss == LossKind::Reconstruction)
    card.normal_errors = quantiles_of_counts(model.error_counts);
  add_data(normalisation, card);
  return files_.write(
      finished_model(std::move(card), {model.parameters.begin(), model.parameters.end()}, test),
      {model.score, model.diverged});
}

}  // namespace signet

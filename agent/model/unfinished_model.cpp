#include "agent/model/unfinished_model.hpp"

#include <algorithm>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/places.hpp"
#include "core/export/model_labels.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

bool has_sample_of(const Dataset& data, const std::vector<std::string>& classes) {
  const auto places = places_in(classes, data.notes().classes);
  return std::ranges::any_of(data.labels(), [&](std::int32_t label) {
    return places[static_cast<std::size_t>(label)] >= 0;
  });
}

}  // namespace

bool is_model_of(const Job& job, const ModelCard& card) {
  const ModelLabels wanted{"", to_metadata(model_card(job))}, stored{"", to_metadata(card)};
  for (const char* key : {"job", "input", "layers", "loss", "outputs"})
    if (wanted.text(key) != stored.text(key)) return false;
  return true;
}

Status use_scales_of(const ModelCard& card, const Job& job, Trainer& trainer) {
  const Normalisation scales = normalisation_of(card);
  const DataSummary summary = trainer.summary();
  if (auto fits =
          check_normalisation(summary, scales, columns_count(job), summary.target_mean.size());
      !fits)
    return fits;
  const Dataset* data = trainer.data();
  if (data != nullptr && data->notes().classes_gathered && !has_sample_of(*data, scales.classes))
    return Error{ErrorKind::Mismatch, "no sample belongs to any of the model's classes"};
  trainer.set_normalisation(scales);
  return {};
}

Result<UnfinishedModel> load_unfinished(const std::string& path, const std::string& job_text,
                                        const std::string& agent_name,
                                        const TrainerFactory& make_trainer) {
  auto job = parse_stored_job(job_text, kJobToAdaptKey);
  if (!job) return job.error();
  const auto bytes = read_file(path);
  auto shared = bytes ? read_model_file(*bytes) : Result<TrainedModel>(bytes.error());
  if (!shared) return shared.error();
  if (!job->training.adapt || !is_model_of(*job, shared->card))
    return Error{ErrorKind::Mismatch, "the job settings in the file do not match the model"};
  job->data.media.backbone_file = shared->card.data.media.backbone_file;
  auto trainer = make_trainer(*job, agent_name);
  if (!trainer) return trainer.error();
  if (auto used = use_scales_of(shared->card, *job, **trainer); !used) return used.error();
  return UnfinishedModel{*std::move(job), *std::move(shared), *std::move(trainer)};
}

}  // namespace signet

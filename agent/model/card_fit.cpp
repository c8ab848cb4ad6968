#include "agent/model/card_fit.hpp"

#include <algorithm>

#include "core/data/dataset.hpp"
#include "core/data/places.hpp"
#include "core/export/model_labels.hpp"
#include "core/job/job_card.hpp"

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

}  // namespace signet

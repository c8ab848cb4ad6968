#include "core/predict/own_levels.hpp"

#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/levels.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/stream.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

DataSpec unlabelled_settings(const ModelCard& card) {
  DataSpec spec = input_settings(card);
  if (!spec.label_column.empty()) spec.ignored_columns.push_back(spec.label_column);
  spec.label_column.clear();
  spec.table.label_from = LabelSource::Column;
  spec.normal_class.clear();
  spec.class_names.clear();
  spec.classes = 0;
  spec.gathers_classes = false;
  return spec;
}

Status add_own_levels(const Dataset& data, ModelCard& card) {
  if (auto enough = check_normal_samples(data, card.data); !enough) return enough;
  const Normalisation shared = normalisation_of(card);
  DataSummary summary = data.summarise(0);
  summary.levels = levels_of(data, card.data);
  if (auto fits = check_normalisation(summary, shared, data.columns_count(), 0); !fits) return fits;
  const Normalisation own = own_normalisation(summary, shared);
  const std::size_t rows = card.inputs_count() / card.columns_count();
  card.normalisation.mean = for_windows(own.mean, rows);
  card.scales_on_boards = card.levels_on_boards = card.shared_layers_only = false;
  // These are figures of the fleet, or of the coordinator's test data.
  card.missing.clear();
  card.seen = {};
  return {};
}

Status learn_levels(const std::string& path, const DataFiles& files,
                    const std::function<void(const std::string&)>& warn, ModelCard& card) {
  const DataSpec spec = unlabelled_settings(card);
  auto sources = find_unlabelled(spec, {path}, files);
  if (!sources) return sources.error();
  Reading reading{spec, files, {.answers = false}};
  const auto data = load_dataset(reading, *std::move(sources), Part::Any, {});
  if (!data) return data.error();
  for (const std::string& line : reservations(data->notes())) warn(line);
  if (const std::string doubt = levels_warning(*data, card.data); !doubt.empty()) warn(doubt);
  if (auto added = add_own_levels(*data, card); !added) return added;
  add_data_figures(card, {}, *data);
  return {};
}

}  // namespace signet

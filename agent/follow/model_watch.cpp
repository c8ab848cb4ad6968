#include "agent/follow/model_watch.hpp"

#include <set>
#include <vector>

#include "agent/model/board_labels.hpp"
#include "core/base/text.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"
#include "core/predict/alarms/threshold.hpp"

namespace signet {
namespace {

std::string outputs_text(const ModelCard& card) {
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy:
      return card.data.label_column.empty() ? "classes"
                                            : "the class " + names_text({card.data.label_column});
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError: return names_text(card.data.target_columns);
    case LossKind::Reconstruction: break;
  }
  return "anomalies";
}

/// The columns of the table: the inputs of a category, such as "wind=N", have one.
std::vector<std::string> input_columns(const ModelCard& card) {
  std::set<std::string> names;
  for (const std::string& name : source_columns(card.data, card.feature_names))
    names.insert(card.data.table.categories.empty() ? name : name.substr(0, name.find('=')));
  return {names.begin(), names.end()};
}

DataSpec without_classes(DataSpec spec) {
  spec.classes = 0;
  spec.class_names.clear();
  spec.gathers_classes = false;
  return spec;
}

std::string origin_text(const std::string& path, const ModelCard& card) {
  const auto labels = read_labels(path);
  // The file may have been replaced since it was loaded.
  const std::string run = labels && labels->run() == card.run ? labels->text(kRunNameKey) : "";
  if (run.empty()) return "round " + std::to_string(card.round);
  return "run " + printable(run) + " (" + counted(card.round, "round") + ")";
}

}  // namespace

bool ModelWatch::has_changed() const {
  const auto state = file_state(options_.model);
  return state && state != loaded_;
}

Result<ServedModel> ModelWatch::load() {
  loaded_ = file_state(options_.model);
  auto model = load_model(options_, io_);
  if (!model) return model.error();
  if (auto usable = check_options(options_, model->card); !usable) return usable.error();
  Predictor predictor(std::move(*model));
  const auto threshold = find_threshold(options_, io_, predictor);
  if (!threshold) return threshold.error();
  if (auto usable = check_alarms(options_, predictor.card(), *threshold); !usable)
    return usable.error();
  std::string origin = origin_text(options_.model, predictor.card());
  return ServedModel{std::move(predictor), *threshold, std::move(origin)};
}

std::string objection_to_model(const ModelCard& next, const ModelCard& used) {
  if (next.data.format != used.data.format)
    return "it reads the format " + next.data.format + " instead of " + used.data.format;
  if (input_columns(next) != input_columns(used))
    return "it has other columns: " + names_text(input_columns(next)) + " instead of " +
           names_text(input_columns(used));
  if (outputs_text(next) != outputs_text(used) ||
      next.data.target_columns != used.data.target_columns)
    return "it predicts " + outputs_text(next) + " instead of " + outputs_text(used);
  if (next.data.series.group_column != used.data.series.group_column)
    return "it has another data.group";
  return "";
}

bool reads_alike(const ModelCard& a, const ModelCard& b) {
  return without_classes(input_settings(a)) == without_classes(input_settings(b));
}

}  // namespace signet

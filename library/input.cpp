#include <utility>

#include <signet/input.hpp>

#include "core/input/stream.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/predict/trained_inputs.hpp"
#include "library/model_state.hpp"

namespace signet {

inline namespace v1 {

std::vector<float> read_samples(const Model& model, const std::string& path,
                                const std::string& encoding) {
  const auto trained = trained_inputs(model.state_->predictor.card());
  DataSpec spec = input_settings(model.state_->predictor.card());
  if (!spec.series.derives()) spec.table.logarithms.clear();  // Model::predict() takes them.
  DataFiles files = plain_files();
  files.encoding = encoding;
  auto features = read_features(spec, path, files, trained ? &*trained : nullptr);
  if (!features) throw SignetError(features.error().message);
  return *std::move(features);
}

}  // namespace v1

}  // namespace signet

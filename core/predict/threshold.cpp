#include "core/predict/threshold.hpp"

#include <string>
#include <utility>
#include <vector>

#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/stream.hpp"
#include "core/predict/normal_errors.hpp"

namespace signet {
namespace {

/// The data are loaded like test data, with the same limit of unreadable lines.
Result<std::vector<ErrorQuantile>> quantiles_on(const std::string& path, const PredictIo& io,
                                                Predictor& predictor) {
  const DataSpec spec = input_settings(predictor.card());
  auto sources = find_unlabelled(spec, {path}, io.files.list);
  if (!sources) return sources.error();
  Reading reading{.spec = spec, .files = io.files, .answers = false};
  const auto data = load_dataset(reading, *std::move(sources), Part::Any, {});
  if (!data) return data.error();
  for (const std::string& line : reservations(data->notes())) io.warn(line);
  return quantiles_of(errors_on(predictor, *data));
}

}  // namespace

Result<std::optional<double>> find_threshold(const PredictOptions& options, const PredictIo& io,
                                             Predictor& predictor) {
  if (predictor.card().model.loss != LossKind::Reconstruction) return std::optional<double>();
  const Result<std::vector<ErrorQuantile>> quantiles =
      options.normal ? quantiles_on(*options.normal, io, predictor)
                     : predictor.card().normal_errors;
  if (!quantiles) return quantiles.error();
  if (quantiles->empty()) {
    const std::string text =
        options.model +
        ": has no threshold for anomalies, because the model was not evaluated on normal data; use "
        "a "
        "board's copy of the model, or name a file of normal data: --normal FILE";
    if (options.false_alarms) return Error{ErrorKind::Missing, text};
    io.warn(text);
    return std::optional<double>();
  }
  const double share = options.false_alarms.value_or(0.01);
  if (share < quantiles->back().share_above)
    io.warn("there are too few normal data for this false alarm rate, which needs about " +
            std::to_string(static_cast<std::uint64_t>(1 / quantiles->back().share_above)) +
            " samples; using their largest error as the threshold");
  return std::optional(threshold_for(*quantiles, share));
}

}  // namespace signet

#include "core/predict/alarms/threshold.hpp"

#include <string>
#include <utility>
#include <vector>

#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/stream.hpp"
#include "core/predict/alarms/alarms.hpp"
#include "core/predict/alarms/board_baseline.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

// The data are loaded like test data, with the same limit of unreadable lines.
Status learn_normal(const std::string& path, const PredictIo& io, Predictor& predictor) {
  const DataSpec spec = input_settings(predictor.card());
  auto sources = find_unlabelled(spec, {path}, io.files);
  if (!sources) return sources.error();
  Reading reading{spec, io.files, {.answers = false}};
  reading.needs_normal_rows = true;
  const auto data = load_dataset(reading, *std::move(sources), Part::Any, {});
  if (!data) return data.error();
  for (const std::string& line : reservations(data->notes())) io.warn(line);
  auto errors =
      predictor.card().has_running_inputs() ? std::vector<double>() : errors_on(predictor, *data);
  TrainedModel model = std::move(predictor).release();
  admit_training_figures(model.card);
  model.card.normal_errors = quantiles_of(std::move(errors));
  model.card.rows.usual = data->notes().rows.usual;
  predictor = Predictor(with_baseline(std::move(model), *data));
  return {};
}

Result<std::optional<double>> find_threshold(const PredictOptions& options, const PredictIo& io,
                                             Predictor& predictor) {
  if (predictor.card().model.loss != LossKind::Reconstruction) {
    // This is no refusal, because predict.env gives its options to the services of all jobs.
    if (options.false_alarms)
      io.warn("--false-alarms has no effect, because " + options.model + " is no anomaly model" +
              (names_faults(predictor.card())
                   ? "; for fewer alarms of faults, raise alarms.probability in the job, and train "
                     "again"
                   : ""));
    return std::optional<double>();
  }
  if (options.normal)
    if (auto learned = learn_normal(*options.normal, io, predictor); !learned)
      return learned.error();
  const std::vector<ErrorQuantile>& quantiles = predictor.card().normal_errors;
  const std::string remedy =
      "use the model file that a board saved, or give a file of normal data with --normal FILE";
  if (quantiles.empty()) {
    const std::string text =
        options.model +
        ": has no threshold for anomalies, because the model was not evaluated on normal data; " +
        remedy;
    if (options.false_alarms) return Error{ErrorKind::Missing, text};
    io.warn(text);
    return std::optional<double>();
  }
  if (predictor.card().has_running_inputs() && predictor.card().baseline.empty())
    io.warn(options.model +
            ": is the model that all boards share, so it has no baseline (statistics of one "
            "board's normal data) and finds fewer anomalies; " +
            remedy);
  const double share = options.false_alarms.value_or(predictor.card().false_alarms.value_or(
      options.watches ? Alarms::kWatcherFalseAlarms : Alarms::kFalseAlarms));
  if (share < quantiles.back().share_above)
    io.warn("there are too few normal samples (only about " +
            std::to_string(static_cast<std::uint64_t>(1 / quantiles.back().share_above)) +
            ") for this false alarm rate; the threshold is set to the highest anomaly score among "
            "them");
  return std::optional(threshold_for(quantiles, share));
}

}  // namespace signet

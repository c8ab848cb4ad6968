#include "agent/model/good_night.hpp"

#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "core/base/from_text.hpp"
#include "core/config/text.hpp"

namespace signet {
namespace good_night_detail {

/// The figure that judges a model, and its key in the model file.
std::pair<const char*, std::optional<double>> error_of(const ModelScore& score) {
  if (score.accuracy)
    return {score.balanced_accuracy ? "board_balanced_mistakes" : "board_mistakes",
            score.mistakes()};
  if (score.mean_error) return {"board_mean_error", score.mean_error};
  return {"board_loss", score.loss};
}

}  // namespace good_night_detail

void add_night_score(const ModelScore& score, Metadata& metadata) {
  if (const auto [key, error] = good_night_detail::error_of(score); error && std::isfinite(*error))
    metadata.emplace_back(key, config::toml_number(*error));
}

std::optional<double> night_error(const ModelScore& score) {
  return good_night_detail::error_of(score).second;
}

std::optional<double> saved_night_error(const ModelLabels& file, const ModelScore& like) {
  return from_text<double>(file.text(good_night_detail::error_of(like).first));
}

void add_nights(const Candidate& candidate, const ModelScore& score, const ModelLabels& in_use,
                Evidence& evidence) {
  // A forecast holds out its newest samples, so each night's error is that of other days.
  if (!candidate.may_be_held || evidence.has_periods || candidate.job.data.series.forecasts())
    return;
  evidence.tonight = night_error(score);
  evidence.is_holding = candidate.is_holding;
  evidence.good_night = saved_night_error(in_use, score);
}

std::string worse_night_text(const Evidence& evidence, const std::string& figures) {
  const double good = evidence.good_night.value_or(0);
  return fmt::format(
      "the night is much worse than that of the old model, which then had {}; the new model has {}",
      evidence.compared.mistakes.classes.empty() ? fmt::format("{:.3g}", good)
                                                 : fmt::format("{:.1f} %", 100 * (1 - good)),
      figures);
}

}  // namespace signet

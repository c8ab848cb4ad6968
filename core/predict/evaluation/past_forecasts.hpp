#pragma once

#include <optional>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/input/stream.hpp"
#include "core/predict/answer_stream.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// What `predict` gives for the samples of a data set.
struct PastAnswers {
  /// [samples, outputs]. Empty if the model is no forecast of changes, so that its answers are
  /// those of its network.
  std::vector<float> forecasts = {};
  std::optional<IntervalCounts> inside = {};  ///< of any regression, with a coverage
};

/// `data` are the samples of `sources`, which are read once for a forecast of changes; `visit`, if
/// set, then gets all answers too. Fails like stream_samples(), and with Mismatch if the files have
/// changed.
Result<PastAnswers> past_answers(Predictor& predictor, const Dataset& data, const Sources& sources,
                                 const DataFiles& files, std::optional<double> coverage = {},
                                 const AnswerReader::Visit& visit = {});

}  // namespace signet

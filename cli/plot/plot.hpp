#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "cli/plot/time_line.hpp"
#include "core/input/sources.hpp"
#include "core/predict/answer_stream.hpp"
#include "core/predict/evaluation/evaluation.hpp"

namespace signet {

/// The samples of a forecast that a simulation has held out.
struct NewestSamples {
  std::size_t count = SIZE_MAX;
  std::optional<std::int64_t> from_ms = {};  ///< replaces the count if the log has dates
};

/// A model with the data that it is judged on.
struct PlotInput {
  Predictor& predictor;
  const Dataset& samples;
  const Evaluation& evaluation;  ///< of these samples
  /// Their files. Forecasts and alarms are drawn as `predict` gives them, and so need these.
  std::optional<Sources> sources = {};
  std::string board = {};
  NewestSamples newest = {};
  std::optional<double> coverage = {};   ///< none: 80 %, if the model has intervals
  std::optional<double> threshold = {};  ///< see find_threshold()
  bool fixed_threshold = false;
  std::optional<std::string> labels = {};     ///< see count_alarms()
  std::string encoding = {};                  ///< of the sources; "": as the model says
  const plot::TimeLine* time_line = nullptr;  ///< of a model of faults
};

/// Takes the answers of `predict` with this coverage; `visit` is empty if none are wanted.
struct AnswerWatcher {
  std::optional<double> coverage = {};
  AnswerReader::Visit visit = {};
};

/// The picture of a model's result on the data of one or more boards.
class Plot {
 public:
  virtual ~Plot() = default;
  /// For a caller that reads input.sources anyway, so that the next add() need not. `input` must
  /// live until then, and its evaluation may still change.
  virtual AnswerWatcher watch(const PlotInput& /*input*/) { return {}; }
  /// Fails like stream_samples(), and has then added nothing.
  virtual Status add(const PlotInput& input) = 0;
  /// `about` names the model and the data, and `quality` is their result. Needs an input.
  virtual std::string svg(const std::string& about, const Quality& quality) const = 0;
};

/// The kind of picture that suits the model. All inputs must have its outputs.
std::unique_ptr<Plot> make_plot(const ModelCard& card);

inline constexpr const char* kPlotHelp = "Draw the result as an SVG picture";

/// Appends a line to `errors` unless the file of --plot ends in .svg.
void check_plot_option(const std::optional<std::string>& path, std::string& errors);

}  // namespace signet

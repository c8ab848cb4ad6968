#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <signet/error.hpp>

namespace signet {
inline namespace v1 {

struct Prediction;
struct PredictionOptions;

/// A trained model. Use one object per thread.
class Model {
 public:
  /// Reads a model file of Signet. Throws SignetError if it cannot be read or used.
  explicit Model(const std::string& path);
  Model(Model&& other) noexcept;
  Model& operator=(Model&& other) noexcept;
  ~Model();

  /// Number of inputs of a sample.
  std::size_t inputs_count() const;
  /// Number of outputs of a sample.
  std::size_t outputs_count() const;
  /// In the order of the inputs, or of the columns of a window; empty if they have no names.
  const std::vector<std::string>& input_names() const;
  /// In the order of the outputs; empty if the model has no classes, or these have no names.
  const std::vector<std::string>& class_names() const;

  /// Outputs of the network for one or more samples, one sample after the other. predict_log()
  /// also blends forecasts with the trivial answer, as `signet predict` does.
  ///
  /// `inputs` are in their original units; NaN and the job's data.missing are missing values. If
  /// samples are windows, all values of the first column come first. The outputs of a classifier
  /// are the probabilities of the classes, those of a regression the targets in their units, for a
  /// curve step after step. A reconstruction (anomaly detector) has one output, the score of
  /// `signet predict`. Throws SignetError if the number of values is not a multiple of
  /// inputs_count().
  std::vector<float> predict(std::span<const float> inputs);

 private:
  friend std::vector<float> read_samples(const Model& model, const std::string& path,
                                         const std::string& encoding);
  friend void predict_log(Model& model, const std::string& path,
                          const std::function<void(const Prediction&)>& take,
                          const PredictionOptions& options);

  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace v1
}  // namespace signet

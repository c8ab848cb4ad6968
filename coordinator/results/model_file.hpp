#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/export/model_files.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The parameters of a run after a certain round, with their test results.
struct ExportedModel {
  RoundId round;  ///< x_k with k = round
  std::uint64_t digest = 0;
  std::span<const float> parameters;
  ModelScore score = {};
  SharedTensors tensors = {};  ///< of an external model
  bool diverged = false;       ///< the run has ended for this reason
  /// For a reconstruction without test data: HoldoutResult::error_counts of this model, or else of
  /// the last one that boards evaluated.
  std::vector<double> error_counts = {};
};

/// The exported model of a run: completes parameters to a model, and gives it to ModelFiles.
class ModelFile {
 public:
  struct Source {
    RunId run;
    ModelCard card;     ///< without round, digest and normalisation, which depend on the model
    bool onnx = false;  ///< also write "NAME.onnx", for other programs
    std::optional<PrivacyPlan> privacy = {};
  };
  ModelFile(const std::string& path, Source source);

  const std::string& path() const { return files_.path(); }
  /// The file with the best evaluated model of this run, if there is one.
  std::optional<ModelLabels> best() const { return files_.best(card_.run); }
  /// `test` are the test data, which the file describes (see finished_model()); null if there are
  /// none. Fails like ModelFiles::write().
  Status write(const ExportedModel& model, const Normalisation& normalisation,
               const Dataset* test) const;

 private:
  ModelFiles files_;
  ModelCard card_;
  std::optional<PrivacyPlan> privacy_;
};

}  // namespace signet

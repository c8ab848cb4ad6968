#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/model/file/model_card.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/model/network.hpp"

namespace signet {

/// The parameters of a run after a certain round, with their test results.
struct ExportedModel {
  RoundId round;  ///< x_k with k = round
  std::uint64_t digest = 0;
  std::span<const float> parameters;
  std::optional<double> test_accuracy, test_loss;
  SharedTensors tensors = {};  ///< of an external model
};

/// The exported model of a run, a safetensors file. It never overwrites a more valuable model: that
/// of another run is renamed with its date, and one of the same run with better test results
/// becomes "NAME.best.safetensors".
class ModelFile {
 public:
  struct Source {
    RunId run;
    ModelCard card;  ///< without round, digest and normalisation, which depend on the model
    std::vector<ParameterBlock> blocks;
    bool onnx = false;  ///< also write "NAME.onnx", for other programs
  };
  /// `path` must end with ".safetensors". If it is a symbolic link to such a file, all files are
  /// written beside that one.
  ModelFile(const std::string& path, Source source);

  const std::string& path() const { return path_; }
  std::string best_path() const;
  std::string onnx_path() const;
  /// `test` are the test data, which the file describes (see finished_model()); null if there are
  /// none. Fails with Mismatch if a parameter is not finite, or like write_keeping(); existing
  /// files do not change then.
  Status write(const ExportedModel& model, const Normalisation& normalisation,
               const Dataset* test) const;

 private:
  TrainedModel finished(const ExportedModel& model, const Normalisation& normalisation,
                        const Dataset* test) const;
  Bytes content_of(const ExportedModel& model, const ModelCard& card) const;
  Status replace(const ExportedModel& model, const Bytes& content) const;
  Status write_onnx(const TrainedModel& model, bool keeps_earlier) const;

  std::string path_;
  Source source_;
};

}  // namespace signet

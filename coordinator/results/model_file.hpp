#pragma once

#include <optional>
#include <string>

#include "coordinator/results/exported_model.hpp"
#include "core/base/result.hpp"
#include "core/export/model_files.hpp"
#include "core/job/job.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// See fold_whitening().
ExportedModel folded(ExportedModel model, const Job& job, const Normalisation& normalisation);

/// The card of a model of `run`, with the parts that all boards share.
ModelCard shared_card(const Job& job, RunId run, const ExportedModel& model,
                      const Normalisation& normalisation);

/// The exported model of a run: completes parameters to a model, and gives it to ModelFiles.
class ModelFile {
 public:
  /// `onnx`: also write "NAME.onnx", for other programs.
  ModelFile(const std::string& path, Job job, RunId run, bool onnx);

  const std::string& path() const { return files_.path(); }
  /// The file with the best evaluated model of this run, if there is one.
  std::optional<KeptModel> best() const;
  /// `test` are the test data, which the file describes (see add_data_figures()); null if there are
  /// none. Fails like ModelFiles::write().
  Status write(const ExportedModel& of_run, const Normalisation& normalisation,
               const Dataset* test) const;

 private:
  ModelFiles files_;
  Job job_;
  RunId run_;
};

}  // namespace signet

#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/job/job.hpp"
#include "core/model/file/trained_model.hpp"
#include "simulation/boards.hpp"
#include "simulation/trace.hpp"

namespace signet {

struct ExportedFiles {
  std::vector<std::string> paths;  ///< of the final model, and then of the boards' models
  std::map<std::string, std::string> board_of_path;
  std::optional<KeptModel> best;  ///< an earlier model with a better result
};

/// Fails if export_models() could not write to `path`, or the job's model not as ONNX.
Status check_export(const std::string& path, const Job& job);

/// The model that a board of the fleet would use.
TrainedModel model_of_board(const Job& job, const ReadyFleet& fleet, const Trace& trace,
                            std::size_t board);

/// Writes the final and the best model of a simulation as a coordinator does. `path` is
/// NAME.safetensors, or NAME.onnx for both files. Ranges of inputs and the errors of normal samples
/// are those of all boards' data.
///
/// With normalises_on_boards() or local layers, NAME.safetensors has only what the boards share,
/// and each board's complete model is NAME.BOARD.safetensors. With training.adapt, that file is the
/// board's adapted copy, or the shared model if the board keeps it.
///
/// `fleet` has no boards if the model is external. Fails like ModelFiles::write().
Result<ExportedFiles> export_models(const std::string& path, const Job& job,
                                    const ReadyFleet& fleet, const Trace& trace);

}  // namespace signet

#include "cli/simulate_export.hpp"

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/export/model_files.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/normal_errors.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace simulate_export_detail {

constexpr std::size_t kErrorsMax = 100'000;  // samples whose reconstruction is measured

std::string model_path(const std::string& path) {
  return std::filesystem::path(path).replace_extension(kModelSuffix).string();
}

/// ModelFiles has its own use for two marks.
std::string board_path(const std::string& path, const std::string& board) {
  const bool reserved = board == "best" || board == "diverged";
  return marked_path(path, reserved ? "board-" + board : board);
}

/// Each result is a run of its own, so that ModelFiles keeps the model of another job.
ModelCard card_of(const Job& job, const Trace& trace) {
  ModelCard card = model_card(job);
  card.run = to_hex(mix(hash_text(canonical_text(job)), trace.digest));
  add_rounds(trace.rounds, privacy_plan(job), card);
  card.digest = to_hex(trace.digest);
  card.tensors = trace.model.tensors;
  return card;
}

/// Adds the inputs of one more board, which has `share` of all samples so far.
void merge_inputs(const ModelCard& board, float share, ModelCard& all) {
  if (board.seen.low.empty()) return;
  if (all.seen.low.empty()) {
    all.seen = board.seen;
    all.missing = board.missing;
  }
  for (std::size_t i = 0; i < all.seen.low.size(); ++i) {
    all.seen.low[i] = std::min(all.seen.low[i], board.seen.low[i]);
    all.seen.high[i] = std::max(all.seen.high[i], board.seen.high[i]);
  }
  for (std::size_t i = 0; i < all.missing.size(); ++i)
    all.missing[i] += share * (board.missing[i] - all.missing[i]);
}

TrainedModel with_normal_errors(TrainedModel model, std::span<const ReadyBoard> boards,
                                std::size_t samples) {
  Predictor predictor(std::move(model));
  std::vector<double> errors;
  for (const ReadyBoard& board : boards) {
    const auto more = errors_on(predictor, board.data->shard(0, samples / kErrorsMax + 1));
    errors.insert(errors.end(), more.begin(), more.end());
  }
  model = std::move(predictor).release();
  model.card.normal_errors = quantiles_of(std::move(errors));
  return model;
}

/// finished_model() for the data of several boards, or of none.
TrainedModel finished_for(const ModelCard& card, std::span<const float> parameters,
                          std::span<const ReadyBoard> boards) {
  const auto finished = [&](const Dataset* data) {
    return finished_model(card, {parameters.begin(), parameters.end()}, data);
  };
  if (boards.empty()) return finished(nullptr);
  TrainedModel model = finished(boards.front().data.get());
  std::size_t samples = boards.front().data->size();
  for (const ReadyBoard& board : boards.subspan(1)) {
    samples += board.data->size();
    merge_inputs(finished(board.data.get()).card,
                 static_cast<float>(board.data->size()) / static_cast<float>(samples), model.card);
  }
  if (card.model.loss != LossKind::Reconstruction) return model;
  return with_normal_errors(std::move(model), boards, samples);
}

Status write(const ModelFiles& files, bool onnx, const TrainedModel& model,
             const ModelFiles::About& about, std::vector<std::string>& paths) {
  paths.push_back(files.path());
  if (onnx) paths.push_back(files.onnx_path());
  return files.write(model, about);
}

}  // namespace simulate_export_detail

Status check_export(const std::string& path, const Job& job) {
  if (path.ends_with(".onnx") && external_parameters(job.model) > 0)
    return Error{ErrorKind::Mismatch,
                 "--export: an external model cannot be written as .onnx; use .safetensors"};
  return check_writable(simulate_export_detail::model_path(path));
}

Result<std::vector<std::string>> export_models(const std::string& path, const Job& job,
                                               const ReadyFleet& fleet, const Trace& trace) {
  using namespace simulate_export_detail;
  const FinalModel& model = trace.model;
  const bool onnx = path.ends_with(".onnx");
  const std::string file = model_path(path);
  std::vector<std::string> paths;

  ModelCard card = card_of(job, trace);
  card.scales_on_boards = job.normalise == Normalise::Board;
  card.shared_layers_only = card.scales_on_boards || has_local_layers(job.model);
  add_data(model.normalisation, card);
  const bool complete = !card.shared_layers_only;
  const std::span<const ReadyBoard> boards = fleet.boards;
  const bool with_figures = complete && admit_training_figures(card);
  Status done = write(ModelFiles(file, {.onnx = onnx && complete}), onnx && complete,
                      finished_for(card, model.parameters, with_figures ? boards : boards.first(0)),
                      {{trace.test_accuracy, trace.test_loss}, model.diverged}, paths);
  for (std::size_t i = 0; done && !complete && i < boards.size(); ++i) {
    ModelCard own = card_of(job, trace);
    add_data(boards[i].normalisation, own);
    done = write(ModelFiles(board_path(file, boards[i].name), {.onnx = onnx}), onnx,
                 finished_for(own, model.parameters_of(i), boards.subspan(i, 1)), {}, paths);
  }
  if (!done) return done.error();
  return paths;
}

}  // namespace signet

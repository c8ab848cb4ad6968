#include "cli/simulate/simulate_export.hpp"

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "agent/model/own_model.hpp"
#include "coordinator/results/model_file.hpp"
#include "core/base/digest.hpp"
#include "core/base/margins.hpp"
#include "core/base/random.hpp"
#include "core/export/model_files.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/evaluation/trained_part.hpp"
#include "core/predict/intervals/held_out_errors.hpp"
#include "core/predict/predictor.hpp"
#include "core/predict/trained_inputs.hpp"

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

/// Adds the inputs of one more board, which has `share` of all samples so far.
void merge_inputs(const ModelCard& board, float share, ModelCard& all) {
  if (board.rests_at_zero != all.rests_at_zero) all.rests_at_zero.clear();
  all.rows.recording_rows_max =
      std::max(all.rows.recording_rows_max, board.rows.recording_rows_max);
  // One file serves all boards, so it must not miss a sensor that one of them never had.
  std::vector<std::string> lacking;
  for (const ModelCard* card : {&board, &std::as_const(all)})
    if (const auto gaps = card->rows.usual.gaps.find(group_key(""));
        gaps != card->rows.usual.gaps.end() && !card->has_normal_verdict())
      for (const auto& [column, rows] : gaps->second)
        if (rows == kEndlessGap) lacking.push_back(column);
  add_silences(board.rows.usual, all.rows.usual);
  excuse_gaps(lacking, all.rows.usual);
  if (board.seen.low.empty()) return;
  if (all.seen.low.empty()) {
    all.seen = board.seen;
    all.missing = board.missing;
  }
  all.seen.is_partial = false;
  for (std::size_t i = 0; i < all.seen.low.size(); ++i) {
    if (!has_range(board.seen, i)) continue;
    const ModelCard& before = has_range(all.seen, i) ? all : board;
    all.seen.low[i] = std::min(before.seen.low[i], board.seen.low[i]);
    all.seen.high[i] = std::max(before.seen.high[i], board.seen.high[i]);
    if (i < all.missing.size())
      all.missing[i] = before.missing[i] + share * (board.missing[i] - before.missing[i]);
  }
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
  if (card.model.loss == LossKind::Reconstruction)
    return with_normal_errors(std::move(model), boards, samples);
  std::vector<const Dataset*> data;
  for (const ReadyBoard& board : boards) data.push_back(board.data.get());
  model.card.trained_period = period_of(data);
  return with_held_out_errors(std::move(model), data);
}

/// Writes the files of one simulation.
class Exporter {
 public:
  // Each result is a run of its own, so that ModelFiles keeps the model of another job.
  Exporter(const std::string& path, const Job& job, const ReadyFleet& fleet, const Trace& trace)
      : job_(job),
        boards_(fleet.boards),
        trace_(trace),
        run_{mix(hash_text(canonical_text(job)), trace.digest)},
        onnx_(path.ends_with(".onnx")),
        final_{RoundId{trace.rounds},  digest(std::span(trace.model.parameters)),
               trace.model.parameters, trace.last,
               trace.model.tensors,    trace.model.diverged},
        complete_(!card_of(final_).shared_layers_only),
        path_(model_path(path)),
        files_(path_, {.onnx = onnx_ && complete_}) {}

  Result<ExportedFiles> write() {
    // A repeated simulation has written its best model already.
    const bool has_best = files_.best(to_hex(run_.value)).has_value();
    Status done = trace_.best && !has_best ? write_shared(*trace_.best) : Status();
    if (done) done = write_shared(final_);
    list(files_, onnx_ && complete_);
    const bool own_files =
        !complete_ || job_.training.adapt || job_.data.series.derive == Derive::Running;
    for (std::size_t i = 0; done && own_files && i < boards_.size(); ++i) done = write_board(i);
    if (!done) return done.error();
    if (const auto best = files_.best(to_hex(run_.value)); best && best->path != files_.path())
      written_.best = {best->path, best->round(), best->score()};
    return written_;
  }

  TrainedModel model_of(std::size_t i) const {
    const bool takes_best =
        trace_.best && trace_.quality.is_earlier && trace_.outcome == ModelOutcome::Useful;
    ModelCard card = card_of(takes_best ? *trace_.best : final_);
    card.scales_on_boards = card.levels_on_boards = card.shared_layers_only = false;
    add_data(boards_[i].normalisation, card);
    const auto x = takes_best ? trace_.best->parameters : trace_.model.parameters_of(i);
    const Dataset& data = *boards_[i].data;
    TrainedModel shared = own_model(std::move(card), {x.begin(), x.end()}, &data);
    if (!job_.training.adapt || !check_adaptation(job_, data)) return shared;
    auto adapted = adapted_model(job_, shared, data);
    if (adapted) return *std::move(adapted);
    log_warning("{} keeps the shared model: {}", boards_[i].name, adapted.error().message);
    return shared;
  }

 private:
  ModelCard card_of(const ExportedModel& model) const {
    return shared_card(job_, run_, model, trace_.model.normalisation);
  }

  void list(const ModelFiles& files, bool onnx) {
    written_.paths.push_back(files.path());
    if (onnx) written_.paths.push_back(files.onnx_path());
  }

  Status write_shared(const ExportedModel& model) const {
    ModelCard card = card_of(model);
    const bool with_figures = complete_ && admit_training_figures(card);
    // The last evaluation may have lacked a board.
    const bool competes = !trace_.best || model.round == trace_.best->round ||
                          is_better(trace_.best->score, model.score);
    return files_.write(
        finished_for(card, model.parameters, with_figures ? boards_ : boards_.first(0)),
        {competes ? model.score : ModelScore(), model.diverged});
  }

  Status write_board(std::size_t i) {
    const ModelFiles files(board_path(path_, boards_[i].name), {.onnx = onnx_});
    list(files, onnx_);
    for (const std::string& path : {files.path(), files.onnx_path()})
      written_.board_of_path[path] = boards_[i].name;
    return files.write(model_of(i), {});
  }

  const Job& job_;
  std::span<const ReadyBoard> boards_;
  const Trace& trace_;
  RunId run_;
  bool onnx_;
  ExportedModel final_;
  bool complete_;  // the shared model is all that a board needs
  std::string path_;
  ModelFiles files_;
  ExportedFiles written_;
};

}  // namespace simulate_export_detail

Status check_export(const std::string& path, const Job& job) {
  if (path.ends_with(".onnx") && external_parameters(job.model) > 0)
    return Error{ErrorKind::Mismatch,
                 "--export: an external model cannot be written as .onnx; use .safetensors"};
  return check_writable(simulate_export_detail::model_path(path));
}

TrainedModel model_of_board(const Job& job, const ReadyFleet& fleet, const Trace& trace,
                            std::size_t board) {
  return simulate_export_detail::Exporter("model", job, fleet, trace).model_of(board);
}

Result<ExportedFiles> export_models(const std::string& path, const Job& job,
                                    const ReadyFleet& fleet, const Trace& trace) {
  return simulate_export_detail::Exporter(path, job, fleet, trace).write();
}

}  // namespace signet

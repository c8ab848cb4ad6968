#include "cli/simulate/simulate_plot.hpp"

#include <algorithm>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "agent/model/own_model.hpp"
#include "cli/plot/plot.hpp"
#include "core/base/text.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/job/board_figures.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/threshold.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {
namespace simulate_plot_detail {

class Plotter {
 public:
  Plotter(const SimulateCommand& command, const Job& job, const Trace& trace,
          const ReadyFleet& fleet, std::span<const BoardPath> paths)
      : command_(command), job_(job), trace_(trace), boards_(fleet.boards), paths_(paths) {}

  Status add_test(Dataset test) {
    const Normalisation& run = model_.normalisation;
    if (auto aligned = test.align(run); !aligned) return aligned;
    const Normalisation scales = normalisation_for(job_, test, run);
    Predictor predictor(finished_model(card_with(scales), model_.parameters, &test));
    const auto evaluation = evaluate(predictor, test);
    if (!evaluation) return evaluation.error();
    about_ = "the shared model on the test data";
    return add({predictor, test, *evaluation}, command_.test_path.value_or(paths_.front().path),
               command_.test_path ? Part::Evaluation : Part::Test);
  }

  Status add_held_out(std::size_t i) {
    const ReadyBoard& board = boards_[i];
    if (board.split.held.empty()) return {};
    const std::vector<std::size_t> held(board.split.held.begin(), board.split.held.end());
    const Dataset samples = board.data->pick(held);
    ModelCard card = card_with(board.normalisation);
    const NewestSamples newest = newest_of(i);
    card.trained_until_ms = newest.from_ms;
    Predictor predictor(finished_model(std::move(card), parameters_of(i), board.data.get()));
    const auto evaluation = evaluate(predictor, samples);
    if (!evaluation) return evaluation.error();
    // Boards without files of their own share one log, which is drawn once.
    const std::string path = command_.boards_folder ? paths_[i].path
                             : count_ == 0          ? paths_.front().path
                                                    : "";
    about_ = "the shared model on the held-out samples of " + counted(++count_, "board");
    return add(
        {predictor, samples, *evaluation, {}, command_.boards_folder ? board.name : "", newest},
        path, Part::Train);
  }

  Status add_anomalies(std::size_t i) {
    const ReadyBoard& board = boards_[i];
    Predictor predictor(
        own_model(card_with(board.normalisation), parameters_of(i), board.data.get()));
    const PredictIo io{machine_files(), {}, [](const auto& text) { log_warning("{}", text); }, {}};
    PredictOptions options;
    options.model = board.name;
    const auto threshold = find_threshold(options, io, predictor);
    if (!threshold) return threshold.error();
    about_ = "each board's own model on the data of that board";
    return add({.predictor = predictor,
                .samples = *board.data,
                .evaluation = Evaluation(),
                .board = board.name,
                .threshold = *threshold},
               command_.boards_folder ? paths_[i].path : "", Part::Train);
  }

  Status write(const std::string& path) const {
    if (!plot_)
      return Error{ErrorKind::Missing,
                   "--plot: no board has held-out samples; add more data, or give "
                   "test data with --test"};
    const std::string svg =
        plot_->svg("Simulation of " + command_.job_file + ": " + about_, trace_.quality);
    return write_file_atomically(path, view_bytes(svg));
  }

 private:
  ModelCard card_with(const Normalisation& scales) const {
    ModelCard card = model_card(job_);
    card.scales_on_boards = card.shared_layers_only = false;
    add_data(scales, card);
    return card;
  }

  std::vector<float> parameters_of(std::size_t board) const {
    const auto parameters = model_.parameters_of(board);
    return {parameters.begin(), parameters.end()};
  }

  /// The forecasts that none of the boards with this log has trained on.
  NewestSamples newest_of(std::size_t i) const {
    NewestSamples newest{.count = 0};
    for (const ReadyBoard& board : command_.boards_folder ? boards_.subspan(i, 1) : boards_) {
      const auto& periods = board.data->periods();
      if (periods.empty() || board.split.held.empty()) continue;
      newest.count += board.split.held.size();
      const auto made_ms = [&](std::uint32_t sample) { return periods[sample].made_ms; };
      newest.from_ms =
          std::max(newest.from_ms, made_ms(std::ranges::min(board.split.held, {}, made_ms)));
    }
    return newest;
  }

  /// An empty `path` means that the samples have no files.
  Status add(PlotInput input, const std::string& path, Part part) {
    if (!plot_) plot_ = make_plot(input.predictor.card());
    if (path.empty()) return plot_->add(input);
    return read_part(job_.data, path, part, files_in_encoding(command_.encoding),
                     [&](const Sources& sources) {
                       input.sources = sources;
                       input.encoding = command_.encoding;
                       return plot_->add(input);
                     });
  }

  const SimulateCommand& command_;
  const Job& job_;
  const Trace& trace_;
  FinalModel model_ = trace_.offered();
  std::span<const ReadyBoard> boards_;
  std::span<const BoardPath> paths_;
  std::unique_ptr<Plot> plot_;
  std::string about_;
  std::size_t count_ = 0;  // of the boards with held-out samples
};

}  // namespace simulate_plot_detail

Status plot_simulation(const SimulateCommand& command, const Job& job, const Trace& trace,
                       const ReadyFleet& fleet, const SimulationData& data) {
  simulate_plot_detail::Plotter plotter(command, job, trace, fleet, data.paths);
  const bool finds_anomalies = job.model.loss == LossKind::Reconstruction;
  Status done;
  if (data.test && !finds_anomalies) {
    done = plotter.add_test(*data.test);
  } else {
    for (std::size_t i = 0; done && i < fleet.boards.size(); ++i)
      done = finds_anomalies ? plotter.add_anomalies(i) : plotter.add_held_out(i);
  }
  return done ? plotter.write(*command.plot_path) : done;
}

}  // namespace signet

#include "cli/simulate/simulate.hpp"

#include <algorithm>
#include <utility>

#include "agent/trainer/adaptation.hpp"
#include "agent/trainer/private_gradient.hpp"
#include "cli/simulate/report.hpp"
#include "cli/simulate/simulate_data.hpp"
#include "cli/simulate/simulate_export.hpp"
#include "cli/simulate/simulate_later_rows.hpp"
#include "cli/simulate/simulate_plot.hpp"
#include "cli/simulate/simulate_trainers.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/model/given_model.hpp"
#include "coordinator/results/model_file.hpp"
#include "coordinator/results/quality_watch.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/job/job_card.hpp"
#include "core/job/open_sizes.hpp"
#include "core/job/result_stops.hpp"
#include "core/job/short_run.hpp"
#include "core/job/vote_method.hpp"
#include "core/model/network.hpp"
#include "core/model/spec.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/out_of_memory.hpp"
#include "core/platform/process/process.hpp"
#include "core/rules/table.hpp"
#include "simulation/scores.hpp"

namespace signet {

namespace {

constexpr int kWarningsMax = 20;  // of the coordinator, which may repeat them in each round

ExitCode end_with(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

/// Adds the name of the job file to an error.
Error about_job(const SimulateCommand& command, const Error& error) {
  return with_prefix(command.job_file + ": ", error);
}

std::uint64_t memory_now() {
  const auto memory = resident_memory();
  return memory ? memory->now : 0;
}

/// Shows each round and measures the memory of the training.
class Watcher {
 public:
  Watcher(const SimulateCommand& command, const Job& job)
      : display_(command.progress), rounds_(job.stop.rounds), agents_(job.round.agents) {
    figures_.has_accuracy = has_accuracy(job.model.loss);
    figures_.is_of_faults = is_of_faults(job.data);
  }

  void show(const TraceRow& row) {
    if (row.test.loss) figures_.test = row.test;
    RoundReport& report = figures_.report;
    report.round = RoundId{row.round};
    report.rounds = rounds_;
    report.rate = static_cast<float>(row.rate);
    report.train_loss = row.train_loss;
    report.voters = report.live = static_cast<std::uint32_t>(agents_);
    figures_.agents_wanted = agents_;
    display_.show(steady_now(), figures_);
    if (row.round + 1 == rounds_ || row.test.loss) memory_ = memory_now();
  }

  void warn(const std::string& text) {
    if (++warnings_ > kWarningsMax) return;
    display_.clear();
    log_warning("{}{}", text, warnings_ == kWarningsMax ? " (further warnings are not shown)" : "");
  }

  void clear() { display_.clear(); }
  /// Memory at the last round minus `before`, per agent.
  std::optional<std::uint64_t> memory_per_agent(std::uint64_t before) const {
    if (memory_ < before || before == 0) return std::nullopt;
    return (memory_ - before) / agents_;
  }

 private:
  ProgressDisplay display_;
  ProgressFigures figures_;
  std::uint64_t rounds_, memory_ = 0;
  std::size_t agents_;
  int warnings_ = 0;
};

ExitCode tell(const SimulateCommand& command, const SimulateReport& report) {
  const std::string table = simulate_table(report, stdout_audience());
  const ExitCode shown = print_out(table) ? ExitCode::Done : ExitCode::Other;
  if (!command.json_file) return shown;
  const std::string json = simulate_json(report, command.rows);
  if (auto written = write_file_atomically(*command.json_file, view_bytes(json)); !written)
    return end_with(ExitCode::Other, written.error());
  return shown;
}

SimulateOptions options_of(const SimulateCommand& command, Watcher& watcher) {
  SimulateOptions options = command.options;
  options.threads = command.threads();
  options.progress = [&watcher](const TraceRow& row) { watcher.show(row); };
  options.warn = [&watcher](const std::string& text) { watcher.warn(text); };
  return options;
}

/// x_0 from the model file of the job; empty if it names none.
Result<GivenModel> read_start(const SimulateCommand& command, const Job& job,
                              const Network& network) {
  if (job.start.empty()) return GivenModel();
  auto model = load_given_model(job, command.job_file, network, read_file);
  if (!model) return about_job(command, model.error());
  for (const std::string& line : model->about) log_info("{}", line);
  for (const std::string& line : model->reservations) log_warning("{}", line);
  return model;
}

bool needs_data_afterwards(const SimulateCommand& command, const Job& job) {
  return !command.trainer && (command.compare || command.export_path || command.plot_path ||
                              command.test_from || job.training.adapt);
}

void note_boards_that_cannot_adapt(const Job& job, const ReadyFleet& fleet) {
  const auto lacks_class = [&job](const ReadyBoard& board) {
    return board.data->size() > 0 && !check_adaptation(job, *board.data);
  };
  if (fleet.boards.size() > 1 && std::ranges::all_of(fleet.boards, lacks_class))
    return log_info("each board uses the shared model until it has enough samples of every class");
  int count = 0;
  for (const ReadyBoard& board : fleet.boards)
    if (const auto possible = check_adaptation(job, *board.data);
        !possible && ++count <= kWarningsMax)
      log_info("{} keeps the shared model: {}", board.name, possible.error().message);
  if (count > kWarningsMax)
    log_info("in total, {} boards keep the shared model because they cannot adapt it", count);
}

/// For boards with too few held-out samples to send a result.
void evaluate_directly(const Job& job, const ReadyFleet& fleet, Trace& trace) {
  HeldOutScorer scorer(job, fleet);
  for (std::size_t i = 0; i < fleet.boards.size(); ++i)
    scorer.add(i, trace.model.parameters_of(i), fleet.boards[i].normalisation);
  if (scorer.boards().empty()) return;
  QualityWatch watch(job);
  watch.add_evaluation(RoundId{trace.rounds}, scorer.quality());
  const Quality of_run = std::exchange(trace.quality, watch.quality());
  trace.quality.weakest = of_run.weakest;
  // Only these say whether the faults are learned.
  if (of_run.is_of_faults)
    for (const std::string& text : of_run.warnings) add_warning_once(text, trace.quality);
  trace.last = trace.quality.score;
  if (trace.quality.samples < kGroupMin * trace.quality.boards)
    trace.quality.warnings.push_back("The result is rough, because it comes from only " +
                                     counted(trace.quality.samples, "held-out sample") +
                                     ". Real boards would not report it: raise evaluate.holdout.");
}

Status add_comparison(const Job& job, const SimulateOptions& options, const ReadyFleet& fleet,
                      std::optional<Dataset> test, SimulateReport& report) {
  if (test)
    if (auto aligned = test->align(report.trace.model.normalisation); !aligned) return aligned;
  log_info(
      "for comparison, now training with the Adam optimiser{} on the pooled data and on each "
      "board's own data",
      job.privacy.enabled() ? " (without differential privacy)" : "");
  auto comparison = compare(job, fleet, std::move(test), report.trace, options);
  if (!comparison) return comparison.error();
  report.comparison = *std::move(comparison);
  return {};
}

/// Writes the model and the picture first, which a long comparison should not delay. The figures
/// are shown even if that fails.
ExitCode finish_run(const SimulateCommand& command, const Job& job, const SimulateOptions& options,
                    SimulationData data, SimulateReport report) {
  ReadyFleet fleet;
  const bool lacks_result = report.held_out && !command.trainer && !report.trace.quality.score.loss;
  if (lacks_result || needs_data_afterwards(command, job))
    fleet = ready_fleet(job, data.boards, report.trace.model.normalisation);
  if (lacks_result) evaluate_directly(job, fleet, report.trace);
  if (job.training.adapt) note_boards_that_cannot_adapt(job, fleet);
  Result<ExportedFiles> written = ExportedFiles();
  if (command.export_path) written = export_models(*command.export_path, job, fleet, report.trace);
  if (written) report.files = *written;
  Status plotted;
  if (command.test_from) {
    auto backtest = run_backtest(command, job, fleet, data.paths, report.trace);
    if (!backtest) return end_with(ExitCode::Data, backtest.error());
    report.backtest = *std::move(backtest);
    report.held_out = report.held_out && !report.is_of_later_rows();
  } else if (command.plot_path) {
    plotted = plot_simulation(command, job, report.trace, fleet, data);
  }
  if (command.compare && !fleet.boards.empty())
    if (auto added = add_comparison(job, options, fleet, std::move(data.test), report); !added)
      return end_with(ExitCode::Data, added.error());
  const ExitCode told = tell(command, report);
  if (!plotted) log_error_lines(plotted.error().message);
  if (!written) return end_with(ExitCode::Other, written.error());
  return plotted ? told : ExitCode::Other;
}

/// Files, pictures and comparisons use the models as boards get them.
Trace with_folded_models(Trace trace, const Job& job) {
  FinalModel& model = trace.model;
  if (trace.best) trace.best = folded(*trace.best, job, model.normalisation);
  model.parameters = fold_whitening(job.model, model.normalisation, model.parameters);
  model.normalisation.whitening = {};
  return trace;
}

ExitCode train_on(SimulationData data, const SimulateCommand& command, const Job& given,
                  const Network& network) {
  auto start = read_start(command, given, network);
  const auto complete = start ? with_outcome_for(given, start->tensors) : start.error();
  if (!complete) return end_with(ExitCode::Configuration, complete.error());
  const Job& job = *complete;

  Watcher watcher(command, job);
  const std::uint64_t before = memory_now();
  const Instant begun = steady_now();
  SimulateOptions options = options_of(command, watcher);
  options.start = std::move(start->parameters);
  options.start_tensors = start->tensors;
  options.start_terms = start->terms;
  const bool held_out = !data.test && job.evaluate.holdout;
  const bool keeps_test = command.compare || command.plot_path;
  auto trace =
      simulate(job, data.boards, keeps_test ? data.test : std::exchange(data.test, {}), options);
  watcher.clear();
  if (!trace) return end_with(ExitCode::Data, trace.error());

  SimulateReport report;
  report.trace = with_folded_models(*std::move(trace), job);
  report.held_out = held_out;
  report.privacy = privacy_plan(job);
  report.method = command.method;
  report.dimension = network.dimension();
  report.agents = job.round.agents;
  report.seconds = seconds(steady_now() - begun);
  if (!command.options.baseline) report.memory_per_agent_bytes = watcher.memory_per_agent(before);
  if (const auto memory = resident_memory()) report.memory_peak_bytes = memory->peak;
  return finish_run(command, job, options, std::move(data), std::move(report));
}

/// By the user's own programs, one for each board.
ExitCode train_externally(SimulateCommand command, const Job& job, const Network& network) {
  if (!command.trainer)
    return end_with(ExitCode::Usage,
                    {ErrorKind::Missing,
                     "--trainer is needed: the job's model is external, so give the command of the "
                     "program that trains it"});
  command.options.make_trainer = trainers_by(*command.trainer, job.round.agents);
  // Threads only wait for the programs.
  command.options.threads = job.round.agents;
  return train_on({external_boards(job), std::nullopt}, command, job, network);
}

Status check_judging(const SimulateCommand& command, const Job& job, bool has_test) {
  if (has_test && has_local_layers(job.model))
    return Error{ErrorKind::Mismatch,
                 "a model with per-board layers (trainable = \"local\") cannot be evaluated on "
                 "test data; leave out the test data, and set evaluate.holdout = 0.1"};
  if (has_test || job.evaluate.holdout) return {};
  const std::string remedy = job.privacy.enabled()
                                 ? "give --test"
                                 : "give --test, or set evaluate.holdout = 0.1 in the job";
  if (command.compare) return Error{ErrorKind::Missing, "--compare needs test data: " + remedy};
  if (command.plot_path && !command.test_from && job.model.loss != LossKind::Reconstruction)
    return Error{ErrorKind::Missing, "--plot needs test data: " + remedy};
  if (stops_by_result(job))
    return Error{ErrorKind::Mismatch,
                 "stop.target_accuracy and stop.patience need test data: " + remedy};
  if (command.test_from) return {};
  log_info("the model's quality is not measured, because there are no test data; {}", remedy);
  return {};
}

/// `job` for the boards that were found.
Result<Job> job_for(const SimulateCommand& command, const Job& job,
                    const std::vector<BoardPath>& paths) {
  if (!command.boards_folder) return job;
  if (job.round.quorum > paths.size())
    return Error{ErrorKind::Mismatch, "round.quorum is " + std::to_string(job.round.quorum) +
                                          ", but --boards has only " +
                                          counted(paths.size(), "board") + "; lower round.quorum"};
  if (job.round.agents > paths.size())
    log_info(
        "the job has round.agents = {}, but --boards has {}; unlike this simulation, a real run "
        "waits for {} boards unless you lower round.agents",
        job.round.agents, counted(paths.size(), "board"), job.round.agents);
  return with_overrides(job, {static_cast<std::int64_t>(paths.size()), {}, {}});
}

void warn_of_small_boards(const Job& job, const Network& network, const SimulatedBoards& boards) {
  const auto plan = privacy_plan(job);
  if (!plan) return;
  const std::size_t needed = samples_needed(*plan, network.trained_count(), boards.size());
  const auto small = std::ranges::count_if(
      boards, [&](const SimulatedBoard& board) { return board.data->size() < needed; });
  if (small > 0)
    log_warning(
        "{} of {} boards have too few samples for training with differential privacy; each board "
        "needs at least {} samples, and ten times as many for a good model",
        small, boards.size(), needed);
}

void warn_of_odd_holdout(const Job& job, const SimulatedBoards& boards) {
  for (const SimulatedBoard& board : boards)
    if (const std::string text = holdout_warning(*board.data, job.evaluate.holdout.value_or(0));
        !text.empty())
      return log_warning("{}: {}", board.name, text);
}

ExitCode train(const SimulateCommand& command, const Job& job, const Network& network,
               const std::vector<BoardPath>& paths) {
  // Measured bytes per parameter with a carry; docs/performance.md has the same formula.
  const std::uint64_t needed_mb =
      (100 + std::uint64_t{13} * job.round.agents) * network.dimension() / 1'000'000 + 1;
  exit_when_out_of_memory(static_cast<int>(ExitCode::Configuration),
                          "simulating a model with " + std::to_string(network.dimension()) +
                              " parameters needs about " + std::to_string(needed_mb) +
                              " MB, not counting the data; use a smaller model or fewer agents");
  auto data = load_simulation_data(command, job, paths);
  if (!data) return end_with(ExitCode::Data, data.error());
  if (const auto possible = check_judging(command, job, data->test.has_value()); !possible)
    return end_with(ExitCode::Configuration, about_job(command, possible.error()));
  if (const auto chosen = leave_out_rows_near_alarms(command, job, *data); !chosen)
    return end_with(ExitCode::Data, chosen.error());
  warn_of_small_boards(job, network, data->boards);
  warn_of_odd_holdout(job, data->boards);
  if (command.options.baseline) return train_on(*std::move(data), command, job, network);
  return train_on(*std::move(data), command, with_short_run_defaults(job, network.trained_count()),
                  network);
}

/// For a job that leaves sizes to the data.
ExitCode size_and_train(const SimulateCommand& command, const Job& job,
                        const std::vector<BoardPath>& paths) {
  const auto sizes = measure_fleet(command, job, paths);
  if (!sizes) return end_with(ExitCode::Data, sizes.error());
  const auto sized = with_sizes(job, sizes->boards, sizes->test);
  const auto is_healthy = [&](const DataSizes& board) {
    return has_only_normal_class(job, board.classes);
  };
  if (!sized && std::ranges::all_of(sizes->boards, is_healthy))
    return end_with(ExitCode::Configuration,
                    about_job(command, error_without_faults(command, job, paths, *sizes)));
  const auto network = sized ? Network::create(sized->model) : sized.error();
  if (!network) return end_with(ExitCode::Configuration, about_job(command, network.error()));
  return train(command, *sized, *network, paths);
}

ControllerKind controller_for(std::optional<Schedule> schedule) {
  switch (schedule.value_or(Schedule::Constant)) {
    case Schedule::Constant: return ControllerKind::Fixed;
    case Schedule::Cosine: return ControllerKind::Cosine;
    case Schedule::InverseSqrt: return ControllerKind::InverseSqrt;
  }
  return ControllerKind::Fixed;
}

}  // namespace

Job with_vote_settings(Job job, const SimulateCommand& command) {
  if (command.vote_momentum) {
    job.training.momentum = *command.vote_momentum;
    job.momentum_follows = false;
  }
  if (!command.vote_rate) return job;
  job.rate.controller = controller_for(command.vote_schedule);
  job.rate.value = *command.vote_rate;
  if (vote_method(job).probes()) job.rate.smoothness = ByDimension{};
  return job;
}

ExitCode run_simulate(const SimulateCommand& command) {
  if (detect_log_style() != LogStyle::Journal) set_log_style(LogStyle::Brief);
  auto read = load_job(command.job_file, command.overrides, read_file);
  if (!read) return end_with(ExitCode::Configuration, read.error());
  const Job job = with_vote_settings(std::move(*read), command);
  if (job.privacy.enabled() && command.options.baseline)
    return end_with(ExitCode::Usage,
                    {ErrorKind::Mismatch,
                     "--method: privacy works only with the default method (vote); remove "
                     "--method, or remove privacy.epsilon from the job"});
  std::optional<Network> network;
  if (!has_open_sizes(job)) {
    auto made = Network::create(job.model);
    if (!made) return end_with(ExitCode::Configuration, about_job(command, made.error()));
    network = *std::move(made);
  }
  for (const auto& path : {command.json_file, command.plot_path})
    if (auto done = path ? check_writable(*path) : Status(); !done)
      return end_with(ExitCode::Configuration, done.error());
  if (command.export_path)
    if (auto done = check_export(*command.export_path, job); !done)
      return end_with(ExitCode::Configuration, done.error());
  if (network && external_parameters(job.model) > 0)
    return train_externally(command, job, *network);
  if (command.trainer)
    return end_with(ExitCode::Usage,
                    {ErrorKind::Mismatch, "--trainer is for a job with model.type = \"external\""});
  auto paths = training_paths(command, job);
  if (paths && command.test_from) paths = paths_for_backtest(command, job, *std::move(paths));
  if (!paths) return end_with(ExitCode::Data, paths.error());
  const auto fitted = job_for(command, job, *paths);
  if (!fitted) return end_with(ExitCode::Configuration, about_job(command, fitted.error()));
  if (!network) return size_and_train(command, *fitted, *paths);
  return train(command, *fitted, *network, *paths);
}

}  // namespace signet

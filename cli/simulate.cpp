#include "cli/simulate.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "cli/report.hpp"
#include "cli/simulate_trainers.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/model/given_model.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/model/accuracy.hpp"
#include "core/model/network.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/out_of_memory.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr const char* kFashionMnist = "/usr/share/datasets/fashion-mnist";

ExitCode end_with(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

/// Adds the name of the job file to an error.
Error about_job(const SimulateCommand& command, const Error& error) {
  return {error.kind, command.job_file + ": " + error.message};
}

/// The test data, if there are some, with the columns and classes of the training data.
Result<std::optional<Dataset>> load_test(const Job& job, const std::string& folder,
                                         const DataNotes& training) {
  auto test = load_dataset(job.data, folder, Part::Test, machine_files());
  if (test) {
    for (const std::string& line : reservations(test->notes())) log_warning("test data: {}", line);
    Normalisation order;
    order.columns = training.columns;
    order.classes = training.classes;
    if (auto aligned = test->align(order); !aligned)
      return Error{aligned.error().kind, "test data: " + aligned.error().message};
    return std::optional(std::move(*test));
  }
  if (test.error().kind != ErrorKind::Missing) return test.error();
  log_info("no test data in {}: the accuracy is not measured", folder);
  return std::optional<Dataset>();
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
  }

  void show(const TraceRow& row) {
    if (row.test_accuracy) figures_.test_accuracy = row.test_accuracy;
    if (row.test_loss) figures_.test_loss = row.test_loss;
    RoundReport& report = figures_.report;
    report.round = RoundId{row.round};
    report.rounds = rounds_;
    report.rate = static_cast<float>(row.rate);
    report.train_loss = row.train_loss;
    report.voters = report.live = static_cast<std::uint32_t>(agents_);
    figures_.agents_wanted = agents_;
    display_.show(steady_now(), figures_);
    if (row.round + 1 == rounds_) memory_ = memory_now();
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
};

ExitCode tell(const SimulateCommand& command, const SimulateReport& report) {
  const ExitCode shown = print_out(simulate_table(report)) ? ExitCode::Done : ExitCode::Other;
  if (!command.json_file) return shown;
  const std::string json = simulate_json(report, command.rows);
  if (auto written = write_file_atomically(*command.json_file, view_bytes(json)); !written)
    return end_with(ExitCode::Other, written.error());
  return shown;
}

SimulateOptions options_of(const SimulateCommand& command, Watcher& watcher) {
  SimulateOptions options = command.options;
  if (options.threads == 0) options.threads = std::max(1U, std::thread::hardware_concurrency());
  options.progress = [&watcher](const TraceRow& row) { watcher.show(row); };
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

ExitCode train_on(Dataset data, std::optional<Dataset> test, const SimulateCommand& command,
                  const Job& job, const Network& network) {
  auto start = read_start(command, job, network);
  if (!start) return end_with(ExitCode::Configuration, start.error());

  Watcher watcher(command, job);
  const std::uint64_t before = memory_now();
  const Instant begun = steady_now();
  SimulateOptions options = options_of(command, watcher);
  options.start = std::move(start->parameters);
  options.start_tensors = start->tensors;
  options.start_terms = start->terms;
  auto trace = simulate(job, std::move(data), std::move(test), options);
  watcher.clear();
  if (!trace) return end_with(ExitCode::Data, trace.error());

  SimulateReport report;
  report.trace = std::move(*trace);
  report.method = command.method;
  report.dimension = network.dimension();
  report.agents = job.round.agents;
  report.seconds = seconds(steady_now() - begun);
  if (!command.options.baseline) report.memory_per_agent_bytes = watcher.memory_per_agent(before);
  if (const auto memory = resident_memory()) report.memory_peak_bytes = memory->peak;
  return tell(command, report);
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
  return train_on(Dataset({1}, std::vector<float>(), {}, {}), std::nullopt, command, job, network);
}

ExitCode train(const SimulateCommand& command, const Job& job, const Network& network,
               const std::string& folder) {
  // Each agent has a replica, a gradient, momentum and statistics.
  const std::uint64_t needed_mb =
      std::uint64_t{21} * network.dimension() * (job.round.agents + 1) / 1'000'000 + 1;
  exit_when_out_of_memory(static_cast<int>(ExitCode::Configuration),
                          "the " + std::to_string(network.dimension()) + " parameters need about " +
                              std::to_string(needed_mb) +
                              " MB besides the data: use a smaller model, or fewer agents");
  auto data = load_dataset(job.data, folder, Part::Train, machine_files());
  if (!data) return end_with(ExitCode::Data, data.error());
  for (const std::string& line : describe(*data)) log_info("{}", line);
  for (const std::string& line : reservations(data->notes())) log_warning("{}", line);
  auto test = load_test(job, folder, data->notes());
  if (!test) return end_with(ExitCode::Data, test.error());
  if (const auto enough = check_test_data(job, test->has_value()); !enough)
    return end_with(ExitCode::Configuration, about_job(command, enough.error()));
  return train_on(std::move(*data), std::move(*test), command, job, network);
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

Result<std::string> data_folder(const SimulateCommand& command, const Job& job) {
  if (command.data_path) {
    if (exists(*command.data_path) || stands_for_files(*command.data_path, list_folder))
      return *command.data_path;
    return Error{ErrorKind::Missing, "--data: there is no " + *command.data_path};
  }
  if (job.data.format != "idx")
    return Error{ErrorKind::Missing,
                 "--data is needed: the folder of the data, as the job's format is not idx"};
  if (exists(kFashionMnist)) return std::string(kFashionMnist);
  return Error{ErrorKind::Missing, std::string("there is no ") + kFashionMnist +
                                       ", where Debian's package dataset-fashion-mnist puts it; "
                                       "install that, or give another folder with --data DIR"};
}

Job with_vote_settings(Job job, const SimulateCommand& command) {
  if (command.vote_momentum) job.training.momentum = *command.vote_momentum;
  if (!command.vote_rate) return job;
  job.rate.controller = controller_for(command.vote_schedule);
  job.rate.value = *command.vote_rate;
  return job;
}

ExitCode run_simulate(const SimulateCommand& command) {
  auto read = load_job(command.job_file, command.overrides, read_file);
  if (!read) return end_with(ExitCode::Configuration, read.error());
  const Job job = with_vote_settings(std::move(*read), command);
  const auto network = Network::create(job.model);
  if (!network) return end_with(ExitCode::Configuration, about_job(command, network.error()));
  if (command.json_file)
    if (auto done = check_writable(*command.json_file); !done)
      return end_with(ExitCode::Configuration, done.error());
  if (external_parameters(job.model) > 0) return train_externally(command, job, *network);
  if (command.trainer)
    return end_with(ExitCode::Usage,
                    {ErrorKind::Mismatch, "--trainer is for a job with model.type = \"external\""});
  const auto folder = data_folder(command, job);
  if (!folder) return end_with(ExitCode::Data, folder.error());
  return train(command, job, *network, *folder);
}

}  // namespace signet

// Prepares a run from the command line.
#include <random>
#include <utility>

#include "coordinator/app/run.hpp"
#include "coordinator/round/agents_job.hpp"
#include "coordinator/store/persistence.hpp"
#include "coordinator/store/set_aside.hpp"
#include "core/base/digest.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

Result<std::optional<Evaluator>> load_evaluator(const Job& job, const std::string& path) {
  if (path.empty()) return std::optional<Evaluator>();
  if (external_parameters(job.model) > 0) {
    log_warning(
        "{}: the test data are not used, because the job's model is external; only boards can "
        "evaluate it (evaluate.holdout)",
        path);
    return std::optional<Evaluator>();
  }
  auto test = load_dataset(job.data, path, Part::Evaluation, machine_files());
  if (!test) return test.error();
  for (const std::string& line : reservations(test->notes())) log_warning("test data: {}", line);
  auto evaluator = Evaluator::create(job, std::move(*test));
  if (!evaluator) return evaluator.error();
  return std::optional<Evaluator>(std::move(*evaluator));
}

Status explain_board_scales(const Run& run) {
  if (exports_onnx(run.config))
    return Error{ErrorKind::Mismatch,
                 "with data.normalise = \"board\", only boards have a complete model to write as "
                 ".onnx; set model.onnx in an agent's configuration"};
  log_info(
      "each board normalises by its own figures, and stores its complete model; the coordinator's "
      "file has none, and is for another training to begin with");
  if (run.evaluator)
    log_info(
        "the test data are normalised by their own figures, like one more board; to judge several "
        "places, use evaluate.holdout");
  return {};
}

RunId draw_run_id() {
  std::random_device device;
  const std::uint64_t high = device(), low = device();
  return RunId{(high << 32 | low) | 1U};  // 0 means "no run" in messages
}

/// Adds the name of the state file to errors that lack it.
Error about_file(const std::string& path, Error error) {
  if (error.message.find(path) == std::string::npos) error.message = path + ": " + error.message;
  return error;
}

/// Disk space for the state file and the model, including temporary files while they are replaced.
std::uint64_t room_needed(const Run& run) {
  constexpr std::uint64_t kParameterCopies = 6, kAnyRun = 10'000'000;
  const std::uint64_t d = run.network->dimension();
  return kAnyRun + kParameterCopies * sizeof(float) * d +
         2 * run.job.state.snapshot_every * (d / 8 + 512);
}

void warn_of_little_room(const Run& run) {
  const std::string state = state_path(run.config, run.job);
  const auto room = room_for(state);
  const std::uint64_t needed = room_needed(run);
  if (room && *room < needed)
    log_warning("{} MB are free in {}, and this run may need {}: make room before it is full",
                *room / 1'000'000, folder_of(state), needed / 1'000'000);
}

/// Checks all paths for results before the training, not after hours.
std::optional<ExitCode> check_places(const Run& run) {
  if (auto done = check_writable(state_path(run.config, run.job)); !done)
    return fail(ExitCode::State, done.error());
  if (auto done = check_writable(export_path(run.config, run.job)); !done)
    return fail(ExitCode::Configuration, done.error());
  warn_of_little_room(run);
  if (!run.options.json_file) return std::nullopt;
  if (auto done = check_writable(*run.options.json_file); !done)
    return fail(ExitCode::Configuration, done.error());
  return std::nullopt;
}

std::optional<ExitCode> open_ports(Run& run) {
  std::optional<CoordinatorTransport::Encryption> encryption;
  if (encrypts(run.config)) {
    run.no_core_dumps.emplace();
    auto fleet = open_fleet(fleet_path(run.config, run.job), run.config.listen_enrolment);
    if (!fleet) return fail(ExitCode::State, fleet.error());
    run.fleet.emplace(std::move(*fleet));
    encryption = std::move(run.fleet->encryption);
  }
  auto transport =
      CoordinatorTransport::open({run.config.listen, run.config.listen_updates,
                                  frame_max(run.network->dimension()), 64, std::move(encryption)});
  if (!transport) return fail(ExitCode::Network, transport.error());
  run.transport = std::move(*transport);
  return std::nullopt;
}

Status begin_anew(const std::string& state) {
  const auto kept = set_aside(state);
  if (!kept) return kept.error();
  if (!kept->empty()) log_info("the earlier run is kept as {}", *kept);
  return {};
}

/// Reads the initial model of a new run, once.
Status read_given(Run& run) {
  if (run.job.start.empty() || run.given) return {};
  auto model = load_given_model(run.job, run.options.job_file, *run.network, read_file);
  if (!model) return model.error();
  for (const std::string& line : model->about) log_info("{}", line);
  for (const std::string& line : model->reservations) log_warning("{}", line);
  run.given = *std::move(model);
  return {};
}

/// A saved run contains its initial model.
std::optional<ExitCode> check_given(Run& run) {
  if (exists(state_path(run.config, run.job)) && !run.options.fresh) return std::nullopt;
  if (auto read = read_given(run); !read)
    return fail(ExitCode::Configuration,
                {read.error().kind, run.options.job_file + ": " + read.error().message});
  return std::nullopt;
}

RunPlan plan_of(Run& run, const Job& job) {
  RunPlan plan{job, draw_run_id(), run.network->initial_parameters(job.seed)};
  if (!job.start.empty())
    plan.given_parameters = [&run]() -> Result<std::vector<float>> {
      if (auto read = read_given(run); !read) return read.error();
      return run.given->parameters;
    };
  plan.given_tensors = [&run] { return run.given ? run.given->tensors : nullptr; };
  return plan;
}

Result<RunState> recover_from(Run& run, const std::string& state) {
  auto store = Store::open(state, run.job.state.durability);
  if (!store) return store.error();
  run.store = std::move(*store);
  auto job = job_of_saved_run(*run.store, run.job);
  if (!job) return job.error();
  auto recovered = recover(*run.store, plan_of(run, *job));
  if (recovered) run.job = std::move(*job);
  return recovered;
}

/// A changed job for a saved run is an error of the job, which restarting cannot solve.
ExitCode code_of(const Run& run, const Error& error) {
  const bool opened = run.store != nullptr;
  return opened && error.kind == ErrorKind::Mismatch ? ExitCode::Configuration : ExitCode::State;
}

Result<RunState> open_state(Run& run) {
  const std::string state = state_path(run.config, run.job);
  if (run.options.fresh)
    if (auto begun = begin_anew(state); !begun) return begun.error();
  auto recovered = recover_from(run, state);
  const bool other_job =
      !recovered && run.store != nullptr && recovered.error().kind == ErrorKind::Mismatch;
  if (!other_job || run.config.changed_job == ChangedJob::Refuse) return recovered;
  log_info("{}", recovered.error().message);
  // Reads the model first: an invalid one must not replace the saved run.
  if (auto read = read_given(run); !read) return read.error();
  run.store.reset();
  if (auto begun = begin_anew(state); !begun) return begun.error();
  return recover_from(run, state);
}

/// The state file only has the parameters of a given model until the run begins, so that the rest
/// is read again after a restart.
StartTerms take_start_terms(Run& run, const RunState& state) {
  if (run.job.start.empty() || state.normalisation || external_parameters(run.job.model) > 0)
    return {};
  const Status read = read_given(run);
  if (read && run.given->parameters == state.parameters) return std::move(run.given->terms);
  log_warning(
      "{}; the run has its parameters, but not its normalisation and its order of columns and "
      "classes: restore the file, or start over with --fresh",
      read ? "model.start: " + run.job.start + " has changed" : read.error().message);
  return {};
}

/// The job for the round machine, which compares the names in the agents' data with those in the
/// test data.
Job job_of_machine(const Job& job, const std::optional<Evaluator>& evaluator) {
  Job known = job;
  if (!evaluator) {
    // Otherwise, the round machine would create a snapshot that is not used.
    if (!job.evaluate.holdout) known.evaluate.every = 0;
    return known;
  }
  known.data.feature_columns = evaluator->notes().columns;
  if (job.data.gathers_classes) known.data.class_names = evaluator->notes().classes;
  return known;
}

}  // namespace

ExitCode fail(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

Result<CoordinatorConfig> read_config(const CoordinatorOptions& options) {
  CoordinatorConfig from_file;
  if (options.config_file) {
    auto text = read_file(*options.config_file);
    if (!text) return text.error();
    auto parsed = parse_coordinator_config(to_text(*text), *options.config_file);
    if (!parsed) return parsed.error();
    from_file = std::move(*parsed);
  }
  return merge_coordinator_config(from_file, options);
}

std::optional<ExitCode> read_run(Run& run) {
  auto config = read_config(run.options);
  if (!config) return fail(ExitCode::Configuration, config.error());
  run.config = std::move(*config);
  if (auto set = set_log_level(run.config.log_level); !set)
    return fail(ExitCode::Configuration, set.error());
  auto job = load_job(run.options.job_file, run.options.overrides, read_file);
  if (!job) return fail(ExitCode::Configuration, job.error());
  run.job = std::move(*job);
  if (external_parameters(run.job.model) > 0 && exports_onnx(run.config))
    return fail(ExitCode::Configuration,
                {ErrorKind::Mismatch,
                 "export: ends in .onnx, but the structure of an external model is unknown; use "
                 ".safetensors"});
  auto network = Network::create(run.job.model);
  if (!network)
    return fail(ExitCode::Configuration,
                {ErrorKind::Mismatch, run.options.job_file + ": " + network.error().message});
  run.network.emplace(std::move(*network));
  return std::nullopt;
}

std::optional<ExitCode> prepare_run(Run& run) {
  auto evaluator = load_evaluator(run.job, run.config.data_path);
  if (!evaluator) return fail(ExitCode::Data, evaluator.error());
  run.evaluator = std::move(*evaluator);
  if (const auto enough = check_test_data(run.job, run.evaluator.has_value()); !enough)
    return fail(ExitCode::Configuration,
                {enough.error().kind, run.options.job_file + ": " + enough.error().message});
  if (has_local_layers(run.job.model)) {
    if (exports_onnx(run.config))
      return fail(ExitCode::Configuration,
                  {ErrorKind::Mismatch,
                   "each board has layers of its own (trainable = \"local\"), so that there is no "
                   "complete model here to write as .onnx; model.onnx in an agent's configuration "
                   "writes that of a board"});
    log_info(
        "each board has layers of its own, and stores its complete model; the coordinator's file "
        "has the shared layers, for another training to begin with");
  }
  if (run.job.normalise == Normalise::Board)
    if (const auto possible = explain_board_scales(run); !possible)
      return fail(ExitCode::Configuration, possible.error());
  if (!run.evaluator && !run.job.evaluate.holdout)
    log_info(
        "there are no test data, and nothing will tell how good the model is: {}have each board "
        "hold out samples with evaluate.holdout = 0.1 in the job",
        external_parameters(run.job.model) > 0 ? "" : "give some with --data, or ");
  if (const auto failed = check_given(run)) return failed;
  return check_places(run);
}

// The ports first: if they are in use, --fresh must not rename the existing run.
std::optional<ExitCode> open_run(Run& run) {
  if (const auto failed = open_ports(run)) return failed;
  auto state = open_state(run);
  if (!state)
    return fail(code_of(run, state.error()),
                about_file(state_path(run.config, run.job), state.error()));
  if (state->next_round > RoundId{0})
    log_info("going on with run {} at round {}", to_hex(state->run.value), state->next_round.value);
  if (run.evaluator && state->normalisation)
    if (auto aligned = run.evaluator->align(*state->normalisation); !aligned)
      return fail(ExitCode::Data, {aligned.error().kind, "test data: " + aligned.error().message});
  state->start = take_start_terms(run, *state);
  run.given.reset();
  state->boards_decide = !run.evaluator && run.job.evaluate.holdout;
  if (run.job.distribution == Distribution::Auto)
    state->unequal_job_text = text_for_agents(decided(run.job, Distribution::Unequal));
  auto machine =
      RoundMachine::create(job_of_machine(run.job, run.evaluator), text_for_agents(run.job),
                           std::move(*state), run.transport->update_port(), steady_now());
  if (!machine) return fail(ExitCode::State, machine.error());
  run.machine = std::move(*machine);
  return std::nullopt;
}

}  // namespace signet

// Prepares and opens a run.
#include <algorithm>
#include <random>
#include <utility>

#include "coordinator/app/run.hpp"
#include "coordinator/control/answer_saved.hpp"
#include "coordinator/round/admission/agents_job.hpp"
#include "coordinator/round/vote_counts.hpp"
#include "coordinator/runs/find_model.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "coordinator/store/persistence.hpp"
#include "coordinator/store/set_aside.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/sizes.hpp"
#include "core/job/board_figures.hpp"
#include "core/job/open_sizes.hpp"
#include "core/job/short_run.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/open_files.hpp"
#include "core/rules/table.hpp"

namespace signet {

namespace {

Result<std::optional<Evaluator>> load_evaluator(const Job& job, const std::string& path) {
  if (path.empty()) return std::optional<Evaluator>();
  if (external_parameters(job.model) > 0) {
    log_warning(
        "{}: the test data are not used, because the job's model is external; set evaluate.holdout "
        "to evaluate the model on the boards",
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
  const bool has_levels = run.job.normalise == Normalise::Level;
  if (exports_onnx(run.config))
    return Error{ErrorKind::Mismatch,
                 std::string("the coordinator cannot export .onnx, because only the boards have a "
                             "complete model when data.normalise = ") +
                     (has_levels ? "\"level\"" : "\"board\"") +
                     "; export .safetensors instead, and set model.onnx = \"yes\" in an agent's "
                     "configuration"};
  if (has_levels) {
    log_info(
        "each board subtracts its own level and stores its own complete model; to predict with the "
        "coordinator's model file, give a machine's normal log with --normal FILE");
    if (run.evaluator) log_warning("{}", test_data_warning(run.job));
    return {};
  }
  log_info(
      "each board normalises its data with its own statistics and stores its own complete model; "
      "the coordinator's model file has no normalisation, so it can only be used as a starting "
      "model (model.start)");
  if (run.evaluator)
    log_info(
        "the test data are normalised with their own statistics, like the data of a single board; "
        "to evaluate the model on each board, set evaluate.holdout");
  return {};
}

RunId draw_run_id() {
  std::random_device device;
  const std::uint64_t high = device(), low = device();
  return RunId{(high << 32 | low) | 1U};  // 0 means "no run" in messages
}

/// Disk space for the state file and the model, including temporary files while they are replaced.
std::uint64_t room_needed(const Run& run) {
  constexpr std::uint64_t kParameterCopies = 6, kAnyRun = 10'000'000;
  constexpr std::uint64_t kBytesPerRound = 100, kRoundsKept = 300'000;  // see Thinning
  const std::uint64_t d = run.network->dimension();
  const std::uint64_t updates_kept =
      std::min(2 * run.job.state.snapshot_every, run.job.stop.rounds);
  return kAnyRun + kBytesPerRound * std::min(run.job.stop.rounds, kRoundsKept) +
         kParameterCopies * sizeof(float) * d + updates_kept * (d / 8 + 512);
}

void warn_of_little_room(const Run& run) {
  const std::string state = state_path(run.config, run.job);
  const auto room = room_for(state);
  const std::uint64_t needed = room_needed(run);
  if (room && *room < needed)
    log_warning("only {} MB are free in {}, but this run may need {} MB: free some disk space",
                *room / 1'000'000, folder_of(state), needed / 1'000'000);
}

/// Checks all paths for results before the training, not after hours.
std::optional<Failure> check_places(const Run& run) {
  if (auto done = check_writable(state_path(run.config, run.job)); !done)
    return Failure{ExitCode::State, done.error()};
  if (auto done = check_writable(export_path(run.config, run.job)); !done)
    return Failure{ExitCode::Configuration, done.error()};
  if (run.network) warn_of_little_room(run);
  if (!run.options.json_file) return std::nullopt;
  if (auto done = check_writable(*run.options.json_file); !done)
    return Failure{ExitCode::Configuration, done.error()};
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
  const bool is_copy = run.job.start == kContinuedModel && exists(run.folder + "/" + run.job.start);
  auto model = load_given_model(run.job, is_copy ? run.folder + "/" : run.options.job_file,
                                *run.network, is_copy ? ReadFile(read_file) : run.read_file);
  if (!model) return model.error();
  auto job = with_outcome_for(run.job, model->tensors);
  if (!job) return job.error();
  run.job = *std::move(job);
  for (const std::string& line : model->about) log_info("{}", line);
  for (const std::string& line : model->reservations) log_warning("{}", line);
  run.given = *std::move(model);
  return {};
}

/// A saved run contains its initial model.
std::optional<Failure> check_given(Run& run) {
  if (exists(state_path(run.config, run.job)) && !run.options.fresh) return std::nullopt;
  if (auto read = read_given(run); !read)
    return Failure{ExitCode::Configuration, with_prefix(run.options.job_file + ": ", read.error())};
  return std::nullopt;
}

/// True if the run has begun, or its file cannot tell. Another job may replace any other run.
bool has_begun(Store& store) {
  const auto header = store.header();
  return !header || (header->has_value() && !(*header)->normalisation.empty());
}

/// The job in the state file. None if there is no run that has begun, or a coordinator has it.
Result<std::optional<Job>> saved_job(const Run& run) {
  const std::string state = state_path(run.config, run.job);
  if (run.options.fresh || !exists(state)) return std::optional<Job>();
  const auto store = run.options.check ? open_unless_running(state) : open_saved_run(state);
  if (!store && store.error().kind == ErrorKind::Unavailable && run.options.check)
    return std::optional<Job>();
  if (!store) return store.error();
  const auto header = (*store)->header();
  if (!header) return header.error();
  if (!has_begun(**store)) return std::optional<Job>();
  auto job = parse_stored_job((*header)->job_text, "saved job");
  if (!job) return with_place({state}, job.error());
  return std::optional(std::move(*job));
}

/// A job with a retired rule only serves to open the run that it has begun.
std::optional<Failure> refuse_retired_rule(const Run& run) {
  if (!run.job.has_retired_rule) return std::nullopt;
  const auto saved = saved_job(run);
  if (!saved) return Failure{ExitCode::State, saved.error()};
  if (*saved && (*saved)->has_retired_rule && check_same_job(**saved, continued(run.job, **saved)))
    return std::nullopt;
  const auto job = load_job(run.options.job_file, run.options.overrides, run.read_file);
  return job ? std::nullopt : std::optional(Failure{ExitCode::Configuration, job.error()});
}

/// Finds the errors that need no network, before any board is asked for its sizes.
std::optional<Failure> prepare_sizing(Run& run) {
  const std::string& test = run.config.data_path;
  if (!test.empty()) {
    auto sizes = measure_data(run.job.data, test, machine_files(), Part::Evaluation);
    if (!sizes) return Failure{ExitCode::Data, sizes.error()};
    run.test_sizes = std::move(*sizes);
  }
  if (const auto enough = check_test_data(run.job, !test.empty()); !enough)
    return Failure{ExitCode::Configuration,
                   with_prefix(run.options.job_file + ": ", enough.error())};
  if (!run.job.start.empty())
    if (const auto file = run.read_file(start_path(run.job, run.options.job_file)); !file)
      return Failure{ExitCode::Configuration, with_prefix("model.start: ", file.error())};
  return check_places(run);
}

void continue_if_possible(Run& run) {
  const auto origin = std::exchange(run.origin, std::nullopt);
  const bool fits = origin && can_continue(run.folder, run.job, run.gathered_classes);
  if (!fits || has_other_marks(*origin, run.marks)) {
    if (origin)
      log_info("the run trains a new model: the {} have changed",
               fits ? "marks or levels" : "inputs or classes");
    // After a failure, the next run trains a new model too.
    if (!run.folder.empty() && !run.marks.empty())
      if (auto saved = save_marks_of_new_model(run.folder, run.marks); !saved)
        log_warning("{}", saved.error().message);
    return;
  }
  run.job = continuing(run.job, *origin, run.options.overrides);
  run.continued = origin->run;
  log_info("the run continues the model of run {}; `signet start --fresh` trains a new one",
           origin->run);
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

/// Releases up to 0.6 counted no votes. So that their finished runs keep their absences, a board
/// gets all votes if it has taken part, and otherwise none.
Status add_vote_counts(Store& store, RunState& state) {
  const auto ending = store.ending();
  if (!ending) return ending.error();
  if (!state.vote_counts.empty() || !*ending || (*ending)->how != StoredEnding::How::Done)
    return {};
  const auto boards = answer_saved_agents(store);
  if (!boards) return boards.error();
  std::vector<VoteCount> counts;
  for (const SaveAgent& agent : state.agents)
    if (std::ranges::lower_bound(*boards, agent.name, {}, &AgentAnswer::name)
            ->findings.attendance.took_part())
      counts.push_back({agent.id.value, state.next_round.value, state.next_round});
  state.vote_counts = pack_vote_counts(counts, RoundId{0}, state.next_round);
  return save(store, SaveVoteCounts{state.vote_counts});
}

Result<RunState> recover_from(Run& run, const std::string& state) {
  auto store = Store::open(state, run.job.state.durability);
  if (!store) return store.error();
  run.store = std::move(*store);
  // The starting model completes the job of a new run, also if a crash has left an empty file.
  if (const auto header = run.store->header(); header && !*header)
    if (auto read = read_given(run); !read) return read.error();
  auto job = job_of_saved_run(*run.store, run.job);
  if (!job) return job.error();
  auto recovered = recover(*run.store, plan_of(run, *job));
  if (!recovered) return recovered;
  if (auto added = add_vote_counts(*run.store, *recovered); !added) return added.error();
  run.job = std::move(*job);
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
  if (!other_job) return recovered;
  const bool trained = has_begun(*run.store);
  if (trained && run.config.changed_job == ChangedJob::Refuse) return recovered;
  log_info("{}", trained ? recovered.error().message
                         : "the job was changed before the first round; a new run begins");
  // Reads the model first: an invalid one must not replace the saved run.
  if (auto read = read_given(run); !read) return read.error();
  run.store.reset();
  if (auto begun = begin_anew(state); !begun) return begun.error();
  return recover_from(run, state);
}

/// The run continues with the present path of its model, because its folder may have moved.
Status update_model_path(const Run& run, RunId id) {
  auto ending = run.store->ending();
  if (!ending) return ending.error();
  if (!*ending) return {};
  const std::string model =
      find_model(state_path(run.config, run.job), (*ending)->model, to_hex(id.value));
  return std::exchange((*ending)->model, model) == model ? Status()
                                                         : run.store->save_ending(**ending);
}

/// The state file only has the parameters of a given model until the run begins, so that the rest
/// is read again after a restart.
StartTerms take_start_terms(Run& run, const RunState& state) {
  if (run.job.start.empty() || state.normalisation || external_parameters(run.job.model) > 0)
    return {};
  const Status read = read_given(run);
  if (read && run.given->parameters == state.parameters) return std::move(run.given->terms);
  log_warning(
      "{}. The run still has the starting model's parameters, but no longer knows how that model "
      "normalises data or orders its columns and classes. Restore the file, or start over with "
      "--fresh",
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
  known.data.feature_columns = source_columns(job.data, evaluator->notes().columns);
  if (job.data.gathers_classes) known.data.class_names = evaluator->notes().classes;
  return known;
}

}  // namespace

ExitCode fail(const Failure& failure) {
  log_error_lines(failure.error.message);
  return failure.code;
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

void Run::move_to(const std::string& new_folder) {
  folder = new_folder;
  config.state = folder + "/" + job.name + ".signet";
}

std::optional<Failure> read_run(Run& run) {
  auto job = load_stored_job(run.options.job_file, run.options.overrides, run.read_file);
  if (!job) return Failure{ExitCode::Configuration, job.error()};
  run.job = std::move(*job);
  if (!run.folder.empty()) run.move_to(run.folder);
  if (auto refused = refuse_retired_rule(run)) return refused;
  if (external_parameters(run.job.model) > 0 && exports_onnx(run.config))
    return Failure{ExitCode::Configuration,
                   {ErrorKind::Mismatch,
                    "export: an external model cannot be saved as .onnx, because its structure is "
                    "unknown; use a file name that ends in .safetensors"}};
  if (!run.folder.empty() && run.job.continues) run.origin = read_origin(run.folder);
  if (run.origin && run.origin->run == 0) run.origin.reset();
  if (!has_open_sizes(run.job) && !run.origin) return std::nullopt;
  const auto saved = saved_job(run);
  if (!saved) return Failure{ExitCode::State, saved.error()};
  if (!*saved) return std::nullopt;
  if (const auto origin = std::exchange(run.origin, std::nullopt);
      origin && (*saved)->start == kContinuedModel) {
    run.job = continuing(run.job, *origin, run.options.overrides);
    run.continued = origin->run;
  }
  Job complete = continued(run.job, **saved);
  if (check_same_job(**saved, complete)) run.job = std::move(complete);
  return has_open_sizes(run.job) ? check_saved_run(run) : std::nullopt;
}

std::optional<Failure> check_saved_run(const Run& run) {
  if (run.config.changed_job == ChangedJob::BeginAnew) return std::nullopt;
  const auto saved = saved_job(run);
  if (!saved) return Failure{ExitCode::State, saved.error()};
  if (!*saved) return std::nullopt;
  if (const Status same = check_same_job(**saved, continued(run.job, **saved)); !same)
    return Failure{ExitCode::Configuration,
                   with_place({state_path(run.config, run.job)}, same.error())};
  return std::nullopt;
}

std::optional<Failure> prepare_run(Run& run) {
  if (const auto enough = OpenFiles::of_process().check(run.job.round.agents); !enough)
    return Failure{ExitCode::Configuration, enough.error()};
  if (has_open_sizes(run.job)) return prepare_sizing(run);
  continue_if_possible(run);
  auto network = Network::create(run.job.model);
  if (!network)
    return Failure{ExitCode::Configuration,
                   {ErrorKind::Mismatch, run.options.job_file + ": " + network.error().message}};
  run.job = with_short_run_defaults(std::move(run.job), network->trained_count());
  run.network.emplace(std::move(*network));
  auto evaluator = load_evaluator(run.job, run.config.data_path);
  if (!evaluator) return Failure{ExitCode::Data, evaluator.error()};
  run.evaluator = std::move(*evaluator);
  if (const auto enough = check_test_data(run.job, run.evaluator.has_value()); !enough)
    return Failure{ExitCode::Configuration,
                   with_prefix(run.options.job_file + ": ", enough.error())};
  if (has_local_layers(run.job.model)) {
    if (exports_onnx(run.config))
      return Failure{ExitCode::Configuration,
                     {ErrorKind::Mismatch,
                      "the coordinator cannot export .onnx, because only the boards have a "
                      "complete model when a layer has trainable = \"local\"; export .safetensors "
                      "instead, and set model.onnx = \"yes\" in an agent's configuration"}};
    log_info(
        "each board has its own layers and stores its own complete model; the coordinator's model "
        "file has only the shared layers, so it can only be used as a starting model "
        "(model.start)");
  }
  if (normalises_on_boards(run.job))
    if (const auto possible = explain_board_scales(run); !possible)
      return Failure{ExitCode::Configuration, possible.error()};
  if (!run.evaluator && run.job.privacy.enabled())
    log_info(
        "there are no test data, so the model will not be evaluated: give test data with --data");
  else if (!run.evaluator && !run.job.evaluate.holdout)
    log_info(
        "there are no test data, so the model will not be evaluated: {}set evaluate.holdout = 0.1 "
        "in the job",
        external_parameters(run.job.model) > 0 ? "" : "give test data with --data, or ");
  if (!run.evaluator && !run.job.evaluate.holdout &&
      run.job.model.loss == LossKind::Reconstruction && external_parameters(run.job.model) == 0)
    log_warning(
        "without test data or evaluate.holdout, the coordinator's model file gets no anomaly "
        "threshold; only the boards' copies of the model get a threshold");
  if (auto failed = check_given(run)) return failed;
  return check_places(run);
}

std::optional<Failure> open_run(Run& run) {
  auto state = open_state(run);
  if (!state)
    return Failure{code_of(run, state.error()),
                   with_place({state_path(run.config, run.job)}, state.error())};
  if (auto updated = update_model_path(run, state->run); !updated)
    return Failure{ExitCode::State, updated.error()};
  if (state->next_round > RoundId{0})
    log_info("resuming run {} at round {}", to_hex(state->run.value), state->next_round.value);
  if (run.folder.empty() && state->next_round.value >= run.job.stop.rounds)
    log_info(
        "this run has already completed all its rounds; raise stop.rounds to continue it, or begin "
        "a new run with --fresh");
  if (run.evaluator && state->normalisation)
    if (auto aligned = run.evaluator->align(*state->normalisation); !aligned)
      return Failure{ExitCode::Data, with_prefix("test data: ", aligned.error())};
  state->start = take_start_terms(run, *state);
  state->continues = run.continued != 0;
  run.given.reset();
  state->boards_decide = !run.evaluator && run.job.evaluate.holdout;
  auto machine = RoundMachine::create(job_of_machine(run.job, run.evaluator),
                                      text_for_agents(run.job), std::move(*state), steady_now());
  if (!machine) return Failure{ExitCode::State, machine.error()};
  run.machine = std::move(*machine);
  return std::nullopt;
}

}  // namespace signet

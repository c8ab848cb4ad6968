#include "cli/options.hpp"

#include <algorithm>
#include <cstdint>
#include <sstream>
#include <utility>

#include <CLI/CLI.hpp>

#include "core/base/version.hpp"
#include "core/config/command_line.hpp"
#include "core/config/help_examples.hpp"
#include "core/config/nearest.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace signet_options_detail {

constexpr std::int64_t kThreadsMax = 1024;
constexpr double kRateMin = 1e-12, kRateMax = 1000;  // as for the job's rate.value
constexpr const char* kMethod = "--method";
constexpr const char* kForLocalSteps = "is for --method fedavg, its variants and scaffold";
constexpr const char* kForVotesToo = "is for --method vote, fedavg, its variants and scaffold";

/// Values as parsed by CLI11, before they are checked.
struct Raw {
  SimulateCommand command;
  std::optional<std::string> agents, seed, rounds, threads, rate, momentum, mu, local_steps;
  std::optional<std::string> schedule, split, liars, presence, away, combine, batches;
  std::string progress = "auto";
};

void add_study_options(CLI::App& simulate, Raw& raw) {
  simulate
      .add_option("--split", raw.split,
                  "How to split the samples among boards: equal, dirichlet:ALPHA or classes:COUNT "
                  "(classes per board); default: equal")
      ->type_name("SPEC");
  simulate
      .add_option("--method", raw.command.method,
                  "Training method: vote, or one of the baselines " + config::join(method_names()) +
                      "; default: vote")
      ->type_name("NAME");
  simulate
      .add_option("--rate", raw.rate,
                  "Learning rate; overrides the job's rate controller, or the baseline's default")
      ->type_name("X");
  simulate
      .add_option("--schedule", raw.schedule,
                  "Schedule for --rate: constant, cosine or inverse_sqrt")
      ->type_name("NAME");
  simulate
      .add_option("--momentum", raw.momentum,
                  "Momentum; overrides the job's training.momentum, or the baseline's default")
      ->type_name("X");
  simulate
      .add_option("--local-steps", raw.local_steps,
                  "Local steps per round, for fedavg, its variants and scaffold; default: 10")
      ->type_name("H");
  simulate.add_option("--mu", raw.mu, "Weight of FedProx's proximal term; default: 0.01")
      ->type_name("X");
  simulate
      .add_option("--liars", raw.liars,
                  "Simulate malicious agents: SHARE:KIND, such as 0.33:flip. The kinds flip, "
                  "random, constant, collude, bias and reverse falsify votes or model updates; "
                  "boast reports false held-out results (vote only)")
      ->type_name("SPEC");
  simulate
      .add_option("--combine", raw.combine,
                  "How fedavg, its variants and scaffold aggregate model updates: mean, median or "
                  "trimmed (the mean without the top and bottom 20%); default: mean")
      ->type_name("NAME");
  simulate
      .add_option("--presence", raw.presence,
                  "Fraction of rounds in which each agent takes part; 0.33 means 5 rounds online, "
                  "then 10 offline. For vote, fedavg, its variants and scaffold")
      ->type_name("SHARE");
  simulate
      .add_option("--away", raw.away,
                  "Rounds in which the first agent is offline, such as 17-51 (counted from 0). For "
                  "the same methods as --presence")
      ->type_name("FROM-TO");
  simulate
      .add_option("--batches", raw.batches,
                  "Range of batch sizes, from the slowest board to the fastest, such as 8-256")
      ->type_name("LOW-HIGH");
}

void add_board_options(CLI::App& simulate, SimulateCommand& command) {
  simulate
      .add_option("--boards", command.boards_folder,
                  "Folder with one file or subfolder per board; their names become the board names")
      ->type_name("DIR");
  simulate.add_option("--test", command.test_path, "Folder, file or pattern of the test data")
      ->type_name("PATH");
  simulate
      .add_option("--export", command.export_path,
                  "Save the model as NAME.safetensors; NAME.onnx saves both formats")
      ->type_name("FILE");
  simulate.add_flag(
      "--compare", command.compare,
      "Compare with baselines: the trivial answer, each board alone, and Adam on the pooled data");
}

CLI::App* add_simulate(CLI::App& app, Raw& raw) {
  auto* simulate =
      app.add_subcommand("simulate", "Simulate a training run with a whole fleet on this machine.");
  simulate->add_option("job", raw.command.job_file, "Job file (signet init writes one)")
      ->required()
      ->type_name("JOB");
  add_board_options(*simulate, raw.command);
  simulate
      ->add_option("--data", raw.command.data_path,
                   "Folder, file or pattern of the data to split among the boards; default for "
                   "format idx: Debian's Fashion-MNIST")
      ->type_name("DIR");
  simulate->add_option("--agents", raw.agents, "Override the job's round.agents")->type_name("N");
  simulate->add_option("--seed", raw.seed, "Override the job's seed")->type_name("S");
  simulate->add_option("--rounds", raw.rounds, "Override the job's stop.rounds")->type_name("R");
  simulate->add_option("--json", raw.command.json_file, "Write the final metrics to FILE as JSON")
      ->type_name("FILE");
  simulate->add_flag("--rows", raw.command.rows,
                     "Include the metrics of each round in the --json file");
  simulate
      ->add_option(
          "--threads", raw.threads,
          "Number of threads for gradients (does not affect the result); default: all cores")
      ->type_name("T");
  simulate
      ->add_option("--trainer", raw.command.trainer,
                   "Command that computes the gradients of an external model; it is run once for "
                   "each board (docs/trainer.md)")
      ->type_name("COMMAND");
  add_study_options(*simulate, raw);
  simulate
      ->add_option("--progress", raw.progress,
                   "Progress display: line, log, none, or auto (line on a terminal, otherwise log)")
      ->type_name("HOW");
  simulate->set_version_flag("--version", std::string("signet ") + kVersion);
  return simulate;
}

/// Stores the parsed text in `into`, or appends an error about `option` to `message`.
template <typename Parse, typename Into>
void read(const char* option, const std::optional<std::string>& text, Parse parse, Into& into,
          std::string& message) {
  if (!text) return;
  auto parsed = parse(*text);
  if (!parsed) return append_line(message, std::string(option) + ": " + parsed.error().message);
  into = std::move(*parsed);
}

void refuse(bool given, const char* option, const std::string& why, std::string& message) {
  if (given) append_line(message, std::string(option) + ": " + why);
}

/// Options for the learning, which votes and baselines share.
struct Settings {
  std::optional<double> rate, momentum, mu;
  std::optional<std::int64_t> local_steps;
  std::optional<Schedule> schedule;
  std::optional<Combine> combine;
};

void check_vote(const Settings& settings, SimulateCommand& command, std::string& message) {
  refuse(settings.mu.has_value(), "--mu", "is for --method fedprox", message);
  refuse(settings.local_steps.has_value(), "--local-steps", kForLocalSteps, message);
  refuse(settings.combine.has_value(), "--combine", kForLocalSteps, message);
  refuse(settings.schedule && !settings.rate, "--schedule", "needs --rate", message);
  refuse(settings.rate && !(*settings.rate >= kRateMin && *settings.rate <= kRateMax), "--rate",
         "must be 1e-12 to 1000", message);
  refuse(settings.momentum && !(*settings.momentum >= 0 && *settings.momentum < 1), "--momentum",
         "must be 0 to below 1", message);
  command.vote_rate = settings.rate;
  command.vote_momentum = settings.momentum;
  command.vote_schedule = settings.schedule;
}

void check_baseline(const Settings& settings, Method method, SimulateCommand& command,
                    std::string& message) {
  if (!has_local_steps(method)) {
    refuse(command.options.liars.has_value(), "--liars", kForVotesToo, message);
    refuse(command.options.presence.share < 1, "--presence", kForVotesToo, message);
    refuse(command.options.presence.away.has_value(), "--away", kForVotesToo, message);
    refuse(settings.combine.has_value(), "--combine", kForLocalSteps, message);
  }
  refuse(command.options.liars && command.options.liars->kind == LieKind::Boast, "--liars",
         "boast is for --method vote", message);
  BaselineSpec spec = usual_spec(method);
  if (settings.rate) spec.rate = *settings.rate;
  if (settings.momentum) spec.momentum = *settings.momentum;
  if (settings.mu) spec.mu = *settings.mu;
  if (settings.schedule) spec.schedule = *settings.schedule;
  if (settings.combine && has_local_steps(method)) spec.combine = *settings.combine;
  // Negative numbers are invalid even if the option has no other limit.
  if (settings.local_steps)
    spec.local_steps = static_cast<std::size_t>(std::max<std::int64_t>(0, *settings.local_steps));
  if (const auto valid = signet::check(spec); !valid) append_line(message, valid.error().message);
  command.options.baseline = spec;
}

void check_method(const Settings& settings, SimulateCommand& command, std::string& message) {
  if (command.method == "vote") return check_vote(settings, command, message);
  if (const auto method = parse_method(command.method))
    return check_baseline(settings, *method, command, message);
  std::vector<std::string> names{"vote"};
  names.insert(names.end(), method_names().begin(), method_names().end());
  const auto meant = config::nearest_word(command.method, names);
  append_line(message, std::string(kMethod) + ": is " + config::quoted(command.method) +
                           "; allowed: " + config::join(names) +
                           (meant ? "; did you mean " + *meant + "?" : ""));
}

void check_threads(const std::optional<std::string>& text, SimulateOptions& options,
                   std::string& message) {
  std::optional<std::int64_t> threads;
  parse_integer("--threads", text, threads, message);
  options.threads = 0;
  if (!threads) return;
  refuse(*threads < 1 || *threads > kThreadsMax, "--threads",
         "is " + *text + "; must be 1 to " + std::to_string(kThreadsMax), message);
  options.threads = static_cast<std::size_t>(std::max<std::int64_t>(0, *threads));
}

void check_board_options(const Raw& raw, std::string& message) {
  const SimulateCommand& command = raw.command;
  refuse(command.boards_folder && (command.data_path || raw.split || raw.agents), "--boards",
         "cannot be combined with --data, --split and --agents", message);
  refuse(command.trainer && (command.boards_folder || command.test_path || command.compare),
         "--trainer", "cannot be combined with --boards, --test and --compare", message);
  const std::string file = command.export_path.value_or(".onnx");
  refuse(!file.ends_with(".onnx") && !file.ends_with(".safetensors"), "--export",
         "is " + config::quoted(file) + "; allowed: a file that ends in .safetensors or .onnx",
         message);
}

/// All errors, one per line; "" if there are none.
std::string check(Raw& raw) {
  SimulateCommand& command = raw.command;
  std::string message;
  parse_integer("--agents", raw.agents, command.overrides.agents, message);
  parse_integer("--seed", raw.seed, command.overrides.seed, message);
  parse_integer("--rounds", raw.rounds, command.overrides.rounds, message);
  if (const auto valid = check_overrides(command.overrides); !valid)
    append_line(message, valid.error().message);
  check_threads(raw.threads, command.options, message);
  parse_progress(raw.progress, command.progress, message);
  read("--split", raw.split, parse_split, command.options.split, message);
  read("--liars", raw.liars, parse_liars, command.options.liars, message);
  read("--presence", raw.presence, parse_presence, command.options.presence.share, message);
  read("--away", raw.away, parse_away, command.options.presence.away, message);
  read("--batches", raw.batches, parse_batches, command.options.batches, message);
  refuse(command.rows && !command.json_file, "--rows", "needs --json", message);
  refuse(command.trainer && (command.data_path || raw.split || raw.batches), "--trainer",
         "the command loads and splits the data itself; leave out --data, --split and --batches",
         message);
  refuse(command.trainer && command.method != "vote", "--trainer", "is for --method vote", message);
  check_board_options(raw, message);
  Settings settings;
  parse_number("--rate", raw.rate, settings.rate, message);
  parse_number("--momentum", raw.momentum, settings.momentum, message);
  parse_number("--mu", raw.mu, settings.mu, message);
  parse_integer("--local-steps", raw.local_steps, settings.local_steps, message);
  read("--schedule", raw.schedule, parse_schedule, settings.schedule, message);
  read("--combine", raw.combine, parse_combine, settings.combine, message);
  check_method(settings, command, message);
  return message;
}

}  // namespace signet_options_detail

std::variant<SimulateCommand, WatchCommand, FleetCommand, PageCommand, RoundsCommand, ModelCommand,
             ServeCommand, InitCommand, ExitNow>
parse_signet_options(const std::vector<std::string>& arguments) {
  using Parsed = std::variant<SimulateCommand, WatchCommand, FleetCommand, PageCommand,
                              RoundsCommand, ModelCommand, ServeCommand, InitCommand, ExitNow>;
  const auto widened = [](auto&& way) -> Parsed { return std::forward<decltype(way)>(way); };
  if (const auto help = help_arguments(arguments)) return parse_signet_options(*help);
  signet_options_detail::Raw raw;
  CLI::App app("Manage Signet training runs, use trained models, and simulate fleets.", "signet");
  app.set_version_flag("--version", std::string("signet ") + kVersion);
  app.require_subcommand(1);
  if (auto refused = refuse_unknown_command(
          "signet",
          {"init", "simulate", "status", "agents", "page", "rounds", "token", "revoke", "rename",
           "predict", "evaluate", "export", "start", "stop", "resume", "runs"},
          arguments))
    return std::move(*refused);
  InitOptions init(app);
  signet_options_detail::add_simulate(app, raw);
  WatchOptions watch(app);
  RunOptions run(app);
  FleetCommandOptions fleet(app);
  ModelOptions model(app);
  ServeOptions serve(app);
  add_examples(app,
               {
                   "signet init cellar.csv --label state > job.toml",
                   "signet init cellar.csv --forecast celsius --ahead 24h > job.toml",
                   "signet init recordings > job.toml",
                   "signet simulate job.toml --boards logs --compare --export model.safetensors",
                   "signet status",
                   "signet status --state rooms.signet --json",
                   "signet agents --state rooms.signet",
                   "sudo signet page",
                   "signet rounds --last 10",
                   "signet rounds --csv > rounds.csv",
                   "sudo signet token --name cellar",
                   "sudo signet token --list",
                   "sudo signet revoke cellar",
                   "sudo signet rename cellar basement",
                   "signet predict model.safetensors readings.csv --json",
                   "signet evaluate model.safetensors test.csv",
                   "signet export model.safetensors --to model.onnx",
                   "sudo signet start job.toml --agents 3",
                   "sudo signet stop",
                   "sudo signet resume 2 --rounds 5000",
                   "sudo signet runs",
                   "sudo signet runs 1 2",
               });
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Error& error) {
    std::ostringstream out, err;
    const int code = app.exit(error, out, err);
    return end_of_parsing("signet", code, out.str(), err.str());
  }
  if (init.asked()) return std::visit(widened, init.command());
  if (watch.asked()) return std::visit(widened, watch.command());
  if (run.asked()) return std::visit(widened, run.command());
  if (fleet.asked()) return std::visit(widened, fleet.command());
  if (serve.asked()) return std::visit(widened, serve.command());
  if (model.asked()) return std::visit(widened, model.command());
  if (const auto message = signet_options_detail::check(raw); !message.empty())
    return usage_error("signet", message);
  return raw.command;
}

}  // namespace signet

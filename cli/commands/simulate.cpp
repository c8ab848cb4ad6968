#include "cli/simulate/simulate.hpp"

#include <algorithm>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/plot/plot.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/config/nearest.hpp"
#include "core/config/text.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/periods/period_times.hpp"

namespace signet {

namespace {

constexpr std::int64_t kThreadsMax = 1024;
constexpr double kRateMin = 1e-12, kRateMax = 1000;  // as for the job's rate.value
constexpr const char* kForLocalSteps =
    "is for --method fedavg, fedavgm, fedadam, fedprox or scaffold";
constexpr const char* kForVotesToo =
    "is for --method vote, fedavg, fedavgm, fedadam, fedprox or scaffold";

/// The options as texts, before they are checked.
struct SimulateArguments {
  SimulateCommand command;
  OverrideOptions overrides;
  std::optional<std::string> threads, rate, momentum, mu, clip, local_steps;
  std::optional<std::string> schedule, split, liars, presence, away, combine, batches, test_from;
  std::string progress = "auto";
  bool eight_bits = false, four_bits = false, eden = false, nesterov = false;
};

void add_usual_options(Command& command, SimulateArguments& raw) {
  SimulateCommand& into = raw.command;
  command.required("job", into.job_file, "JOB", "Job file (signet init writes one)");
  command.option("--boards", into.boards_folder, "DIR",
                 "Folder with one file or subfolder per board; their names become the board names");
  command.option("--test", into.test_path, "PATH", "Folder, file or pattern of the test data");
  command.option("--test-from", raw.test_from, "DATE",
                 "Train on the rows and periods before this time, and test each board's own model "
                 "on its later rows; for faults and anomalies, count the alarms");
  command.option("--export", into.export_path, "FILE",
                 "Save the model to FILE, which must end in .safetensors or .onnx; with .onnx, a "
                 ".safetensors file is saved too");
  command.flag("--compare", into.compare,
               "Compare with the trivial answer (the best prediction without a model), "
               "training on each board alone, and training with Adam on the pooled data");
  command.option("--plot", into.plot_path, "FILE", kPlotHelp);
  command.option(
      "--data", into.data_path, "DIR",
      "Data to split among the boards: a folder, file or pattern. If data.format is "
      "\"idx\", the default is Fashion-MNIST from Debian's package dataset-fashion-mnist");
  command.option("--encoding", into.encoding, "NAME",
                 "Encoding of logs that have no byte order mark, such as windows-1252; default: "
                 "the job's data.encoding, or else UTF-8");
  raw.overrides.add_to(command);
  command.option("--json", into.json_file, "FILE", "Write the final metrics to FILE as JSON");
  command.flag("--rows", into.rows, "Include the metrics of each round in the --json file");
  command.option("--threads", raw.threads, "T",
                 "Number of threads that compute gradients (does not affect the result); default: "
                 "one per core");
  command.option("--trainer", into.trainer, "COMMAND",
                 "Command that computes the gradients of an external model; it is run once for "
                 "each board (docs/trainer.md)");
  command.option("--progress", raw.progress, "HOW",
                 "Progress display: line (one updating line), log (a new line every few seconds), "
                 "none, or auto "
                 "(same as line on a terminal, otherwise same as log)");
  command.version_flag();
}

void add_research_options(Command& command, SimulateArguments& raw) {
  command.heading("Research options");
  command.option(
      "--split", raw.split, "SPEC",
      "How to split the samples among boards: equal (the default), dirichlet:ALPHA (a smaller "
      "ALPHA gives a more uneven mix of classes) or classes:COUNT (COUNT classes per board)");
  command.option("--method", raw.command.method, "NAME",
                 "Training method: vote, or for comparison one of " + config::join(method_names()) +
                     "; default: vote");
  command.option("--rate", raw.rate, "X",
                 "Learning rate; overrides the job's rate.controller and rate.value. If --method "
                 "is not vote, overrides its default rate");
  command.option("--schedule", raw.schedule, "NAME",
                 "Schedule for --rate: constant, cosine or inverse_sqrt");
  command.option("--momentum", raw.momentum, "X",
                 "Momentum; overrides the job's training.momentum. If --method is not vote, "
                 "overrides its default momentum");
  command.option("--local-steps", raw.local_steps, "H",
                 "Local training steps per round; default: 10. Only for --method fedavg, fedavgm, "
                 "fedadam, fedprox or scaffold");
  command.option("--mu", raw.mu, "X", "Weight of FedProx's proximal term; default: 0.01");
  command.flag("--eight-bits", raw.eight_bits,
               "Send the updates of fedavg and its variants with 8 bits in both directions");
  command.flag("--four-bits", raw.four_bits, "Like --eight-bits, but with 4 bits");
  command.flag("--eden", raw.eden,
               "Like --eight-bits, but with about 1 bit: the signs of a random rotation (EDEN)");
  command.flag("--nesterov", raw.nesterov, "Use Nesterov's momentum. Only for --method fedavgm");
  command.option("--clip", raw.clip, "X",
                 "Largest length of a local gradient; default: 10. Only for --method fedavgm");
  command.option("--liars", raw.liars, "SPEC",
                 "Simulate malicious agents. SPEC is SHARE:KIND, such as 0.33:flip. Kinds that "
                 "falsify votes or model updates: flip, random, constant, collude, bias, reverse. "
                 "Kind that falsifies held-out results: boast (only for --method vote)");
  command.option("--combine", raw.combine, "NAME",
                 "How to aggregate model updates: mean, median or trimmed (the mean without the "
                 "top and bottom 20%); default: mean. For the same methods as --local-steps");
  command.option(
      "--presence", raw.presence, "SHARE",
      "Fraction of rounds in which each agent takes part; 0.33 means 5 rounds online, then 10 "
      "offline. Only for --method vote, fedavg, fedavgm, fedadam, fedprox or scaffold");
  command.option("--away", raw.away, "FROM-TO",
                 "Rounds in which the first agent is offline, such as 17-51 (counted from 0). For "
                 "the same methods as --presence");
  command.option("--batches", raw.batches, "LOW-HIGH",
                 "Range of batch sizes, from the slowest board to the fastest, such as 8-256");
}

/// Stores the parsed text in `into`, or appends an error about `option` to `errors`.
template <typename Parse, typename Into>
void read_option(const char* option, const std::optional<std::string>& text, Parse parse,
                 Into& into, std::string& errors) {
  if (!text) return;
  auto parsed = parse(*text);
  if (!parsed) return append_line(errors, std::string(option) + ": " + parsed.error().message);
  into = std::move(*parsed);
}

Result<LogTime> parse_date(const std::string& text) {
  const auto time = parse_period_time(text, DateOrder::Unknown);
  return time ? Result(log_time(*time)) : time.error();
}

void refuse(bool given, const char* option, const std::string& why, std::string& errors) {
  if (given) append_line(errors, std::string(option) + ": " + why);
}

/// Options for the learning, which votes and baselines share.
struct Settings {
  std::optional<double> rate, momentum, mu, clip;
  std::optional<std::int64_t> local_steps;
  std::optional<Schedule> schedule;
  std::optional<Combine> combine;
  bool eight_bits = false, four_bits = false, eden = false, nesterov = false;
};

void check_vote(const Settings& settings, SimulateCommand& command, std::string& errors) {
  refuse(settings.eight_bits, "--eight-bits", "is for --method fedavg and its variants", errors);
  refuse(settings.four_bits, "--four-bits", "is for --method fedavg and its variants", errors);
  refuse(settings.eden, "--eden", "is for --method fedavg and its variants", errors);
  refuse(settings.nesterov, "--nesterov", "is for --method fedavgm", errors);
  refuse(settings.clip.has_value(), "--clip", "is for --method fedavgm", errors);
  refuse(settings.mu.has_value(), "--mu", "is for --method fedprox", errors);
  refuse(settings.local_steps.has_value(), "--local-steps", kForLocalSteps, errors);
  refuse(settings.combine.has_value(), "--combine", kForLocalSteps, errors);
  refuse(settings.schedule && !settings.rate, "--schedule", "needs --rate", errors);
  refuse(settings.rate && !(*settings.rate >= kRateMin && *settings.rate <= kRateMax), "--rate",
         "must be 1e-12 to 1000", errors);
  refuse(settings.momentum && !(*settings.momentum >= 0 && *settings.momentum < 1), "--momentum",
         "must be 0 to below 1", errors);
  command.vote_rate = settings.rate;
  command.vote_momentum = settings.momentum;
  command.vote_schedule = settings.schedule;
}

void check_baseline(const Settings& settings, Method method, SimulateCommand& command,
                    std::string& errors) {
  if (!has_local_steps(method)) {
    refuse(command.options.liars.has_value(), "--liars", kForVotesToo, errors);
    refuse(command.options.presence.share < 1, "--presence", kForVotesToo, errors);
    refuse(command.options.presence.away.has_value(), "--away", kForVotesToo, errors);
    refuse(settings.combine.has_value(), "--combine", kForLocalSteps, errors);
  }
  refuse(command.options.liars && command.options.liars->kind == LieKind::Boast, "--liars",
         "boast is for --method vote", errors);
  BaselineSpec spec = usual_spec(method);
  if (settings.rate) spec.rate = *settings.rate;
  if (settings.momentum) spec.momentum = *settings.momentum;
  if (settings.mu) spec.mu = *settings.mu;
  refuse(settings.eight_bits && settings.four_bits, "--four-bits",
         "cannot be combined with --eight-bits", errors);
  refuse(settings.eden && (settings.eight_bits || settings.four_bits), "--eden",
         "cannot be combined with --eight-bits or --four-bits", errors);
  if (settings.eight_bits) spec.coding = Coding::EightBits;
  if (settings.four_bits) spec.coding = Coding::FourBits;
  if (settings.eden) spec.coding = Coding::Eden;
  spec.nesterov = settings.nesterov;
  spec.clip = settings.clip;
  if (settings.schedule) spec.schedule = *settings.schedule;
  if (settings.combine && has_local_steps(method)) spec.combine = *settings.combine;
  // Negative numbers are invalid even if the option has no other limit.
  if (settings.local_steps)
    spec.local_steps = static_cast<std::size_t>(std::max<std::int64_t>(0, *settings.local_steps));
  if (const auto valid = signet::check(spec); !valid) append_line(errors, valid.error().message);
  command.options.baseline = spec;
}

void check_method(const Settings& settings, SimulateCommand& command, std::string& errors) {
  if (command.method == "vote") return check_vote(settings, command, errors);
  if (const auto method = parse_method(command.method))
    return check_baseline(settings, *method, command, errors);
  std::vector<std::string> names{"vote"};
  names.insert(names.end(), method_names().begin(), method_names().end());
  const auto meant = config::nearest_word(command.method, names);
  append_line(errors, "--method: is " + quoted_text(command.method) + "; allowed: " +
                          config::join(names) + (meant ? "; did you mean " + *meant + "?" : ""));
}

void check_threads(const std::optional<std::string>& text, SimulateOptions& options,
                   std::string& errors) {
  std::optional<std::int64_t> threads;
  parse_integer("--threads", text, threads, errors);
  options.threads = 0;
  if (!threads) return;
  refuse(*threads < 1 || *threads > kThreadsMax, "--threads",
         "is " + *text + "; must be 1 to " + std::to_string(kThreadsMax), errors);
  options.threads = static_cast<std::size_t>(std::max<std::int64_t>(0, *threads));
}

void check_board_options(const SimulateArguments& raw, std::string& errors) {
  const SimulateCommand& command = raw.command;
  refuse(command.boards_folder && (command.data_path || raw.split || command.overrides.agents),
         "--boards", "cannot be combined with --data, --split or --agents", errors);
  refuse(command.trainer && (command.boards_folder || command.test_path || command.compare),
         "--trainer", "cannot be combined with --boards, --test or --compare", errors);
  refuse(command.trainer && command.plot_path, "--plot",
         "cannot be combined with --trainer, because only the trainer command can read the data",
         errors);
  refuse(raw.test_from && (command.test_path || command.compare || command.trainer), "--test-from",
         "cannot be combined with --test, --compare or --trainer", errors);
  check_plot_option(command.plot_path, errors);
  const std::string file = command.export_path.value_or(".onnx");
  refuse(!file.ends_with(".onnx") && !file.ends_with(".safetensors"), "--export",
         "is " + quoted_text(file) + "; allowed: a file that ends in .safetensors or .onnx",
         errors);
}

SimulateCommand check_arguments(SimulateArguments& raw, std::string& errors) {
  SimulateCommand& command = raw.command;
  command.overrides = raw.overrides.checked(errors);
  check_encoding_option(command.encoding, errors);
  check_threads(raw.threads, command.options, errors);
  parse_progress(raw.progress, command.progress, errors);
  read_option("--test-from", raw.test_from, parse_date, command.test_from, errors);
  read_option("--split", raw.split, parse_split, command.options.split, errors);
  read_option("--liars", raw.liars, parse_liars, command.options.liars, errors);
  read_option("--presence", raw.presence, parse_presence, command.options.presence.share, errors);
  read_option("--away", raw.away, parse_away, command.options.presence.away, errors);
  read_option("--batches", raw.batches, parse_batches, command.options.batches, errors);
  refuse(command.rows && !command.json_file, "--rows", "needs --json", errors);
  refuse(command.trainer && (command.data_path || raw.split || raw.batches), "--trainer",
         "the trainer command loads and splits the data itself; leave out --data, --split and "
         "--batches",
         errors);
  refuse(command.trainer && command.method != "vote", "--trainer", "is for --method vote", errors);
  check_board_options(raw, errors);
  Settings settings;
  parse_number("--rate", raw.rate, settings.rate, errors);
  parse_number("--momentum", raw.momentum, settings.momentum, errors);
  settings.eight_bits = raw.eight_bits;
  settings.four_bits = raw.four_bits;
  settings.eden = raw.eden;
  settings.nesterov = raw.nesterov;
  parse_number("--clip", raw.clip, settings.clip, errors);
  parse_number("--mu", raw.mu, settings.mu, errors);
  parse_integer("--local-steps", raw.local_steps, settings.local_steps, errors);
  read_option("--schedule", raw.schedule, parse_schedule, settings.schedule, errors);
  read_option("--combine", raw.combine, parse_combine, settings.combine, errors);
  check_method(settings, command, errors);
  return command;
}

}  // namespace

void add_simulate_command(CommandLine& line) {
  const auto raw = std::make_shared<SimulateArguments>();
  Command command(line, "simulate", "Simulate a training run with a whole fleet on this machine.");
  add_usual_options(command, *raw);
  add_research_options(command, *raw);
  command.examples(
      {"signet simulate job.toml --boards logs --compare --export model.safetensors",
       "signet simulate job.toml --boards logs --test-from 2026-03-01 --plot alarms.svg"});
  command.on_parsed(
      [raw](std::string& errors) { return Call(run_simulate, check_arguments(*raw, errors)); });
}

}  // namespace signet

#include "coordinator/config/options.hpp"

#include <array>
#include <cstdint>
#include <utility>

#include "coordinator/config/config_keys.hpp"
#include "core/base/endpoint.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/config/command_parser.hpp"
#include "core/config/daemon_keys.hpp"
#include "core/config/nearest.hpp"
#include "core/config/rules.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace coordinator_options_detail {

/// Values as parsed by CLI11, before they are checked.
struct Raw {
  CoordinatorOptions options;
  std::optional<std::string> agents, seed, rounds;
  std::string progress = "auto";
};

/// Applies the given options to `into`, with the checks of the file's keys.
Status apply(const CoordinatorOptions& options, CoordinatorConfig& into) {
  return config::set_over(coordinator_keys(),
                          {{"--listen", "listen", options.listen},
                           {"--state", "state", options.state},
                           {"--control", "control", options.control},
                           {"--export", "export", options.export_path},
                           {"--data", "data.path", options.data_path},
                           {"--encryption", "encryption", options.encryption},
                           {"--fleet", "fleet", options.fleet},
                           {"--page", "page", options.page},
                           {"--log-level", "log.level", options.log_level}},
                          into);
}

void add_machine_options(CommandOptions& run, CoordinatorOptions& options) {
  run.option("--config", options.config_file, "FILE", "Configuration file (see sample-config)");
  run.option("--listen", options.listen, "ADDR",
             "Address to listen on for agents: tcp://HOST:PORT");
  run.option("--state", options.state, "FILE",
             "State file; default: NAME.signet, where NAME is the job's name");
  run.option("--control", options.control, "PATH",
             "Control socket for the signet command; default: the state file's path plus .control");
  run.option("--encryption", options.encryption, "WHEN",
             "Encryption: on, off, or auto (on unless --listen is a loopback address)");
  run.option("--fleet", options.fleet, "FILE",
             "File that lists the enrolled boards; default: signet.fleet next to the state file");
  run.option("--page", options.page, "ADDR",
             "Address of the status page: http://HOST:PORT, or \"\" to disable it");
  run.option("--data", options.data_path, "DIR",
             "Folder of the test data; without it, only a job with evaluate.holdout is evaluated");
  run.option("--export", options.export_path, "FILE",
             "Output file for the model (.safetensors or .onnx); default: next to the state file");
  run.option("--log-level", options.log_level, "LEVEL", "Log level: debug, info, warning or error");
}

void add_run(CommandParser& parser, Raw& raw) {
  auto run = parser.add("run", "Coordinate one training run, then exit.");
  run.examples({"signet-coordinator run job.toml --agents 3 --listen tcp://0.0.0.0:7300"});
  run.required("job", raw.options.job_file, "JOB", "Job file (see sample-job)");
  add_machine_options(run, raw.options);
  run.option("--agents", raw.agents, "N", "Override the job's round.agents");
  run.option("--seed", raw.seed, "S", "Override the job's seed");
  run.option("--rounds", raw.rounds, "R", "Override the job's stop.rounds");
  run.option("--json", raw.options.json_file, "FILE", "Write the final metrics to FILE as JSON");
  run.flag("--fresh", raw.options.fresh, "Start a new run, even if the state file has a saved run");
  run.option("--progress", raw.progress, "HOW",
             "Progress display: line (updated in place), log (separate lines), none, or auto "
             "(in place only on a terminal)");
  run.flag("--check", raw.options.check, "Check the configuration, job and data, then exit");
  run.version_flag();
}

CommandOptions add_serve(CommandParser& parser, Raw& raw) {
  auto serve = parser.add(
      "serve", "Run as a server: boards stay connected, and `signet start JOB` starts a run.");
  serve.examples({"signet-coordinator serve --listen tcp://0.0.0.0:7300"});
  add_machine_options(serve, raw.options);
  serve.describe("--state",
                 "Store the runs in the folder that contains FILE; default: the current folder");
  serve.describe("--control",
                 "Control socket for the signet command; default: serve.signet.control");
  serve.describe("--data", "Folder of the test data, used if `signet start` is run without --data");
  serve.option("--progress", raw.progress, "HOW",
               "Progress display: line (updated in place), log (separate lines), none, or auto "
               "(in place only on a terminal)");
  serve.flag("--check", raw.options.check, "Check the configuration, then exit");
  serve.version_flag();
  return serve;
}

CommandOptions add_announce(CommandParser& parser, CoordinatorOptions& options) {
  auto announce = parser.add(
      "announce", "Print an Avahi service file, so that agents can find this coordinator by mDNS.");
  announce.examples({"signet-coordinator announce --listen tcp://0.0.0.0:7300 > signet.service"});
  announce.option("--config", options.config_file, "FILE", "The coordinator's configuration file");
  announce.option("--listen", options.listen, "ADDR",
                  "Address to listen on for agents: tcp://HOST:PORT");
  announce.option("--fleet", options.fleet, "FILE",
                  "Fleet file, used to find the coordinator's public key; default: signet.fleet");
  announce.version_flag();
  return announce;
}

/// All errors, one per line; "" if there are none.
std::string check(Raw& raw) {
  auto& options = raw.options;
  std::string message;
  parse_integer("--agents", raw.agents, options.overrides.agents, message);
  parse_integer("--seed", raw.seed, options.overrides.seed, message);
  parse_integer("--rounds", raw.rounds, options.overrides.rounds, message);
  parse_progress(raw.progress, options.progress, message);
  CoordinatorConfig scratch;
  if (const auto valid = apply(options, scratch); !valid)
    append_line(message, valid.error().message);
  if (const auto valid = check_overrides(options.overrides); !valid)
    append_line(message, valid.error().message);
  return message;
}

}  // namespace coordinator_options_detail

void parse_progress(const std::string& word, Progress& into, std::string& message) {
  static const std::vector<std::string> words = {"auto", "line", "log", "none"};
  constexpr std::array<Progress, 4> values = {Progress::Auto, Progress::Line, Progress::Log,
                                              Progress::None};
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] != word) continue;
    into = values[i];
    return;
  }
  const auto meant = config::nearest_word(word, words);
  append_line(message, "--progress: is " + quoted_text(word) + "; allowed: " + config::join(words) +
                           (meant ? "; did you mean " + *meant + "?" : ""));
}

CoordinatorCommand parse_coordinator_options(const std::vector<std::string>& arguments) {
  coordinator_options_detail::Raw raw;
  AnnounceOptions announce_options;
  CommandParser parser(
      "signet-coordinator",
      "The Signet coordinator: trains a model by combining the boards' votes on each update.");
  coordinator_options_detail::add_run(parser, raw);
  const auto serve = coordinator_options_detail::add_serve(parser, raw);
  const auto announce = coordinator_options_detail::add_announce(parser, announce_options.machine);
  auto job = parser.add("sample-job", "Print a job file with every key.");
  job.examples({"signet-coordinator sample-job > job.toml"});
  auto sample = parser.add("sample-config", "Print a configuration file with every key.");
  sample.examples({"signet-coordinator sample-config > coordinator.toml"});
  if (auto ended = parser.parse(arguments)) return std::move(*ended);
  if (job.is_given()) return ExitNow{ExitCode::Done, sample_job()};
  if (sample.is_given()) return ExitNow{ExitCode::Done, sample_coordinator_config()};
  if (announce.is_given()) {
    CoordinatorConfig scratch;
    const auto valid = coordinator_options_detail::apply(announce_options.machine, scratch);
    if (!valid) return usage_error("signet-coordinator", valid.error().message);
    return announce_options;
  }
  if (const auto message = coordinator_options_detail::check(raw); !message.empty())
    return usage_error("signet-coordinator", message);
  raw.options.serve = serve.is_given();
  return raw.options;
}

Result<CoordinatorConfig> merge_coordinator_config(const CoordinatorConfig& file,
                                                   const CoordinatorOptions& options) {
  CoordinatorConfig merged = file;
  if (const auto valid = coordinator_options_detail::apply(options, merged); !valid)
    return valid.error();
  return merged;
}

}  // namespace signet

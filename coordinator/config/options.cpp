#include "coordinator/config/options.hpp"

#include <array>
#include <cstdint>
#include <sstream>
#include <utility>

#include <CLI/CLI.hpp>

#include "coordinator/config/config_keys.hpp"
#include "core/base/endpoint.hpp"
#include "core/base/text.hpp"
#include "core/base/version.hpp"
#include "core/config/command_line.hpp"
#include "core/config/daemon_keys.hpp"
#include "core/config/help_examples.hpp"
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

void add_machine_options(CLI::App& run, CoordinatorOptions& options) {
  run.add_option("--config", options.config_file, "Configuration file (see sample-config)")
      ->type_name("FILE");
  run.add_option("--listen", options.listen, "Address to listen on for agents: tcp://HOST:PORT")
      ->type_name("ADDR");
  run.add_option("--state", options.state,
                 "State file; default: NAME.signet, where NAME is the job's name")
      ->type_name("FILE");
  run.add_option(
         "--control", options.control,
         "Control socket for the signet command; default: the state file's path plus .control")
      ->type_name("PATH");
  run.add_option("--encryption", options.encryption,
                 "Encryption: on, off, or auto (on unless --listen is a loopback address)")
      ->type_name("WHEN");
  run.add_option(
         "--fleet", options.fleet,
         "File that lists the enrolled boards; default: signet.fleet next to the state file")
      ->type_name("FILE");
  run.add_option("--page", options.page,
                 "Address of the status page: http://HOST:PORT, or \"\" to disable it")
      ->type_name("ADDR");
  run.add_option("--data", options.data_path, "Folder of the test data; default: no evaluation")
      ->type_name("DIR");
  run.add_option(
         "--export", options.export_path,
         "Output file for the model (.safetensors or .onnx); default: next to the state file")
      ->type_name("FILE");
  run.add_option("--log-level", options.log_level, "Log level: debug, info, warning or error")
      ->type_name("LEVEL");
}

void add_run(CLI::App& app, Raw& raw) {
  auto* run = app.add_subcommand("run", "Coordinate one training run, then exit.");
  run->add_option("job", raw.options.job_file, "Job file (see sample-job)")
      ->required()
      ->type_name("JOB");
  add_machine_options(*run, raw.options);
  run->add_option("--agents", raw.agents, "Override the job's round.agents")->type_name("N");
  run->add_option("--seed", raw.seed, "Override the job's seed")->type_name("S");
  run->add_option("--rounds", raw.rounds, "Override the job's stop.rounds")->type_name("R");
  run->add_option("--json", raw.options.json_file, "Write the final metrics to FILE as JSON")
      ->type_name("FILE");
  run->add_flag("--fresh", raw.options.fresh,
                "Start a new run, even if the state file has a saved run");
  run->add_option("--progress", raw.progress,
                  "Progress display: line (updated in place), log (separate lines), none, or auto "
                  "(in place only on a terminal)")
      ->type_name("HOW");
  run->add_flag("--check", raw.options.check, "Check the configuration, job and data, then exit");
  run->set_version_flag("--version", std::string("signet-coordinator ") + kVersion);
}

CLI::App* add_serve(CLI::App& app, Raw& raw) {
  auto* serve = app.add_subcommand(
      "serve", "Run as a server: boards stay connected, and `signet start JOB` starts a run.");
  add_machine_options(*serve, raw.options);
  serve->get_option("--state")->description(
      "Store the runs in the folder that contains FILE; default: the current folder");
  serve->get_option("--control")
      ->description("Control socket for the signet command; default: serve.signet.control");
  serve->get_option("--data")->description(
      "Folder of the test data, used if `signet start` is run without --data");
  serve
      ->add_option("--progress", raw.progress,
                   "Progress display: line (updated in place), log (separate lines), none, or auto "
                   "(in place only on a terminal)")
      ->type_name("HOW");
  serve->add_flag("--check", raw.options.check, "Check the configuration, then exit");
  serve->set_version_flag("--version", std::string("signet-coordinator ") + kVersion);
  return serve;
}

CLI::App* add_announce(CLI::App& app, CoordinatorOptions& options) {
  auto* announce = app.add_subcommand(
      "announce", "Print an Avahi service file, so that agents can find this coordinator by mDNS.");
  announce->add_option("--config", options.config_file, "The coordinator's configuration file")
      ->type_name("FILE");
  announce
      ->add_option("--listen", options.listen, "Address to listen on for agents: tcp://HOST:PORT")
      ->type_name("ADDR");
  announce
      ->add_option("--fleet", options.fleet,
                   "Fleet file, used to find the coordinator's public key; default: signet.fleet")
      ->type_name("FILE");
  announce->set_version_flag("--version", std::string("signet-coordinator ") + kVersion);
  return announce;
}

/// Boards only get port numbers for the other sockets, and use the host of the first one.
Status check_host(const char* key, const std::string& address, const std::string& host) {
  const auto own = parse_endpoint(address);
  if (address.empty() || !own || own->host == host) return {};
  for (const std::string_view any : {"*", "0.0.0.0", "[::]"})
    if (own->host == any) return {};
  return Error{ErrorKind::Mismatch, std::string(key) + ": has the host " + std::string(own->host) +
                                        ", but listen has " + host +
                                        "; use the same host as listen, or *"};
}

/// Sockets cannot share an address, and the default port of the second one must exist.
Status check_addresses(const CoordinatorConfig& config) {
  const auto listen = parse_endpoint(config.listen);
  SIGNET_CHECK(listen, "listen was checked by its key");
  if (listen->port != 0 && config.listen == config.listen_updates)
    return Error{ErrorKind::Mismatch, "listen_updates: is " + config.listen_updates +
                                          ", the same as listen; choose another port"};
  const std::string host(listen->host);
  if (auto same = check_host("listen_updates", config.listen_updates, host); !same) return same;
  if (auto same = check_host("listen_enrolment", config.listen_enrolment, host); !same) return same;
  if (listen->port == 65535 && config.listen_updates.empty())
    return Error{ErrorKind::Mismatch,
                 "listen: port 65535 is too high, because model updates are sent on the next port; "
                 "choose a lower port or set listen_updates"};
  return {};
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
  if (const auto help = help_arguments(arguments)) return parse_coordinator_options(*help);
  coordinator_options_detail::Raw raw;
  AnnounceOptions announce_options;
  CLI::App app(
      "The Signet coordinator: trains a model by combining the boards' votes on each update.",
      "signet-coordinator");
  app.set_version_flag("--version", std::string("signet-coordinator ") + kVersion);
  app.require_subcommand(1);
  if (auto refused = refuse_unknown_command(
          "signet-coordinator", {"run", "serve", "announce", "sample-job", "sample-config"},
          arguments))
    return std::move(*refused);
  coordinator_options_detail::add_run(app, raw);
  const auto* serve = coordinator_options_detail::add_serve(app, raw);
  const auto* announce = coordinator_options_detail::add_announce(app, announce_options.machine);
  const auto* job = app.add_subcommand("sample-job", "Print a job file with every key.");
  const auto* sample =
      app.add_subcommand("sample-config", "Print a configuration file with every key.");
  add_examples(app, {
                        "signet-coordinator run job.toml --agents 3 --listen tcp://0.0.0.0:7300",
                        "signet-coordinator serve --listen tcp://0.0.0.0:7300",
                        "signet-coordinator announce --listen tcp://0.0.0.0:7300 > signet.service",
                        "signet-coordinator sample-job > job.toml",
                        "signet-coordinator sample-config > coordinator.toml",
                    });
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Error& error) {
    std::ostringstream out, err;
    const int code = app.exit(error, out, err);
    return end_of_parsing("signet-coordinator", code, out.str(), err.str());
  }
  if (job->parsed()) return ExitNow{ExitCode::Done, sample_job()};
  if (sample->parsed()) return ExitNow{ExitCode::Done, sample_coordinator_config()};
  if (announce->parsed()) {
    CoordinatorConfig scratch;
    const auto valid = coordinator_options_detail::apply(announce_options.machine, scratch);
    if (!valid) return usage_error("signet-coordinator", valid.error().message);
    return announce_options;
  }
  if (const auto message = coordinator_options_detail::check(raw); !message.empty())
    return usage_error("signet-coordinator", message);
  raw.options.serve = serve->parsed();
  return raw.options;
}

Result<CoordinatorConfig> merge_coordinator_config(const CoordinatorConfig& file,
                                                   const CoordinatorOptions& options) {
  CoordinatorConfig merged = file;
  if (const auto valid = coordinator_options_detail::apply(options, merged); !valid)
    return valid.error();
  if (const auto valid = coordinator_options_detail::check_addresses(merged); !valid)
    return valid.error();
  return merged;
}

}  // namespace signet

#include "agent/config/options.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include <CLI/CLI.hpp>

#include "agent/config/config_keys.hpp"
#include "core/base/error.hpp"
#include "core/base/version.hpp"
#include "core/config/command_line.hpp"
#include "core/config/daemon_keys.hpp"
#include "core/config/help_examples.hpp"
#include "core/mqtt/broker_address.hpp"
#include "core/predict/predict_options.hpp"

namespace signet {

namespace agent_options_detail {

/// Applies the given options to `into`, with the checks of the file's keys.
Status apply(const AgentOptions& options, AgentConfig& into) {
  return config::set_over(agent_keys(),
                          {{"--name", "name", options.name},
                           {"--coordinator", "coordinator", options.coordinator},
                           {"--data", "data.path", options.data_path},
                           {"--shard", "data.shard", options.shard},
                           {"--encryption", "encryption", options.encryption},
                           {"--log-level", "log.level", options.log_level}},
                          into);
}

CLI::App* add_run(CLI::App& app, AgentOptions& options) {
  auto* run =
      app.add_subcommand("run", "Connect to the coordinator and train on this board's data.");
  run->add_option("--config", options.config_file, "Configuration file (see sample-config)")
      ->type_name("FILE");
  run->add_option("--name", options.name,
                  "Name of this board; default: the name it was enrolled with, or the host name")
      ->type_name("NAME");
  run->add_option("--coordinator", options.coordinator,
                  "Address of the coordinator: tcp://HOST:PORT, or mdns to search the local "
                  "network; separate several addresses with commas")
      ->type_name("ADDR");
  run->add_option("--data", options.data_path, "Folder (or csv file) of the training data")
      ->type_name("DIR");
  run->add_option("--shard", options.shard,
                  "Split the data into n shards and use only shard i (0 to n - 1)")
      ->type_name("i/n");
  run->add_option("--encryption", options.encryption,
                  "Encryption: on, off or auto; auto requires encryption unless the coordinator is "
                  "on this machine")
      ->type_name("WHEN");
  run->add_option("--log-level", options.log_level, "Log level: debug, info, warning or error")
      ->type_name("LEVEL");
  run->add_option(
         "--board-root", options.board_root,
         "Folder that contains the host's /sys and /proc, for use in a container; default: /")
      ->type_name("DIR");
  run->add_option("--trainer", options.trainer_command,
                  "Program that computes the gradients of an external model; the agent starts the "
                  "program and restarts it if it exits (docs/trainer.md)")
      ->type_name("COMMAND");
  run->add_flag("--check", options.check,
                "Check the configuration, the key and the data path, then exit; to check the data "
                "itself, run `signet-agent doctor`");
  run->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return run;
}

CLI::App* add_join(CLI::App& app, JoinOptions& options, bool& do_not_start) {
  auto* join = app.add_subcommand(
      "join",
      "Enrol this board in a fleet: create its key and configuration, and start the service.");
  auto* token = join->add_option("token", options.token,
                                 "The output of `signet token`; use - to read the token from "
                                 "stdin, which hides it from `ps`")
                    ->type_name("TOKEN");
  join->add_option("--boot-folder", options.boot_folders,
                   "Read the token from signet-token.txt in this folder instead of from TOKEN, and "
                   "delete the file after joining; repeat the option to search several folders")
      ->type_name("DIR")
      ->allow_extra_args(false)
      ->excludes(token);
  join->add_option("--config", options.config_file,
                   "Configuration file to write; default: /etc/signet/agent.toml. The key pair is "
                   "saved next to it")
      ->type_name("FILE");
  join->add_option("--name", options.name,
                   "Name of this board; default: the name in the token, or the host name")
      ->type_name("NAME");
  join->add_option("--data", options.data_path, "Folder (or csv file) of the training data")
      ->type_name("DIR");
  join->add_flag("--no-start", do_not_start, "Do not enable or start the service");
  join->add_option("--timeout-s", options.timeout_s,
                   "Time in seconds to wait for the coordinator; default: 60")
      ->type_name("S")
      ->check(CLI::Range(0.1, 3600.0));
  join->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return join;
}

CLI::App* add_doctor(CLI::App& app, DoctorOptions& options) {
  auto* doctor = app.add_subcommand(
      "doctor", "Check this board's setup and suggest fixes, without changing anything.");
  doctor
      ->add_option("--config", options.config_file,
                   "Configuration file to check; default: /etc/signet/agent.toml")
      ->type_name("FILE");
  doctor
      ->add_option("--timeout-s", options.timeout_s,
                   "Timeout in seconds for each coordinator address; default: 5")
      ->type_name("S")
      ->check(CLI::Range(0.1, 3600.0));
  doctor->add_flag("--json", options.json, "Print the findings as JSON");
  doctor->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return doctor;
}

CLI::App* add_allow(CLI::App& app, AllowOptions& options) {
  auto* allow = app.add_subcommand(
      "allow", "Let this board's services read data in a private folder, such as a home folder.");
  allow->add_option("path", options.path, "File, folder or pattern of the data")
      ->type_name("PATH")
      ->required();
  allow->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return allow;
}

CLI::App* add_bench(CLI::App& app, BenchOptions& options) {
  auto* bench =
      app.add_subcommand("bench", "Benchmark this board and print the results as Markdown tables.");
  bench->add_option("--seconds", options.seconds, "Approximate duration in seconds; default: 20")
      ->type_name("S")
      ->check(CLI::Range(0.1, 3600.0));
  bench->add_option("--json", options.json_file, "Also write the results to FILE as JSON")
      ->type_name("FILE");
  bench->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return bench;
}

void add_follow(CLI::App& predict, FollowOptions& options) {
  predict
      .add_option("--follow", options.path,
                  "Keep running, and predict each new sample in this log file, folder or file "
                  "pattern; use - for standard input")
      ->type_name("PATH");
  predict
      .add_option(
          "--config", options.config_file,
          "Agent configuration file. The columns of the data are renamed as set in data.rename. "
          "If you give neither DATA nor --follow, the command follows data.path and predicts "
          "each new sample")
      ->type_name("FILE");
  predict
      .add_option("--mqtt", options.mqtt,
                  "Publish the predictions to this MQTT broker as Home Assistant sensors: "
                  "mqtt://USER:PASSWORD@HOST:PORT; default: $SIGNET_MQTT")
      ->type_name("URL");
  predict
      .add_option("--name", options.name,
                  "Name of this board in MQTT topics; default: the agent's name if --config is "
                  "given, otherwise the host name")
      ->type_name("NAME");
}

AgentCommand predict_command(const PredictArguments& arguments, FollowOptions follow) {
  const auto wrong = [](const std::string& text) { return usage_error("signet-agent", text); };
  auto options = checked(arguments);
  if (!options) return wrong(options.error().message);
  if (!follow.path && !follow.config_file) {
    if (follow.mqtt || follow.name)
      return wrong(
          "--mqtt and --name need --follow or --config; add `--follow PATH` (`--follow -` for "
          "standard input) or `--config FILE`");
    return std::move(*options);
  }
  follow.once = !arguments.data.empty();
  if (follow.once && (follow.path || follow.mqtt || follow.name))
    return wrong(follow.path
                     ? "a DATA argument cannot be combined with --follow; give only one path, "
                       "after --follow, and put a pattern in quotes (such as '*.csv')"
                     : "a DATA argument cannot be combined with --mqtt or --name; write `--follow "
                       "PATH` instead, or omit DATA to use data.path from the configuration file");
  if (follow.mqtt && !parse_broker_address(*follow.mqtt))
    return wrong("--mqtt: " + std::string(kBrokerAddressRule));
  AgentConfig scratch;
  if (auto valid = config::set_over(agent_keys(), {{"--name", "name", follow.name}}, scratch);
      !valid)
    return wrong(valid.error().message);
  follow.predict = std::move(*options);
  return follow;
}

CLI::App* add_record(CLI::App& app, RecordOptions& options) {
  auto* record = app.add_subcommand(
      "record", "Record MQTT messages in one file per day, for use as training data.");
  record
      ->add_option("folder", options.folder,
                   "Folder for the recorded files; it is created if necessary")
      ->type_name("FOLDER")
      ->required();
  record
      ->add_option("topics", options.topics,
                   "MQTT topics to record; + matches one level, and # matches all remaining "
                   "levels. NAME=TOPIC records TOPIC under the name NAME")
      ->type_name("TOPIC");
  record
      ->add_option("--mqtt", options.mqtt,
                   "The MQTT broker: mqtt://USER:PASSWORD@HOST:PORT; default: $SIGNET_MQTT")
      ->type_name("URL");
  record->set_version_flag("--version", std::string("signet-agent ") + kVersion);
  return record;
}

AgentCommand record_command(RecordOptions options) {
  if (options.topics.empty())
    return usage_error("signet-agent",
                       "TOPIC is required after FOLDER; for the service signet-record@NAME, set "
                       "TOPICS in /etc/signet/record.NAME.env");
  if (options.mqtt && !parse_broker_address(*options.mqtt))
    return usage_error("signet-agent", "--mqtt: " + std::string(kBrokerAddressRule));
  return options;
}

/// All invalid values, one per line.
std::string objections(const JoinOptions& options) {
  if (options.token.empty() && options.boot_folders.empty())
    return "TOKEN is required; create one on the coordinator's machine with `signet token`";
  AgentOptions as_run;
  as_run.name = options.name;
  as_run.data_path = options.data_path;
  AgentConfig scratch;
  const auto valid = apply(as_run, scratch);
  return valid ? "" : valid.error().message;
}

}  // namespace agent_options_detail

AgentCommand parse_agent_options(const std::vector<std::string>& arguments) {
  if (const auto help = help_arguments(arguments)) return parse_agent_options(*help);
  AgentOptions options;
  JoinOptions join_options;
  DoctorOptions doctor_options;
  BenchOptions bench_options;
  bool do_not_start = false;
  CLI::App app("The Signet agent: trains on the data of one board.", "signet-agent");
  app.set_version_flag("--version", std::string("signet-agent ") + kVersion);
  app.require_subcommand(1);
  if (auto refused = refuse_unknown_command(
          "signet-agent",
          {"run", "join", "doctor", "allow", "bench", "predict", "record", "sample-config"},
          arguments))
    return std::move(*refused);
  agent_options_detail::add_run(app, options);
  const auto* join = agent_options_detail::add_join(app, join_options, do_not_start);
  const auto* doctor = agent_options_detail::add_doctor(app, doctor_options);
  AllowOptions allow_options;
  const auto* allow = agent_options_detail::add_allow(app, allow_options);
  const auto* bench = agent_options_detail::add_bench(app, bench_options);
  PredictArguments predict_arguments;
  FollowOptions follow_options;
  auto* predict = add_predict(app, predict_arguments);
  agent_options_detail::add_follow(*predict, follow_options);
  RecordOptions record_options;
  const auto* record = agent_options_detail::add_record(app, record_options);
  const auto* sample =
      app.add_subcommand("sample-config", "Print a configuration file with every key.");
  add_examples(
      app,
      {
          "signet-agent run --config agent.toml",
          "signet-agent run --name cellar --coordinator tcp://127.0.0.1:7300 --data cellar.csv",
          "sudo signet-agent join TOKEN --data /var/lib/signet-agent/data",
          "sudo signet-agent doctor",
          "signet-agent doctor --config agent.toml --json",
          "sudo signet-agent allow /home/pi/log.csv",
          "signet-agent bench --seconds 60",
          "signet-agent predict model.safetensors readings.csv",
          "signet-agent predict model.safetensors --follow log.csv --mqtt mqtt://broker.local",
          "signet-agent record readings tele/+/SENSOR room/state --mqtt mqtt://broker.local",
          "signet-agent sample-config > agent.toml",
      });
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Error& error) {
    std::ostringstream out, err;
    const int code = app.exit(error, out, err);
    return end_of_parsing("signet-agent", code, out.str(), err.str());
  }
  if (sample->parsed()) return ExitNow{ExitCode::Done, sample_agent_config()};
  if (doctor->parsed()) return doctor_options;
  if (allow->parsed()) return allow_options;
  if (bench->parsed()) return bench_options;
  if (predict->parsed())
    return agent_options_detail::predict_command(predict_arguments, std::move(follow_options));
  if (record->parsed()) return agent_options_detail::record_command(std::move(record_options));
  if (join->parsed()) {
    join_options.start = !do_not_start;
    const auto wrong = agent_options_detail::objections(join_options);
    if (!wrong.empty()) return usage_error("signet-agent", wrong);
    return join_options;
  }
  AgentConfig scratch;
  if (const auto valid = agent_options_detail::apply(options, scratch); !valid)
    return usage_error("signet-agent", valid.error().message);
  return options;
}

Result<AgentConfig> merge_agent_config(const AgentConfig& file, const AgentOptions& options) {
  AgentConfig merged = file;
  if (const auto valid = agent_options_detail::apply(options, merged); !valid) return valid.error();
  const bool trained_elsewhere = !options.trainer_command.empty() || !merged.trainer_socket.empty();
  if (!merged.has_data() && !trained_elsewhere)
    return make_error(ErrorKind::Missing, "data.path: is not set",
                      options.config_file
                          ? "give --data DIR or set path in [data] of the configuration file"
                          : "give --data DIR, or a configuration file with --config FILE");
  merged.board_root = options.board_root;
  if (const auto valid = check_budget(merged); !valid) return valid.error();
  if (const auto valid = check_encryption(merged); !valid) return valid.error();
  return merged;
}

}  // namespace signet

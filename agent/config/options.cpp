#include "agent/config/options.hpp"

#include <algorithm>
#include <utility>

#include "agent/config/config_keys.hpp"
#include "core/base/error.hpp"
#include "core/config/command_line.hpp"
#include "core/config/command_parser.hpp"
#include "core/config/daemon_keys.hpp"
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

void add_training_options(CommandOptions& run, AgentOptions& options) {
  run.option("--config", options.config_file, "FILE", "Configuration file (see sample-config)");
  run.option("--name", options.name, "NAME",
             "Name of this board; default: the name it was enrolled with, or the host name");
  run.option("--coordinator", options.coordinator, "ADDR",
             "Address of the coordinator: tcp://HOST:PORT, or mdns to search the local "
             "network; separate several addresses with commas");
  run.option("--data", options.data_path, "DIR", "Folder (or csv file) of the training data");
  run.option("--shard", options.shard, "i/n",
             "Split the data into n shards and use only shard i (0 to n - 1)");
  run.option("--encryption", options.encryption, "WHEN",
             "Encryption: on, off or auto; auto requires encryption unless the coordinator is "
             "this user's, on this machine");
  run.option("--log-level", options.log_level, "LEVEL", "Log level: debug, info, warning or error");
  run.option("--board-root", options.board_root, "DIR",
             "Folder that contains the host's /sys and /proc, for use in a container; default: /");
  run.option("--trainer", options.trainer_command, "COMMAND",
             "Program that computes the gradients of an external model; the agent starts the "
             "program and restarts it if it exits (docs/trainer.md)");
  run.flag("--check", options.check,
           "Check the configuration, the key and the data path, then exit; to check the data "
           "itself, run `signet-agent doctor`");
  run.version_flag();
}

void add_run(CommandParser& parser, AgentOptions& options) {
  auto run = parser.add("run", "Train on this board's data in one run, then exit.");
  run.examples(
      {"signet-agent run --config agent.toml",
       "signet-agent run --name cellar --coordinator tcp://127.0.0.1:7300 --data cellar.csv"});
  add_training_options(run, options);
}

CommandOptions add_serve(CommandParser& parser, AgentOptions& options) {
  auto serve = parser.add("serve", "Stay connected, and train on this board's data in every run.");
  serve.examples({"signet-agent serve --config agent.toml"});
  add_training_options(serve, options);
  return serve;
}

CommandOptions add_join(CommandParser& parser, JoinOptions& options, bool& do_not_start) {
  auto join = parser.add(
      "join",
      "Enrol this board in a fleet: create its key and configuration, and start the service.");
  join.examples({"sudo signet-agent join TOKEN --data /var/lib/signet-agent/data"});
  join.option("token", options.token, "TOKEN",
              "The output of `signet token`; use - to read the token from "
              "stdin, which hides it from `ps`");
  join.repeated("--boot-folder", options.boot_folders, "DIR",
                "Read the token from signet-token.txt in this folder instead of from TOKEN, and "
                "delete the file after joining; repeat the option to search several folders");
  join.exclude("--boot-folder", "token");
  join.option("--config", options.config_file, "FILE",
              "Configuration file to write; default: /etc/signet/agent.toml. The key pair is "
              "saved next to it");
  join.option("--name", options.name, "NAME",
              "Name of this board; default: the name in the token, or the host name");
  join.option("--data", options.data_path, "DIR", "Folder (or csv file) of the training data");
  join.flag("--share-readings", options.shares_readings,
            "Send a short curve of its columns with each alarm, so that you can judge it on the "
            "laptop; without this, alarms have no values");
  join.flag("--no-start", do_not_start, "Do not enable or start the service");
  join.seconds("--timeout-s", options.timeout_s,
               "Time in seconds to wait for the coordinator; default: 60, or 30 days with "
               "--boot-folder");
  join.version_flag();
  return join;
}

CommandOptions add_doctor(CommandParser& parser, DoctorOptions& options) {
  auto doctor = parser.add(
      "doctor", "Check this board's setup and suggest fixes, without changing anything.");
  doctor.examples({"sudo signet-agent doctor", "signet-agent doctor --config agent.toml --json"});
  doctor.option("--config", options.config_file, "FILE",
                "Configuration file to check; default: /etc/signet/agent.toml");
  doctor.seconds("--timeout-s", options.timeout_s,
                 "Timeout in seconds for each coordinator address; default: 30");
  doctor.flag("--json", options.json, "Print the findings as JSON");
  doctor.version_flag();
  return doctor;
}

CommandOptions add_label(CommandParser& parser, LabelOptions& options) {
  auto label = parser.add(
      "label",
      "Mark a period of this board's log as a fault, or list its periods and unanswered alarms.");
  label.examples({"sudo signet-agent label '2026-03-04 14:05' '2026-03-04 14:40' clog",
                  "signet-agent label --config agent.toml"});
  label.list(
      "period", options.period, "FROM TO CLASS",
      "Two times by the log's clock, and the name of the fault. TO is excluded, and '' means "
      "that the fault is still going on. The CLASS '' leaves the rows out, as for a repair. "
      "A period with the same FROM and group is replaced");
  label.option("--config", options.config_file, "FILE",
               "Configuration file of the agent; default: /etc/signet/agent.toml");
  label.option("--job", options.job, "NAME", "Use the log of this job, if the board has several");
  label.option("--data", options.data_path, "PATH",
               "Use this log file, folder or pattern, even without a configuration file");
  label.exclude("--job", "--data");
  label.option("--group", options.group, "VALUE",
               "Limit the period to one machine of data.group; before the job's first run, write "
               "COLUMN=VALUE");
  label.version_flag();
  return label;
}

AgentCommand label_command(LabelOptions options) {
  const std::size_t count = options.period.size();
  if (count == 3 || (count == 0 && !options.group)) return options;
  return usage_error("signet-agent",
                     "a period needs FROM, TO and CLASS; put each time in quotes, as in "
                     "'2026-03-04 14:05' '2026-03-04 14:40' clog");
}

CommandOptions add_allow(CommandParser& parser, AllowOptions& options) {
  auto allow = parser.add(
      "allow", "Let this board's services read data in a private folder, such as a home folder.");
  allow.examples({"sudo signet-agent allow /home/pi/log.csv"});
  allow.required("path", options.path, "PATH", "File, folder or pattern of the data");
  allow.version_flag();
  return allow;
}

CommandOptions add_bench(CommandParser& parser, BenchOptions& options) {
  auto bench =
      parser.add("bench", "Benchmark this board and print the results as Markdown tables.");
  bench.examples({"signet-agent bench --seconds 60"});
  bench.seconds("--seconds", options.seconds, "Approximate duration in seconds; default: 20");
  bench.option("--json", options.json_file, "FILE", "Also write the results to FILE as JSON");
  bench.version_flag();
  return bench;
}

void add_follow(CommandOptions& predict, FollowOptions& options) {
  predict.option("--follow", options.path, "PATH",
                 "Keep running, and predict each new sample in this log file, folder or file "
                 "pattern; use - for standard input");
  predict.option(
      "--config", options.config_file, "FILE",
      "Agent configuration file. Its data.rename and data.encoding apply to the data. "
      "If you give neither DATA nor --follow, the command follows data.path and predicts "
      "each new sample");
  predict.option("--mqtt", options.mqtt, "URL",
                 "Publish the predictions to this MQTT broker as Home Assistant sensors: "
                 "mqtt://USER:PASSWORD@HOST:PORT; default: $SIGNET_MQTT");
  predict.option("--name", options.name, "NAME",
                 "Name of this board in MQTT topics; default: the agent's name if --config is "
                 "given, otherwise the host name");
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
  if (options->last && !follow.once)
    return wrong("--last needs DATA, because a followed log has no last row");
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

CommandOptions add_record(CommandParser& parser, RecordOptions& options) {
  auto record =
      parser.add("record", "Record MQTT messages in one file per day, for use as training data.");
  record.examples(
      {"signet-agent record readings tele/+/SENSOR room/state --mqtt mqtt://broker.local"});
  record.required("folder", options.folder, "FOLDER",
                  "Folder for the recorded files; it is created if necessary");
  record.list("topics", options.topics, "TOPIC",
              "MQTT topics to record; + matches one level, and # matches all remaining "
              "levels. NAME=TOPIC records TOPIC under the name NAME");
  record.option("--mqtt", options.mqtt, "URL",
                "The MQTT broker: mqtt://USER:PASSWORD@HOST:PORT; default: $SIGNET_MQTT");
  record.version_flag();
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
  AgentOptions options;
  JoinOptions join_options;
  DoctorOptions doctor_options;
  BenchOptions bench_options;
  bool do_not_start = false;
  CommandParser parser("signet-agent", "The Signet agent: trains on the data of one board.");
  agent_options_detail::add_run(parser, options);
  const auto serve = agent_options_detail::add_serve(parser, options);
  const auto join = agent_options_detail::add_join(parser, join_options, do_not_start);
  const auto doctor = agent_options_detail::add_doctor(parser, doctor_options);
  LabelOptions label_options;
  const auto label = agent_options_detail::add_label(parser, label_options);
  AllowOptions allow_options;
  const auto allow = agent_options_detail::add_allow(parser, allow_options);
  const auto bench = agent_options_detail::add_bench(parser, bench_options);
  PredictArguments predict_arguments;
  FollowOptions follow_options;
  auto predict = add_predict(parser, predict_arguments);
  predict.examples(
      {"signet-agent predict model.safetensors readings.csv",
       "signet-agent predict model.safetensors --follow log.csv --mqtt mqtt://broker.local"});
  agent_options_detail::add_follow(predict, follow_options);
  RecordOptions record_options;
  const auto record = agent_options_detail::add_record(parser, record_options);
  auto sample = parser.add("sample-config", "Print a configuration file with every key.");
  sample.examples({"signet-agent sample-config > agent.toml"});
  if (auto ended = parser.parse(arguments)) return std::move(*ended);
  if (sample.is_given()) return ExitNow{ExitCode::Done, sample_agent_config()};
  if (doctor.is_given()) return doctor_options;
  if (label.is_given()) return agent_options_detail::label_command(std::move(label_options));
  if (allow.is_given()) return allow_options;
  if (bench.is_given()) return bench_options;
  if (predict.is_given())
    return agent_options_detail::predict_command(predict_arguments, std::move(follow_options));
  if (record.is_given()) return agent_options_detail::record_command(std::move(record_options));
  if (join.is_given()) {
    join_options.start = !do_not_start;
    const auto wrong = agent_options_detail::objections(join_options);
    if (!wrong.empty()) return usage_error("signet-agent", wrong);
    return join_options;
  }
  options.serve = serve.is_given();
  AgentConfig scratch;
  if (const auto valid = agent_options_detail::apply(options, scratch); !valid)
    return usage_error("signet-agent", valid.error().message);
  return options;
}

Result<AgentConfig> merge_agent_config(const AgentConfig& file, const AgentOptions& options,
                                       std::string runtime_folder) {
  AgentConfig merged = file;
  if (const auto valid = agent_options_detail::apply(options, merged); !valid) return valid.error();
  if (runtime_folder.empty() && options.check && options.config_file == JoinOptions{}.config_file)
    runtime_folder = kRuntimeFolder;
  // A trainer that the agent starts needs no socket that others find.
  if (merged.trainer_socket.empty() && options.trainer_command.empty() && !runtime_folder.empty())
    merged.trainer_socket = runtime_folder + "/trainer.sock";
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

#include "coordinator/config/config.hpp"

#include "coordinator/config/config_keys.hpp"
#include "coordinator/config/page_address.hpp"
#include "core/config/daemon_keys.hpp"
#include "core/config/rules.hpp"
#include "core/mqtt/broker_address.hpp"

namespace signet {

namespace coordinator_config_detail {

using Keys = config::KeyTable<CoordinatorConfig>;

constexpr std::string_view kModelSuffix = ".safetensors";
constexpr std::string_view kOnnxSuffix = ".onnx";
constexpr std::string_view kStateSuffix = ".signet";

config::TextRule export_rule() {
  return {"\"\" or a path of at most 4000 bytes that ends in .safetensors or .onnx",
          [](std::string_view text) {
            const auto ends_in = [text](std::string_view suffix) {
              return text.size() > suffix.size() && text.ends_with(suffix);
            };
            return text.empty() ||
                   (text.size() <= 4000 && (ends_in(kModelSuffix) || ends_in(kOnnxSuffix)));
          }};
}

config::TextRule page_rule() {
  return {"\"\" or http://HOST:PORT", [](std::string_view text) {
            return text.empty() || parse_page_address(text).has_value();
          }};
}

config::TextRule mqtt_rule() {
  return {
      "\"\" or mqtt://USER:PASSWORD@HOST:PORT (mqtts:// for TLS); percent-encode special "
      "characters in USER and PASSWORD, such as %40 for @",
      [](std::string_view text) { return text.empty() || parse_broker_address(text).has_value(); },
      true};
}

/// Unlike other lists, it may have a text twice.
void read_notify(CoordinatorConfig& into, const config::Value& value, const config::Place& place) {
  const auto* words = std::get_if<config::List>(&value.data);
  if (words == nullptr)
    return place.refuse("is " + std::string(config::kind_name(value)) +
                        "; expected a list of a program and its arguments, which no shell reads");
  const config::TextRule rule{"a text without a null character",
                              [](std::string_view text) { return !text.contains('\0'); }, true};
  into.notify.clear();
  for (const config::Value& word : *words)
    into.notify.push_back(config::read_text(word, rule, place).value_or("?"));
  if (!into.notify.empty() && into.notify.front().empty()) place.refuse("names no program");
}

void add_notify_key(Keys& keys) {
  config::KeyInfo info{
      "notify",
      "A program and its arguments. Under `serve`, it gets a text on its standard input for new "
      "alarms, and when a job needs attention or recovers. `signet notify` sends a trial message.",
      R"(["curl", "-fsS", "--data-binary", "@-", "https://ntfy.sh/TOPIC"])"};
  info.type = "list of texts";
  info.allowed = "any texts";
  keys.custom({info, read_notify, [](const CoordinatorConfig& c) {
                 return c.notify.empty() ? "" : config::toml_texts(c.notify);
               }});
}

Keys make_keys() {
  Keys keys("Configuration of a Signet coordinator. The job file defines the training.",
            "`signet-coordinator sample-config` shows every key",
            {{"", ""}, {"data", "Test data for evaluating the model."}, {"log", ""}});
  keys.text({"listen",
             "Address to listen on for agents. Use 0.0.0.0 instead of 127.0.0.1 to accept other "
             "machines. Port 0 picks a free port."},
            config::listen_rule(), [](auto& c) -> auto& { return c.listen; });
  keys.text(
      {"state",
       "State file of the run. If empty, NAME.signet in the current folder is used, where NAME is "
       "the job's name.",
       "\"/var/lib/signet-coordinator/run.signet\""},
      config::path_rule(), [](auto& c) -> auto& { return c.state; });
  keys.text(
      {"export",
       "File for the trained model. If empty, the model is saved next to the state file. If the "
       "name ends in .onnx, both an ONNX and a .safetensors file are saved.",
       "\"model.safetensors\""},
      export_rule(), [](auto& c) -> auto& { return c.export_path; });
  keys.text(
      {"control",
       "Unix socket for `signet status` and other commands; only the coordinator's user and root "
       "can use it. If empty, the path is the state file's path with .control appended.",
       "\"/var/lib/signet-coordinator/run.signet.control\""},
      config::path_rule(), [](auto& c) -> auto& { return c.control; });
  keys.word<config::EncryptionMode>(
      {"encryption",
       "\"on\": encrypt all traffic and authenticate agents. \"off\": do neither (for trusted "
       "networks only). \"auto\": like \"on\", but on a loopback address under Linux, the "
       "coordinator admits only its own user, without keys."},
      config::encryption_words(), [](auto& c) -> auto& { return c.encryption; });
  keys.text(
      {"fleet",
       "File that lists the enrolled boards, for all runs. If empty, the file is signet.fleet in "
       "the state file's folder. The coordinator's secret key file has the same path with .key "
       "appended.",
       "\"/var/lib/signet-coordinator/signet.fleet\""},
      config::path_rule(), [](auto& c) -> auto& { return c.fleet; });
  keys.word<ChangedJob>(
      {"changed_job",
       "What to do if the job has changed since the run was saved. \"refuse\": exit with an error. "
       "\"begin_anew\": start a new run and keep the old one under a dated name."},
      {{"refuse", ChangedJob::Refuse}, {"begin_anew", ChangedJob::BeginAnew}},
      [](auto& c) -> auto& { return c.changed_job; });
  keys.integer(
      {"keep_runs",
       "Number of runs that `serve` keeps for each job. Older runs are deleted, unless their model "
       "is offered to the boards or in use on a board. 0 keeps all runs.",
       "30"},
      {0, 1'000'000, "runs"}, [](auto& c) -> auto& { return c.keep_runs; });
  keys.number(
      {"writes_gb_per_day",
       "Limit on disk writes in 24 hours; training pauses when the limit is reached. The default "
       "is 20 if the state file is on an SD card or eMMC (writes wear them out), and 200 "
       "otherwise.",
       "50"},
      {0.1, 1e6, "GB"}, [](auto& c) -> auto& { return c.writes_gb_per_day; });
  keys.text(
      {"page",
       "Address of the status page and of /metrics for Prometheus; \"\" disables both. Use 0.0.0.0 "
       "instead of 127.0.0.1 to let other machines open the link that `signet page` prints.",
       "\"http://0.0.0.0:7380\""},
      page_rule(), [](auto& c) -> auto& { return c.page; });
  keys.text(
      {"mqtt",
       "MQTT broker for reporting the run and its boards to Home Assistant; \"\" disables it. "
       "mqtts:// uses TLS.",
       "\"mqtt://signet:password@homeassistant.local:1883\""},
      mqtt_rule(), [](auto& c) -> auto& { return c.mqtt; });
  add_notify_key(keys);
  keys.text({"data.path",
             "Folder of the test data. Without it, only a job with evaluate.holdout is evaluated.",
             "\"/usr/share/datasets/fashion-mnist\""},
            config::path_rule(), [](auto& c) -> auto& { return c.data_path; });
  config::add_log_level(keys);
  return keys;
}

}  // namespace coordinator_config_detail

const config::KeyTable<CoordinatorConfig>& coordinator_keys() {
  static const config::KeyTable<CoordinatorConfig> keys = coordinator_config_detail::make_keys();
  return keys;
}

Result<CoordinatorConfig> parse_coordinator_config(std::string_view text, const std::string& file) {
  auto document = config::parse_document(text, file);
  if (!document) return document.error();
  CoordinatorConfig config;
  config::Problems problems(file);
  coordinator_keys().read(*document, config, problems);
  if (!problems.none()) return problems.to_error();
  return config;
}

std::string state_path(const CoordinatorConfig& config, const Job& job) {
  if (!config.state.empty()) return config.state;
  return job.name + std::string(coordinator_config_detail::kStateSuffix);
}

bool exports_onnx(const CoordinatorConfig& config) {
  return config.export_path.ends_with(coordinator_config_detail::kOnnxSuffix);
}

std::string export_path(const CoordinatorConfig& config, const Job& job) {
  if (exports_onnx(config)) {
    constexpr std::size_t kEnd = coordinator_config_detail::kOnnxSuffix.size();
    return config.export_path.substr(0, config.export_path.size() - kEnd) +
           std::string(coordinator_config_detail::kModelSuffix);
  }
  if (!config.export_path.empty()) return config.export_path;
  std::string path = state_path(config, job);
  if (path.ends_with(coordinator_config_detail::kStateSuffix))
    path.resize(path.size() - coordinator_config_detail::kStateSuffix.size());
  return path + std::string(coordinator_config_detail::kModelSuffix);
}

std::string control_path_of(const std::string& state_file) {
  return state_file + std::string(kControlSuffix);
}

std::string control_path(const CoordinatorConfig& config, const Job& job) {
  return config.control.empty() ? control_path_of(state_path(config, job)) : config.control;
}

std::uint64_t write_limit(const CoordinatorConfig& config, bool on_card) {
  constexpr double kCard = 20, kDisk = 200, kGigabyte = 1e9;
  return static_cast<std::uint64_t>(config.writes_gb_per_day.value_or(on_card ? kCard : kDisk) *
                                    kGigabyte);
}

bool encrypts(const CoordinatorConfig& config) {
  if (config.encryption == config::EncryptionMode::Off) return false;
  if (config.encryption == config::EncryptionMode::On) return true;
  return !config::is_loopback(config.listen);
}

std::string fleet_path(const CoordinatorConfig& config, const Job& job) {
  if (!config.fleet.empty()) return config.fleet;
  const std::string state = state_path(config, job);
  const auto slash = state.rfind('/');
  return (slash == std::string::npos ? "" : state.substr(0, slash + 1)) + "signet.fleet";
}

std::string fleet_key_path(const std::string& fleet_file) {
  return fleet_file + ".key";
}

std::string page_key_path(const std::string& fleet_file) {
  return fleet_file + ".page-key";
}

std::string sample_coordinator_config() {
  return coordinator_keys().sample(CoordinatorConfig{});
}

std::string coordinator_key_markdown() {
  return coordinator_keys().markdown();
}

}  // namespace signet

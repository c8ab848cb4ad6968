#include "agent/config/config.hpp"

#include <algorithm>

#include "agent/config/config_keys.hpp"
#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/name.hpp"
#include "core/config/board_settings.hpp"
#include "core/config/daemon_keys.hpp"
#include "core/config/rules.hpp"
#include "core/identity/secret.hpp"
#include "core/input/bytes/file_text.hpp"

namespace signet {

namespace agent_config_detail {

using Keys = config::KeyTable<AgentConfig>;

constexpr std::size_t kShardsMax = 100000;

void add_encoding_key(Keys& keys) {
  config::KeyInfo info{"data.encoding",
                       "Encoding of this board's logs that have no byte order mark. It overrides "
                       "data.encoding of all jobs and models.",
                       R"("windows-1252")"};
  info.type = "text";
  info.allowed = "a name that `iconv -l` lists";
  const auto read = [](AgentConfig& c, const config::Value& value, const config::Place& place) {
    c.encoding = config::read_text(value, {kKnownEncodings, is_known_encoding}, place).value_or("");
  };
  keys.custom({info, read, [](const AgentConfig& c) {
                 return c.encoding.empty() ? "" : config::toml_text(c.encoding);
               }});
}

config::TextRule shard_rule() {
  return {"\"\" (all samples) or i/n for shard i of n, such as 0/4 (0 <= i < n <= 100000)",
          [](std::string_view text) { return parse_shard(text).has_value(); }};
}

config::TextRule server_key_rule() {
  return {"\"\" or a public key of 40 characters, as written by `signet-agent join`",
          [](std::string_view text) { return text.empty() || is_key(text); }};
}

config::TextRule coordinator_rule() {
  return {
      "tcp://HOST:PORT or mdns, or a comma-separated list of these, such as "
      "tcp://laptop.local:7300,tcp://192.168.1.10:7300",
      [](std::string_view text) {
        const auto parts = config::split_addresses(text);
        return std::ranges::all_of(parts, [](std::string_view part) {
          return part == kMdns || config::connect_rule().accepts(part);
        });
      }};
}

Keys make_keys() {
  Keys keys("Configuration of a Signet agent. The training job comes from the coordinator.",
            "`signet-agent sample-config` shows every key",
            {{"", ""},
             {"data", "The training data, which never leave this board."},
             {"training", "Settings for the speed of this board."},
             {"guest",
              "When to pause training, to protect the board and its other work. `signet agents` "
              "shows why a board is paused."},
             {"model", "How the current model is saved for use on this board."},
             {"privacy",
              "Privacy budget: how much this board may reveal about any one sample, in total over "
              "all runs (docs/privacy.md)."},
             {"trainer", "A program of your own that computes the gradients (docs/trainer.md)."},
             {"log", ""}});
  keys.text(
      {"name",
       "Name of this board. If empty, the board uses the name it got from `signet-agent join`, or "
       "its host name if it has not joined.",
       "\"kitchen-pi\""},
      config::optional_name_rule(), [](auto& c) -> auto& { return c.name; });
  keys.text(
      {"coordinator",
       "Address of the coordinator, or several addresses to try in turn. The value \"mdns\" "
       "searches the local network for the coordinator whose public key matches `server_key`."},
      coordinator_rule(), [](auto& c) -> auto& { return c.coordinator; });
  keys.text({"server_key", "Public key of the coordinator."}, server_key_rule(),
            [](auto& c) -> auto& { return c.server_key; });
  keys.text({"key_file", "File with the key pair of this board, which `signet-agent join` creates.",
             "\"/etc/signet/agent.key\""},
            config::path_rule(), [](auto& c) -> auto& { return c.key_file; });
  keys.word<config::EncryptionMode>(
      {"encryption",
       "Whether to encrypt the connection. auto: encrypt if the agent has keys, otherwise connect "
       "only to a coordinator of the same user on this machine; on: always encrypt; off: never "
       "encrypt (for trusted networks only)."},
      config::encryption_words(), [](auto& c) -> auto& { return c.encryption; });
  keys.word<UpgradeMode>(
      {"upgrades",
       "Whether `signet upgrade` may install packages that the owner has signed. auto: on, unless "
       "privacy.epsilon_max is set, because a package could remove that limit."},
      {{"auto", UpgradeMode::Auto}, {"on", UpgradeMode::On}, {"off", UpgradeMode::Off}},
      [](auto& c) -> auto& { return c.upgrades; });
  keys.word<bool>(
      {"share_readings",
       "yes: each alarm has a short curve of its columns, so that you can judge it on the laptop. "
       "`signet-agent join --share-readings` sets this; the coordinator cannot."},
      {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.shares_readings; });
  keys.text(
      {"data.path",
       "Path of the training data: a folder, a csv file, or a pattern such as logs/*.csv. Set it "
       "here or give --data. A relative path starts at the folder of this configuration file.",
       "\"/var/lib/signet-agent/data\""},
      config::path_rule(), [](auto& c) -> auto& { return c.data_path; });
  add_job_paths_keys(keys);
  keys.text({"data.shard", "Shard of the data to use, if several boards have the same data set.",
             "\"0/4\""},
            shard_rule(), [](auto& c) -> auto& { return c.shard; });
  add_memory_key(keys);
  add_keep_keys(keys);
  add_rename_key(keys);
  add_encoding_key(keys);
  keys.integer(
      {"training.batch",
       "Batch size on this board; lower it if the board is too slow. 0 uses the job's batch size."},
      {0, config::kBoardBatchMax, "samples"}, [](auto& c) -> auto& { return c.batch; });
  keys.integer({"training.threads",
                "Number of threads that compute gradients (does not affect the result); 0 uses all "
                "processors but one."},
               {0, config::kBoardThreadsMax, "threads"},
               [](auto& c) -> auto& { return c.threads; });
  add_guest_keys(keys);
  add_model_keys(keys);
  add_budget_keys(keys);
  keys.text(
      {"trainer.socket",
       "Unix socket that your trainer connects to, for jobs with model.type = \"external\". If "
       "empty, the systemd service uses the file `trainer.sock` in its runtime folder.",
       "\"/run/signet-agent/trainer.sock\""},
      config::path_rule(), [](auto& c) -> auto& { return c.trainer_socket; });
  config::add_log_level(keys);
  return keys;
}

}  // namespace agent_config_detail

const config::KeyTable<AgentConfig>& agent_keys() {
  static const config::KeyTable<AgentConfig> keys = agent_config_detail::make_keys();
  return keys;
}

bool looks_for_coordinator(const std::string& coordinator) {
  return std::ranges::count(config::split_addresses(coordinator), kMdns) > 0;
}

std::string fixed_addresses(const std::string& coordinator) {
  std::string fixed;
  for (const auto address : config::split_addresses(coordinator))
    if (address != kMdns) fixed += (fixed.empty() ? "" : ",") + std::string(address);
  return fixed;
}

std::optional<Shard> parse_shard(std::string_view text) {
  if (text.empty()) return Shard{};
  const auto slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const auto index = from_text<std::size_t>(text.substr(0, slash));
  const auto count = from_text<std::size_t>(text.substr(slash + 1));
  if (!index || !count || *index >= *count) return std::nullopt;
  if (*count > agent_config_detail::kShardsMax) return std::nullopt;
  return Shard{*index, *count};
}

std::string name_from_host(std::string_view host) {
  std::string name(host.substr(0, 64));
  for (auto& c : name)
    if (!is_name(std::string_view(&c, 1))) c = '-';
  return name.empty() ? "agent" : name;
}

Status check_encryption(const AgentConfig& config) {
  using config::EncryptionMode;
  const auto mismatch = [](const std::string& what, std::string_view remedy) {
    return make_error(ErrorKind::Mismatch, what, remedy);
  };
  if (looks_for_coordinator(config.coordinator) &&
      (config.server_key.empty() || config.encryption == EncryptionMode::Off))
    return mismatch(
        config.server_key.empty()
            ? "coordinator: \"mdns\" needs the coordinator's public key, but server_key is not set"
            : "coordinator: \"mdns\" needs encryption to verify server_key, but encryption is off",
        config.server_key.empty()
            ? "run `signet-agent join TOKEN`, or replace \"mdns\" with an address"
            : "set encryption = \"on\", or replace \"mdns\" with an address");
  if (config.encryption == EncryptionMode::Off) return {};
  if (config.server_key.empty() != config.key_file.empty())
    return mismatch("server_key and key_file: must be set together",
                    "`signet-agent join TOKEN` sets both");
  if (!config.server_key.empty()) return {};
  if (config.encryption == EncryptionMode::On)
    return mismatch("encryption: is on, but there are no keys",
                    "get them with `signet-agent join TOKEN`");
  for (const auto address : config::split_addresses(config.coordinator))
    if (!config::is_loopback(address))
      return mismatch("coordinator: " + std::string(address) +
                          " is another machine, but there are no keys to encrypt the connection",
                      "get them with `signet-agent join TOKEN`, or "
                      "set encryption = \"off\" (--encryption off) in a trusted network");
  return {};
}

Result<AgentConfig> parse_agent_config(std::string_view text, const std::string& file) {
  return agent_keys().parse(text, file);
}

std::string sample_agent_config() {
  return agent_config_text({});
}

std::string agent_config_text(const AgentConfig& config) {
  return agent_keys().sample(config);
}

std::string agent_key_markdown() {
  return agent_keys().markdown();
}

}  // namespace signet

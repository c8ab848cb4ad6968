#include "coordinator/app/open_mqtt.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "coordinator/daemon/calendar.hpp"
#include "coordinator/mqtt/home_assistant.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/base/shell_word.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kSnapshotWait = std::chrono::seconds(1);

/// Stays the same after restarts, and differs between the coordinators of a machine.
std::string id_of(const CoordinatorConfig& config) {
  const auto state = std::filesystem::absolute(config.state);
  return to_hex(mix(hash_text(host_name()), hash_text(state.string())));
}

void warn_if_readable(const std::string& file) {
  std::error_code failed;
  const auto mode = std::filesystem::status(file, failed).permissions();
  if (!failed && (mode & std::filesystem::perms::others_read) != std::filesystem::perms::none)
    log_warning(
        "{}: every user of this machine can read the MQTT broker's password; run `chmod o-r {}`",
        file, shell_word(file));
}

}  // namespace

std::unique_ptr<MqttLink> open_mqtt(const CoordinatorOptions& options,
                                    const CoordinatorConfig& config, MqttResults results,
                                    PageFeed& feed, std::optional<NoCoreDumps>& no_core_dumps) {
  const auto broker = parse_broker_address(config.mqtt);
  if (!broker) return nullptr;
  if (!broker->password.empty()) {
    if (!no_core_dumps) no_core_dumps.emplace();
    if (options.config_file) warn_if_readable(*options.config_file);
  }
  const auto assistant = std::make_shared<HomeAssistant>(
      HomeAssistant::Setup{id_of(config), results.has_accuracy, results.has_loss});
  const auto messages = [assistant, &feed](bool all) {
    if (all) assistant->forget_sent();
    const SharedPageSnapshot snapshot = feed.read(steady_now(), kSnapshotWait);
    return snapshot == nullptr ? std::vector<MqttMessage>()
                               : assistant->new_messages(steady_now(), unix_time(), *snapshot);
  };
  MqttLink::Setup setup{*broker, assistant->availability_topic(), messages};
  setup.filters = {assistant->configurations_filter()};
  setup.receive = [assistant](const MqttMessage& message) {
    if (message.retained) assistant->note_retained(message.topic);
  };
  return std::make_unique<MqttLink>(std::move(setup));
}

}  // namespace signet

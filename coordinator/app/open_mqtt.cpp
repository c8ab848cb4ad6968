#include "coordinator/app/open_mqtt.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "coordinator/mqtt/home_assistant.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/model/accuracy.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kSnapshotWait = std::chrono::seconds(1);

std::int64_t unix_time() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

/// Stays the same after restarts, and differs between the coordinators of a machine.
std::string id_of(const Run& run) {
  const auto state = std::filesystem::absolute(state_path(run.config, run.job));
  return to_hex(mix(hash_text(host_name()), hash_text(state.string())));
}

void warn_if_readable(const std::string& file) {
  std::error_code failed;
  const auto mode = std::filesystem::status(file, failed).permissions();
  if (!failed && (mode & std::filesystem::perms::others_read) != std::filesystem::perms::none)
    log_warning("{}: every user of this machine can read the MQTT broker's password; chmod o-r {}",
                file, file);
}

}  // namespace

std::unique_ptr<MqttLink> open_mqtt(Run& run, PageFeed* feed) {
  const auto broker = parse_broker_address(run.config.mqtt);
  if (!broker || feed == nullptr) return nullptr;
  if (!broker->password.empty()) {
    if (!run.no_core_dumps) run.no_core_dumps.emplace();
    if (run.options.config_file) warn_if_readable(*run.options.config_file);
  }
  const auto assistant = std::make_shared<HomeAssistant>(HomeAssistant::Setup{
      id_of(run), has_accuracy(run.job.model.loss), run.evaluator || run.job.evaluate.holdout});
  const auto messages = [assistant, feed](bool all) {
    if (all) assistant->forget_sent();
    const SharedPageSnapshot snapshot = feed->read(steady_now(), kSnapshotWait);
    return snapshot == nullptr ? std::vector<MqttMessage>()
                               : assistant->new_messages(steady_now(), unix_time(), *snapshot);
  };
  return std::make_unique<MqttLink>(
      MqttLink::Setup{*broker, assistant->availability_topic(), messages});
}

}  // namespace signet

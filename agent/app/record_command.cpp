#include "agent/app/record_command.hpp"

#include <optional>

#include "agent/app/broker_option.hpp"
#include "agent/record/record.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/keys.hpp"

namespace signet {

ExitCode run_record(const RecordOptions& options) {
  const auto broker = broker_of(options.mqtt);
  if (!broker || !*broker) {
    log_error_lines(broker
                        ? "there is no broker address; set SIGNET_MQTT=mqtt://HOST, or give --mqtt"
                        : broker.error().message);
    return ExitCode::Configuration;
  }
  std::optional<NoCoreDumps> no_core_dumps;
  if (!(*broker)->password.empty()) no_core_dumps.emplace();
  return record(**broker, options.topics, options.folder);
}

}  // namespace signet

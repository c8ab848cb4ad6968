#pragma once

#include <memory>
#include <optional>

#include "coordinator/config/options.hpp"
#include "coordinator/page/page_feed.hpp"
#include "core/mqtt/mqtt_link.hpp"
#include "core/platform/net/keys.hpp"

namespace signet {

/// The results of evaluations that get an entity.
struct MqttResults {
  bool has_accuracy = false, has_loss = false;
};

/// Reports the run to Home Assistant. Null if the configuration has no broker. `feed` must outlive
/// the result. `config.state` identifies the coordinator. Sets `no_core_dumps` for a password.
std::unique_ptr<MqttLink> open_mqtt(const CoordinatorOptions& options,
                                    const CoordinatorConfig& config, MqttResults results,
                                    PageFeed& feed, std::optional<NoCoreDumps>& no_core_dumps);

}  // namespace signet

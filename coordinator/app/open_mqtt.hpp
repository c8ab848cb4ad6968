#pragma once

#include <memory>

#include "coordinator/app/run.hpp"
#include "coordinator/page/page_feed.hpp"
#include "core/mqtt/mqtt_link.hpp"

namespace signet {

/// Reports the run to Home Assistant. Null if the configuration has no broker. `feed` must outlive
/// the result.
std::unique_ptr<MqttLink> open_mqtt(Run& run, PageFeed* feed);

}  // namespace signet

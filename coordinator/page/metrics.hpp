#pragma once

#include <string>

#include "coordinator/page/page_snapshot.hpp"

namespace signet {

/// The exact Content-Type that Prometheus expects.
inline constexpr const char* kMetricsType = "text/plain; version=0.0.4";

/// The state of the run and the fleet in Prometheus' text format, with the meaning of each metric
/// in its HELP line. Omits unknown values.
std::string metrics_text(const PageSnapshot& snapshot);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "cli/init/table_survey.hpp"

namespace signet {

/// If the column `may_measure` something, a bare "sensor" or "room" is not enough.
bool names_devices(const std::string& column, bool may_measure);

/// The columns of few values that seem to name devices whose rows take turns.
struct DeviceColumns {
  std::optional<std::size_t> certain;
  std::optional<std::size_t> possible;  ///< another one, which `certain` does not determine
};

/// `steps_ms` are the sorted times between rows, at least one. Only `candidates` are considered.
DeviceColumns find_device_columns(const TableSurvey& survey,
                                  const std::vector<std::size_t>& candidates,
                                  const std::vector<std::int64_t>& steps_ms);

}  // namespace signet

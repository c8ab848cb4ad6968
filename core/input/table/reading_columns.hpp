#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/table/header.hpp"

namespace signet {

/// The columns of a table whose readings data.interval combines. A line of a long table has one
/// reading and names its sensor; in other tables, each column is a sensor.
struct ReadingColumns {
  Cells names;
  std::vector<std::size_t> times = {};
  std::optional<std::size_t> group = {};
  std::vector<std::size_t> sensor = {};  ///< the parts of a sensor's name; empty if it is not long
  std::size_t value = 0;
  std::vector<std::size_t> tags = {};  ///< InfluxDB: other columns that tell series apart
  /// Home Assistant: attributes of a thermostat, which are sensors named ENTITY.ATTRIBUTE.
  std::vector<std::size_t> attributes = {};
  std::size_t width_min = 0;  ///< a line of a long table may end after the columns that it needs

  bool is_long() const { return !sensor.empty(); }
  /// True for Home Assistant's history, which has a line only when a state changes.
  bool has_states() const;
  /// The parts with points between them. InfluxDB's default field "value" is left out.
  std::string sensor_of(const std::vector<std::string_view>& fields) const;
};

/// The columns that have a usual name for values, and for the parts of a sensor's name.
std::optional<std::size_t> usual_value_column(const Cells& names);
std::vector<std::size_t> usual_sensor_columns(const Cells& names);

/// The columns that a table must have before its readings are combined.
Cells reading_columns_wanted(const DataSpec& spec);

/// The names that the job has for sensors: label, targets, features and categories.
Cells sensors_named(const DataSpec& spec);

/// True if the values in the payloads of MQTT messages are sensors for this job: it has
/// data.interval, and does not name the columns "topic", "payload" or "payload.KEY".
bool takes_messages(const DataSpec& spec);

/// True if these names are those of a long table of Home Assistant, of InfluxDB, of MQTT messages,
/// or of just times, sensors and values.
bool names_long_table(const Cells& names, const DataSpec& spec);

/// `times` are the names of the columns of times; if it is empty, they are found by start.below.
/// Fails with Mismatch if a column is missing.
Result<ReadingColumns> find_reading_columns(const TableStart& start, const DataSpec& spec,
                                            const Cells& times);

}  // namespace signet

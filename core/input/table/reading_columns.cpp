#include "core/input/table/reading_columns.hpp"

#include <algorithm>
#include <initializer_list>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

using UsualNames = std::initializer_list<std::string_view>;

/// The place of the first of `usual` that is among the names, in any letter case, and also with
/// spaces for underscores.
std::optional<std::size_t> place_of_any(const Cells& names, UsualNames usual) {
  Cells plain;
  for (const std::string& name : names)
    std::ranges::replace(plain.emplace_back(lower_case(name)), ' ', '_');
  for (const std::string_view wanted : usual)
    if (const auto at = std::ranges::find(plain, wanted); at != plain.end())
      return static_cast<std::size_t>(at - plain.begin());
  return std::nullopt;
}

bool names_messages(const Cells& names) {
  return place_of_any(names, {"topic"}) && place_of_any(names, {"payload"});
}

std::vector<std::size_t> times_by_contents(const Cells& names, const TableStart& start,
                                           DateOrder dates) {
  if (const auto usual = place_of_any(names, {"_time", "last_changed", "last_updated", "tst"}))
    return {*usual};
  std::vector<TimeCandidate> candidates;
  for (std::size_t i = 0; i < names.size(); ++i) {
    std::vector<std::string_view> cells;
    for (const TableLine& line : start.below)
      if (line.cells.size() >= names.size()) cells.emplace_back(line.cells[i]);
    candidates.push_back({i, column_content(names[i], cells, dates)});
  }
  return choose_time_columns(candidates).columns;
}

/// With data.interval but without data.time_from, such a column is a sensor.
bool is_part_of_time(const std::string& name, const DataSpec& spec) {
  return (spec.table.interval_ms == 0 || !spec.table.time_from.empty()) &&
         (names_time_of_day(name) ||
          place_of_any({name}, {"year", "month", "day", "minute", "second"}));
}

void find_tags(ReadingColumns& columns) {
  if (!place_of_any(columns.names, {"_field"})) return;
  for (std::size_t i = 0; i < columns.names.size(); ++i)
    if (i != columns.value && std::ranges::count(columns.times, i) == 0 &&
        !place_of_any({columns.names[i]}, {"", "result", "table", "_start", "_stop"}))
      columns.tags.push_back(i);
}

void find_attributes(ReadingColumns& columns) {
  if (!columns.has_states()) return;
  for (const std::string_view name :
       {"current_temperature", "hvac_action", "target_temp_high", "target_temp_low", "temperature",
        "action", "current_humidity", "humidity", "mode", "operation_mode"})
    if (const auto place = place_of_any(columns.names, {name}); place && place != columns.value)
      columns.attributes.push_back(*place);
}

std::size_t width_needed(const ReadingColumns& columns) {
  if (!columns.is_long()) return columns.names.size();
  std::size_t last = std::max(columns.value, columns.group.value_or(0));
  for (const auto* places : {&columns.times, &columns.sensor, &columns.tags})
    for (const std::size_t place : *places) last = std::max(last, place);
  return last + 1;
}

}  // namespace

bool ReadingColumns::has_states() const {
  return place_of_any(names, {"last_changed"}).has_value();
}

std::string ReadingColumns::sensor_of(const std::vector<std::string_view>& fields) const {
  std::string name;
  for (const std::size_t part : sensor)
    if (!fields[part].empty() && (name.empty() || fields[part] != "value"))
      name.append(name.empty() ? "" : ".").append(fields[part]);
  return name;
}

std::optional<std::size_t> usual_value_column(const Cells& names) {
  if (names_messages(names)) return place_of_any(names, {"payload"});
  return place_of_any(names, {"_value", "value", "state", "reading"});
}

std::vector<std::size_t> usual_sensor_columns(const Cells& names) {
  if (const auto topic = place_of_any(names, {"topic"}); topic && names_messages(names))
    return {*topic};
  std::vector<std::size_t> parts;
  if (const auto device = place_of_any(names, {"entity_id", "_measurement"}))
    parts.push_back(*device);
  if (const auto field = place_of_any(names, {"_field"})) parts.push_back(*field);
  const auto plain =
      place_of_any(names, {"sensor", "sensor_id", "entity", "metric", "topic", "name"});
  if (parts.empty() && plain) parts.push_back(*plain);
  return parts;
}

Cells reading_columns_wanted(const DataSpec& spec) {
  Cells wanted = spec.series.time_columns;
  wanted.insert(wanted.end(), spec.table.sensor_columns.begin(), spec.table.sensor_columns.end());
  for (const std::string& name : {spec.series.group_column, spec.table.value_column})
    if (!name.empty()) wanted.push_back(name);
  return wanted;
}

Cells sensors_named(const DataSpec& spec) {
  Cells named = numeric_features(spec);
  named.insert(named.end(), spec.target_columns.begin(), spec.target_columns.end());
  if (!spec.label_column.empty()) named.push_back(spec.label_column);
  for (const Category& category : spec.table.categories)
    if (category.column != spec.series.group_column) named.push_back(category.column);
  return named;
}

bool takes_messages(const DataSpec& spec) {
  const auto is_raw = [](const std::string& name) {
    const std::string lower = lower_case(name);
    return lower == "topic" || lower == "payload" || lower.starts_with("payload.");
  };
  return spec.table.interval_ms > 0 && std::ranges::none_of(reading_columns_wanted(spec), is_raw) &&
         std::ranges::none_of(sensors_named(spec), is_raw);
}

bool names_long_table(const Cells& names, const DataSpec& spec) {
  const auto value = usual_value_column(names);
  const std::vector<std::size_t> sensor = usual_sensor_columns(names);
  if (!value || sensor.empty() || names[sensor[0]] == spec.series.group_column) return false;
  for (const std::string& name : sensors_named(spec))
    if (std::ranges::count(names, name) > 0) return false;
  if (place_of_any(names, {"entity_id", "_field"}) || names_messages(names)) return true;
  const Cells wanted = reading_columns_wanted(spec);
  for (std::size_t i = 0; i < names.size(); ++i)
    if (i != *value && i != sensor[0] && std::ranges::count(wanted, names[i]) == 0 &&
        !names_time(names[i]) && !is_part_of_time(names[i], spec) &&
        !place_of_any({names[i]}, {"", "id", "unit"}))
      return false;
  return true;
}

Result<ReadingColumns> find_reading_columns(const TableStart& start, const DataSpec& spec,
                                            const Cells& times) {
  Cells known = reading_columns_wanted(spec);
  for (std::string& name : sensors_named(spec)) known.push_back(std::move(name));
  ReadingColumns columns{column_names(start.header, known)};
  const Cells& names = columns.names;
  Status found;
  const auto lack = [&](const std::string& what, const std::string& remedy, Cause cause = {}) {
    if (found)
      found = error_in(start.place(), ErrorKind::Mismatch, what,
                       "the columns are " + names_text(names) + ": " + remedy, cause);
  };
  const auto place_of = [&](const std::string& name) {
    const auto at = std::ranges::find(names, name);
    if (at == names.end() && found) {
      lack("the column " + quoted_text(name) + " is not in the header",
           "correct the job or the header", Cause::ColumnNotInHeader);
      found = lacking_column(name, found.error());
    }
    return static_cast<std::size_t>(at - names.begin());
  };
  for (const std::string& name : times) columns.times.push_back(place_of(name));
  if (times.empty()) columns.times = times_by_contents(names, start, spec.series.dates);
  if (columns.times.empty())
    lack("data.interval needs times, but no time column was found",
         "set data.time_column to the name of the time column");
  if (!spec.series.group_column.empty()) columns.group = place_of(spec.series.group_column);
  const TableSpec& table = spec.table;
  if (!table.sensor_columns.empty() || !table.value_column.empty() ||
      names_long_table(names, spec)) {
    for (const std::string& name : table.sensor_columns) columns.sensor.push_back(place_of(name));
    if (columns.sensor.empty()) columns.sensor = usual_sensor_columns(names);
    if (columns.sensor.empty())
      lack("no column names the sensors", "name it in data.sensor_column");
    const auto value = table.value_column.empty() ? usual_value_column(names)
                                                  : std::optional(place_of(table.value_column));
    if (!value) lack("no column has the values", "name it in data.value_column");
    columns.value = value.value_or(0);
    find_tags(columns);
    find_attributes(columns);
  }
  columns.width_min = width_needed(columns);
  if (!found) return found.error();
  return columns;
}

}  // namespace signet

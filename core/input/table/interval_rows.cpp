#include "core/input/table/interval_rows.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <span>
#include <tuple>
#include <utility>

namespace signet {
namespace {

/// Adds the readings of `more` to those of the same sensor and interval.
void merge_readings(const SensorReading& more, SensorReading& into) {
  const double sum = into.sum + more.sum;
  const std::uint32_t numbers = into.numbers + more.numbers;
  if (more.ms >= into.ms) into = more;
  into.sum = sum;
  into.numbers = numbers;
}

std::string reading_text(double value, const SensorColumn& sensor) {
  std::array<char, 32> digits{};
  std::string text(digits.data(),
                   std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr);
  if (sensor.unit && !sensor.unit->empty()) text += " " + *sensor.unit;
  return text;
}

std::string start_text(std::int64_t ms, const SensorReading& reading) {
  const WrittenTime epoch{.offset_ms = reading.offset_ms,
                          .has_date = true,
                          .has_clock = true,
                          .has_offset = reading.has_offset};
  return iso_text(time_after(epoch, ms + reading.offset_ms));
}

}  // namespace

std::int64_t usual_silence_ms(std::int64_t interval_ms) {
  constexpr std::int64_t hour_ms = 3'600'000;
  return std::clamp(hour_ms, 3 * interval_ms, 3600 * interval_ms);
}

IntervalRows::IntervalRows(const DataSpec& spec)
    : spec_(spec),
      silence_ms_(spec.series.gap_s > 0 ? std::llround(spec.series.gap_s * 1000)
                                        : usual_silence_ms(spec.table.interval_ms)) {}

std::int64_t IntervalRows::interval_of(const SensorReading& reading) const {
  const std::int64_t length = spec_.table.resamples ? 1 : spec_.table.interval_ms;
  return reading.ms / length - (reading.ms % length < 0 ? 1 : 0);
}

void IntervalRows::add(const SensorReading& reading) {
  const auto [newest, first] = newest_.try_emplace(reading.sensor);
  const std::int64_t interval = interval_of(reading);
  open_ = !first && reading.ms >= newest->second.ms ? std::optional(interval) : std::nullopt;
  if (open_ && spec_.table.resamples) ++*open_;
  newest->second.ms = reading.ms;
  std::size_t& place = newest->second.place;
  if (place < readings_.size() && readings_[place].sensor == reading.sensor &&
      interval_of(readings_[place]) == interval)
    return merge_readings(reading, readings_[place]);
  place = readings_.size();
  readings_.push_back(reading);
}

bool IntervalRows::select(bool all) {
  selected_ = 0;
  if (!all && !open_) return false;
  const auto rest = std::stable_partition(
      readings_.begin(), readings_.end(),
      [&](const SensorReading& reading) { return all || interval_of(reading) < open_; });
  std::ranges::stable_sort(readings_.begin(), rest, {}, [&](const SensorReading& reading) {
    return std::tuple(interval_of(reading), reading.sensor);
  });
  selected_ = static_cast<std::size_t>(rest - readings_.begin());
  return selected_ > 0;
}

void IntervalRows::drop() {
  readings_.erase(readings_.begin(), readings_.begin() + static_cast<std::ptrdiff_t>(selected_));
  begun_ = begun_ || selected_ > 0;
  selected_ = 0;
}

Status IntervalRows::write_readings(const std::vector<SensorColumn>& sensors,
                                    const std::string& group, IntervalEnd& end,
                                    const VisitRecord& visit) const {
  CsvRecord record;
  for (const SensorReading& reading : std::span(readings_).first(selected_)) {
    const SensorColumn& sensor = sensors[reading.sensor];
    std::string cell = reading.word != nullptr ? *reading.word : reading_text(reading.last, sensor);
    if (cell.empty() && !sensor.is_word) cell = "unavailable";
    // A repeated message shows that time has passed, but not that its sensor lives.
    if (std::exchange(end.held[sensor.name], cell) == cell && reading.is_retained) cell.clear();
    const std::string time = start_text(reading.ms, reading);
    record.fields.assign(std::max<std::size_t>(1, spec_.series.time_columns.size()), time);
    if (!spec_.series.group_column.empty()) record.fields.emplace_back(group);
    const std::size_t first = record.fields.size();
    record.fields.resize(first + sensors.size(), "");
    record.fields[first + reading.sensor] = cell;
    record.line = reading.line;
    if (auto visited = visit(record); !visited) return visited;
  }
  return {};
}

Status IntervalRows::write(const std::vector<SensorColumn>& sensors, const std::string& group,
                           IntervalEnd& end, const VisitRecord& visit) const {
  std::span<const SensorReading> rest(readings_.data(), selected_);
  if (rest.empty()) return {};
  if (spec_.table.resamples) return write_readings(sensors, group, end, visit);
  // A file that goes back in time does not continue the previous one.
  if (!begun_ && end.interval > interval_of(rest[0])) end = {};
  std::vector<std::string*> held;
  held.reserve(sensors.size());
  for (const SensorColumn& sensor : sensors) held.push_back(&end.held[sensor.name]);
  std::map<std::uint32_t, std::string> means;
  CsvRecord record;
  const auto write_row = [&](std::int64_t interval, const SensorReading& reading) {
    const std::string time = start_text(interval * spec_.table.interval_ms, reading);
    record.fields.assign(std::max<std::size_t>(1, spec_.series.time_columns.size()), time);
    if (!spec_.series.group_column.empty()) record.fields.emplace_back(group);
    const std::size_t first = record.fields.size();
    for (const std::string* cell : held) record.fields.emplace_back(*cell);
    for (const auto& [sensor, mean] : means) record.fields[first + sensor] = mean;
    record.line = reading.line;
    end.interval = interval;
    return visit(record);
  };
  while (!rest.empty()) {
    const SensorReading& first = rest[0];
    const std::int64_t interval = interval_of(first);
    means.clear();
    if (end.interval && (interval - *end.interval) * spec_.table.interval_ms <= silence_ms_)
      for (std::int64_t empty = *end.interval + 1; empty < interval; ++empty)
        if (auto written = write_row(empty, first); !written) return written;
    while (!rest.empty() && interval_of(rest[0]) == interval) {
      SensorReading all = rest[0];
      for (rest = rest.subspan(1);
           !rest.empty() && rest[0].sensor == all.sensor && interval_of(rest[0]) == interval;
           rest = rest.subspan(1))
        merge_readings(rest[0], all);
      const SensorColumn& sensor = sensors[all.sensor];
      *held[all.sensor] = all.word != nullptr ? *all.word : reading_text(all.last, sensor);
      if (all.numbers > (all.word != nullptr ? 0U : 1U))
        means[all.sensor] = reading_text(all.sum / all.numbers, sensor);
    }
    // A reading that comes after the row of its interval counts for the following rows.
    if (end.interval >= interval) continue;
    if (auto written = write_row(interval, first); !written) return written;
  }
  return {};
}

}  // namespace signet

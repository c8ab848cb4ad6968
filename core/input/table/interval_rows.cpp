#include "core/input/table/interval_rows.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <tuple>
#include <utility>

namespace signet {
namespace {

constexpr std::uint32_t kNoSensor = UINT32_MAX;

/// Adds the readings of `more` to those of the same sensor and interval.
void merge_readings(const SensorReading& more, SensorReading& into) {
  const double sum = into.sum + more.sum;
  const std::uint32_t numbers = into.numbers + more.numbers;
  if (more.ms >= into.ms) into = more;
  into.sum = sum;
  into.numbers = numbers;
}

SensorValue last_value(const SensorReading& reading, const SensorColumn& sensor) {
  if (reading.word != nullptr) return {.text = *reading.word};
  return {reading.last, sensor.unit.value_or("")};
}

SensorValue mean_value(const SensorReading& reading, const SensorColumn& sensor) {
  if (reading.numbers == 0) return last_value(reading, sensor);
  return {reading.sum / reading.numbers, sensor.unit.value_or("")};
}

WrittenTime time_on_clock_of(const SensorReading& reading, std::int64_t ms) {
  const WrittenTime epoch{.offset_ms = reading.offset_ms,
                          .has_date = true,
                          .has_clock = true,
                          .has_offset = reading.has_offset};
  return time_after(epoch, ms + reading.offset_ms);
}

}  // namespace

std::int64_t usual_silence_ms(std::int64_t interval_ms) {
  return std::clamp(kMsPerHour, 3 * interval_ms, 3600 * interval_ms);
}

IntervalRows::IntervalRows(const DataSpec& spec)
    : spec_(spec),
      silence_ms_(spec.series.gap_s > 0 ? std::llround(spec.series.gap_s * 1000)
                                        : usual_silence_ms(spec.table.interval_ms)) {}

std::int64_t IntervalRows::interval_of(const DataSpec& spec, std::int64_t ms) {
  if (spec.table.resamples()) return ms;
  const std::int64_t length = spec.table.interval_ms;
  return ms / length - (ms % length < 0 ? 1 : 0);
}

bool IntervalRows::add(const SensorReading& reading) {
  const auto [newest, first] = newest_.try_emplace(reading.sensor);
  const std::int64_t interval = interval_of(reading);
  open_ = !first && reading.ms >= newest->second.ms ? std::optional(interval) : std::nullopt;
  if (open_ && spec_.table.resamples()) ++*open_;
  newest->second.ms = reading.ms;
  std::size_t& place = newest->second.place;
  if (!spec_.table.resamples() && place < readings_.size() &&
      readings_[place].sensor == reading.sensor && interval_of(readings_[place]) == interval) {
    merge_readings(reading, readings_[place]);
    return false;
  }
  place = readings_.size();
  readings_.push_back(reading);
  return true;
}

bool IntervalRows::add_time(SensorReading moment) {
  moment.sensor = kNoSensor;
  return spec_.table.resampling == Resampling::States && moment.ms > written_ms_ &&
         marked_.insert(moment.ms / spec_.table.interval_ms).second && add(moment);
}

bool IntervalRows::select(bool all) {
  selected_ = 0;
  if (!all && !open_) return false;
  const auto rest = std::partition(
      readings_.begin(), readings_.end(),
      [&](const SensorReading& reading) { return all || interval_of(reading) < open_; });
  const auto key = [&](const SensorReading& reading) {
    return std::tuple(interval_of(reading), reading.sensor, reading.line);
  };
  if (!std::ranges::is_sorted(readings_.begin(), rest, {}, key))
    std::ranges::sort(readings_.begin(), rest, {}, key);
  selected_ = static_cast<std::size_t>(rest - readings_.begin());
  return selected_ > 0;
}

void IntervalRows::drop() {
  if (selected_ > 0) written_ms_ = readings_[selected_ - 1].ms;
  readings_.erase(readings_.begin(), readings_.begin() + static_cast<std::ptrdiff_t>(selected_));
  marked_.clear();
  selected_ = 0;
}

void IntervalRows::append_intervals(std::vector<std::int64_t>& intervals) const {
  for (const SensorReading& reading : readings_) intervals.push_back(interval_of(reading));
}

void IntervalRows::drop_after(std::int64_t interval) {
  std::erase_if(readings_, [&](const auto& reading) { return interval_of(reading) > interval; });
}

/// Each row also has the label that holds at its time.
Status IntervalRows::write_readings(const std::vector<SensorColumn>& sensors,
                                    std::span<SensorValue*> held, SensorRow& row,
                                    const Visit& visit) const {
  const auto label = static_cast<std::size_t>(
      std::ranges::find(sensors, spec_.label_column, &SensorColumn::name) - sensors.begin());
  for (std::size_t i = 0; i < selected_;) {
    const SensorReading& first = readings_[i];
    row.values.clear();
    for (; i < selected_ && readings_[i].line == first.line && readings_[i].ms == first.ms; ++i) {
      const std::size_t sensor = readings_[i].sensor;
      if (sensor == kNoSensor) continue;
      SensorValue value = last_value(readings_[i], sensors[sensor]);
      // A repeated message shows that time has passed, but not that its sensor lives.
      if (std::exchange(*held[sensor], value) != value || !first.is_retained)
        row.values.emplace_back(sensor, std::move(value));
    }
    if (label < sensors.size()) row.values.emplace_back(label, *held[label]);
    row.line = first.line;
    row.time = time_on_clock_of(first, first.ms);
    if (auto visited = visit(row); !visited) return visited;
  }
  return {};
}

Status IntervalRows::write(const std::vector<SensorColumn>& sensors, const std::string& group,
                           IntervalEnd& end, const Visit& visit) const {
  if (selected_ == 0) return {};
  // A file that goes back in time does not continue the previous one.
  if (!written_ms_ && end.interval > interval_of(readings_[0])) end = {};
  std::vector<SensorValue*> held;
  held.reserve(sensors.size());
  for (const SensorColumn& sensor : sensors) held.push_back(&end.held[sensor.name]);
  SensorRow row{.group = group};
  if (spec_.table.resamples()) return write_readings(sensors, held, row, visit);
  const auto write_row = [&](std::int64_t interval, const SensorReading& reading) {
    row.line = reading.line;
    row.time = time_on_clock_of(reading, interval * spec_.table.interval_ms);
    row.is_held = interval != interval_of(reading);
    end.interval = interval;
    return visit(row);
  };
  for (std::size_t i = 0; i < selected_;) {
    const SensorReading& first = readings_[i];
    const std::int64_t interval = interval_of(first);
    const auto is_inside = [&] { return i < selected_ && interval_of(readings_[i]) == interval; };
    row.values.clear();
    for (const SensorValue* value : held) row.values.emplace_back(row.values.size(), *value);
    if (end.interval && (interval - *end.interval) * spec_.table.interval_ms <= silence_ms_)
      for (std::int64_t empty = *end.interval + 1; empty < interval; ++empty)
        if (auto written = write_row(empty, first); !written) return written;
    while (is_inside()) {
      SensorReading all = readings_[i++];
      while (is_inside() && readings_[i].sensor == all.sensor) merge_readings(readings_[i++], all);
      *held[all.sensor] = last_value(all, sensors[all.sensor]);
      row.values[all.sensor].second = mean_value(all, sensors[all.sensor]);
    }
    // A reading that comes after the row of its interval counts for the following rows.
    if (end.interval >= interval) continue;
    if (auto written = write_row(interval, first); !written) return written;
  }
  return {};
}

}  // namespace signet

#include "agent/board/board_files.hpp"

#include <algorithm>
#include <array>

#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

constexpr std::size_t kFileMax = 65536;
// Degrees Celsius; other values come from disabled or unconnected sensors.
constexpr double kColdest = -40, kHottest = 149;
// A board counts as throttled below this share of its maximum clock. Resting would cost more than a
// slightly lower clock.
constexpr double kThrottledClock = 0.75;

/// Content without the final line break; "" if there is no such file.
std::string text_in(const std::string& path) {
  const auto bytes = read_file_start(path, kFileMax);
  std::string text = bytes ? to_text(*bytes) : "";
  while (!text.empty() && (text.back() == '\n' || text.back() == ' ')) text.pop_back();
  return text;
}

/// Removes the next word from a line and returns it.
std::string_view next_word(std::string_view& line) {
  line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
  const auto word = line.substr(0, line.find_first_of(" \n"));
  line.remove_prefix(word.size());
  return word;
}

std::vector<std::string> names_below(const std::string& folder, std::string_view prefix) {
  auto names = names_in(folder, "");
  if (!names) return {};
  std::erase_if(*names, [&](const std::string& name) { return !name.starts_with(prefix); });
  return std::move(*names);
}

/// The voltage sensor of a Raspberry Pi. The firmware's get_throttled is not used: some kernels log
/// a stack trace for it, and newer ones have removed it.
std::optional<bool> under_voltage(const std::string& root) {
  const std::string folder = root + "/sys/class/hwmon";
  for (const auto& name : names_below(folder, "hwmon")) {
    const std::string sensor = folder + "/" + name;
    if (text_in(sensor + "/name") != "rpi_volt") continue;
    if (const auto alarm = from_text<int>(text_in(sensor + "/in0_lcrit_alarm"))) return *alarm != 0;
  }
  return std::nullopt;
}

/// True if the kernel lowers the clock of a processor because of heat; none if it cannot.
std::optional<bool> clock_is_cooled(const std::string& root) {
  const std::string folder = root + "/sys/class/thermal";
  std::optional<bool> cooled;
  for (const auto& name : names_below(folder, "cooling_device")) {
    const std::string device = folder + "/" + name, type = text_in(device + "/type");
    // "thermal-cpufreq-0" up to Linux 5.11, "cpufreq-cpu0" since then. Other devices are fans.
    if (!type.starts_with("cpufreq-") && !type.starts_with("thermal-cpufreq-")) continue;
    if (const auto state = from_text<unsigned>(text_in(device + "/cur_state")))
      cooled = cooled.value_or(false) || *state > 0;
  }
  return cooled;
}

/// The highest allowed clock as a share of the hardware's maximum, for the most limited processor.
/// The current clock is not suitable, because it falls while training pauses.
double clock_allowed(const std::string& root) {
  const std::string folder = root + "/sys/devices/system/cpu/cpufreq";
  double least = 1;
  for (const auto& name : names_below(folder, "policy")) {
    const auto allowed = from_text<long>(text_in(folder + "/" + name + "/scaling_max_freq"));
    const auto highest = from_text<long>(text_in(folder + "/" + name + "/cpuinfo_max_freq"));
    if (allowed && highest && *highest > 0)
      least = std::min(least, static_cast<double>(*allowed) / static_cast<double>(*highest));
  }
  return least;
}

/// utime and stime, the 14th and 15th word. The second word is in parentheses and may contain
/// spaces.
std::optional<std::uint64_t> own_ticks(std::string_view stat) {
  const auto bracket = stat.rfind(')');
  if (bracket == std::string_view::npos) return std::nullopt;
  stat.remove_prefix(bracket + 1);
  for (int word = 3; word < 14; ++word) next_word(stat);
  const auto user = from_text<std::uint64_t>(next_word(stat));
  const auto system = from_text<std::uint64_t>(next_word(stat));
  if (!user || !system) return std::nullopt;
  return *user + *system;
}

}  // namespace

std::vector<ThermalZone> read_thermal_zones(const std::string& root) {
  std::vector<ThermalZone> zones;
  const std::string folder = root + "/sys/class/thermal";
  for (const auto& name : names_below(folder, "thermal_zone")) {
    const auto millidegrees = from_text<long>(text_in(folder + "/" + name + "/temp"));
    if (!millidegrees) continue;
    const double celsius = static_cast<double>(*millidegrees) / 1000;
    if (celsius < kColdest || celsius > kHottest) continue;
    zones.push_back({text_in(folder + "/" + name + "/type"), celsius});
  }
  return zones;
}

std::optional<PowerFlags> read_power_flags(const std::string& root) {
  const auto supply = under_voltage(root), cooled = clock_is_cooled(root);
  if (!supply && !cooled) return std::nullopt;
  return PowerFlags{supply.value_or(false),
                    cooled.value_or(false) && clock_allowed(root) < kThrottledClock};
}

std::optional<BatteryState> read_battery(const std::string& root) {
  const std::string folder = root + "/sys/class/power_supply";
  double sum = 0;
  std::size_t count = 0;
  bool discharging = false;
  for (const auto& name : names_below(folder, "")) {
    const std::string supply = folder + "/" + name, type = text_in(supply + "/type");
    if ((type != "Battery" && type != "UPS") || text_in(supply + "/scope") == "Device") continue;
    discharging = discharging || text_in(supply + "/status") == "Discharging";
    const auto percent = from_text<int>(text_in(supply + "/capacity"));
    if (!percent) continue;
    sum += *percent;
    ++count;
  }
  if (count == 0) return std::nullopt;
  return BatteryState{sum / static_cast<double>(count), discharging};
}

std::optional<ProcessorTicks> read_processor_ticks(const std::string& root) {
  const std::string stat = text_in(root + "/proc/stat");
  const auto own = own_ticks(text_in(root + "/proc/self/stat"));
  std::string_view line = stat;
  if (!own || next_word(line) != "cpu") return std::nullopt;
  // user, nice, system, idle, iowait, irq, softirq, steal. User and nice include the time of
  // guests.
  std::array<std::uint64_t, 8> ticks{};
  for (auto& each : ticks) {
    const auto value = from_text<std::uint64_t>(next_word(line));
    if (!value) return std::nullopt;
    each = *value;
  }
  ProcessorTicks now;
  now.own = *own;
  for (const auto each : ticks) now.all += each;
  now.busy = now.all - ticks[3] - ticks[4] - ticks[7];
  return now;
}

std::optional<double> others_load(const ProcessorTicks& before, const ProcessorTicks& now) {
  if (now.all <= before.all) return std::nullopt;
  const auto since = [](std::uint64_t earlier, std::uint64_t later) {
    return later > earlier ? static_cast<double>(later - earlier) : 0.0;
  };
  const double others = since(before.busy, now.busy) - since(before.own, now.own);
  return std::clamp(others / since(before.all, now.all), 0.0, 1.0);
}

std::optional<double> total_load(const ProcessorTicks& before, const ProcessorTicks& now) {
  return others_load({before.all, before.busy, 0}, {now.all, now.busy, 0});
}

}  // namespace signet

#include "cli/init/split_sensors.hpp"

#include <algorithm>
#include <iterator>

#include "cli/init/table_survey.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/reading_times.hpp"

namespace signet {
namespace split_sensors_detail {

struct LogSensors {
  std::string file;
  std::vector<std::string> names = {};
};

/// Without names if the log cannot be read, which the survey reports.
LogSensors sensors_of(std::uint32_t log, const Sources& sources, const DataSpec& spec,
                      const DataFiles& files) {
  std::vector<Source> own;
  std::ranges::copy_if(sources.files, std::back_inserter(own),
                       [&](const Source& file) { return file.log == log; });
  LogSensors found{own.at(0).path};
  if (const auto times = scan_readings(own, spec, files, ScannedTables::Any))
    for (const auto& [name, steps] : times->steps) found.names.push_back(name);
  return found;
}

}  // namespace split_sensors_detail

Status check_split_sensors(const InitCommand& command, const Sources& sources,
                           const DataFiles& files) {
  using namespace split_sensors_detail;
  DataSpec spec;
  spec.table.time_from = command.time_from.value_or("");
  spec.table.sensor_columns = command.sensor_columns;
  spec.table.value_column = command.value_column.value_or("");
  const std::string answer =
      command.targets.empty() ? command.label.value_or("") : command.targets[0];
  const auto has = [](const LogSensors& log, const std::string& name) {
    return !name.empty() && find_name(log.names, name).has_value();
  };
  for (const Source& file : sources.files) {
    if (!file.is_parallel) continue;
    const LogSensors one = sensors_of(file.log - 1, sources, spec, files),
                     other = sensors_of(file.log, sources, spec, files);
    const auto is_shared = [&](const std::string& name) { return has(other, name); };
    if (one.names.empty() || other.names.empty() ||
        (std::ranges::any_of(one.names, is_shared) && has(one, answer) == has(other, answer)))
      continue;
    return Error{ErrorKind::Mismatch,
                 printable(one.file) + " and " + printable(other.file) +
                     " cover the same time with different sensors (" + names_text(one.names) +
                     " against " + names_text(other.names) +
                     "), but the sensors of a sample must be in one file; export them together, or "
                     "give only the files that you need"};
  }
  return {};
}

}  // namespace signet

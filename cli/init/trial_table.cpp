#include "cli/init/trial_table.hpp"

#include <utility>

#include "agent/data/data_file.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/sizes.hpp"

namespace signet {

DataSpec with_times(DataSpec spec) {
  spec.series.stretch_ms = 1;
  return spec;
}

void set_stretch(Dataset& data, std::int64_t length_ms) {
  SampleOrigins origins = data.origins();
  origins.stretch_ms = length_ms;
  data.set_origins(std::move(origins));
}

Status TrialTable::load(const std::string& path, const DataSpec& spec) {
  const std::int64_t stretch_ms = spec.series.stretch_ms;
  // A forecast reads its times anyway, and holds out no stretches.
  const bool has_times =
      spec.series.forecasts() || (stretch_ms > 0) == (spec_.series.stretch_ms > 0);
  if (data_ && path == path_ && has_times) {
    spec_.series.stretch_ms = stretch_ms;
    set_stretch(*data_, stretch_ms);
    if (loads_alike(*data_, spec_, spec)) return {};
  }
  data_.reset();
  path_ = path;
  spec_ = spec;
  const DataStorage storage = scratch_storage();
  auto data = read_part(spec_, path, Part::Train, files_, [&](const Sources& sources) {
    Reading reading{spec_, files_, {.storage = &storage}};
    auto loaded = load_dataset(reading, sources, Part::Train, storage);
    found_ = std::move(reading.found);
    trained_files_.clear();
    for (const Source& file : sources.files) trained_files_.insert(file.path);
    return loaded;
  });
  if (!data) return data.error();
  data_.emplace(*std::move(data));
  return {};
}

Result<DataSizes> TrialTable::measure(const std::string& path, const DataSpec& spec) {
  // Data that cannot be loaded may still have sizes. The next load() then reports the error.
  if (format_named(spec.format).has_columns() && can_measure_loaded(spec) && load(path, spec))
    return measure_loaded(spec, path, data());
  const DataStorage storage = scratch_storage();
  return measure_data(spec, path, files_, Part::Train, {.storage = &storage});
}

}  // namespace signet

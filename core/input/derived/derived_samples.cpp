#include "core/input/derived/derived_samples.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <variant>

#include "core/input/derived/known_inputs.hpp"
#include "core/input/derived/training_windows.hpp"
#include "core/input/row_collector.hpp"

namespace signet {
namespace derived_samples_detail {

/// Empties the changes that fewer than a third of the samples have, such as last week's in a log of
/// nine days. Their weights would hardly be trained, and later all samples have them.
Status drop_rare_changes(RowCollector<float>& inputs, std::size_t first, std::size_t width,
                         std::size_t samples) {
  std::vector<std::size_t> counts(width);
  Status counted = inputs.pass([&](std::span<float> values) {
    for (std::size_t i = 0; i < values.size(); ++i)
      counts[i % width] += std::isnan(values[i]) ? 0 : 1;
    return false;
  });
  if (!counted) return counted;
  return inputs.pass([&](std::span<float> values) {
    bool changed = false;
    for (std::size_t input = first; input < width; ++input) {
      if (counts[input] == 0 || 3 * counts[input] >= samples) continue;
      for (std::size_t at = input; at < values.size(); at += width) values[at] = NAN;
      changed = true;
    }
    return changed;
  });
}

/// Only the chosen windows still end a sample. Returns their periods.
Result<std::vector<SamplePeriod>> choose_windows(const Dataset& rows, std::size_t length,
                                                 std::span<SeriesPlace> places) {
  TrainingWindows windows(length, rows.notes().columns);
  std::vector<SamplePeriod> periods;
  RowBuffer buffer;
  for (std::size_t row = 0; row < places.size(); ++row) {
    const auto values = rows.rows().read(row, 1, buffer);
    if (!values) return values.error();
    const auto period = windows.add(places[row], std::get<std::span<const float>>(*values),
                                    rows.labels().empty() ? 0 : rows.labels()[row]);
    places[row].ends_sample = period.has_value();
    if (period) periods.push_back(*period);
  }
  return periods;
}

Status add_known_rows(const LoadedRows& loaded, KnownInputs& known) {
  RowBuffer buffer;
  for (std::size_t row = 0; known.count() > 0 && row < loaded.places.size(); ++row) {
    const auto values = loaded.rows.rows().read(row, 1, buffer);
    if (!values) return values.error();
    known.add_row(loaded.places[row], std::get<std::span<const float>>(*values));
  }
  return {};
}

/// Appends the inputs of all samples to `inputs`, and returns their last rows.
Result<std::vector<std::size_t>> collect(const LoadedRows& loaded, const DataSpec& spec,
                                         Deriver& deriver, RowCollector<float>& inputs,
                                         std::vector<float>& targets) {
  KnownInputs known(spec, loaded.rows.notes().columns);
  if (auto added = add_known_rows(loaded, known); !added) return added.error();
  std::map<std::uint32_t, std::size_t> ends;
  for (std::size_t row = 0; row < loaded.places.size(); ++row)
    ends[loaded.places[row].series] = row;
  const std::size_t targets_count = loaded.rows.targets_count();
  std::vector<std::size_t> last_rows;
  RowBuffer buffer;
  for (std::size_t row = 0; row < loaded.places.size(); ++row) {
    const auto values = loaded.rows.rows().read(row, 1, buffer);
    if (!values) return values.error();
    const SeriesPlace& place = loaded.places[row];
    const auto sample = deriver.add(place, std::get<std::span<const float>>(*values));
    if (ends[place.series] == row) deriver.end_series(place.series);
    if (sample.empty()) continue;
    last_rows.push_back(row);
    known.fill(place.series, place.ms, sample);
    const bool of_changes = spec.series.derive == Derive::Changes;
    const auto wanted = of_changes
                            ? loaded.futures.of(row)
                            : loaded.rows.targets().subspan(row * targets_count, targets_count);
    for (std::size_t i = 0; i < wanted.size(); ++i)
      targets.push_back(wanted[i] - (of_changes ? sample[i % targets_count] : 0));
    inputs.tail().insert(inputs.tail().end(), sample.begin(), sample.end());
    if (auto flushed = inputs.flush(); !flushed) return flushed.error();
  }
  return last_rows;
}

}  // namespace derived_samples_detail

Result<DerivedSamples> derive_samples(const DataSpec& spec, const LoadedRows& loaded,
                                      const DataStorage& storage) {
  using namespace derived_samples_detail;
  DataNotes notes = loaded.rows.notes();
  auto deriver = Deriver::create(spec, notes.columns, loaded.file);
  if (!deriver) return deriver.error();
  const std::size_t width = deriver->names().size();
  const bool of_changes = spec.series.derive == Derive::Changes;
  std::vector<SamplePeriod> periods;
  // Whole recordings do not overlap, so they are held out like single rows.
  const Derive kind = spec.series.whole_recordings ? Derive::None : spec.series.derive;
  if (kind == Derive::Statistics && loaded.for_training) {
    auto chosen = choose_windows(loaded.rows, spec.series.rows, loaded.places);
    if (!chosen) return chosen.error();
    periods = *std::move(chosen);
  }
  RowCollector<float> inputs(width, storage);
  inputs.prepare(
      static_cast<std::size_t>(std::ranges::count(loaded.places, true, &SeriesPlace::ends_sample)));
  std::vector<float> targets;
  auto last_rows = collect(loaded, spec, *deriver, inputs, targets);
  if (!last_rows) return last_rows.error();
  if (of_changes && loaded.for_training)
    if (auto done = drop_rare_changes(inputs, notes.columns.size(), width, last_rows->size());
        !done)
      return done.error();
  auto features = std::move(inputs).finish();
  if (!features) return features.error();

  std::vector<std::int32_t> labels;
  SampleOrigins origins{spec.series.stretch_ms};
  for (const std::size_t row : *last_rows) {
    if (!loaded.rows.labels().empty()) labels.push_back(loaded.rows.labels()[row]);
    if (!loaded.futures.periods.empty()) periods.push_back(loaded.futures.periods[row]);
    if (!loaded.rows.origins().ms.empty()) origins.ms.push_back(loaded.rows.origins().ms[row]);
    if (spec.series.derive != Derive::Running) continue;
    origins.series.push_back(loaded.places[row].series);
    origins.series_rows.push_back(loaded.places[row].rows);
  }
  notes.columns = deriver->names();
  Dataset samples({width}, *std::move(features), std::move(labels), std::move(targets),
                  std::move(notes));
  samples.set_origins(std::move(origins));
  return DerivedSamples{Dataset::derived(std::move(samples), kind, std::move(periods)),
                        *std::move(last_rows)};
}

}  // namespace signet

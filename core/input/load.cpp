#include "core/input/load.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <new>
#include <optional>
#include <queue>
#include <span>
#include <utility>
#include <variant>

#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/data/array.hpp"
#include "core/data/levels.hpp"
#include "core/data/names.hpp"
#include "core/data/past_errors.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/derived/derived_samples.hpp"
#include "core/input/features/step.hpp"
#include "core/input/forecast_targets.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/gap_counter.hpp"
#include "core/input/outliers.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/rotated_logs.hpp"

namespace signet {
namespace {

/// Collects rows, and makes a data set of them.
class DatasetBuilder final : public RowSink {
 public:
  /// `files_expected` is the number of files if each is a sample, else 0.
  DatasetBuilder(Reading& reading, const Format& format, const DataStorage& storage,
                 std::size_t files_expected)
      : reading_(reading),
        spec_(reading.spec),
        notes_(reading.found.notes),
        format_(format),
        storage_(storage),
        expected_(files_expected) {
    if (forecasts_) rows_.forecast.emplace(reading);
  }

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    time_ms_.reset();
    if (spec_.format == kAudioFormat) recordings_.emplace_back();
    if (reading_.found.periods != nullptr)
      periods_ = reading_.found.periods->finder_of_trained(reading_.source);
    if (!shape_.empty() || layout.shape.empty()) return {};
    shape_ = layout.shape;
    notes_.columns = layout.columns;
    if (!reading_.several() && !reading_.options.selection.any()) expected_ = layout.rows_expected;
    return {};
  }

  Status add(InputRow& row) override {
    ++notes_.lines;
    if (row.problem && !reading_.source.is_history) leave_out(row);
    note_gaps(row);
    row.ends_sample = row.ends_sample && !reading_.source.is_history;
    const bool usable = !row.problem && !row.is_blank && (forecasts_ || reading_.is_answered(row));
    unanswered_ += !row.problem && !row.is_blank && !usable ? 1 : 0;
    const bool windows = spec_.series.windows();
    if (windows ? !row.has_features() : !usable) return {};
    if (!bytes_ && !floats_) prepare(row);
    if (sharded_ && seen_++ % storage_.shards != storage_.shard) return {};
    if (windows) rows_.places.push_back(SeriesPlace::of(row, usable && row.ends_sample));
    rows_.samples_expected += usable && row.ends_sample ? 1 : 0;
    if (forecasts_) rows_.forecast->add(row);
    if (reading_.options.selection.newest > 0) note_time(row);
    if (spec_.series.stretch_ms > 0 || has_marks_) note_origin(row);
    if (keeps_marks()) note_mark(row);
    if (!recordings_.empty()) note_clip(row);
    if (reading_.has_labels()) rows_.labels.push_back(row.label);
    if (targets_count_ > 0) {
      values_.assign(row.targets.begin(), row.targets.end());
      values_.resize(targets_count_, NAN);
      if (auto added = rows_.targets->add(values_); !added) return added;
    }
    return store(row.features);
  }

  Status finish() override {
    const auto allowed = static_cast<std::uint64_t>(
        spec_.unreadable_max * static_cast<double>(notes_.lines + (format_.has_columns() ? 1 : 0)));
    const std::uint64_t bad = notes_.lines_left_out;
    if (bad == 0 || (bad - torn_ <= allowed && bad < notes_.lines)) return {};
    if (allowed == 0) return *first_problem_;
    const char* limit = has_independent_rows(spec_) ? "" : ", more than data.bad_lines allows";
    return with_prefix(std::to_string(bad) + " of " + std::to_string(notes_.lines) + " " +
                           std::string(format_.items) + " cannot be used" + limit +
                           "; the first error: ",
                       *first_problem_);
  }

  Result<Dataset> build(bool training) && {
    if (!bytes_ && !floats_) return no_samples();
    if (unanswered_ > 0) notes_.remarks.push_back(unanswered_text() + ", and give no sample");
    if (training && format_.supports("outliers"))
      if (auto done = treat_outliers(); !done) return done.error();
    // Whole recordings are no log, and may be padded with one value.
    gaps_.describe(spec_.series.whole_recordings ? notes_.columns : derived_features(spec_),
                   notes_);
    auto samples = make_samples(training);
    if (!samples) return samples.error();
    if (forecasts_)
      if (auto done = rows_.forecast->finish(file_); !done) return done.error();
    rows_.forecast.reset();
    Dataset data = *std::move(samples);
    if (keeps_marks()) data.set_marks(marks_of_samples(data.size()));
    notes_.label = spec_.label_column;
    notes_.targets = spec_.target_columns;
    notes_.classes_gathered = spec_.gathers_classes;
    if (format_.file_is_sample) notes_.items = format_.items;
    DataNotes notes = notes_;
    notes.columns = data.notes().columns;
    data.set_notes(std::move(notes));
    if (data.size() == 0 && !sharded_) return no_samples();
    if (const std::uint64_t wanted = reading_.options.selection.newest;
        wanted > 0 && wanted <= data.size())
      if (const auto indices = newest(data.size()); indices.size() < data.size())
        data = data.pick(indices);
    if (storage_.shards > 1 && !sharded_) data = data.shard(storage_.shard, storage_.shards);
    Normalisation order;
    order.classes = notes_.classes;
    sort_classes(order.classes);
    if (auto aligned = data.align(order); !aligned) return aligned.error();
    return data;
  }

 private:
  struct SoundFile {
    std::uint64_t digests = 0;
    std::size_t clips = 0;
  };

  /// Those of an anomaly model are the rows of normal periods.
  bool keeps_marks() const { return has_marks_ || reading_.found.periods != nullptr; }

  void leave_out(const InputRow& row) {
    ++notes_.lines_left_out;
    // A power cut, or a logger at work, leaves the last line unfinished.
    torn_ += row.unfinished ? 1 : 0;
    if (!first_problem_) first_problem_ = row.problem;
    if (notes_.causes.size() < kCausesMax) notes_.causes.push_back(row.problem->message);
  }

  void prepare(const InputRow& row) {
    const bool of_bytes = row.features.index() == 0;
    // Floats are sharded later, because outliers are judged among all rows.
    sharded_ = of_bytes && !spec_.series.windows() && storage_.shards > 1;
    targets_count_ = row.targets.size();
    // Most rows of statistics end no sample. Other targets must be in memory anyway.
    rows_.targets.emplace(targets_count_, spec_.series.derive == Derive::Statistics
                                              ? storage_.quarter()
                                              : DataStorage());
    const std::uint64_t own = sharded_ ? expected_ / storage_.shards + 1 : expected_;
    const std::size_t width = element_count(shape_).value_or(0);
    // The estimate for a compressed file may be far too high.
    const auto rows = static_cast<std::size_t>(
        std::min<std::uint64_t>(own, (std::size_t{1} << 28) / std::max<std::size_t>(width, 1)));
    if (of_bytes && !spec_.series.derives()) return bytes_.emplace(width, storage_).prepare(rows);
    floats_.emplace(width, storage_).prepare(spec_.series.derives() ? 0 : rows);
  }

  Status store(const FeatureView& features) {
    if (floats_) {
      if (const auto* own = std::get_if<std::span<const float>>(&features))
        return floats_->add(*own);
      values_.clear();
      append_floats(features, values_);
      return floats_->add(values_);
    }
    const auto* values = std::get_if<std::span<const std::uint8_t>>(&features);
    if (values == nullptr)
      return error_in({file_}, ErrorKind::Mismatch,
                      "holds floats, but the earlier files hold bytes",
                      "save all files with the same number type");
    return bytes_->add(*values);
  }

  /// A row without a date has the time of the previous one.
  void note_time(const InputRow& row) {
    if (row.time && row.time->has_date)
      time_ms_ = row.time->latest_utc_ms(reading_.options.selection.local_offset_ms);
    times_ms_.push_back(time_ms_.value_or(0));
    is_needed_.push_back(row.time && row.time->has_date && periods_.needs(*row.time));
  }

  /// The same, but whatever the board's time zone is. Rows before the first date have that date.
  void note_origin(const InputRow& row) {
    PackedNumbers& ms = rows_.origins_ms;
    ++stored_;
    const bool is_dated = row.time && row.time->has_date;
    while (ms.size() < stored_ && (is_dated || !ms.empty()))
      ms.push_back(is_dated ? row.time->latest_utc_ms(0) : ms.back());
  }

  void note_mark(const InputRow& row) {
    marks_.is_marked.push_back(row.is_marked);
    marks_.groups.push_back(group_key(row.group));
    if (row.time && row.time->has_date) marks_.has_local_times = !row.time->has_offset;
  }

  /// Counts the same rows as the checks of a model's data, even those that give no sample.
  void note_gaps(const InputRow& row) {
    const auto* values = std::get_if<std::span<const float>>(&row.features);
    if (values != nullptr && !values->empty() && values->size() == notes_.columns.size() &&
        !row.problem && !row.is_filled && !row.is_future)
      gaps_.add(row.group, *values);
  }

  void note_clip(const InputRow& row) {
    recordings_.back().digests += digest(std::get<std::span<const float>>(row.features));
    ++recordings_.back().clips;
  }

  /// See SampleOrigins::recordings.
  std::vector<std::uint64_t> recordings_of_clips() const {
    std::vector<std::uint64_t> of_clips;
    if (std::ranges::any_of(recordings_, [](const SoundFile& one) { return one.clips > 1; }))
      for (const SoundFile& one : recordings_)
        of_clips.insert(of_clips.end(), one.clips, one.digests);
    return of_clips;
  }

  SampleMarks marks_of_samples(std::size_t samples) {
    if (!spec_.series.windows()) return std::move(marks_);
    SampleMarks marks{.has_local_times = marks_.has_local_times,
                      .has_replaced_values = marks_.has_replaced_values};
    for (std::size_t i = 0; i < samples; ++i) {
      marks.is_marked.push_back(marks_.is_marked[row_of(i)]);
      marks.groups.push_back(marks_.groups[row_of(i)]);
    }
    return marks;
  }

  /// The indices of the newest samples and of those that a period needs, in ascending order.
  std::vector<std::size_t> newest(std::size_t samples) {
    using Entry = std::pair<std::int64_t, std::size_t>;
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> kept;
    for (std::size_t i = 0; i < samples; ++i) {
      kept.emplace(reading_.options.selection.by_time ? times_ms_[row_of(i)] : 0, i);
      if (kept.size() > reading_.options.selection.newest) kept.pop();
    }
    reading_.found.selected_since_ms = kept.top().first;
    std::vector<std::size_t> indices;
    for (; !kept.empty(); kept.pop()) indices.push_back(kept.top().second);
    for (std::size_t i = 0; i < samples; ++i)
      if (is_needed_[row_of(i)]) indices.push_back(i);
    std::ranges::sort(indices);
    indices.erase(std::unique(indices.begin(), indices.end()), indices.end());
    return indices;
  }

  std::size_t row_of(std::size_t sample) const {
    return last_rows_.empty() ? sample : static_cast<std::size_t>(last_rows_[sample]);
  }

  Status treat_outliers() {
    // The targets of a forecast are features, too, and are reported with them.
    std::vector<std::string> repeated;
    if (targets_count_ > 0 && targets_count_ == spec_.target_columns.size())
      if (auto done = replace_outliers(
              spec_.outliers, [this](const auto& visit) { return rows_.targets->pass(visit); },
              spec_.target_columns, forecasts_ ? repeated : notes_.remarks);
          !done)
        return done;
    if (!floats_ || shape_.size() != 1) return {};
    std::vector<std::string> names = notes_.columns;
    while (names.size() < shape_[0]) names.push_back("feature " + std::to_string(names.size()));
    return replace_outliers(spec_.outliers, noting_changes(pass_without_faults()), names,
                            notes_.remarks);
  }

  FloatPass noting_changes(FloatPass pass) {
    return [this, pass = std::move(pass)](const auto& visit) {
      return pass([&](std::span<float> values) {
        const bool has_changed = visit(values);
        marks_.has_replaced_values = marks_.has_replaced_values || has_changed;
        return has_changed;
      });
    };
  }

  /// The rows of a fault are rare and far from the others, like outliers.
  FloatPass pass_without_faults() {
    FloatPass all = [this](const auto& visit) { return floats_->pass(visit); };
    if (!is_of_faults(spec_) || rows_.labels.empty()) return all;
    const auto normal = label_named(spec_.normal_class, notes_.classes);
    return sparing_rows(std::move(all), shape_[0], [this, normal](std::size_t row) {
      const std::int64_t label = rows_.labels[row];
      return label >= 0 && label != normal;
    });
  }

  Result<Dataset> make_samples(bool training) {
    Result<std::vector<float>> targets = std::vector<float>();
    if (forecasts_ || !spec_.series.derives()) targets = std::move(*rows_.targets).take_all();
    if (!targets) return targets.error();
    if (forecasts_) rows_.samples_expected /= rows_.forecast->start(std::exchange(*targets, {}));
    if (spec_.series.derives())
      return derive_samples(reading_, rows_, training, storage_, last_rows_);
    auto features = bytes_ ? std::move(*bytes_).finish() : std::move(*floats_).finish();
    if (!features) return features.error();
    Dataset data(shape_, *std::move(features), {}, {}, notes_);
    if (spec_.series.windows()) return into_windows(std::move(data), *targets);
    data.set_answers(rows_.labels.unpack<std::int32_t>(), *std::move(targets));
    data.set_origins({.stretch_ms = spec_.series.stretch_ms,
                      .ms = rows_.origins_ms.unpack<std::int64_t>(),
                      .recordings = recordings_of_clips()});
    return data;
  }

  /// The rows of one series after the other; empty if they have that order.
  std::vector<std::size_t> order_by_series() const {
    std::vector<std::size_t> starts, order;
    for (std::size_t row = 0; row < rows_.places.size(); ++row) {
      const std::size_t series = rows_.places[row].series;
      if (series + 1 < starts.size()) order.resize(rows_.places.size());
      starts.resize(std::max(starts.size(), series + 1));
      ++starts[series];
    }
    for (std::size_t sum = 0; std::size_t& start : starts) sum += std::exchange(start, sum);
    for (std::size_t row = 0; row < order.size(); ++row)
      order[starts[rows_.places[row].series]++] = row;
    return order;
  }

  /// Makes the rows of each series adjacent, so that a window is a range of rows.
  Dataset into_windows(Dataset rows, std::span<const float> own_targets) {
    const std::vector<std::size_t> order = order_by_series();
    if (!order.empty()) rows = rows.pick(order);
    const std::size_t length = spec_.series.rows;
    PackedNumbers first_rows, labels;
    std::vector<float> targets;
    SamplePeriods periods;
    SampleOrigins origins;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const std::size_t row = order.empty() ? i : order[i];
      const SeriesPlace place = rows_.places[row];
      const auto period = forecasts_ ? rows_.forecast->next(place.series) : std::nullopt;
      if (forecasts_ ? !period : !place.ends_sample) continue;
      first_rows.push_back(static_cast<std::int64_t>(i + 1 - length));
      last_rows_.push_back(static_cast<std::int64_t>(row));
      if (period) periods.push_back(*period);
      if (has_marks_ && !rows_.origins_ms.empty()) origins.ms.push_back(rows_.origins_ms[row]);
      if (!rows_.labels.empty()) labels.push_back(rows_.labels[row]);
      append_floats(forecasts_ ? rows_.forecast->values()
                               : own_targets.subspan(row * targets_count_, targets_count_),
                    targets);
    }
    auto shape = spec_.input.empty() ? std::vector<std::size_t>{rows.features_count(), 1, length}
                                     : spec_.input;
    Dataset data = Dataset::windows(std::move(rows), length, first_rows.unpack<std::uint32_t>(),
                                    std::move(shape), "", std::move(periods));
    data.set_answers(labels.unpack<std::int32_t>(), std::move(targets));
    data.set_origins(std::move(origins));
    return data;
  }

  std::string unanswered_text() const {
    return std::to_string(unanswered_) + " of " + std::to_string(notes_.lines) + " rows have no " +
           (spec_.classes > 0 ? "label" : "target");
  }

  Error no_samples() const {
    const std::string why = unanswered_ > 0 ? unanswered_text()
                            : reading_.options.selection.since_ms
                                ? "all rows are older than data.keep allows"
                                : "there are no rows";
    return error_in({file_}, ErrorKind::Mismatch, "0 samples, because " + why,
                    "at least one is needed", Cause::NoSamples);
  }

  Reading& reading_;
  const DataSpec& spec_;
  DataNotes& notes_;
  const Format& format_;
  const DataStorage& storage_;
  LoadedRows rows_;
  std::string& file_ = rows_.file;
  std::vector<std::size_t> shape_;
  std::optional<RowCollector<std::uint8_t>> bytes_;
  std::optional<RowCollector<float>>& floats_ = rows_.features;
  std::vector<float> values_;
  bool forecasts_ = spec_.series.forecasts() && reading_.options.answers;
  bool has_marks_ = reading_.has_labels() && takes_labels_from_periods(spec_);
  SampleMarks marks_;                   // of each row
  PackedNumbers times_ms_, last_rows_;  // of each row, and of each window
  std::optional<std::int64_t> time_ms_;
  PeriodFinder periods_;
  std::vector<bool> is_needed_;  // like times_ms_; see Period::needs()
  std::vector<SoundFile> recordings_;
  GapCounter gaps_;
  std::optional<Error> first_problem_;
  std::uint64_t expected_, seen_ = 0, unanswered_ = 0, torn_ = 0;
  std::size_t targets_count_ = 0, stored_ = 0;
  bool sharded_ = false;
};

/// Keeps the files that have a class and belong to this shard, so that no other is decoded.
Status select_sample_files(Reading& reading, const std::string& items, DataStorage& storage,
                           std::vector<Source>& files) {
  const std::string first = files[0].path;
  const auto unsorted = std::erase_if(
      files, [&](const Source& file) { return reading.has_labels() && file.label.empty(); });
  const std::string these = std::to_string(unsorted) + " of the " + items +
                            (unsorted == 1 ? " is" : " are") + " not in the folder of a class";
  if (files.empty())
    return error_in({first}, ErrorKind::Missing, these,
                    "use one folder per class, named after the class");
  if (unsorted > 0) reading.remark(these + "; such files are ignored");
  std::vector<Source> own;
  for (std::size_t i = storage.shard; i < files.size(); i += storage.shards)
    own.push_back(std::move(files[i]));
  files = std::move(own);
  storage.shard = 0;
  storage.shards = 1;
  return {};
}

}  // namespace

Result<Dataset> load_dataset(Reading& reading, Sources sources, Part part,
                             const DataStorage& storage) {
  const auto found = find_format(reading.spec.format);
  if (!found) return found.error();
  const Format& format = **found;
  const std::string first = sources.files.at(0).path;
  const bool has_no_answers = reading.spec.classes == 0 && reading.spec.target_columns.empty();
  if (part == Part::Train && has_no_answers) reading.needs_normal_rows = true;
  DataStorage collecting = storage;
  if (format.file_is_sample)
    if (auto selected =
            select_sample_files(reading, std::string(format.items), collecting, sources.files);
        !selected)
      return selected.error();
  try {
    DatasetBuilder builder(reading, format, collecting,
                           format.file_is_sample ? sources.files.size() : 0);
    if (auto read = read_rows(reading, sources, builder); !read) return read.error();
    auto data = std::move(builder).build(part == Part::Train);
    if (data)
      if (auto moved = data->move_to_storage(storage); !moved) return moved.error();
    return data;
  } catch (const std::bad_alloc&) {
    return out_of_memory(first);
  }
}

Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const DataFiles& files, const DataStorage& storage) {
  return read_part(spec, path, part, files, [&](const Sources& sources) {
    Reading reading{spec, files, {.storage = &storage}};
    return load_dataset(reading, sources, part, storage);
  });
}

}  // namespace signet

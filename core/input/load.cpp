#include "core/input/load.hpp"

#include <algorithm>
#include <cmath>
#include <new>
#include <numeric>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "core/base/error.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/derived/derived_samples.hpp"
#include "core/input/features/step.hpp"
#include "core/input/forecast_targets.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/outliers.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/row_collector.hpp"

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
        expected_(files_expected) {}

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    time_ms_.reset();
    if (!shape_.empty() || layout.shape.empty()) return {};
    shape_ = layout.shape;
    notes_.columns = layout.columns;
    if (!reading_.several() && !reading_.options.selection.any()) expected_ = layout.rows_expected;
    return {};
  }

  Status add(InputRow& row) override {
    ++notes_.lines;
    if (row.problem && !reading_.source.is_history) leave_out(row);
    row.ends_sample = row.ends_sample && !reading_.source.is_history;
    const bool usable = !row.problem && !row.is_blank && (forecasts_ || reading_.is_answered(row));
    unanswered_ += !row.problem && !row.is_blank && !usable ? 1 : 0;
    const bool windows = spec_.series.windows();
    if (windows ? !row.has_features() : !usable) return {};
    if (!bytes_ && !floats_) prepare(row);
    if (sharded_ && seen_++ % storage_.shards != storage_.shard) return {};
    if (windows) places_.push_back(SeriesPlace::of(row, usable && row.ends_sample));
    if (forecasts_) forecast_.add(row);
    if (reading_.options.selection.newest > 0) note_time(row);
    if (spec_.series.stretch_ms > 0) note_origin(row);
    if (reading_.has_labels()) labels_.push_back(row.label);
    const std::size_t before = targets_.size();
    targets_.insert(targets_.end(), row.targets.begin(), row.targets.end());
    targets_.resize(before + targets_count_, NAN);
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
    if (forecasts_)
      if (auto done = take_targets_ahead(); !done) return done.error();
    auto rows = bytes_ ? std::move(*bytes_).finish() : std::move(*floats_).finish();
    if (!rows) return rows.error();
    notes_.label = spec_.label_column;
    notes_.targets = spec_.target_columns;
    notes_.classes_gathered = spec_.gathers_classes;
    if (format_.file_is_sample) notes_.items = format_.items;
    Dataset data(shape_, *std::move(rows), std::move(labels_), std::move(targets_), notes_);
    origins_.stretch_ms = spec_.series.stretch_ms;
    data.set_origins(std::move(origins_));
    if (spec_.series.keeps_windows()) data = into_windows(std::move(data));
    if (spec_.series.derives())
      if (auto derived = derive(data, training); !derived) return derived.error();
    if (data.size() == 0 && !sharded_) return no_samples();
    if (reading_.options.selection.newest > 0 && reading_.options.selection.newest < data.size())
      data = data.pick(newest());
    if (storage_.shards > 1 && !sharded_) data = data.shard(storage_.shard, storage_.shards);
    Normalisation order;
    order.classes = notes_.classes;
    sort_classes(order.classes);
    if (auto aligned = data.align(order); !aligned) return aligned.error();
    return data;
  }

 private:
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
    const std::uint64_t own = sharded_ ? expected_ / storage_.shards + 1 : expected_;
    const std::size_t width = element_count(shape_).value_or(0);
    // The estimate for a compressed file may be far too high.
    const auto rows = static_cast<std::size_t>(
        std::min<std::uint64_t>(own, (std::size_t{1} << 28) / std::max<std::size_t>(width, 1)));
    if (of_bytes) return bytes_.emplace(width, storage_).prepare(rows);
    floats_.emplace(width, storage_).prepare(rows);
  }

  Status store(const FeatureView& features) {
    if (floats_) {
      append_floats(features, floats_->tail());
      return floats_->flush();
    }
    const auto* values = std::get_if<std::span<const std::uint8_t>>(&features);
    if (values == nullptr)
      return error_in({file_}, ErrorKind::Mismatch,
                      "holds floats, but the earlier files hold bytes",
                      "save all files with the same number type");
    bytes_->tail().insert(bytes_->tail().end(), values->begin(), values->end());
    return bytes_->flush();
  }

  /// A row without a date has the time of the previous one.
  void note_time(const InputRow& row) {
    if (row.time && row.time->has_date)
      time_ms_ = row.time->latest_utc_ms(reading_.options.selection.local_offset_ms);
    times_ms_.push_back(time_ms_.value_or(0));
  }

  /// The same, but whatever the board's time zone is. Rows before the first date have that date.
  void note_origin(const InputRow& row) {
    std::vector<std::int64_t>& ms = origins_.ms;
    ++stored_;
    if (row.time && row.time->has_date) return ms.resize(stored_, row.time->latest_utc_ms(0));
    if (!ms.empty()) ms.push_back(ms.back());
  }

  /// The indices of the newest samples, in ascending order.
  std::vector<std::size_t> newest() const {
    std::vector<std::size_t> indices(times_ms_.size());
    std::iota(indices.begin(), indices.end(), std::size_t{0});
    if (reading_.options.selection.by_time)
      std::ranges::stable_sort(indices, {}, [&](std::size_t i) { return times_ms_[i]; });
    indices.erase(indices.begin(),
                  indices.end() - static_cast<std::ptrdiff_t>(reading_.options.selection.newest));
    std::ranges::sort(indices);
    return indices;
  }

  Status take_targets_ahead() {
    auto futures = forecast_.find(file_, targets_);
    if (!futures) return futures.error();
    futures_ = *std::move(futures);
    for (std::size_t row = 0; row < places_.size(); ++row) {
      const auto ahead = futures_.of(row);
      places_[row].ends_sample = !ahead.empty();
      // A window has the targets of its last row.
      if (spec_.series.keeps_windows())
        std::ranges::copy(ahead, std::span(targets_).subspan(row * targets_count_).begin());
    }
    return {};
  }

  Status treat_outliers() {
    // The targets of a forecast are features, too, and are reported with them.
    std::vector<std::string> repeated;
    if (targets_count_ > 0 && targets_count_ == spec_.target_columns.size())
      replace_outliers(spec_.outliers, targets_, spec_.target_columns,
                       forecasts_ ? repeated : notes_.remarks);
    if (!floats_ || shape_.size() != 1) return {};
    std::vector<std::string> names = notes_.columns;
    while (names.size() < shape_[0]) names.push_back("feature " + std::to_string(names.size()));
    return replace_outliers(
        spec_.outliers, [this](const auto& visit) { return floats_->pass(visit); }, names,
        notes_.remarks);
  }

  /// Replaces the rows by the samples of data.derive.
  Status derive(Dataset& data, bool training) {
    auto samples = derive_samples(spec_, {data, places_, futures_, file_, training}, storage_);
    if (!samples) return samples.error();
    data = std::move(samples->data);
    const std::vector<std::int64_t> of_rows = std::exchange(times_ms_, {});
    for (const std::size_t row : samples->last_rows)
      if (!of_rows.empty()) times_ms_.push_back(of_rows[row]);
    return {};
  }

  /// Makes the rows of each series adjacent, so that a window is a range of rows.
  Dataset into_windows(Dataset rows) {
    std::vector<std::size_t> order(places_.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    if (!std::ranges::is_sorted(places_, {}, &SeriesPlace::series)) {
      std::ranges::stable_sort(order, {}, [&](std::size_t row) { return places_[row].series; });
      rows = rows.pick(order);
    }
    const std::size_t length = spec_.series.rows;
    const std::vector<std::int64_t> of_rows = std::exchange(times_ms_, {});
    std::vector<std::uint32_t> first_rows;
    std::vector<SamplePeriod> periods;
    for (std::size_t i = 0; i < order.size(); ++i) {
      if (!places_[order[i]].ends_sample) continue;
      first_rows.push_back(static_cast<std::uint32_t>(i + 1 - length));
      if (forecasts_) periods.push_back(futures_.periods[order[i]]);
      if (!of_rows.empty()) times_ms_.push_back(of_rows[order[i]]);
    }
    auto shape = spec_.input.empty() ? std::vector<std::size_t>{rows.features_count(), 1, length}
                                     : spec_.input;
    return Dataset::windows(std::move(rows), length, std::move(first_rows), std::move(shape),
                            notes_.series, std::move(periods));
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
  std::string file_;
  std::vector<std::size_t> shape_;
  std::optional<RowCollector<std::uint8_t>> bytes_;
  std::optional<RowCollector<float>> floats_;
  std::vector<std::int32_t> labels_;
  std::vector<float> targets_;
  std::vector<SeriesPlace> places_;
  bool forecasts_ = spec_.series.forecasts() && reading_.options.answers;
  ForecastTargets forecast_{reading_};
  Futures futures_;
  std::vector<std::int64_t> times_ms_;
  std::optional<std::int64_t> time_ms_;
  std::optional<Error> first_problem_;
  std::uint64_t expected_, seen_ = 0, unanswered_ = 0, torn_ = 0;
  SampleOrigins origins_;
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
  DataStorage collecting = storage;
  // Rows that are dropped in the end must not wear out the disk at each change of their file.
  if (reading.options.selection.newest > 0) collecting.memory_max = DataStorage().memory_max;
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
    Reading reading{spec, files};
    return load_dataset(reading, sources, part, storage);
  });
}

}  // namespace signet

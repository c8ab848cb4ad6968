#include "core/input/stream.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "core/base/text.hpp"
#include "core/input/derived/deriver.hpp"
#include "core/input/derived/known_inputs.hpp"
#include "core/input/features/step.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/log_order.hpp"
#include "core/input/rotated_logs.hpp"

namespace signet {
namespace {

/// Holds the samples of a forecast until the rows with their known inputs have been read.
class LaterRows {
 public:
  struct Sample {
    std::uint64_t number;
    std::string file;
    std::vector<float> inputs;
    SamplePlace place;
  };

  LaterRows(const Reading& reading, const std::vector<std::string>& columns)
      : known_(reading.spec, columns), ahead_ms_(reading.spec.series.ahead_ms), reading_(reading) {}

  std::size_t ready_count() const { return ready_.size(); }

  void add_row(const SeriesPlace& place, std::span<const float> row) {
    known_.add_row(place, row);
    if (!place.ms) return;
    std::deque<Sample>& waiting = waiting_[place.series];
    const auto is_complete = [&](std::optional<std::int64_t> ms) {
      // A clock that was set back a little brings the rows later.
      return !ms || *place.ms >= *ms + ahead_ms_ || *place.ms < *ms - ahead_ms_;
    };
    while (!waiting.empty() && is_complete(waiting.front().place.series_ms)) release(place.series);
    if (waiting.empty()) known_.forget_before(place.series, *place.ms);
  }

  void hold(std::uint32_t series, const std::string& file, std::vector<float> inputs,
            SamplePlace place) {
    waiting_[series].push_back({count_++, file, std::move(inputs), std::move(place)});
  }

  void release_all() {
    for (const auto& [series, waiting] : waiting_)
      while (!waiting.empty()) release(series);
  }

  /// The complete samples, in the order of their rows.
  std::vector<Sample> take() {
    std::ranges::sort(ready_, {}, &Sample::number);
    return std::exchange(ready_, {});
  }

 private:
  void release(std::uint32_t series) {
    std::deque<Sample>& waiting = waiting_[series];
    Sample& sample = ready_.emplace_back(std::move(waiting.front()));
    waiting.pop_front();
    SamplePlace& place = sample.place;
    KnownInputs::Other other;
    if (place.time)
      other = [&](const std::string& column, std::int64_t ahead_ms) {
        return reading_.known_value(place.group, column, *place.time, ahead_ms);
      };
    const std::size_t found = known_.fill(series, place.series_ms, sample.inputs, other);
    place.known = found == known_.count() ? KnownShare::Complete
                  : found > 0             ? KnownShare::Partial
                                          : KnownShare::Missing;
    if (place.series_ms) known_.forget_before(series, *place.series_ms);
  }

  KnownInputs known_;
  std::int64_t ahead_ms_;
  const Reading& reading_;
  std::map<std::uint32_t, std::deque<Sample>> waiting_;
  std::vector<Sample> ready_;
  std::uint64_t count_ = 0;
};

class SampleBatcher final : public RowSink {
 public:
  SampleBatcher(Reading& reading, SampleSink& sink) : reading_(reading), sink_(sink) {}

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    const SeriesSpec& series = reading_.spec.series;
    if (reading_.source.is_history) history_.insert(file_);
    if (!series.derives() || deriver_ || layout.shape.empty()) return {};
    auto deriver = Deriver::create(reading_.spec, layout.columns, file_);
    if (!deriver) return deriver.error();
    deriver_ = *std::move(deriver);
    if (!series.known_columns.empty()) later_.emplace(reading_, layout.columns);
    return {};
  }

  Status add(InputRow& row) override {
    constexpr std::size_t samples_max = 1024, values_max = std::size_t{1} << 18;
    const bool windows = reading_.spec.series.windows();
    if (row.problem) {
      if (auto passed = pass_on(); !passed) return passed;
      if (!reading_.source.is_history)
        if (auto told = sink_.add_unreadable(file_, *row.problem); !told) return told;
      if (!windows || !row.has_features()) return {};
    }
    Group& group = group_of(row);
    const bool was_complete = row.ends_sample;
    recent_digest_ = (recent_digest_ << (64 / kRecentRows)) + row.digest;
    const std::size_t start = features_.size();
    if (deriver_) {
      derive(row);
    } else if (windows) {
      add_to_window(row);
    } else if (!row.is_blank) {
      append_floats(row.features, features_);
    }
    if (const char* why = row.problem ? nullptr : why_unusable(row, was_complete))
      return skip(row.line, why);
    if (row.ends_sample) {
      SamplePlace place{row.line,
                        std::string(row.group),
                        row.time,
                        row.forecast_time,
                        std::string(row.time ? "" : row.time_text),
                        row.series_ms,
                        row.series_rows,
                        !group.has_samples,
                        row.digest,
                        recent_digest_,
                        row.step_unit_ms};
      if (!row.dead_columns.empty() && !reading_.source.is_history) {
        place.dead_columns.assign(row.dead_columns.begin(), row.dead_columns.end());
        if (auto passed = pass_on_before(start); !passed) return passed;
        if (sink_.doubts(features_, place)) {
          features_.clear();
          return skip(row.line, dead_column_text(place, reading_.spec));
        }
      }
      group.has_samples = true;
      if (later_) {
        later_->hold(row.series, file_, std::exchange(features_, {}), std::move(place));
      } else {
        places_.push_back(std::move(place));
      }
    }
    const std::size_t samples = later_ ? later_->ready_count() : places_.size();
    const std::size_t values = later_ ? samples * deriver_->names().size() : features_.size();
    return samples < samples_max && values < values_max ? Status() : pass_on();
  }

  Status idle() override {
    return sink_.follows() || sink_.known_table() != nullptr ? pass_on_all() : pass_on();
  }

  Status end() override { return pass_on(); }

  Status pass_on_all() {
    if (later_) later_->release_all();
    return pass_on();
  }

  Status skip(std::uint64_t line, const std::string& why) override {
    if (reading_.is_old(line)) return {};
    if (auto passed = pass_on(); !passed) return passed;
    return sink_.add_unusable(file_, why);
  }

 private:
  /// The last rows of a series; `next` is the oldest.
  struct Ring {
    std::vector<std::vector<float>> rows;
    std::size_t next = 0;
  };

  Status pass_on() {
    while (remarks_ < reading_.found.notes.remarks.size())
      sink_.remark(reading_.found.notes.remarks[remarks_++]);
    if (!later_) return pass_batch(file_);
    std::vector<LaterRows::Sample> samples = later_->take();
    for (std::size_t i = 0; i < samples.size(); ++i) {
      features_.insert(features_.end(), samples[i].inputs.begin(), samples[i].inputs.end());
      places_.push_back(std::move(samples[i].place));
      if (i + 1 < samples.size() && samples[i + 1].file == samples[i].file) continue;
      if (auto passed = pass_batch(samples[i].file); !passed) return passed;
    }
    return {};
  }

  /// Passes on all samples but the one whose features begin at `start`.
  Status pass_on_before(std::size_t start) {
    const auto newest = std::span(features_).subspan(start);
    std::vector<float> kept(newest.begin(), newest.end());
    features_.resize(start);
    Status passed = pass_on();
    features_ = std::move(kept);
    return passed;
  }

  Status pass_batch(const std::string& file) {
    if (places_.empty()) return {};
    if (!history_.contains(file))
      return sink_.add(file, std::exchange(features_, {}), std::exchange(places_, {}));
    sink_.add_history(std::exchange(features_, {}), std::exchange(places_, {}));
    return {};
  }

  /// Null if the row ends a sample, lies between two that data.window's step selects, or only has
  /// known values.
  const char* why_unusable(const InputRow& row, bool was_complete) const {
    if (row.ends_sample || row.is_future || row.is_filled) return nullptr;
    if (row.is_blank) return "no input of the model has a value; check the sensors and their names";
    if (was_complete) return "a target of the forecast has no value; check its sensor and its name";
    if (reading_.spec.series.whole_recordings ||
        row.series_rows >= reading_.spec.series.rows_needed())
      return nullptr;
    return "there are too few consecutive rows for a window; check the times of the rows for gaps";
  }

  /// The current series of a group.
  struct Group {
    std::uint32_t series = 0;
    bool has_samples = false;
  };

  Group& group_of(const InputRow& row) {
    Group& group = groups_.try_emplace(std::string(row.group), Group{row.series}).first->second;
    if (group.series == row.series) return group;
    rings_.erase(group.series);
    if (deriver_) deriver_->end_series(group.series);
    return group = {row.series};
  }

  void derive(InputRow& row) {
    const auto values = std::get<std::span<const float>>(row.features);
    const auto inputs = deriver_->add(SeriesPlace::of(row, row.ends_sample), values);
    if (reading_.spec.series.derive == Derive::Running &&
        std::ranges::any_of(values, [](float value) { return std::isnan(value); }))
      reading_.remark("missing values are replaced by the running mean of their column");
    if (later_) later_->add_row(SeriesPlace::of(row, false), values);
    if (row.ends_sample && inputs.empty() && !row.is_future && reading_.spec.series.forecasts())
      reading_.remark("rows in which a target has no value get no forecast");
    row.ends_sample = !inputs.empty();
    features_.insert(features_.end(), inputs.begin(), inputs.end());
  }

  void add_to_window(const InputRow& row) {
    const std::size_t length = reading_.spec.series.rows;
    Ring& ring = rings_[row.series];
    if (ring.rows.size() < length) ring.rows.emplace_back();
    ring.rows[ring.next].clear();
    append_floats(row.features, ring.rows[ring.next]);
    ring.next = (ring.next + 1) % length;
    for (std::size_t column = 0; row.ends_sample && column < ring.rows[0].size(); ++column)
      for (std::size_t i = 0; i < length; ++i)
        features_.push_back(ring.rows[(ring.next + i) % length][column]);
  }

  Reading& reading_;
  SampleSink& sink_;
  std::string file_;
  std::set<std::string> history_;
  std::map<std::uint32_t, Ring> rings_;
  std::map<std::string, Group> groups_;
  std::optional<Deriver> deriver_;
  std::optional<LaterRows> later_;
  std::uint64_t recent_digest_ = 0;
  std::vector<float> features_;
  std::vector<SamplePlace> places_;
  std::size_t remarks_ = 0;  // passed on
};

struct AllFeatures final : SampleSink {
  std::vector<float> values;
  std::optional<TrainedInputs> checks;

  const TrainedInputs* trained() const override { return checks ? &*checks : nullptr; }
  Status add(const std::string& /*file*/, std::vector<float> features,
             std::span<const SamplePlace> /*places*/) override {
    values.insert(values.end(), features.begin(), features.end());
    return {};
  }
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    return problem;
  }
};

}  // namespace

std::string dead_column_text(const SamplePlace& place, const DataSpec& spec) {
  const DeadColumn& column = place.dead_columns.front();
  return "column " + quoted_text(column.name) +
         (column.is_frozen ? " repeats one value" : " has no values") +
         (has_normal_verdict(spec) ? ", and may hide a fault" : ", and the answer depends on it") +
         "; check its sensor";
}

Result<Sources> find_unlabelled(const DataSpec& spec, const std::vector<std::string>& paths,
                                const DataFiles& files) {
  auto sources = paths.size() == 1 ? find_log(spec, paths[0], Part::Unlabelled, files)
                                   : find_sources(spec, paths, Part::Unlabelled, files.list);
  // Predictions of single rows keep the order of the command line.
  if (sources && paths.size() > 1 && spec.series.windows())
    order_by_rows(spec, files, sources->files);
  if (sources || sources.error().kind != ErrorKind::Missing) return sources;
  for (const Format& other : formats())
    if (auto found = find_sources(std::string(other.name), paths, Part::Unlabelled, files.list))
      return found;
  return sources;
}

Status stream_samples(const DataSpec& spec, const Sources& sources, const DataFiles& files,
                      SampleSink& sink) {
  Reading reading{spec,
                  files,
                  {.answers = false,
                   .wants_times = sink.wants_times(),
                   .trained = sink.trained(),
                   .is_followed = sink.follows(),
                   .sink = &sink}};
  SampleBatcher batcher(reading, sink);
  const Status read = read_rows(reading, sources, batcher);
  return read ? batcher.pass_on_all() : read;
}

Result<std::vector<float>> read_features(const DataSpec& spec, const std::string& path,
                                         const DataFiles& files, const TrainedInputs* trained) {
  const auto sources = find_unlabelled(spec, {path}, files);
  if (!sources) return sources.error();
  AllFeatures all;
  // Without windows, a missing sample would shift all later ones against their rows.
  if (trained != nullptr) all.checks.emplace(*trained).keeps_empty_rows = !spec.series.windows();
  if (auto read = stream_samples(spec, *sources, files, all); !read) return read.error();
  return std::move(all.values);
}

}  // namespace signet

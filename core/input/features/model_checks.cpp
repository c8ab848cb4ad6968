// Compares the rows that a model is applied to with those of its training: the range and the
// missing values of each column. `predict`, `evaluate` and the service all get their warnings from
// here.
#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <variant>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/input/features/dead_column_watch.hpp"
#include "core/input/features/step.hpp"

namespace signet {
namespace {

class ModelCheckStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    if (columns_.empty() && !layout.shape.empty()) choose_columns(layout);
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    const auto* values = std::get_if<std::span<const float>>(&row.features);
    if (values == nullptr || values->size() != width_ || columns_.empty() || row.problem ||
        row.is_future || row.is_filled)
      return RowFilter::add(row);
    measured_.clear();
    for (const Column& column : columns_) measured_.push_back((*values)[column.place]);
    row.digest = mix(digest(std::as_bytes(std::span(measured_))), hash_text(row.group));
    const bool is_empty =
        std::ranges::all_of(measured_, [](float value) { return std::isnan(value); });
    row.is_blank = is_empty && !time_suffices_ && !reading().options.trained->keeps_empty_rows;
    row.ends_sample = row.ends_sample && !row.is_blank;
    const bool is_new = !reading().is_old(row.line);
    empty_ += is_empty && is_new ? 1 : 0;
    if (!is_empty) check(row, is_new);
    dead_columns_.check(row, measured_, is_new);
    if (spec().series.derive == Derive::Statistics) clip_wild_cells(row);
    return RowFilter::add(row);
  }

  /// A pipe may never end, so its warnings cannot wait.
  Status idle() override {
    Status passed = RowFilter::idle();
    for (Column& column : columns_) {
      if (column.is_silent && !std::exchange(column.told_silent, true) &&
          dead_columns_.is_excused(column.feature))
        reading().warn("column " + quoted_text(column.name) + " has had no value for " +
                       counted(column.missing_run, "row") +
                       ", so predictions are unreliable; check the sensor and the column name");
      if (column.outside == column.told_outside || rows_ < column.quiet_until) continue;
      column.told_outside = column.outside;
      column.quiet_until = rows_ + kQuietRows;
      reading().warn(column.warning());
    }
    return passed;
  }

  Status finish() override {
    std::vector<std::string> missing, outside;
    for (const Column& column : columns_) {
      if (column.missing > 0)
        missing.push_back(std::to_string(column.missing) + " in column " +
                          quoted_text(column.name));
      if (column.outside > column.told_outside) outside.push_back(column.warning());
    }
    if (empty_ > 0)
      reading().warn(counted(empty_, "row") +
                     (time_suffices_
                          ? " had no input but the time, so the model predicted from the time alone"
                          : " got no prediction, because all input values were missing"));
    if (!missing.empty())
      reading().warn("missing values were filled in, as in training: " +
                     list_text(missing, kNamedMax));
    for (std::size_t i = 0; i < std::min(outside.size(), kNamedMax); ++i)
      reading().warn(outside[i]);
    if (outside.size() > kNamedMax)
      reading().warn(counted(outside.size() - kNamedMax, "more column") +
                     " had values outside the model's training range");
    return RowFilter::finish();
  }

 private:
  static constexpr std::uint64_t kQuietRows = 1000;
  static constexpr std::size_t kNamedMax = 5;

  using NumberedRow = std::pair<std::size_t, std::vector<float>>;  // numbered within its series

  struct Column {
    std::string name;
    std::string feature;  ///< differs from `name` for a category
    std::size_t place = 0;
    bool has_range = true;
    std::uint64_t missing = 0, missing_run = 0, outside = 0, told_outside = 0, quiet_until = 0;
    bool is_silent = false, told_silent = false;
    float example = 0;  ///< the last value outside
    TrainedRange range = {};

    std::string warning() const { return range.warning(name, outside, example); }
  };

  /// A category has one entry, and the features of times have none.
  void choose_columns(const RowLayout& layout) {
    width_ = element_count(layout.shape).value_or(0);
    const std::vector<std::string> derived = derived_features(spec());
    const std::set<std::string> computed(derived.begin(), derived.end());
    std::map<std::string, std::string> categories;
    for (const auto& [column, words] : spec().table.categories)
      if (!words.empty()) categories[column + "=" + words.front()] = column;
    for (std::size_t i = 0; i < width_; ++i) {
      const std::string name = i < layout.columns.size() ? layout.columns[i] : std::to_string(i);
      if (!computed.contains(name)) columns_.push_back({name, name, i, true});
      if (categories.contains(name)) columns_.push_back({categories[name], name, i, false});
    }
    for (const Column& column : columns_) dead_columns_.add_column({column.name, column.feature});
  }

  void check(const InputRow& row, bool is_new) {
    const std::vector<TrainedRange>& ranges = reading().options.trained->ranges;
    NumberedRow previous;
    if (spec().series.derive == Derive::Changes)
      previous = std::exchange(previous_[std::string(row.group)], {row.series_rows, measured_});
    // The model never sees a step across a gap, or across rows that are empty or filled in.
    const bool has_step = previous.first > 0 && previous.first + 1 == row.series_rows;
    rows_ += is_new ? 1 : 0;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      Column& column = columns_[i];
      const bool is_missing = std::isnan(measured_[i]);
      column.missing_run = is_missing ? column.missing_run + 1 : 0;
      column.is_silent = is_new && column.missing_run >= kDeadAfterRowsMin;
      // A sensor that reports rarely is named once.
      column.told_silent = column.told_silent && (is_missing || column.missing * 2 > rows_);
      column.missing += is_missing && is_new ? 1 : 0;
      if (!is_new || !column.has_range || ranges.size() != width_) continue;
      const TrainedRange& range = ranges[column.place];
      if (range.of_steps && !has_step) continue;
      const float value = range.of_steps ? previous.second[i] - measured_[i] : measured_[i];
      if (!range.excludes(value)) continue;
      ++column.outside;
      column.example = value;
      column.range = range;
    }
  }

  /// One cell would move many statistics. For other models, Predictor clips the wild inputs.
  void clip_wild_cells(InputRow& row) {
    const std::vector<TrainedRange>& ranges = reading().options.trained->ranges;
    clipped_.clear();
    append_floats(row.features, clipped_);
    for (std::size_t i = 0; ranges.size() == width_ && i < width_; ++i)
      clipped_[i] = ranges[i].clipped(clipped_[i]);
    row.features = std::span<const float>(clipped_);
  }

  /// The time of a single row is an input, too. But it must not hide dead sensors from a service.
  bool time_suffices_ = !spec().series.time_features.empty() && !spec().series.windows() &&
                        !reading().options.is_followed;
  std::size_t width_ = 0;
  std::vector<Column> columns_;
  std::vector<float> clipped_;
  std::vector<float> measured_;                  // the row's value of each
  std::map<std::string, NumberedRow> previous_;  // those of each group's last row
  DeadColumnWatch dead_columns_{reading()};
  std::uint64_t rows_ = 0, empty_ = 0;
};

}  // namespace

std::unique_ptr<RowSink> make_model_checks(Reading& reading, RowSink& next) {
  return reading.options.trained != nullptr ? std::make_unique<ModelCheckStep>(reading, next)
                                            : nullptr;
}

}  // namespace signet

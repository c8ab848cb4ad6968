#include "core/data/dataset.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include <Eigen/Core>

#include "core/base/check.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/names.hpp"
#include "core/data/places.hpp"
#include "core/data/storage/column_moments.hpp"
#include "core/data/whitening.hpp"

namespace signet {
namespace {

/// Number of features that gather() processes together. Their means and scales fit into the
/// first-level cache and on the stack, so that rounds need no allocation.
constexpr std::size_t kGatherBlock = 256;

using Block = Eigen::Array<float, Eigen::Dynamic, 1, Eigen::ColMajor, kGatherBlock>;

template <typename T>
auto array_of(const T* values, std::size_t count) {
  return Eigen::Map<const Eigen::Array<T, Eigen::Dynamic, 1>>(values,
                                                              static_cast<Eigen::Index>(count));
}

/// The normalisation of features [first, first + count).
struct BlockScale {
  Block mean, scale;
  Block gap;  ///< replacements of missing values

  /// `column_means` are in raw units, and only needed if values are missing.
  BlockScale(const Normalisation& normalisation, std::span<const float> column_means,
             std::size_t first, std::size_t count) {
    const auto entries = [&](std::span<const float> all, float without) -> Block {
      if (all.size() > 1) return array_of(all.data() + first, count);
      return Block::Constant(static_cast<Eigen::Index>(count), all.empty() ? without : all[0]);
    };
    mean = entries(normalisation.mean, 0);
    // Eigen's division is only an estimate on 32-bit ARM, so this one is not vectorised.
    scale = entries(normalisation.deviation, 1).unaryExpr([](float value) { return 1 / value; });
    gap.setZero(mean.size());
    // If the column has its own normalisation, its mean is 0 afterwards.
    if (column_means.empty() || normalisation.mean.size() == column_means.size()) return;
    const Block own = entries(column_means, 0);
    gap = own.isNaN().select(0.0F, (own - mean) * scale);
  }

  template <typename T>
  void normalise(const T* raw, float* out) const {
    const auto x = array_of(raw, static_cast<std::size_t>(mean.size()));
    Eigen::Map<Eigen::ArrayXf> y(out, mean.size());
    y = (x.template cast<float>() - mean) * scale;
    // The sum finds a missing value without a branch for each.
    if constexpr (std::is_floating_point_v<T>)
      if (std::isnan(y.sum())) y = x.isNaN().select(gap, y);
  }
};

/// Normalises the samples `place(0)`, `place(1)` ... of `raw`. The features of a sample are
/// contiguous, so they are processed in blocks.
template <typename T, typename Place>
void gather_features(std::span<const T> raw, std::size_t features_count, const Place& place,
                     const Normalisation& normalisation, std::span<const float> column_means,
                     std::vector<float>& out) {
  const std::size_t rows = out.size() / features_count;
  for (std::size_t first = 0; first < features_count; first += kGatherBlock) {
    const std::size_t count = std::min(kGatherBlock, features_count - first);
    const BlockScale block(normalisation, column_means, first, count);
    for (std::size_t row = 0; row < rows; ++row)
      block.normalise(raw.data() + place(row) * features_count + first,
                      out.data() + row * features_count + first);
  }
}

/// Rows `indices` of [rows, width].
template <typename T>
void copy_rows(const std::vector<T>& from, std::size_t width, std::span<const std::size_t> indices,
               std::vector<T>& to) {
  to.resize(indices.size() * width);
  for (std::size_t row = 0; row < indices.size(); ++row)
    std::copy_n(from.data() + indices[row] * width, width, to.data() + row * width);
}

/// An empty list stays empty.
template <typename List>
List pick_packed(const List& from, std::span<const std::size_t> indices) {
  List picked;
  if (!from.empty())
    for (const std::size_t index : indices) picked.push_back(from[index]);
  return picked;
}

template <typename List>
void erase_packed(List& list, const std::vector<bool>& is_left_out) {
  List kept;
  for (std::size_t i = 0; i < list.size(); ++i)
    if (!is_left_out[i]) kept.push_back(list[i]);
  list = std::move(kept);
}

/// Mean of each column without missing values; NaN for columns without values. Empty if no value is
/// missing.
std::vector<float> means_for_gaps(const FeatureRows& rows, std::size_t width) {
  // This look is quicker than the moments.
  if (const FeatureRows::Values* values = rows.in_memory();
      values != nullptr && std::ranges::none_of(std::get<std::vector<float>>(*values),
                                                [](float value) { return std::isnan(value); }))
    return {};
  const auto columns = rows.moments();
  if (!columns) return {};
  bool gaps = false;
  std::vector<float> means(width);
  for (std::size_t i = 0; i < width; ++i) {
    gaps = gaps || columns->count(i) < rows.size();
    means[i] = static_cast<float>(columns->mean(i));
  }
  if (!gaps) return {};
  return means;
}

std::vector<ValueRange> ranges_of(const ColumnMoments& columns, std::size_t rows) {
  std::vector<ValueRange> ranges(columns.width(), {.missing = rows});
  for (std::size_t i = 0; i < ranges.size(); ++i)
    if (const auto count = static_cast<std::size_t>(columns.count(i)); count > 0)
      ranges[i] = {columns.low(i), columns.high(i), rows - count};
  return ranges;
}

}  // namespace

Dataset::Dataset(std::vector<std::size_t> sample_shape,
                 std::variant<std::vector<std::uint8_t>, std::vector<float>> features,
                 std::vector<std::int32_t> labels, std::vector<float> targets, DataNotes notes)
    : Dataset(sample_shape,
              FeatureRows(std::move(features), element_count(sample_shape).value_or(0)),
              std::move(labels), std::move(targets), std::move(notes)) {}

Dataset::Dataset(std::vector<std::size_t> sample_shape, FeatureRows features,
                 std::vector<std::int32_t> labels, std::vector<float> targets, DataNotes notes)
    : Dataset(std::move(sample_shape), std::move(features), std::vector<float>(), std::move(labels),
              std::move(targets), std::move(notes)) {
  if (!features_.are_bytes()) column_means_ = means_for_gaps(features_, features_count_);
}

Dataset::Dataset(std::vector<std::size_t> sample_shape, FeatureRows features,
                 std::vector<float> column_means, std::vector<std::int32_t> labels,
                 std::vector<float> targets, DataNotes notes)
    : sample_shape_(std::move(sample_shape)),
      features_count_(element_count(sample_shape_).value_or(0)),
      size_(features.size()),
      features_(std::move(features)),
      column_means_(std::move(column_means)),
      notes_(std::make_shared<const DataNotes>(std::move(notes))) {
  set_answers(std::move(labels), std::move(targets));
  SIGNET_CHECK(notes_->columns.empty() || notes_->columns.size() == features_count_,
               "a name for each feature");
}

void Dataset::set_answers(std::vector<std::int32_t> labels, std::vector<float> targets) {
  SIGNET_CHECK(labels.empty() || labels.size() == size_, "one label a sample");
  SIGNET_CHECK(targets.empty() || (size_ > 0 && targets.size() % size_ == 0),
               "as many targets in every sample");
  labels_ = std::move(labels);
  targets_ = std::move(targets);
}

Dataset Dataset::derived(Dataset samples, Derive kind, SamplePeriods periods) {
  SIGNET_CHECK(periods.empty() || periods.size() == samples.size_, "a period for each sample");
  samples.derive_ = kind;
  samples.periods_ = std::move(periods);
  return samples;
}

const FeatureRows::Values& Dataset::features() const {
  const FeatureRows::Values* values = features_.in_memory();
  SIGNET_CHECK(values != nullptr, "features in a file are read with rows()");
  return *values;
}

std::vector<ValueRange> Dataset::feature_ranges() const {
  if (rows_) return rows_->feature_ranges();
  const auto columns = features_.moments();
  return columns ? ranges_of(*columns, size_) : std::vector<ValueRange>(features_count_);
}

std::vector<ValueRange> Dataset::target_ranges() const {
  if (targets_.empty()) return {};
  ColumnMoments columns(targets_count());
  columns.add(targets_);
  return ranges_of(columns, size_);
}

Status Dataset::align(const Normalisation& normalisation) {
  if (auto done = align_columns(normalisation.columns); !done) return done;
  return align_classes(normalisation.classes);
}

Status Dataset::align_columns(const std::vector<std::string>& columns) {
  if (columns.empty() || notes_->columns.empty() || columns == notes_->columns) return {};
  const auto order = order_of(columns, notes_->columns, "columns");
  if (!order) return order.error();
  if (rows_) {
    auto rows = std::make_shared<Dataset>(*rows_);
    if (auto aligned = rows->align_columns(columns); !aligned) return aligned;
    rows_ = std::move(rows);
  } else {
    features_.reorder(*order);
  }
  std::vector<float> means;
  for (const std::size_t from : *order)
    if (!column_means_.empty()) means.push_back(column_means_[from]);
  column_means_ = std::move(means);
  auto notes = std::make_shared<DataNotes>(*notes_);
  notes->columns = columns;
  for (std::size_t to = 0; to < notes->levels.size(); ++to)
    notes->levels[to] = notes_->levels[(*order)[to]];
  notes_ = std::move(notes);
  return {};
}

Status Dataset::align_classes(const std::vector<std::string>& classes) {
  if (classes.empty() || !notes_->classes_gathered || classes == notes_->classes) return {};
  const auto numbers = places_in(classes, notes_->classes);
  for (std::size_t c = 0; c < numbers.size(); ++c)
    if (numbers[c] < 0)
      return Error{ErrorKind::Mismatch, "the class " + quoted_text(notes_->classes[c]) +
                                            " is not among the run's classes " +
                                            names_text(classes) +
                                            "; correct the labels, or start a new run"};
  for (std::int32_t& label : labels_) label = numbers[static_cast<std::size_t>(label)];
  auto notes = std::make_shared<DataNotes>(*notes_);
  notes->classes = classes;
  notes_ = std::move(notes);
  return {};
}

void Dataset::gather(std::span<const std::size_t> indices, const Normalisation& normalisation,
                     Batch& batch) const {
  const std::size_t entries = normalisation.mean.size();
  SIGNET_CHECK(normalisation.deviation.size() == entries, "a deviation for every mean");
  SIGNET_CHECK(entries == 0 || entries == 1 || entries == columns_count(),
               "a normalisation made for other features");
  for (const std::size_t index : indices) SIGNET_CHECK(index < size_, "a sample that is not there");

  batch.size = indices.size();
  batch.features.resize(indices.size() * features_count_);
  if (rows_) {
    gather_windows(indices, normalisation, batch);
  } else {
    gather_rows(indices, normalisation, batch);
  }
  whiten(normalisation, batch.features);
  if (derive_ == Derive::Changes)
    hide_inputs(notes_->targets.size(), normalisation, features_count_, batch.features);
  copy_rows(labels_, labels_.empty() ? 0 : 1, indices, batch.labels);
  copy_rows(targets_, targets_count(), indices, batch.targets);
  batch.target_deviation.assign(normalisation.target_deviation.begin(),
                                normalisation.target_deviation.end());
  const std::size_t targets = normalisation.target_mean.size();
  SIGNET_CHECK(targets == 0 || targets == targets_count(),
               "a normalisation made for other targets");
  for (std::size_t i = 0; targets > 0 && i < batch.targets.size(); ++i)
    batch.targets[i] = (batch.targets[i] - normalisation.target_mean[i % targets]) /
                       normalisation.target_deviation[i % targets];
}

void Dataset::gather_rows(std::span<const std::size_t> indices, const Normalisation& normalisation,
                          Batch& batch) const {
  const auto means =
      std::span(column_means_).first(batch.fills_from_normalisation ? 0 : column_means_.size());
  const auto normalise = [&](const auto& raw, const auto& place) {
    gather_features(std::span(raw), features_count_, place, normalisation, means, batch.features);
  };
  batch.problem.clear();
  if (const FeatureRows::Values* values = features_.in_memory(); values != nullptr)
    return std::visit(
        [&](const auto& raw) { normalise(raw, [&](std::size_t row) { return indices[row]; }); },
        *values);
  const auto rows = features_.read(indices, batch.raw);
  if (!rows) {
    batch.problem = rows.error().message;
    std::ranges::fill(batch.features, std::numeric_limits<float>::quiet_NaN());
    return;
  }
  std::visit([&](const auto& raw) { normalise(raw, [](std::size_t row) { return row; }); }, *rows);
}

Status Dataset::move_to_storage(const DataStorage& storage) {
  const std::uint64_t bytes =
      std::uint64_t{size_} * features_count_ * (features_.are_bytes() ? 1 : sizeof(float));
  const FeatureRows::Values* values = features_.in_memory();
  if (rows_) return {};  // The rows were stored before the windows were created.
  if (values == nullptr && !in_file()) return {};  // They are computed from rows that fit.
  if ((values != nullptr) == (bytes <= storage.memory_max)) return {};
  if (values == nullptr) {
    auto all = features_.all_values();
    if (!all) return all.error();
    features_ = FeatureRows(*std::move(all), features_count_);
    return {};
  }
  return std::visit(
      [&](const auto& raw) -> Status {
        auto file = storage.open_file();
        if (!file) return file.error();
        if (auto done = (*file)->write(0, std::as_bytes(std::span(raw))); !done) return done;
        features_ = FeatureRows(*std::move(file), sizeof(raw[0]) == 1, size_, features_count_);
        return {};
      },
      *values);
}

Dataset Dataset::shard(std::size_t first, std::size_t step) const {
  SIGNET_CHECK(first < step, "shards are numbered from 0 to step - 1");
  std::vector<std::size_t> indices;
  // This form avoids an overflow for large steps.
  for (std::size_t i = first; i < size_;) {
    indices.push_back(i);
    if (step >= size_ - i) break;
    i += step;
  }
  return pick(indices);
}

Dataset Dataset::pick(std::span<const std::size_t> indices) const {
  for (const std::size_t index : indices) SIGNET_CHECK(index < size_, "a sample that is not there");
  if (rows_) {
    Dataset picked = *this;  // The rows are shared.
    copy_rows(first_rows_, 1, indices, picked.first_rows_);
    picked.periods_ = pick_packed(periods_, indices);
    copy_rows(labels_, labels_.empty() ? 0 : 1, indices, picked.labels_);
    copy_rows(targets_, targets_count(), indices, picked.targets_);
    picked.origins_ = pick_origins(indices);
    picked.size_ = indices.size();
    return picked;
  }
  Dataset picked(sample_shape_, FeatureRows(std::vector<std::uint8_t>(), features_count_), {}, {});
  picked.features_ = features_.pick(indices);
  picked.size_ = indices.size();
  copy_rows(labels_, labels_.empty() ? 0 : 1, indices, picked.labels_);
  copy_rows(targets_, targets_count(), indices, picked.targets_);
  picked.column_means_ = column_means_;  // Missing values get the means of the whole data set.
  picked.notes_ = notes_;
  picked.periods_ = pick_packed(periods_, indices);
  picked.derive_ = derive_;
  picked.origins_ = pick_origins(indices);
  return picked;
}

SampleOrigins Dataset::pick_origins(std::span<const std::size_t> indices) const {
  const SampleMarks& marks = origins_.marks;
  SampleOrigins picked{.stretch_ms = origins_.stretch_ms,
                       .series = pick_packed(origins_.series, indices),
                       .series_rows = pick_packed(origins_.series_rows, indices),
                       .marks = {.is_marked = pick_packed(marks.is_marked, indices),
                                 .groups = pick_packed(marks.groups, indices),
                                 .has_local_times = marks.has_local_times,
                                 .has_replaced_values = marks.has_replaced_values}};
  copy_rows(origins_.ms, origins_.ms.empty() ? 0 : 1, indices, picked.ms);
  copy_rows(origins_.recordings, origins_.recordings.empty() ? 0 : 1, indices, picked.recordings);
  return picked;
}

void Dataset::leave_out(const std::vector<bool>& is_left_out) {
  SIGNET_CHECK(is_left_out.size() == size_, "a choice for each sample");
  if (rows_) {
    erase_rows(first_rows_, is_left_out);
  } else {
    features_.leave_out(is_left_out);
  }
  erase_rows(labels_, is_left_out);
  erase_rows(targets_, is_left_out);
  erase_rows(origins_.ms, is_left_out);
  erase_rows(origins_.recordings, is_left_out);
  erase_rows(origins_.marks.is_marked, is_left_out);
  erase_packed(periods_, is_left_out);
  for (PackedNumbers* list : {&origins_.series, &origins_.series_rows, &origins_.marks.groups})
    erase_packed(*list, is_left_out);
  size_ = static_cast<std::size_t>(std::count(is_left_out.begin(), is_left_out.end(), false));
}

Dataset Dataset::of_classes(const std::vector<std::string>& classes) const {
  auto notes = std::make_shared<DataNotes>(*notes_);
  notes->classes.clear();
  auto numbers = places_in(classes, notes_->classes);  // -1: ignored
  for (std::size_t c = 0; c < numbers.size(); ++c) {
    if (numbers[c] < 0) continue;
    numbers[c] = static_cast<std::int32_t>(notes->classes.size());
    notes->classes.push_back(notes_->classes[c]);
  }
  const auto number_of = [&](std::int32_t label) {
    return numbers[static_cast<std::size_t>(label)];
  };
  std::vector<std::size_t> kept;
  for (std::size_t i = 0; i < size_; ++i)
    if (number_of(labels_[i]) >= 0) kept.push_back(i);
  Dataset known = pick(kept);
  for (std::int32_t& label : known.labels_) label = number_of(label);
  known.notes_ = std::move(notes);
  return known;
}

}  // namespace signet

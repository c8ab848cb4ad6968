#include "core/predict/evaluation/true_faults.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/reading.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace {

/// The labels of a column, by the file and the line of their rows.
class ColumnTruth final : public TrueFaults {
 public:
  void add(const std::string& file, std::uint64_t line, std::int32_t label) {
    std::vector<std::int32_t>& lines = labels_[file];
    lines.resize(std::max(lines.size(), static_cast<std::size_t>(line) + 1), -1);
    lines[static_cast<std::size_t>(line)] = label;
  }
  void set_classes(std::vector<std::string> names, const std::string& normal) {
    names_ = std::move(names);
    for (const std::string& name : names_)
      is_normal_.push_back(lower_case(name) == lower_case(normal));
  }
  bool empty() const { return labels_.empty(); }

  Truth of(const std::string& file, const SamplePlace& place) override {
    const auto lines = labels_.find(file);
    if (lines == labels_.end() || place.line >= lines->second.size()) return {};
    const auto label =
        static_cast<std::size_t>(lines->second[static_cast<std::size_t>(place.line)]);
    if (label >= names_.size()) return {};
    return is_normal_[label] ? Truth{Truth::Kind::Normal}
                             : Truth{Truth::Kind::Fault, names_[label]};
  }

 private:
  std::map<std::string, std::vector<std::int32_t>> labels_;  // -1: none
  std::vector<std::string> names_;
  std::vector<bool> is_normal_;
};

struct NumberReader final : SampleSink {
  ColumnTruth truth;

  Status add(const std::string& file, std::vector<float> values,
             std::span<const SamplePlace> places) override {
    for (std::size_t i = 0; i < places.size(); ++i)
      if (!std::isnan(values[i])) truth.add(file, places[i].line, values[i] != 0 ? 1 : 0);
    return {};
  }
  /// A broken line has no label, but a word in place of one would falsify the counts.
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    if (problem.place.column == 0) return {};
    return with_remedy(problem,
                       "labels are 0 or false for a normal row, and 1 or true for a fault");
  }
};

Result<ColumnTruth> read_numbers(DataSpec spec, const std::string& column, const Sources& sources,
                                 const DataFiles& files) {
  if (std::ranges::count(spec.feature_columns, column) > 0)
    return Error{ErrorKind::Mismatch, "--labels: " + quoted_text(column) +
                                          " is an input of the model, so it cannot hold the "
                                          "labels; train again without this column"};
  spec.feature_columns = {column};
  std::erase(spec.ignored_columns, column);
  spec.input.clear();
  spec.missing_codes.clear();
  spec.table.categories.clear();
  spec.series.time_features.clear();
  spec.series.derive = Derive::None;
  spec.series.rows = spec.series.step = 1;
  NumberReader reader;
  if (auto read = stream_samples(spec, sources, files, reader); !read)
    return with_prefix("--labels: ", read.error());
  if (reader.truth.empty())
    return Error{ErrorKind::Mismatch, "--labels: the column " + quoted_text(column) + " is empty"};
  reader.truth.set_classes({"0", ""}, "0");
  return std::move(reader.truth);
}

struct NameReader final : RowSink {
  ColumnTruth truth;
  std::string file;

  Status begin(const RowLayout& layout) override {
    file = layout.file;
    return {};
  }
  Status add(InputRow& row) override {
    if (!row.problem && row.label >= 0) truth.add(file, row.line, row.label);
    return {};
  }
};

/// Gathers the classes, because a fault that the model has not learned is a fault too.
Result<ColumnTruth> read_names(DataSpec spec, const std::optional<std::string>& column,
                               const Sources& sources, const DataFiles& files) {
  if (column && *column != spec.label_column) {
    if (!spec.label_column.empty()) spec.ignored_columns.push_back(spec.label_column);
    spec.table.label_from = LabelSource::Column;
    spec.label_column = *column;
  }
  spec.class_names.clear();
  spec.gathers_classes = true;
  spec.classes = kClassesMax;
  Reading reading{spec, files};
  NameReader reader;
  if (auto read = read_rows(reading, sources, reader); !read) return read.error();
  reader.truth.set_classes(std::move(reading.found.notes.classes), spec.normal_class);
  return std::move(reader.truth);
}

/// Rows outside all periods are normal, and so are those with the normal label.
class PeriodTruth final : public TrueFaults {
 public:
  PeriodTruth(const DataSpec& spec, std::vector<Source> sources, const DataFiles& files,
              LogPeriods::Use use)
      : sources_(std::move(sources)),
        periods_(spec, sources_, files, use),
        problem_(periods_.problem()) {}

  const Status& problem() const { return problem_; }
  bool has_tables() const { return !periods_.tables().empty(); }

  Truth of(const std::string& file, const SamplePlace& place) override {
    if (!place.time || !place.time->has_date) return {};
    if (file_ != file) use_file(file);
    const auto period = periods_.match(finder_, *place.time, place.group);
    if (!period && problem_) problem_ = period.error();
    if (!period || (*period != nullptr && (*period)->label.empty())) return {};
    if (*period == nullptr || periods_.is_normal(**period)) return {Truth::Kind::Normal};
    return {Truth::Kind::Fault, (*period)->label};
  }

  Result<std::vector<std::string>> finish() const override {
    if (!problem_) return problem_.error();
    if (!periods_.newest()) return log_without_times(sources_.back().path);
    if (auto fits = periods_.check_clocks(); !fits) return fits.error();
    return periods_.remarks();
  }

 private:
  void use_file(const std::string& file) {
    file_ = file;
    const auto source = std::ranges::find(sources_, file, &Source::path);
    finder_ = periods_.finder_of(source == sources_.end() ? sources_.back() : *source);
  }

  std::vector<Source> sources_;
  LogPeriods periods_;
  Status problem_;
  std::optional<std::string> file_;
  PeriodFinder finder_;
};

}  // namespace

Result<std::unique_ptr<TrueFaults>> read_true_faults(const ModelCard& card, const Sources& sources,
                                                     const std::optional<std::string>& labels,
                                                     const DataFiles& files) {
  using Found = std::unique_ptr<TrueFaults>;
  const DataSpec spec = input_settings(card);
  const bool of_faults = names_faults(card);
  if (labels ? !names_period_table(*labels, spec, files)
             : of_faults && !takes_labels_from_periods(spec)) {
    auto column = of_faults ? read_names(spec, labels, sources, files)
                            : read_numbers(spec, labels.value_or(""), sources, files);
    if (!column) return column.error();
    return Found(std::make_unique<ColumnTruth>(*std::move(column)));
  }
  std::vector<Source> marked = sources.files;
  for (Source& file : marked)
    if (labels) file.period_tables = {*labels};
  auto periods = std::make_unique<PeriodTruth>(
      spec, std::move(marked), files,
      labels || of_faults ? LogPeriods::Use::Labels : LogPeriods::Use::LeaveOut);
  if (!periods->problem()) return periods->problem().error();
  return of_faults || periods->has_tables() ? Found(std::move(periods)) : Found();
}

}  // namespace signet

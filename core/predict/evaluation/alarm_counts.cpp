#include "core/predict/evaluation/alarm_counts.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_periods.hpp"

namespace signet {
namespace alarm_counts_detail {

/// Whether a row is a fault, by its file and line.
using Labels = std::map<std::string, std::map<std::uint64_t, bool>>;

struct LabelReader final : SampleSink {
  Labels labels;

  Status add(const std::string& file, std::vector<float> values,
             std::span<const SamplePlace> places) override {
    for (std::size_t i = 0; i < places.size(); ++i)
      if (!std::isnan(values[i])) labels[file][places[i].line] = values[i] != 0;
    return {};
  }
  /// A broken line has no label, but a word in place of one would falsify the counts.
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    if (problem.place.column == 0) return {};
    return with_remedy(problem,
                       "labels are 0 or false for a normal row, and 1 or true for a fault");
  }
};

Result<Labels> read_labels_of(DataSpec spec, const std::string& column, const Sources& sources,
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
  LabelReader reader;
  if (auto read = stream_samples(spec, sources, files, reader); !read)
    return with_prefix("--labels: ", read.error());
  if (reader.labels.empty())
    return Error{ErrorKind::Mismatch, "--labels: the column " + quoted_text(column) + " is empty"};
  return std::move(reader.labels);
}

enum class Truth { Unknown, Normal, Fault };
using TruthOf = std::function<Truth(const std::string& file, const SamplePlace& place)>;

TruthOf truth_of_column(Labels labels) {
  return [labels = std::move(labels)](const std::string& file, const SamplePlace& place) {
    const auto lines = labels.find(file);
    if (lines == labels.end() || !lines->second.contains(place.line)) return Truth::Unknown;
    return lines->second.at(place.line) ? Truth::Fault : Truth::Normal;
  };
}

/// Rows outside all periods are normal, and so are those with the label "normal".
class PeriodTruth {
 public:
  PeriodTruth(const DataSpec& spec, const std::string& table, const DataFiles& files)
      : source_{.path = "", .period_tables = {table}},
        periods_(spec, {&source_, 1}, files, LogPeriods::Use::Labels),
        problem_(periods_.problem()) {}

  Truth of(const SamplePlace& place) {
    if (!place.time || !place.time->has_date) return Truth::Unknown;
    const auto period = periods_.match(finder_, *place.time, place.group);
    if (!period && problem_) problem_ = period.error();
    if (!period || (*period != nullptr && (*period)->label.empty())) return Truth::Unknown;
    return *period == nullptr || periods_.is_normal(**period) ? Truth::Normal : Truth::Fault;
  }

  const Status& problem() const { return problem_; }

  /// The remarks, after the last sample of `log`.
  Result<std::vector<std::string>> finish(const std::string& log) const {
    if (!problem_) return problem_.error();
    if (!periods_.newest()) return log_without_times(log);
    if (auto fits = periods_.check_clocks(); !fits) return fits.error();
    return periods_.remarks();
  }

 private:
  Source source_;
  LogPeriods periods_;
  PeriodFinder finder_ = periods_.finder_of(source_);
  Status problem_;
};

/// The area under the ROC curve. Equal scores count half.
std::optional<double> auc_of(std::vector<float> normal, const std::vector<float>& faulty) {
  if (normal.empty() || faulty.empty()) return std::nullopt;
  std::ranges::sort(normal);
  double halves = 0;
  for (const float score : faulty) {
    const auto equal = std::ranges::equal_range(normal, score);
    halves +=
        2 * static_cast<double>(equal.begin() - normal.begin()) + static_cast<double>(equal.size());
  }
  return halves / 2 / static_cast<double>(normal.size()) / static_cast<double>(faulty.size());
}

class Counter {
 public:
  /// Without `truth_of`, all samples count as normal.
  Counter(TruthOf truth_of, const JudgedSampleVisitor& visit)
      : truth_of_(std::move(truth_of)), visit_(visit) {}

  AlarmCounts finish() && {
    counts_.auc = auc_of(std::move(normal_scores_), faulty_scores_);
    return std::move(counts_);
  }

  void add(const AnswerBatch& batch) {
    const auto& [file, places, inputs, found] = batch;
    for (std::size_t i = 0; i < places.size(); ++i) {
      Group& group = groups_[places[i].group];
      if (places[i].begins_series) group = {};
      if (found.alarms[i].phase == AlarmPhase::Start) group.alarm = Alarm::Unlabelled;
      const Truth truth = truth_of_ ? truth_of_(file, places[i]) : Truth::Normal;
      const bool is_fault = truth == Truth::Fault;
      if (truth != Truth::Unknown) count(group, found.alarms[i].is_anomaly, is_fault);
      if (truth != Truth::Unknown && truth_of_) keep_score(found.errors[i], is_fault);
      if (visit_) visit_({file, places[i], found.errors[i], found.alarms[i], is_fault});
    }
  }

 private:
  enum class Alarm { Unlabelled, False, True };
  struct Group {
    Alarm alarm = Alarm::Unlabelled;
    bool in_event = false, is_found = false;
  };

  /// A score that is no number is an anomaly, so it ranks highest.
  void keep_score(double score, bool is_fault) {
    (is_fault ? faulty_scores_ : normal_scores_)
        .push_back(static_cast<float>(std::fmin(score, double{std::numeric_limits<float>::max()})));
  }

  void count(Group& group, bool is_anomaly, bool is_fault) {
    ++(is_fault ? counts_.faulty_samples : counts_.normal_samples);
    if (!std::exchange(group.in_event, is_fault) && is_fault) {
      ++counts_.events;
      group.is_found = false;
    }
    if (!is_anomaly) return;
    if (group.alarm == Alarm::Unlabelled) {
      ++counts_.alarms;
      ++counts_.false_alarms;
      group.alarm = Alarm::False;
    }
    ++(is_fault ? counts_.faulty_above : counts_.normal_above);
    if (!is_fault) return;
    counts_.false_alarms -= std::exchange(group.alarm, Alarm::True) == Alarm::False ? 1 : 0;
    counts_.events_found += std::exchange(group.is_found, true) ? 0 : 1;
  }

  TruthOf truth_of_;
  const JudgedSampleVisitor& visit_;
  std::map<std::string, Group> groups_;
  std::vector<float> normal_scores_, faulty_scores_;
  AlarmCounts counts_{.has_labels = truth_of_ != nullptr};
};

}  // namespace alarm_counts_detail

Result<AlarmCounts> count_alarms(Predictor& predictor, const AnswerOptions& options,
                                 const Sources& sources, const std::optional<std::string>& labels,
                                 const DataFiles& files, const JudgedSampleVisitor& visit) {
  using namespace alarm_counts_detail;
  const DataSpec spec = input_settings(predictor.card());
  const auto count_by = [&](TruthOf truth_of, bool needs_times) -> Result<AlarmCounts> {
    Counter counter(std::move(truth_of), visit);
    AnswerReader reader(predictor, options, [&](const AnswerBatch& batch) { counter.add(batch); });
    reader.fill_dead_columns();  // An event that a dead column hides must count as missed.
    if (auto read = reader.read(sources, files, needs_times); !read) return read.error();
    return std::move(counter).finish();
  };
  if (!labels) return count_by({}, false);
  if (!names_period_table(*labels, spec, files)) {
    auto column = read_labels_of(spec, *labels, sources, files);
    return column ? count_by(truth_of_column(*std::move(column)), false) : column.error();
  }
  PeriodTruth truth(spec, *labels, files);
  if (!truth.problem()) return truth.problem().error();
  auto counts = count_by(
      [&](const std::string& /*file*/, const SamplePlace& place) { return truth.of(place); }, true);
  auto remarks = counts ? truth.finish(sources.files.back().path) : counts.error();
  if (!remarks) return remarks.error();
  counts->remarks = *std::move(remarks);
  return counts;
}

}  // namespace signet

#include "core/predict/evaluation/alarm_counts.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"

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

class Counter {
 public:
  Counter(Labels labels, const JudgedSampleVisitor& visit)
      : labels_(std::move(labels)), visit_(visit) {}

  const AlarmCounts& counts() const { return counts_; }

  void add(const AnswerBatch& batch) {
    const auto& [file, places, inputs, found] = batch;
    const std::map<std::uint64_t, bool>& labels = labels_[file];
    for (std::size_t i = 0; i < places.size(); ++i) {
      Group& group = groups_[places[i].group];
      if (places[i].begins_series) group = {};
      if (found.alarms[i].phase == AlarmPhase::Start) group.alarm = Alarm::Unlabelled;
      const auto label = labels.find(places[i].line);
      const bool is_fault = label != labels.end() && label->second;
      if (label != labels.end() || !counts_.has_labels)
        count(group, found.alarms[i].is_anomaly, is_fault);
      if (visit_) visit_({file, places[i], found.errors[i], found.alarms[i], is_fault});
    }
  }

 private:
  enum class Alarm { Unlabelled, False, True };
  struct Group {
    Alarm alarm = Alarm::Unlabelled;
    bool in_event = false, is_found = false;
  };

  void count(Group& group, bool is_anomaly, bool is_fault) {
    counts_.normal_samples += is_fault ? 0 : 1;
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
    counts_.normal_above += is_fault ? 0 : 1;
    if (!is_fault) return;
    counts_.false_alarms -= std::exchange(group.alarm, Alarm::True) == Alarm::False ? 1 : 0;
    counts_.events_found += std::exchange(group.is_found, true) ? 0 : 1;
  }

  Labels labels_;
  const JudgedSampleVisitor& visit_;
  std::map<std::string, Group> groups_;
  AlarmCounts counts_{.has_labels = !labels_.empty()};
};

}  // namespace alarm_counts_detail

Result<AlarmCounts> count_alarms(Predictor& predictor, const AnswerOptions& options,
                                 const Sources& sources, const std::optional<std::string>& labels,
                                 const DataFiles& files, const JudgedSampleVisitor& visit) {
  using namespace alarm_counts_detail;
  const DataSpec spec = input_settings(predictor.card());
  auto truth = labels ? read_labels_of(spec, *labels, sources, files) : Result(Labels());
  if (!truth) return truth.error();
  Counter counter(*std::move(truth), visit);
  AnswerReader reader(predictor, options, [&](const AnswerBatch& batch) { counter.add(batch); });
  if (auto read = reader.read(sources, files); !read) return read.error();
  return counter.counts();
}

}  // namespace signet

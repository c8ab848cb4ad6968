#include "core/predict/evaluation/alarm_counts.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <limits>
#include <memory>
#include <utility>

#include "core/input/periods/log_times.hpp"
#include "core/predict/alarms/normal_errors.hpp"

namespace signet {
namespace {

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

/// Judges the network's answers with a further sensitivity.
class OtherSensitivity {
 public:
  OtherSensitivity(const ModelCard& card, const AlarmCounting& counting, double value)
      : threshold_(fault_threshold(card, value)), tally_(card, counting.rule) {
    if (!names_faults(card))
      alarms_.use(card, threshold_for(card.normal_errors, value), counting.answers.fixed_threshold);
  }

  void decide(Predictions& answers, std::span<const SamplePlace> places) {
    answers.fault_threshold = threshold_;
    alarms_.apply(answers, places);
  }
  AlarmTally& tally() { return tally_; }

 private:
  std::optional<FaultThreshold> threshold_;
  Alarms alarms_;
  AlarmTally tally_;
};

class AlarmCounter {
 public:
  /// `truth` may be null.
  AlarmCounter(const ModelCard& card, const AlarmCounting& counting, TrueFaults* truth)
      : counting_(counting),
        truth_(truth),
        normal_class_(fault_threshold(card, 0).value_or(FaultThreshold()).normal_class),
        is_counted_(!counting.from),
        tally_(card, counting.rule) {
    for (const double value : counting.sensitivities) others_.emplace_back(card, counting, value);
  }

  void add(const AnswerBatch& batch) {
    known_.clear();
    for (std::size_t i = 0; i < batch.places.size(); ++i) add(batch, i);
    if (others_.empty()) return;
    Predictions answers = batch.answers;
    answers.readings.clear();  // Their alarms need no causes.
    for (OtherSensitivity& other : others_) {
      other.decide(answers, batch.places);
      for (std::size_t i = 0; i < known_.size(); ++i)
        other.tally().add(answers, i, batch.places[i], known_[i].first, known_[i].second);
    }
  }

  std::vector<AlarmCounts> finish() && {
    std::vector<AlarmCounts> all{std::move(tally_).finish()};
    all.front().auc = auc_of(std::move(normal_scores_), faulty_scores_);
    for (OtherSensitivity& other : others_) all.push_back(std::move(other.tally()).finish());
    for (AlarmCounts& counts : all) counts.has_labels = truth_ != nullptr;
    return all;
  }

 private:
  void add(const AnswerBatch& batch, std::size_t i) {
    static const AlarmState kNone;
    const auto& [file, places, inputs, found] = batch;
    const SamplePlace& place = places[i];
    if (counting_.from && place.time && place.time->has_date)
      is_counted_ = is_from(*counting_.from, *place.time);
    const Truth truth = truth_ != nullptr ? truth_->of(file, place) : Truth{Truth::Kind::Normal};
    known_.emplace_back(truth, is_counted_);
    const bool is_answered = tally_.add(found, i, place, truth, is_counted_);
    if (!is_counted_) return;
    const bool is_fault = truth.kind == Truth::Kind::Fault;
    const std::size_t classes = found.outputs.size() / found.samples;
    const double score = found.errors.empty()
                             ? 1 - double{found.outputs[i * classes + normal_class_]}
                             : found.errors[i];
    // A score that is no number is an anomaly, so it ranks highest.
    if (truth.kind != Truth::Kind::Unknown && truth_ != nullptr)
      (is_fault ? faulty_scores_ : normal_scores_)
          .push_back(
              static_cast<float>(std::fmin(score, double{std::numeric_limits<float>::max()})));
    if (counting_.visit)
      counting_.visit({file, place, score, found.alarms.empty() ? kNone : found.alarms[i], is_fault,
                       is_answered, found.readings_of(i)});
  }

  const AlarmCounting& counting_;
  TrueFaults* truth_;
  std::size_t normal_class_;
  bool is_counted_;
  AlarmTally tally_;
  std::vector<OtherSensitivity> others_;
  std::vector<std::pair<Truth, bool>> known_;  // of each sample of a batch, with is_counted_
  std::vector<float> normal_scores_, faulty_scores_;
};

/// Of the samples before AlarmCounting::from, it scores only the last ones, on which the thresholds
/// and the first alarms depend. With groups, those may be of any age, so it scores all.
class CountingReader final : public AnswerReader {
 public:
  /// `truth` may be null. It gets all samples, so that it can tell which periods have none.
  CountingReader(Predictor& predictor, const AlarmCounting& counting, TrueFaults* truth,
                 Visit visit)
      : AnswerReader(predictor, counting.answers, std::move(visit)), truth_(truth) {
    if (predictor.card().data.series.group_column.empty()) from_ = counting.from;
  }

  /// Scores the samples that wait.
  Status release() {
    from_.reset();
    for (Batch& batch : std::exchange(waiting_, {}))
      if (auto added = AnswerReader::add(batch.file, std::move(batch.features), batch.places);
          !added)
        return added;
    return {};
  }

 protected:
  Status add(const std::string& file, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    constexpr std::size_t kKeptSamples = 10'000;
    const auto is_counted = [this](const SamplePlace& place) {
      return !from_ || (place.time && place.time->has_date && is_from(*from_, *place.time));
    };
    if (std::ranges::any_of(places, is_counted)) {
      const Status released = release();
      return released ? AnswerReader::add(file, std::move(features), places) : released;
    }
    waiting_.push_back({file, std::move(features), {places.begin(), places.end()}});
    samples_ += places.size();
    for (; samples_ >= waiting_.front().places.size() + kKeptSamples; waiting_.pop_front()) {
      const Batch& oldest = waiting_.front();
      samples_ -= oldest.places.size();
      for (const SamplePlace& place : oldest.places)
        if (truth_ != nullptr) truth_->of(oldest.file, place);
    }
    return {};
  }

 private:
  struct Batch {
    std::string file;
    std::vector<float> features;
    std::vector<SamplePlace> places;
  };

  TrueFaults* truth_;
  std::optional<LogTime> from_;  // none once samples are scored
  std::deque<Batch> waiting_;
  std::size_t samples_ = 0;  // in waiting_
};

}  // namespace

Result<std::vector<AlarmCounts>> count_alarms(Predictor& predictor, const Sources& sources,
                                              const DataFiles& files,
                                              const AlarmCounting& counting) {
  std::unique_ptr<TrueFaults> truth;
  if (counting.labels || counting.uses_marks) {
    auto read = read_true_faults(predictor.card(), sources, counting.labels, files);
    if (!read) return read.error();
    truth = *std::move(read);
  }
  AlarmCounter counter(predictor.card(), counting, truth.get());
  CountingReader reader(predictor, counting, truth.get(),
                        [&counter](const AnswerBatch& batch) { counter.add(batch); });
  reader.fill_dead_columns();  // An event that a dead column hides must count as missed.
  if (auto read = reader.read(sources, files, truth != nullptr || counting.from); !read)
    return read.error();
  if (auto scored = reader.release(); !scored) return scored.error();
  std::vector<AlarmCounts> all = std::move(counter).finish();
  if (truth == nullptr) return all;
  auto remarks = truth->finish();
  if (!remarks) return remarks.error();
  all.front().remarks = *std::move(remarks);
  return all;
}

}  // namespace signet

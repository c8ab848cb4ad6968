#include "core/data/trivial_answer.hpp"

#include <algorithm>
#include <cmath>
#include <variant>

namespace signet {
namespace trivial_detail {

using Kind = TrivialRule::Kind;

/// The judged samples.
struct Selection {
  const Dataset& data;
  std::span<const std::uint32_t> samples;

  std::size_t size() const { return samples.empty() ? data.size() : samples.size(); }
  std::size_t operator[](std::size_t i) const { return samples.empty() ? i : samples[i]; }
  double target(std::size_t i, std::size_t t) const {
    return data.targets()[(*this)[i] * data.targets_count() + t];
  }
};

struct Candidate {
  TrivialRule rule;
  double absolute = 0, squares = 0;  // sums of its errors
};

/// The simplest rules come first, so that they win ties.
std::vector<Candidate> candidates_for(const Dataset& data, std::size_t target) {
  std::vector<Candidate> all(1);
  if (data.window_rows() == nullptr) return all;
  for (std::size_t column = 0; column < data.columns_count(); ++column)
    all.push_back({{Kind::LastValue, column}});
  const DataNotes& notes = data.notes();
  if (data.periods().empty() || target >= notes.targets.size()) return all;
  const auto own = std::ranges::find(notes.columns, notes.targets[target]);
  if (own == notes.columns.end()) return all;
  for (const Kind kind : {Kind::Yesterday, Kind::LastWeek})
    all.push_back({{kind, static_cast<std::size_t>(own - notes.columns.begin())}});
  return all;
}

/// Reads the answers of rules from the rows of windows.
class Answers {
 public:
  explicit Answers(const Dataset& data) : data_(data) {}

  bool failed() const { return failed_; }
  /// NaN for Kind::Mean, and if the values are missing.
  double of(const TrivialRule& rule, std::size_t sample) {
    if (rule.kind == Kind::Mean) return NAN;
    const std::size_t last = data_.last_row(sample);
    if (rule.kind == Kind::LastValue) return value(last, rule.column);
    const SamplePeriod& period = data_.periods()[sample];
    const double earlier = value(
        last - (rule.kind == Kind::Yesterday ? period.rows_to_yesterday : period.rows_to_last_week),
        rule.column);
    return std::isnan(earlier) ? value(last, rule.column) : earlier;
  }

 private:
  double value(std::size_t row, std::size_t column) {
    if (row_ != row) values_ = data_.window_rows()->rows().read(row, 1, buffer_);
    row_ = row;
    failed_ = failed_ || !values_;
    if (!values_) return NAN;
    return std::visit([&](auto values) { return static_cast<double>(values[column]); }, *values_);
  }

  const Dataset& data_;
  RowBuffer buffer_;
  std::optional<std::size_t> row_;  // of values_
  Result<FeatureView> values_ = FeatureView();
  bool failed_ = false;
};

std::vector<Candidate> judged_candidates(const Selection& selection, std::size_t target,
                                         Answers& answers) {
  double mean = 0;
  for (std::size_t i = 0; i < selection.size(); ++i) mean += selection.target(i, target);
  mean /= static_cast<double>(selection.size());
  std::vector<Candidate> all = candidates_for(selection.data, target);
  for (std::size_t i = 0; i < selection.size(); ++i)
    for (Candidate& one : all) {
      const double answer = answers.of(one.rule, selection[i]);
      const double error = selection.target(i, target) - (std::isnan(answer) ? mean : answer);
      one.absolute += std::abs(error);
      one.squares += error * error;
    }
  return all;
}

}  // namespace trivial_detail

std::optional<TrivialRegression> trivial_regression(const Dataset& data,
                                                    std::span<const std::uint32_t> samples) {
  using trivial_detail::Candidate;
  const std::size_t targets = data.targets_count();
  if (targets == 0) return std::nullopt;
  const trivial_detail::Selection selection{data, samples};
  trivial_detail::Answers answers(data);
  std::vector<TrivialRule> rules;
  double absolute = 0, squares = 0;
  for (std::size_t target = 0; target < targets; ++target) {
    const auto all = trivial_detail::judged_candidates(selection, target, answers);
    const Candidate best = std::ranges::min(all, {}, &Candidate::absolute);
    rules.push_back(best.rule);
    absolute += best.absolute;
    squares += std::ranges::min(all, {}, &Candidate::squares).squares;
  }
  if (answers.failed()) return std::nullopt;
  const auto values = static_cast<double>(selection.size() * targets);
  return TrivialRegression{rules, {.loss = squares / values, .mean_error = absolute / values}};
}

// Welford's running means and squared deviations.
void TrivialReconstruction::add(std::span<const float> inputs, std::size_t width) {
  means_.resize(width);
  for (; !inputs.empty(); inputs = inputs.subspan(width)) {
    ++samples_;
    for (std::size_t i = 0; i < width; ++i) {
      const double value = inputs[i], before = value - means_[i];
      means_[i] += before / samples_;
      squares_ += before * (value - means_[i]);
    }
  }
}

ModelScore TrivialReconstruction::score() const {
  if (samples_ == 0) return {};
  return {.loss = squares_ / (samples_ * static_cast<double>(means_.size()))};
}

ModelScore trivial_reconstruction(const Dataset& data, const Normalisation& normalisation,
                                  std::span<const std::uint32_t> samples) {
  const trivial_detail::Selection selection{data, samples};
  TrivialReconstruction trivial;
  Batch batch;
  for (std::size_t i = 0; i < selection.size(); ++i) {
    const std::size_t sample = selection[i];
    data.gather({&sample, 1}, normalisation, batch);
    if (!batch.problem.empty()) return {};
    trivial.add(batch.features, data.features_count());
  }
  return trivial.score();
}

}  // namespace signet

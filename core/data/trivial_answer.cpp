#include "core/data/trivial_answer.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <variant>

#include "core/base/median.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/changes.hpp"

namespace signet {
namespace trivial_detail {

using Kind = TrivialRule::Kind;

/// The judged samples.
struct Selection {
  const Dataset& data;
  std::span<const std::uint32_t> samples;

  std::size_t size() const { return samples.empty() ? data.size() : samples.size(); }
  std::size_t operator[](std::size_t i) const { return samples.empty() ? i : samples[i]; }
};

struct Candidate {
  TrivialRule rule;
  double absolute = 0, squares = 0;  // sums of its errors
};

/// The simplest rules come first, so that they win ties. `earlier` is for derived changes.
std::vector<Candidate> candidates_for(const Dataset& data, std::size_t target,
                                      std::span<const EarlierInputs> earlier) {
  std::vector<Candidate> all(1);
  const DataNotes& notes = data.notes();
  const auto add = [&](Kind kind, const std::string& name) {
    if (const auto found = std::ranges::find(notes.columns, name); found != notes.columns.end())
      all.push_back({{kind, static_cast<std::size_t>(found - notes.columns.begin())}});
  };
  if (!earlier.empty()) {
    const auto& [yesterday, last_week] = earlier[target];
    all.push_back({{Kind::LastValue, target % notes.targets.size()}});
    if (yesterday) all.push_back({{Kind::Yesterday, *yesterday}});
    if (last_week) all.push_back({{Kind::LastWeek, *last_week}});
  }
  if (data.window_rows() == nullptr) return all;
  for (std::size_t column = 0; column < data.columns_count(); ++column)
    all.push_back({{Kind::LastValue, column}});
  if (data.periods().empty() || target >= notes.targets.size()) return all;
  for (const Kind kind : {Kind::Yesterday, Kind::LastWeek}) add(kind, notes.targets[target]);
  return all;
}

/// Reads the answers of rules from the rows of windows, or from derived changes.
class Answers {
 public:
  explicit Answers(const Dataset& data) : data_(data), outputs_(data.targets_count()) {}

  bool failed() const { return failed_; }
  double truth(std::size_t sample, std::size_t output) {
    const double stored = data_.targets()[sample * outputs_ + output];
    return data_.derive() == Derive::Changes ? stored + last_value(sample, output) : stored;
  }
  /// NaN for Kind::Constant, and if the values are missing.
  double of(const TrivialRule& rule, std::size_t sample, std::size_t output) {
    if (rule.kind == Kind::Constant) return NAN;
    if (data_.derive() == Derive::Changes) {
      const double change = rule.kind == Kind::LastValue ? 0 : value(sample, rule.column);
      return last_value(sample, output) + (std::isnan(change) ? 0 : change);
    }
    const std::size_t last = data_.last_row(sample);
    if (rule.kind == Kind::LastValue) return value(last, rule.column);
    const SamplePeriod period = data_.periods()[sample];
    const double earlier = value(
        last - (rule.kind == Kind::Yesterday ? period.rows_to_yesterday : period.rows_to_last_week),
        rule.column);
    return std::isnan(earlier) ? value(last, rule.column) : earlier;
  }

 private:
  double last_value(std::size_t sample, std::size_t output) {
    return value(sample, output % data_.notes().targets.size());
  }

  double value(std::size_t row, std::size_t column) {
    const Dataset& rows = data_.window_rows() == nullptr ? data_ : *data_.window_rows();
    if (row_ != row) values_ = rows.rows().read(row, 1, buffer_);
    row_ = row;
    failed_ = failed_ || !values_;
    if (!values_) return NAN;
    return std::visit([&](auto values) { return static_cast<double>(values[column]); }, *values_);
  }

  const Dataset& data_;
  std::size_t outputs_;
  RowBuffer buffer_;
  std::optional<std::size_t> row_;  // of values_
  Result<FeatureView> values_ = FeatureView();
  bool failed_ = false;
};

struct Constants {
  std::vector<double> means, medians;  ///< of each output
};

Constants constants_of(const Selection& selection) {
  const Dataset& data = selection.data;
  const std::size_t outputs = data.targets_count();
  // Changes are added to the last values, which are read only once for all steps of a curve.
  const std::size_t width = data.derive() == Derive::Changes ? data.notes().targets.size() : 0;
  Answers answers(data);
  std::vector<float> last(selection.size() * width);
  for (std::size_t i = 0; width > 0 && i < last.size(); ++i)
    last[i] = static_cast<float>(answers.of({Kind::LastValue}, selection[i / width], i % width));
  Constants constants;
  for (std::size_t output = 0; output < outputs; ++output) {
    std::vector<double> truths(selection.size());
    for (std::size_t i = 0; i < truths.size(); ++i)
      truths[i] = double{data.targets()[selection[i] * outputs + output]} +
                  (width > 0 ? double{last[i * width + output % width]} : 0);
    const double mean =
        std::accumulate(truths.begin(), truths.end(), 0.0) / static_cast<double>(truths.size());
    constants.means.push_back(mean);
    constants.medians.push_back(std::isnan(mean) ? mean : median_of(std::move(truths)));
  }
  return constants;
}

/// The candidates of each output. Empty if the data cannot be read.
std::vector<std::vector<Candidate>> judged_candidates(const Selection& selection,
                                                      const Constants& constants) {
  const Dataset& data = selection.data;
  const DataNotes& notes = data.notes();
  const std::size_t outputs = data.targets_count();
  Answers answers(data);
  std::vector<EarlierInputs> earlier;
  if (data.derive() == Derive::Changes)
    earlier = earlier_inputs(notes.columns, notes.targets, outputs / notes.targets.size());
  std::vector<std::vector<Candidate>> all;
  for (std::size_t output = 0; output < outputs; ++output)
    all.push_back(candidates_for(data, output, earlier));
  for (std::size_t i = 0; i < selection.size(); ++i)
    for (std::size_t output = 0; output < outputs; ++output) {
      const double truth = answers.truth(selection[i], output);
      for (Candidate& one : all[output]) {
        const double answer = answers.of(one.rule, selection[i], output);
        const double error = truth - (std::isnan(answer) ? constants.means[output] : answer);
        one.absolute += std::abs(std::isnan(answer) ? truth - constants.medians[output] : error);
        one.squares += error * error;
      }
    }
  if (answers.failed()) all.clear();
  return all;
}

}  // namespace trivial_detail

std::optional<TrivialRegression> trivial_regression(const Dataset& data,
                                                    std::span<const std::uint32_t> samples) {
  using trivial_detail::Candidate;
  if (data.targets_count() == 0) return std::nullopt;
  const trivial_detail::Selection selection{data, samples};
  const auto constants = trivial_detail::constants_of(selection);
  const auto outputs = trivial_detail::judged_candidates(selection, constants);
  if (outputs.empty()) return std::nullopt;
  TrivialRegression trivial;
  trivial.medians = constants.medians;
  double absolute = 0, squares = 0;
  for (const std::vector<Candidate>& all : outputs) {
    const Candidate best = std::ranges::min(all, {}, &Candidate::absolute);
    trivial.rules.push_back(best.rule);
    trivial.errors.push_back(best.absolute / static_cast<double>(selection.size()));
    absolute += best.absolute;
    squares += std::ranges::min(all, {}, &Candidate::squares).squares;
  }
  const auto values = static_cast<double>(selection.size() * outputs.size());
  trivial.score = {.loss = squares / values, .mean_error = absolute / values};
  return trivial;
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

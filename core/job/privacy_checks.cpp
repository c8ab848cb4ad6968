#include "core/job/privacy_checks.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/formats/format.hpp"
#include "core/job/open_sizes.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/model/network.hpp"

namespace signet {

namespace privacy_checks_detail {

// With more, rounding errors of the accountant would add up.
constexpr std::uint64_t kRoundsMax = 10'000'000;

struct Conflicts {
  std::vector<PrivacyConflict> all;

  void refuse(bool found, const char* key, const std::string& why, const std::string& remedy) {
    if (found)
      all.push_back({key, "conflicts with privacy.epsilon, because " + why + "; " + remedy});
  }
  void require(bool found, const char* key, const std::string& remedy) {
    if (!found) all.push_back({key, "is needed with privacy.epsilon: " + remedy});
  }
};

void check_names(const Job& job, Conflicts& conflicts) {
  const DataSpec& data = job.data;
  const bool counts_labels = data.classes == kClassesMax && data.class_names.empty();
  conflicts.require(!data.gathers_classes && !counts_labels, "data.classes",
                    "boards do not send their labels, so list the classes in the job");
  const bool words = std::ranges::any_of(
      data.table.categories, [](const Category& category) { return category.words.empty(); });
  conflicts.refuse(words, "data.categories",
                   "boards would have to send the category values found in their data",
                   R"(list the values, as in { wind = ["N", "E", "S", "W"] })");
  if (format_named(data.format).has_columns()) {
    conflicts.require(!data.feature_columns.empty() || job.privacy.ranges.empty(), "data.features",
                      "list the feature columns in this key. Alternatively, give each of them its "
                      "own entry in privacy.ranges, and remove any \"*\" entry");
  } else {
    conflicts.require(
        !job.model.input.empty() || data.media.has_backbone(), "model.input",
        "boards do not send the shape of their samples, so set model.input in the job");
  }
}

void check_ranges(const Job& job, Conflicts& conflicts) {
  const DataSpec& data = job.data;
  const bool table = format_named(data.format).has_columns();
  if (job.normalise == Normalise::None) {
    conflicts.require(!table || !data.feature_columns.empty(), "data.features", "list the columns");
    return;
  }
  std::vector<std::string> lacking = numeric_features(data);
  lacking.insert(lacking.end(), data.target_columns.begin(), data.target_columns.end());
  sort_classes(lacking);
  std::erase_if(lacking, [&](const std::string& name) { return range_of(job, name) != nullptr; });
  const bool one_range = !table || (job.normalise == Normalise::All && !job.normalise_follows);
  const bool covered = one_range ? range_of(job, "") != nullptr
                                 : !data.feature_columns.empty() || !job.privacy.ranges.empty();
  conflicts.require(covered && lacking.empty(), "privacy.ranges",
                    "boards do not send statistics for normalisation, so give the usual lowest and "
                    "highest value of " +
                        (!lacking.empty() ? names_text(lacking) + ", as in { NAME = [-10, 40] }"
                         : one_range      ? std::string("the inputs, such as [0, 1]")
                                          : "each column, as in { celsius = [-10, 40] }"));
}

/// The guarantee is for one sample, and would not hold for a row that is part of several.
void check_overlap(const DataSpec& data, Conflicts& conflicts) {
  const SeriesSpec& series = data.series;
  const std::size_t span = series.rows + series.ahead_rows;
  conflicts.refuse(series.ahead_ms > 0, "data.ahead", "a target may lie in another window",
                   "give data.ahead as a number of rows");
  conflicts.refuse(series.windows() && series.step < span, "data.window",
                   "a row would be part of several samples",
                   "set the window's step to " + std::to_string(span) + " or more");
  conflicts.refuse(series.row_interval_ms > 0, "data.row_interval",
                   "one row could affect which other rows are used", "remove the key");
  conflicts.refuse(series.derives(), "data.derive", "privacy.ranges cannot scale derived inputs",
                   "remove the key");
  conflicts.refuse(data.table.interval_ms > 0, "data.interval",
                   "one reading could affect several samples",
                   "remove the key, and use a table with one row per sample");
  const SoundSpec& sound = data.media.sound;
  conflicts.refuse(sound.step_s > 0 && sound.step_s < sound.seconds, "data.sound",
                   "the clips overlap", "leave out step_s");
}

void check_other_uses(const Job& job, Conflicts& conflicts) {
  conflicts.refuse(external_parameters(job.model) > 0, "model.type",
                   "the agent cannot clip the gradients of an external trainer",
                   "describe the network in model.layers");
  conflicts.refuse(has_local_layers(job.model), "model.layers",
                   "local layers are trained without noise", "use trainable = true");
  conflicts.refuse(job.evaluate.holdout.has_value(), "evaluate.holdout",
                   "boards would send evaluation results without noise",
                   "remove the key. To evaluate the model, give the coordinator test data or run "
                   "`signet evaluate` on a board");
  conflicts.refuse(normalises_on_boards(job) || job.normalise == Normalise::Whiten,
                   "data.normalise", "one sample would affect how all other samples are normalised",
                   "remove the key");
  conflicts.refuse(takes_labels_from_periods(job.data), "data.normal_class",
                   "one line of a table of periods labels many samples",
                   "put the labels into a column, and name it in data.label");
  conflicts.refuse(!job.data.table.logarithms.empty(), "data.features",
                   "privacy.ranges cannot scale logarithms", "list the columns by their names");
  conflicts.refuse(job.data.outliers == OutlierRule::Replace, "data.outliers",
                   "one sample would affect the others",
                   "remove the key; clipping limits outliers");
  conflicts.refuse(job.training.balance_classes, "training.balance_classes",
                   "it uses exact counts of the classes", "remove the key");
  conflicts.refuse(std::holds_alternative<BySecant>(job.rate.smoothness), "rate.smoothness",
                   "\"secant\" uses gradients without noise", "remove the key");
}

void check_rule(const Job& job, Conflicts& conflicts) {
  const TrainingSpec& training = job.training;
  const auto own_rule = [&](bool found, const char* key) {
    conflicts.refuse(found, key, "private jobs use a fixed training method and voting rule",
                     "remove the key");
  };
  // See rotated_conflicts() for that rule.
  own_rule(job.feedback == FeedbackKind::None, "vote.feedback");
  own_rule(training.weight_decay > 0.0, "training.weight_decay");
  conflicts.refuse(job.rate.controller == ControllerKind::Paper, "rate.controller",
                   "\"paper\" needs estimates without noise", "remove the key");
  conflicts.refuse(job.rate.horizon == Horizon::Open, "rate.horizon",
                   "the privacy budget needs a fixed number of rounds", "remove the key");
  conflicts.refuse(job.stop.rounds > kRoundsMax, "stop.rounds",
                   "the budget is divided among at most " + std::to_string(kRoundsMax) + " rounds",
                   "lower it");
}

}  // namespace privacy_checks_detail

std::vector<PrivacyConflict> privacy_conflicts(const Job& job) {
  using namespace privacy_checks_detail;
  if (!job.privacy.enabled()) {
    if (job.privacy == PrivacySpec{}) return {};
    return {{"privacy.epsilon", "is missing, so the job is not private; set it, for example to 3"}};
  }
  Conflicts conflicts;
  if (external_parameters(job.model) == 0) {
    check_names(job, conflicts);
    check_ranges(job, conflicts);
  }
  check_overlap(job.data, conflicts);
  check_other_uses(job, conflicts);
  check_rule(job, conflicts);
  return std::move(conflicts.all);
}

DataSpec training_data_spec(const Job& job) {
  return job.privacy.enabled() ? with_independent_rows(job.data) : job.data;
}

}  // namespace signet

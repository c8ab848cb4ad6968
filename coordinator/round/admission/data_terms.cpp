#include "coordinator/round/admission/data_terms.hpp"

#include <limits>

#include "core/base/cause.hpp"
#include "core/base/check.hpp"
#include "core/base/text.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/levels.hpp"
#include "core/data/names.hpp"
#include "core/data/whitening.hpp"
#include "core/input/row_intervals.hpp"
#include "core/job/privacy_plan.hpp"

namespace signet {

namespace {

// Limit of samples per agent: that of a learner; the sum over all agents cannot overflow.
constexpr std::uint64_t kSamplesMax = std::numeric_limits<std::uint32_t>::max();

void add_classes(const std::vector<std::string>& more, std::vector<std::string>& classes) {
  classes.insert(classes.end(), more.begin(), more.end());
  sort_classes(classes);
}

Error misfit(std::string what) {
  return {ErrorKind::Mismatch, std::move(what)};
}

}  // namespace

DataTerms data_terms(const Job& job, const std::optional<Normalisation>& begun_with,
                     std::span<const DataSummary* const> others) {
  DataTerms terms;
  if (job.privacy.enabled()) {  // boards say nothing about their data
    terms.samples_min = 0;
    return terms;
  }
  // A board may join a run that has begun before its trainer has connected.
  terms.samples_min = external_parameters(job.model) > 0 && begun_with ? 0 : 1;
  terms.entries = normalised_count(job);
  terms.classes_max = job.data.classes;
  terms.begun = begun_with.has_value();
  if (begun_with) {
    terms.columns = begun_with->columns;
    terms.classes = begun_with->classes;
    terms.targets_scaled = begun_with->target_mean.size();
    return terms;
  }
  for (const DataSummary* other : others) {
    if (terms.columns.empty()) terms.columns = other->columns;
    if (terms.row_interval_ms == 0) terms.row_interval_ms = other->row_interval_ms;
  }
  if (terms.columns.empty()) terms.columns = input_names(job.data, named_features(job.data));
  if (!job.data.gathers_classes) return terms;
  terms.classes = job.data.class_names;
  for (const DataSummary* other : others) add_classes(other->classes, terms.classes);
  return terms;
}

Result<DataSummary> fit_to_run(const DataSummary& data, const DataTerms& terms) {
  if (data.samples < terms.samples_min || data.samples > kSamplesMax ||
      data.mean.size() != terms.entries)
    return misfit("has " + std::to_string(data.samples) + " samples and statistics of " +
                  counted(data.mean.size(), "input") + ", but the job needs " +
                  std::to_string(terms.samples_min) + " to " + std::to_string(kSamplesMax) +
                  " samples and statistics of " + counted(terms.entries, "input"));
  if (terms.targets_scaled != 0 && data.target_mean.size() != terms.targets_scaled)
    return misfit("has " + std::to_string(data.target_mean.size()) +
                  " targets to normalise, but the run has " + std::to_string(terms.targets_scaled) +
                  "; update the agent if it is older than the coordinator");
  const auto [shorter_ms, longer_ms] = std::minmax(data.row_interval_ms, terms.row_interval_ms);
  if (shorter_ms > 0 && is_clearly_longer(longer_ms, shorter_ms))
    return misfit("has rows that are " + time_span_text(data.row_interval_ms) +
                  " apart, and another board " + time_span_text(terms.row_interval_ms) +
                  ", so their windows differ: add row_interval = \"" + time_span_text(longer_ms) +
                  "\" to the job's [data]");
  std::vector<std::string> classes = terms.classes;
  add_classes(data.classes, classes);
  const bool full = !data.classes.empty() && classes.size() > terms.classes_max;
  if (full || (terms.begun && !data.classes.empty() && classes.size() != terms.classes.size()))
    return misfit("has the classes " + names_text(data.classes) + ", but the run has " +
                  names_text(terms.classes) +
                  (full ? ". The model has room for only " + std::to_string(terms.classes_max) +
                              " classes; correct the labels, or give the last layer more units"
                        : ". A run cannot add classes after it has begun; correct the labels, or "
                          "start a new run"));
  auto ordered = in_order(data, terms.columns);
  if (!ordered)
    return Error{ErrorKind::Mismatch, "has other columns: " + ordered.error().message,
                 Cause::OtherColumns};
  return ordered;
}

OddData odd_data_of(const Job& job) {
  return job.normalise == Normalise::Level ? OddData::OtherUnits : OddData::FarValues;
}

DataSummary pool_for_run(std::span<const DataSummary> parts, const Job& job) {
  DataSummary all;
  for (const DataSummary& part : parts) all.samples += part.samples;
  if (job.privacy.enabled()) return all;
  auto pooled = pool(parts);
  SIGNET_CHECK(pooled, "every ready agent has samples and the same number of entries");
  if (job.normalise == Normalise::Level) use_spread_within(parts, *pooled);
  return *std::move(pooled);
}

Normalisation normalisation_for_run(const DataSummary& pooled, const Job& job,
                                    std::span<const DataSummary> parts) {
  Normalisation run =
      job.privacy.enabled() ? private_normalisation(job) : normalisation_from(pooled);
  // The rate and the weight decay of an adaptation are made for targets with a deviation of 1.
  if (job.training.adapt && !pooled.mean.empty()) run = own_normalisation(pooled, run);
  if (job.data.gathers_classes) add_classes(job.data.class_names, run.classes);
  run.often_empty = fleet_absences(parts);
  if (job.normalise != Normalise::Whiten) return run;
  if (has_common_scale(job)) use_common_deviation(pooled, run);
  if (job.start.empty()) add_whitening(parts, has_common_scale(job), run);
  return run;
}

}  // namespace signet

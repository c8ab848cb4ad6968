#include "core/job/job.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "core/input/formats/format.hpp"
#include "core/job/external_model.hpp"
#include "core/job/job_checks.hpp"
#include "core/job/job_keys.hpp"
#include "core/job/media_checks.hpp"
#include "core/job/open_sizes.hpp"
#include "core/job/privacy_keys.hpp"
#include "core/job/result_stops.hpp"
#include "core/job/retired_keys.hpp"
#include "core/job/vote_method.hpp"
#include "core/model/network.hpp"

namespace signet {

namespace job_detail {

ModelSpec without_lines(ModelSpec model) {
  for (auto& layer : model.layers) layer.line = 0;
  return model;
}

/// The default of data.normalise: per column for tables, whose columns have different units, and
/// one scale for all pixels of an image.
Normalise usual_normalisation(const Job& job) {
  if (external_parameters(job.model) > 0)
    return Normalise::None;  // only the trainer reads the data
  const bool columns = format_named(job.data.format).supports("missing") &&
                       (job.model.input.size() == 1 || job.data.series.windows()) &&
                       columns_count(job) <= kOwnStatisticsMax;
  return columns ? Normalise::Feature : Normalise::All;
}

/// The scale of a trainer's loss is unknown, so that L = d may be far off.
void derive_smoothness(Job& job) {
  if (external_parameters(job.model) == 0 || job.rate.controller != ControllerKind::Guarded ||
      vote_method(job).votes_on != VotesOn::Gradients)
    return;
  job.rate.smoothness = BySecant{};
  job.smoothness_follows = true;
}

/// The outputs of the last layer with parameters, which is the largest number of classes.
std::size_t last_units(const ModelSpec& model) {
  std::size_t units = 0;
  for (const LayerSpec& layer : model.layers)
    if (layer.kind == LayerKind::Dense) units = layer.units;
  return units;
}

/// Without data.classes, folders give the classes, and so do all labels if the last layer's units
/// are omitted, too.
void derive_classes(Job& job, bool given) {
  const Format& format = format_named(job.data.format);
  const bool classifies = job.model.loss == LossKind::SoftmaxCrossEntropy;
  const std::size_t units = last_units(job.model);
  const bool open =
      units == 0 && std::ranges::count(job.model.layers, LayerKind::Dense, &LayerSpec::kind) > 0;
  const bool in_paths = format.file_is_sample || job.data.table.label_from != LabelSource::Column;
  if (!given && classifies && (in_paths || open)) {
    job.data.gathers_classes = format.has_class_names();
    job.data.classes = kClassesMax;
  }
  if (job.data.gathers_classes) job.data.classes = open ? kClassesMax : units;
}

std::size_t outputs_of(const Job& job) {
  switch (job.model.loss) {
    case LossKind::SoftmaxCrossEntropy: return job.data.classes;
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError:
      return job.data.series.steps_count() * job.data.target_columns.size();
    case LossKind::Reconstruction: break;
  }
  std::size_t values = 1;  // at most 2^24, see model.input
  for (const auto size : job.model.input) values *= size;
  return values;
}

void derive_plan(Job& job) {
  const VoteMethod method = vote_method(job);
  job.feedback = job.feedback.value_or(FeedbackKind::None);
  job.training.local_steps = method.local_steps;
  // The rate of rotated votes follows from the terms of each round.
  if (method.rule != RuleKind::Rotated)
    job.training.local_rate = job.training.local_rate.value_or(kLocalRate);
}

/// Derives omitted values from other keys.
void derive(Job& job) {
  if (job.distribution != Distribution::Auto) derive_plan(job);
  job.data.input = job.model.input;
  if (job.normalise_follows) job.normalise = usual_normalisation(job);
  job.model.outputs = outputs_of(job);
  if (job.rate.controller == ControllerKind::InverseSqrt && job.rate.value == 0) job.rate.value = 1;
}

/// With all defaults, so that a change of data.distribution shows as that key alone.
Job for_comparison(Job job) {
  derive(job);
  derive_plan(job);
  return job;
}

struct Override {
  const char* option;
  const char* path;
  std::optional<std::int64_t> value;
};

std::array<Override, 3> listed(const JobOverrides& overrides) {
  return {{{"--agents", "round.agents", overrides.agents},
           {"--seed", "seed", overrides.seed},
           {"--rounds", "stop.rounds", overrides.rounds}}};
}

Status apply(Job& job, const JobOverrides& overrides) {
  if (overrides.agents) job.round.retrain_share.reset();
  if (overrides.rounds) job.stop.early = false;
  std::string message;
  for (const auto& [option, path, value] : listed(overrides)) {
    if (!value) continue;
    const auto set = job_keys().set(job, path, config::Value{*value, 0}, option);
    if (!set) message += (message.empty() ? "" : "\n") + set.error().message;
  }
  if (!message.empty()) return Error{ErrorKind::Malformed, message};
  return {};
}

/// The job of the sample file: the defaults with a small network.
Job sample() {
  const auto dense = [](std::size_t units) {
    LayerSpec layer;
    layer.units = units;
    return layer;
  };
  LayerSpec flatten, relu;
  flatten.kind = LayerKind::Flatten;
  relu.kind = LayerKind::Relu;
  Job job;
  job.name = "sample";
  job.data.classes = 10;
  job.model.input = {1, 28, 28};
  job.model.layers = {flatten, dense(128), relu, dense(10)};
  job.distribution = Distribution::Auto;
  derive(job);
  return job;
}

}  // namespace job_detail

Job derived(Job job) {
  job_detail::derive(job);
  return job;
}

Duration evaluation_deadline(const Job& job, std::uint64_t held_out) {
  if (external_parameters(job.model) == 0 || held_out == 0) return job.round.deadline_max;
  const auto batches = std::min<std::uint64_t>((held_out - 1) / job.training.batch + 1, 100);
  return job.round.deadline_max * static_cast<Duration::rep>(batches);
}

bool operator==(const Job& a, const Job& b) {
  const auto& [name, seed, data, normalise, follows, distribution, model, start, training, tie,
               weights, feedback, momentum_follows, smoothness_follows, rate, round, stop, state,
               evaluate, privacy, alarms, continues, orthogonal, outcome_follows, parts_follow,
               has_retired_rule, ignored_keys] = a;
  return data == b.data && privacy == b.privacy && alarms == b.alarms && continues == b.continues &&
         orthogonal == b.orthogonal &&
         job_detail::without_lines(model) == job_detail::without_lines(b.model) &&
         std::tie(name, seed, normalise, distribution, start, training, tie, weights, rate, round,
                  stop, state, evaluate) == std::tie(b.name, b.seed, b.normalise, b.distribution,
                                                     b.start, b.training, b.tie, b.weights, b.rate,
                                                     b.round, b.stop, b.state, b.evaluate) &&
         feedback.value_or(FeedbackKind::None) == b.feedback.value_or(FeedbackKind::None);
}

namespace job_detail {

/// Each heartbeat costs the coordinator time, so by default a fleet sends at most 2,000 a second.
void slow_heartbeats(RoundSpec& round, std::int64_t agents) {
  constexpr std::int64_t kPerSecond = 2000;
  const std::int64_t factor =
      1 + (std::clamp<std::int64_t>(agents, 1, kAgentsMax) - 1) / kPerSecond;
  round.heartbeat *= factor;
  round.silence *= factor;
}

/// A slow board gets as much time for each local step as it would for a single gradient.
void allow_for_local_steps(Job& job) {
  RoundSpec& round = job.round;
  const auto steps = static_cast<Duration::rep>(vote_method(job).local_steps);
  round.deadline_min =
      std::clamp(round.deadline_max, round.deadline_min, steps * round.deadline_min);
}

/// Where the text of a job comes from.
enum class JobSource { User, Stored };

void retire_keys(config::Table& document, JobSource source, Job& job, config::Problems& problems) {
  for (const auto& [path, line, refusal] : take_retired_job_keys(document)) {
    if (refusal.empty()) {
      job.ignored_keys.push_back(path);
    } else if (source == JobSource::Stored) {
      job.has_retired_rule = true;
    } else {
      problems.add(line, path, refusal);
    }
  }
}

/// `agents` will replace round.agents. For `read_file`, see expand_external_model().
Result<Job> parse(std::string_view text, const std::string& file, JobSource source,
                  std::optional<std::int64_t> agents, const ReadFile& read_file) {
  auto document = config::parse_document(text, file);
  if (!document) return document.error();
  if (auto expanded = expand_external_model(*document, file, read_file); !expanded)
    return expanded.error();
  Job job;
  config::Problems problems(file);
  retire_keys(*document, source, job, problems);
  const auto given = job_keys().read(*document, job, problems);
  if (!given.has("round.heartbeat_s") && !given.has("round.silence_s"))
    slow_heartbeats(job.round, agents.value_or(static_cast<std::int64_t>(job.round.agents)));
  job.normalise_follows = !given.has("data.normalise");
  job.distribution = job.has_retired_rule ? Distribution::Equal
                                          : distribution_of(job, given.has("data.distribution"));
  if (!given.has("round.deadline_min_s")) allow_for_local_steps(job);
  job.outcome_follows = !given.has("vote.outcome");
  job.parts_follow = external_parameters(job.model) > 0 && !given.has("training.micro_batches");
  // Each part costs a trainer a backward pass, and a transfer of the whole gradient.
  if (job.parts_follow) job.training.micro_batches = 2;
  job.momentum_follows = job.normalise == Normalise::Whiten && !given.has("training.momentum");
  job.smoothness_follows = job.normalise == Normalise::Whiten && !given.has("rate.smoothness");
  if (!given.has("rate.smoothness")) derive_smoothness(job);
  job_detail::derive_classes(job, given.has("data.classes"));
  derive_privacy(job);
  derive_last_units(job);
  check_job(job, given, problems);
  check_media(job, given, problems);
  check_keys_of_format(job.data, given, problems);
  if (!problems.none()) return problems.to_error();
  job_detail::derive(job);
  return job;
}

Result<Job> load(const std::string& file, JobSource source, const JobOverrides& overrides,
                 const ReadFile& read_file) {
  const auto text = read_file(file);
  if (!text) return text.error();
  if (text->empty())
    return Error{ErrorKind::Malformed, file +
                                           ": is empty; `signet init` or `signet-coordinator "
                                           "sample-job` prints a job to start from"};
  auto job = parse(to_text(*text), file, source, overrides.agents, read_file);
  if (!job) return job.error();
  if (auto loaded = load_backbone(*job, file, read_file); !loaded) return loaded.error();
  // Not a rule of every job: agents are told no file of the coordinator's.
  if (external_parameters(job->model) > 0 && job->start.empty())
    return Error{ErrorKind::Missing,
                 file +
                     ": model.start: is missing, but an external model needs a file with its "
                     "initial parameters; write one with signet.save() from signet.py"};
  return with_overrides(*job, overrides);
}

}  // namespace job_detail

Result<Job> parse_job(std::string_view text, const std::string& file) {
  return job_detail::parse(text, file, job_detail::JobSource::User, std::nullopt, {});
}

Result<Job> parse_stored_job(std::string_view text, const std::string& file) {
  return job_detail::parse(text, file, job_detail::JobSource::Stored, std::nullopt, {});
}

Job continued(Job job, const Job& saved) {
  job = with_sizes_of(std::move(job), saved);
  if (job.normalise_follows) job.normalise = saved.normalise;
  job.normalise_follows = false;
  if (job.momentum_follows) job.training.momentum = saved.training.momentum;
  if (job.smoothness_follows) job.rate.smoothness = saved.rate.smoothness;
  if (job.parts_follow) job.training.micro_batches = saved.training.micro_batches;
  job.momentum_follows = job.smoothness_follows = job.parts_follow = false;
  if (job.outcome_follows || !vote_method(saved).may_orthogonalise)
    job.orthogonal = saved.orthogonal;
  if (job.distribution == Distribution::Auto) job.distribution = saved.distribution;
  job.has_retired_rule = saved.has_retired_rule;
  return job;
}

Status check_overrides(const JobOverrides& overrides) {
  Job scratch;
  return job_detail::apply(scratch, overrides);
}

Result<Job> with_overrides(const Job& job, const JobOverrides& overrides) {
  Job changed = job;
  if (const auto applied = job_detail::apply(changed, overrides); !applied) return applied.error();
  config::Problems problems("job with command-line overrides");
  check_job(changed, {}, problems);
  if (!problems.none()) return problems.to_error();
  return changed;
}

Result<Job> load_job(const std::string& file, const JobOverrides& overrides,
                     const ReadFile& read_file) {
  return job_detail::load(file, job_detail::JobSource::User, overrides, read_file);
}

Result<Job> load_stored_job(const std::string& file, const JobOverrides& overrides,
                            const ReadFile& read_file) {
  return job_detail::load(file, job_detail::JobSource::Stored, overrides, read_file);
}

Status check_test_data(const Job& job, bool has_test_data) {
  if (has_test_data && std::ranges::any_of(job.model.layers, &LayerSpec::local))
    return Error{ErrorKind::Mismatch,
                 "the coordinator cannot evaluate a model with per-board layers (trainable = "
                 "\"local\"); leave out --data, and set evaluate.holdout = 0.1"};
  if (has_test_data || job.evaluate.holdout) return {};
  if (!stops_by_result(job)) return {};
  return Error{ErrorKind::Mismatch,
               std::string("stop.target_accuracy and stop.patience need test data; give --data, ") +
                   (job.privacy.enabled() ? "" : "set evaluate.holdout = 0.1 in the job, ") +
                   "or remove these keys"};
}

std::size_t columns_count(const Job& job) {
  std::size_t inputs = 1;
  for (const std::size_t extent : job.model.input) inputs *= extent;
  return job.data.series.keeps_windows() ? inputs / job.data.series.rows : inputs;
}

std::size_t normalised_count(const Job& job) {
  if (job.normalise == Normalise::Level) return columns_count(job);
  const Normalise kind =
      job.normalise == Normalise::Board ? job_detail::usual_normalisation(job) : job.normalise;
  if (kind == Normalise::None) return 0;
  return kind == Normalise::All ? 1 : columns_count(job);
}

bool has_common_scale(const Job& job) {
  return job_detail::usual_normalisation(job) == Normalise::All;
}

std::string canonical_text(const Job& job) {
  return job_keys().canonical(derived(job));
}

std::string canonical_text_for_run(const Job& job) {
  return job_keys().canonical(derived(job), config::ToAgents::Always);
}

std::string canonical_text_for_offer(const Job& job) {
  return job_keys().canonical(derived(job), config::ToAgents::WithModels);
}

std::vector<std::string> changed_keys(const Job& saved, const Job& now) {
  auto changed =
      job_keys().changed(job_detail::for_comparison(saved), job_detail::for_comparison(now));
  // The noise of all votes follows from their number.
  if (saved.privacy.enabled() && saved.stop.rounds != now.stop.rounds)
    changed.emplace_back("stop.rounds");
  return changed;
}

std::string sample_job() {
  return job_keys().sample(job_detail::sample());
}

std::string job_key_markdown() {
  return job_keys().markdown();
}

bool may_offer_earlier_model(const Job& job) {
  return job.rate.horizon != Horizon::Open && !has_local_layers(job.model);
}

}  // namespace signet

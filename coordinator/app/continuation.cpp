#include "coordinator/app/continuation.hpp"

#include <algorithm>
#include <sstream>

#include "coordinator/daemon/model_server.hpp"
#include "coordinator/round/round_status.hpp"
#include "core/base/digest.hpp"
#include "core/export/model_labels.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/rules/table.hpp"
#include "core/rules/weight_decay.hpp"

namespace signet {

namespace {

/// The job as it was sent, without the settings that a model does not depend on.
Result<Job> sent_job(const std::string& folder, const RunRequest& request) {
  auto job =
      load_stored_job(request.files.front(), request.overrides, read_copies(folder, request));
  if (!job) return job;
  job->seed = 0;
  job->round = {};
  job->state = {};
  return job;
}

/// Null if the job is of a kind that can continue.
const char* obstacle_in(const Job& job) {
  if (job.privacy.enabled()) return "the job is private";
  if (has_local_layers(job.model)) return "the model has local layers";
  const SeriesSpec& series = job.data.series;
  if (job.evaluate.holdout && series.derive == Derive::Statistics && series.stretch_ms == 0 &&
      !series.whole_recordings)
    return "without data.stretch, windows that the last model has trained on might be held out";
  return nullptr;
}

Error anew(std::string why) {
  return {ErrorKind::Mismatch, std::move(why)};
}

/// Fails with the reason for a new model.
Result<RunOrigin> origin_after(const std::optional<RunResult>& start, const Job& job,
                               const EarlierRuns& earlier, const RunFolders& folders) {
  if (const char* obstacle = obstacle_in(job)) return anew(obstacle);
  if (!start) return anew("the last run was not good");
  const RunResult& last = *start;
  const std::uint64_t number = folders.number_of(last);
  const auto request = folders.request(number);
  const auto last_job = request ? sent_job(folders.folder(number), *request) : request.error();
  if (!last_job) return last_job.error();
  const auto before = read_origin(folders.folder(number));
  if (!before || last_job->has_retired_rule || canonical_text(*last_job) != canonical_text(job))
    return anew("the job has changed");
  if (before->revocations != earlier.revocations) return anew("a board was revoked");
  const auto saved = folders.read(number);
  const auto trained =
      saved ? parse_stored_job(saved->result.settings, "saved job") : saved.error();
  if (!trained) return trained.error();
  RunOrigin origin{earlier.revocations,         number,       0, before->fresh_samples,
                   last.rule == kCarryRuleName, before->marks};
  for (const AgentAnswer& agent : saved->agents) origin.samples += agent.findings.samples;
  if (trained->start != kContinuedModel) origin.fresh_samples = origin.samples;
  // A model keeps the normalisation of its first run, which may hide inputs that a short log lacks.
  if (external_parameters(job.model) == 0 && origin.samples >= 2 * origin.fresh_samples)
    return anew("the samples have doubled");
  const auto model = read_file(folders.offered_file(number));
  if (!model) return model.error();
  if (auto copied = write_file_atomically(folders.incoming() + "/" + kContinuedModel, *model);
      !copied)
    return copied.error();
  return origin;
}

}  // namespace

EarlierRuns earlier_runs(std::span<const RunResult> runs, const ModelServer& models) {
  const DeploymentRecord& record = models.deployments().record();
  EarlierRuns earlier{record.revocations};
  for (const auto& [name, job] : record.jobs) {
    const auto has_model = [](const JudgedRun& one) { return one.standing != Standing::Failed; };
    const auto last = std::ranges::find_if(job.runs.rbegin(), job.runs.rend(), has_model);
    const auto run = std::ranges::find(runs, std::to_string(job.deployed), &RunResult::id);
    if (last == job.runs.rend() || run == runs.end()) continue;
    const bool may_continue = is_good(last->standing) && is_good(job.standing_of(job.deployed));
    earlier.starts[name] = may_continue ? std::optional(*run) : std::nullopt;
  }
  return earlier;
}

std::uint64_t settings_digest(const RunFolders& folders, std::uint64_t number) {
  auto request = folders.request(number);
  if (request) request->overrides = {};
  const auto job = request ? sent_job(folders.folder(number), *request) : request.error();
  if (!job) return 0;
  std::string data;
  std::istringstream lines(canonical_text(*job));
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("data.")) data += line + "\n";
  return digest(view_bytes(data));
}

Status plan_origin(const RunRequest& request, const EarlierRuns& earlier,
                   const RunFolders& folders) {
  const auto job = sent_job(folders.incoming(), request);
  if (!job || !job->continues) return {};  // read_run() reports an error.
  // An external model needs model.start for its first run.
  if (!job->start.empty() && external_parameters(job->model) == 0) return {};
  RunOrigin origin{earlier.revocations};
  if (const auto last = earlier.starts.find(job->name);
      last != earlier.starts.end() && !request.fresh) {
    const auto found = origin_after(last->second, *job, earlier, folders);
    if (found) origin = *found;
    if (!found) log_info("the run trains a new model: {}", found.error().message);
  }
  return save_origin(folders.incoming(), origin);
}

Status drop_origin(const std::string& folder) {
  const RunOrigin before = read_origin(folder).value_or(RunOrigin());
  return save_origin(folder, {.revocations = before.revocations, .marks = before.marks});
}

bool has_other_marks(const RunOrigin& origin, const MarkDigests& marks) {
  return std::ranges::any_of(marks, [&origin](const auto& board) {
    const auto known = origin.marks.find(board.first);
    return board.second != (known == origin.marks.end() ? 0 : known->second);
  });
}

Status save_marks_of_new_model(const std::string& folder, MarkDigests marks) {
  auto origin = read_origin(folder);
  std::erase_if(marks, [](const auto& board) { return board.second == 0; });
  if (!origin || origin->marks == marks) return {};
  origin->marks = std::move(marks);
  return save_origin(folder, *origin);
}

bool can_continue(const std::string& folder, const Job& job, const std::set<std::string>& classes) {
  const auto labels = read_labels(folder + "/" + kContinuedModel);
  if (!labels || external_parameters(job.model) > 0) return labels.has_value();
  const auto card = card_from_metadata(labels->metadata, nullptr);
  if (!card) return false;
  const std::vector<std::string> known = normalisation_of(*card).classes;
  return card->model.input == job.model.input && card->model.outputs == job.model.outputs &&
         card->data.table.categories == job.data.table.categories &&
         (classes.empty() || classes == std::set(known.begin(), known.end()));
}

Job continuing(Job job, const RunOrigin& origin, const JobOverrides& overrides) {
  constexpr std::uint64_t kRoundsMin = 100;
  constexpr std::size_t kBatchMin = 256;
  if (!job.training.weight_decay)
    job.training.weight_decay =
        double{default_weight_decay(job, static_cast<double>(origin.samples))};
  if (origin.carries) job = with_carry(std::move(job));
  job.start = kContinuedModel;
  // The memory that a trainer needs for a sample is not known. Local steps draw many batches.
  if (external_parameters(job.model) == 0 && !vote_rule_type(job).takes_steps)
    job.training.batch = std::max(job.training.batch, kBatchMin);
  if (!overrides.rounds && job.rate.horizon == Horizon::Rounds)
    job.stop.rounds = std::max(job.stop.rounds / 10, std::min(job.stop.rounds, kRoundsMin));
  return job;
}

}  // namespace signet
